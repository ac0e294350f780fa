"""NodeName: restricts a Pod to the node in its `spec.nodeName` (plugins/nodename)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.events import NODE, Action, EventHint
from k8slab.engine.scheduler.framework import SKIP, CycleState, Plugin, Status, unresolvable
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Pod

REJECTED = unresolvable("node(s) didn't match the requested node name", plugin="NodeName")


class NodeName(Plugin):
    """Filters by `spec.nodeName`. Not `local`, because the cache key (a Pod's demand) omits the node name."""

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Any) -> Any:
        """Skip Pods without a node name."""
        return None if pod.spec.nodeName else SKIP

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject every node except the named one."""
        if pod.spec.nodeName and pod.spec.nodeName != node.name:
            return REJECTED
        return None

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to new nodes."""
        return (EventHint(NODE, Action.ADD, self.after_node),)

    def after_node(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the new node is the one that the Pod names."""
        return not pod.spec.nodeName or pod.spec.nodeName == new.metadata.name
