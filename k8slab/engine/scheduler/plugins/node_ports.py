"""NodePorts: a host port can be used once per node (plugins/nodeports)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.engine.scheduler.events import ASSIGNED_POD, NODE, Action, EventHint
from k8slab.engine.scheduler.framework import SKIP, CycleState, Plugin, Status, unschedulable
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.hostports import has_conflict, host_ports

REJECTED = unschedulable("node(s) didn't have free ports for the requested pod ports", plugin="NodePorts")


class NodePorts(Plugin):
    """Filters nodes by free host ports."""

    local = True

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip Pods without host ports."""
        return None if state.pod_info.demand.ports else SKIP

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node on which one of the Pod's host ports is in use."""
        return REJECTED if node.ports and node.port_conflict(state.pod_info.demand.ports) else None

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to Pod deletions and to new nodes."""
        return (
            EventHint(ASSIGNED_POD, Action.DELETE, self.after_pod_deleted),
            EventHint(NODE, Action.ADD),
        )

    def after_pod_deleted(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the deleted Pod used a host port that the pending Pod needs."""
        if not old.spec.nodeName:
            return False
        return has_conflict(host_ports(pod.spec), host_ports(old.spec))
