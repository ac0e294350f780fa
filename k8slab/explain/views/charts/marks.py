"""The commands and faults that charts mark on their time axis."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.i18n import _
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.cluster.faults.names import is_marked_fault
from k8slab.explain.views.charts.model import Mark, seconds
from k8slab.explain.views.timeline_labels import fault_label, request_label

if TYPE_CHECKING:
    from k8slab.explain.diagnosis.help_policy import HelpPolicy

#: Charts mark the newest commands and faults, this many of each.
MAX_MARKS = 100


def marks_of(
    cluster: Cluster, namespace: str = "", past: int | None = None, policy: HelpPolicy | None = None
) -> tuple[Mark, ...]:
    """Return time-axis markers for the user's recent commands and injected faults, in time order.

    With ``namespace``, the requests to other namespaces are left out, and with ``past`` all that came later.
    A view must pass its lab's ``policy``, because the journal of an exam or an incident includes the cause.
    """
    if policy and not policy.shows_causes:
        return ()
    entries = [entry for entry in (*cluster.told, *cluster.journal) if past is None or entry.time <= past]
    faults = list(filter(is_marked_fault, entries))
    commands = [entry for entry in entries if entry.kind in ("request", "traffic")]
    commands = [entry for entry in commands if not namespace or _namespace_of(entry) in ("", namespace)]
    chosen = sorted((*commands[-MAX_MARKS:], *faults[-MAX_MARKS:]), key=lambda entry: entry.time)
    return tuple(Mark(seconds(entry.time), _text(entry), entry.kind == "fault") for entry in chosen)


def _namespace_of(entry: Entry) -> str:
    return entry.name if entry.data.get("resource") == "namespaces" else str(entry.data.get("namespace") or "")


def _text(entry: Entry) -> str:
    data = entry.data
    if entry.kind == "fault":
        # Some faults carry a whole file or backup as an argument.
        return fault_label(data["verb"], data["targets"])
    if entry.kind == "traffic":
        return _("stop traffic") if "stop" in data else _("start traffic")
    return request_label(data, f"{data.get('resource', '')}/{entry.name}".rstrip("/"))
