"""NodeUnschedulable: keeps Pods off cordoned nodes unless they tolerate the taint (plugins/nodeunschedulable)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.events import NODE, UNSCHEDULED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import CycleState, Plugin, Status, unresolvable
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Pod, Taint
from k8slab.kube.api.taints import NO_SCHEDULE, tolerated

TAINT = Taint(key="node.kubernetes.io/unschedulable", effect=NO_SCHEDULE)
"""The taint that a cordoned node is assumed to have, even before a controller adds it."""
REJECTED = unresolvable("node(s) were unschedulable", plugin="NodeUnschedulable")


class NodeUnschedulable(Plugin):
    """Filters nodes with `spec.unschedulable`."""

    local = True

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a cordoned node, unless the Pod tolerates the unschedulable taint."""
        if node.unschedulable and not _tolerates(pod):
            return REJECTED
        return None

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to nodes being added or uncordoned, and to changes of the Pod's tolerations."""
        return (
            EventHint(NODE, Action.ADD | Action.UPDATE_NODE_TAINT, self.after_node),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_POD_TOLERATION, self.after_toleration),
        )

    def after_node(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the node has become schedulable for the Pod."""
        if old is not None and not old.spec.unschedulable:
            return False
        return not (new.spec and new.spec.unschedulable) or _tolerates(pod)

    def after_toleration(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the pending Pod now tolerates cordoned nodes."""
        return new.metadata.uid == pod.metadata.uid and _tolerates(new)


def _tolerates(pod: Pod) -> bool:
    return tolerated(pod.spec.tolerations or (), TAINT)
