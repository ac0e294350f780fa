"""The Secrets that the recipient of a shared cluster can read."""

from __future__ import annotations

import re
from collections.abc import Iterator

from k8slab.base.i18n import _
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.cluster import Cluster

_PREFIX = "/registry/secrets/"
#: A Secret's manifest in YAML or JSON, or the command or kustomization that creates one.
_DEFINITION = re.compile(r"""kind[\\"'\s]*:[\\"'\s]*Secret\b|create\s+secret\s|secretGenerator""")


def included_secrets(cluster: Cluster) -> list[str]:
    """List the present and deleted Secrets of a cluster, and the files and objects that define one."""
    with cluster.gate.lock:
        present = {kv.key.removeprefix(_PREFIX) for kv in cluster.store.range(_PREFIX)}
        deleted = [_("{name} (deleted)").format(name=name) for name in sorted(set(_written(cluster)) - present)]
        places = sorted({_place(entry) for entry in (*cluster.told, *cluster.journal) if _defines_secret(entry)})
        # A replay also brings back the Secrets that Pods created before the store's oldest revision.
        unknown = [_("any Secret that was deleted over a day ago in lab time")] if cluster.store.compacted else []
    return [*sorted(present), *deleted, *places, *unknown]


def _written(cluster: Cluster) -> Iterator[str]:
    """Yield the Secrets in the store's history, whoever wrote them, and those in the journal's requests."""
    store = cluster.store
    writes = [entry.kv for entry in store.entries(max(store.compacted, 1) + 1) if hasattr(entry, "kv")]
    yield from (kv.key.removeprefix(_PREFIX) for kv in writes if kv.key.startswith(_PREFIX))
    for entry in cluster.journal:
        if entry.data.get("resource") == "secrets" and entry.name:
            yield f"{entry.data.get('namespace')}/{entry.name}"


def _defines_secret(entry: Entry) -> bool:
    is_listed = entry.data.get("resource") == "secrets" and entry.name
    return not is_listed and _DEFINITION.search(str(entry.data)) is not None


def _place(entry: Entry) -> str:
    if entry.data.get("verb") == "write_file":
        return _("a Secret in {place}").format(place=entry.data["targets"][1])
    if entry.kind == "request" and entry.name:
        return _("a Secret in {place}").format(place=f"{entry.data['resource']}/{entry.name}")
    return _("a Secret in the input of a command")
