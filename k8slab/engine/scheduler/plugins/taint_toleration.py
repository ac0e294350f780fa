"""TaintToleration: filters and scores nodes by their untolerated taints (plugins/tainttoleration)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.engine.scheduler.events import NODE, UNSCHEDULED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import CycleState, Plugin, Status, default_normalize, unresolvable
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Node, Pod
from k8slab.kube.api.taints import PREFER_NO_SCHEDULE, tolerated, untolerated

REJECTED = unresolvable("node(s) had untolerated taint(s)", plugin="TaintToleration")


class TaintToleration(Plugin):
    """Filters and scores nodes by their taints."""

    local = True

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node with a NoSchedule or NoExecute taint that the Pod does not tolerate."""
        if node.taints and untolerated(node.taints, state.pod_info.demand.tolerations) is not None:
            return REJECTED
        return None

    def pre_score(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Return success, because this plugin never skips scoring."""
        return None

    def score(self, state: CycleState, pod: Pod, node: NodeInfo) -> int:
        """Return the number of PreferNoSchedule taints that the Pod does not tolerate."""
        if not node.taints:
            return 0
        tolerations = state.pod_info.demand.tolerations
        disliked = [taint for taint in node.taints if taint.effect == PREFER_NO_SCHEDULE]
        return sum(1 for taint in disliked if not tolerated(tolerations, taint))

    def normalize(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Invert and scale the scores, so that fewer taints score higher."""
        return default_normalize(scores, reverse=True)

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Return the events that may help: new nodes, taint changes and changes to the Pod's tolerations."""
        return (
            EventHint(NODE, Action.ADD | Action.UPDATE_NODE_TAINT, self.after_node),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_POD_TOLERATION, self.after_toleration),
        )

    def after_node(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether a node change has made the node's taints tolerable for the Pod."""
        tolerations = pod.spec.tolerations or ()
        was = old is None or _kept_away(tolerations, old)
        return was and not _kept_away(tolerations, new)

    def after_toleration(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the Pod whose tolerations changed is the pending Pod."""
        return new.metadata.uid == pod.metadata.uid


def _kept_away(tolerations: Sequence[Any], node: Node) -> bool:
    return node.spec is not None and untolerated(node.spec.taints, tolerations) is not None
