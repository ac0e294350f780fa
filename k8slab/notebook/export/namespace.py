"""The limits of an export of one namespace: which objects, inputs and names belong to the others."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cached_property
from typing import TYPE_CHECKING, Any

from k8slab.explain.analysis.secret_masking import MASK
from k8slab.kube.etcd.renewal import Renewal
from k8slab.notebook.export.moment import inputs_of

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster

#: A name, or a part of one between dots, colons or slashes, as in `web.shop.svc`.
WORD = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]*")
#: An object's name that is shorter is not looked for in text, because it also occurs as an ordinary word.
_MIN_LENGTH = 3


def is_within(namespace: str, chosen: str) -> bool:
    """Return whether an export has a namespace's objects. It always has those without a namespace."""
    return not chosen or namespace in ("", chosen)


class Scope:
    """The part of a cluster that an export may hold. Without a ``namespace``, that is all of it.

    Objects are left out by their namespace. What remains may still name them, as a preemption names its victim, so
    `text` masks those names. The names with which every cluster starts, such as `kube-scheduler`, stay readable.
    """

    def __init__(self, cluster: Cluster, namespace: str = "") -> None:
        self._cluster, self.namespace = cluster, namespace

    def includes(self, namespace: str | None) -> bool:
        """Return whether a namespace's objects are exported."""
        return is_within(namespace or "", self.namespace)

    def includes_object(self, obj: Any) -> bool:
        """Return whether an API object is exported."""
        return self.includes(_home_of(obj))

    def includes_key(self, key: str) -> bool:
        """Return whether the object under a key of the store is exported."""
        return not self.namespace or key not in self._other_keys

    def includes_input(self, entry: Entry) -> bool:
        """Return whether a command, a fault or a load concerns only what is exported."""
        if not self.namespace:
            return True
        if entry.kind == "request":
            return self.includes(_namespace_of(entry)) and not self.mentions_other(entry.name)
        # The targets after the second one are data, such as a file's content.
        return not self.mentions_other(str(entry.data.get("targets", ())[:2] or [*entry.data.values()]))

    def includes_event(self, event: Any) -> bool:
        """Return whether an Event is about an exported object."""
        about = event.involvedObject
        return self.includes(about.namespace) if about.namespace else not self.mentions_other(about.name or "")

    def mentions_other(self, text: str) -> bool:
        """Return whether a text names another namespace, or one of its objects."""
        return bool(self.namespace) and not self._other_names.isdisjoint(WORD.findall(text))

    def text(self, text: str) -> str:
        """Mask the names of the other namespaces and of their objects."""
        if not self.mentions_other(text):
            return text
        return WORD.sub(lambda word: MASK if word[0] in self._other_names else word[0], text)

    @cached_property
    def versions(self) -> list[Any]:
        """Every retained version of every object, as the store's key and value."""
        store = self._cluster.store
        oldest = max(store.compacted, 1)
        found = [*store.range("/registry/", revision=oldest)]
        found += [entry.kv for entry in store.entries(oldest + 1) if not isinstance(entry, Renewal)]
        return [version for version in found if hasattr(version.value, "metadata")]

    @cached_property
    def _other_keys(self) -> set[str]:
        return {one.key for one in self.versions if not self.includes(_home_of(one.value))}

    @cached_property
    def _other_names(self) -> set[str]:
        namespaces, names, public = set[str](), set[str](), {"default", self.namespace}
        for version in self.versions:
            obj, home = version.value, _home_of(version.value)
            if obj.kind == "Event":
                continue
            if obj.kind == "Node" or home == self.namespace or self.is_built_in(version):
                public.update(_names_in(obj))
            elif not self.includes(home):
                namespaces.add(home)
                names.add(obj.metadata.name)
        # A dry run has left no object.
        for entry in inputs_of(self._cluster):
            if entry.kind == "request" and not self.includes(home := _namespace_of(entry)):
                namespaces.add(home)
                names.add(entry.name)
        words = {word for word in WORD.findall(" ".join(names)) if len(word) >= _MIN_LENGTH and not word.isdecimal()}
        return (words | namespaces) - set(WORD.findall(" ".join(public)))

    def is_built_in(self, version: Any) -> bool:
        """Return whether one of the `versions` belongs to an object with which the cluster started."""
        write = self._cluster.trace.writes.get(version.create_revision)
        if write is None:  # The history was compacted.
            return _home_of(version.value).startswith("kube-")
        return bool(write.time < 0)


def _home_of(obj: Any) -> str:
    """Return an object's namespace. A Namespace belongs to itself."""
    return str((obj.metadata.name if obj.kind == "Namespace" else obj.metadata.namespace) or "")


def _namespace_of(request: Entry) -> str:
    return request.name if request.data.get("resource") == "namespaces" else str(request.data.get("namespace") or "")


def _names_in(obj: Any) -> Iterator[str]:
    """Yield the names that a replay shows of an object."""
    yield obj.metadata.name
    yield from (f"{key}={value}" for key, value in (obj.metadata.labels or {}).items() if obj.kind == "Pod")
    if obj.kind == "Pod" and obj.spec:
        yield from (f"{one.name} {one.image}" for one in (*(obj.spec.initContainers or ()), *obj.spec.containers))
