"""The components that the board draws on each node, and its notice while the cluster accepts no writes."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from k8slab.base.i18n import N_, _, pgettext
from k8slab.kube.apiserver.refusals import NO_QUORUM, NO_SERVER

#: The part and title of each program of the control plane, in the order in which they are drawn.
_PROGRAMS = {
    "kube-apiserver": ("api", N_("API server")),
    "etcd": ("etcd", "etcd"),
    "kube-scheduler": ("scheduler", N_("Scheduler")),
    "kube-controller-manager": ("controllers", N_("Controllers")),
}
#: The board draws a cluster with more nodes as blocks, which have no room for a kubelet.
MAX_KUBELETS = 150


class Component(Struct, frozen=True, tag="component"):
    """A component on its node. ``name`` is its name in ``lab.faults``, and ``part`` its box in the control plane.

    ``trouble`` says in a word why it does not work, and is empty while it runs.
    """

    name: str
    node: str
    part: str
    title: str
    trouble: str


class Outage(Struct, frozen=True, tag="outage"):
    """The cluster accepts no writes, because of the part ``api`` or ``etcd``."""

    part: str
    text: str


def component_names(cluster: Any) -> list[str]:
    """Return the names of the components that are drawn, in their order."""
    names = [name for program in _PROGRAMS for name, place in cluster.places.items() if place[1] == program]
    return names + [f"kubelet/{node}" for node in (cluster.kubelets if len(cluster.kubelets) <= MAX_KUBELETS else ())]


def component_of(cluster: Any, name: str, is_stopped: bool) -> Component | None:
    """Return a component as it is drawn, or None. A single controller is drawn only while it is paused."""
    node, program = cluster.places.get(name, ("", ""))
    trouble = pgettext("component", "stopped") if is_stopped else ""
    if program in _PROGRAMS:
        part, title = _PROGRAMS[program]
        return Component(name, node, part, _(title), trouble)
    if name.startswith("kubelet/"):
        return Component(name, name.partition("/")[2], "kubelet", "kubelet", trouble)
    manager = cluster.places.get("kube-controller-manager")
    if is_stopped and manager and name not in cluster.components and name.endswith("-controller"):
        return Component(name, manager[0], "", name, pgettext("component", "paused"))
    return None


def outage_of(cause: str, shows_causes: bool) -> Outage | None:
    """Return the notice for a cause in `ActivityLog.outages`. An election is too short to get one."""
    if cause == NO_QUORUM and shows_causes:
        text = _("etcd has no quorum, so the cluster accepts no writes. The board shows the last known state.")
        return Outage("etcd", text)
    text = _("The API server is unavailable. The board shows the last known state.")
    return Outage("api", text) if cause in (NO_SERVER, NO_QUORUM) else None
