"""NodeResourcesFit: checks that a node has room, and scores its utilization (plugins/noderesources/fit.go)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.engine.scheduler.events import ASSIGNED_POD, NODE, UNSCHEDULED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import Code, CycleState, Plugin, Status
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.engine.scheduler.plugins.resource_allocation import (
    ResourceWeight,
    allocated,
    broken_linear,
    least_allocated,
    most_allocated,
    requested_to_capacity,
    resource_weights,
)
from k8slab.engine.scheduler.podinfo import Demand, requests_of
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.resources import amounts

NAME = "NodeResourcesFit"
LEAST, MOST, RATIO = "LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"


class NodeResourcesFit(Plugin):
    """Filters nodes by free resources and scores how much of them would be left.

    Args of the profile: `scoringStrategy` (`type`, `resources`, `requestedToCapacityRatio.shape`),
    `ignoredResources`, `ignoredResourceGroups`.
    """

    local = True

    def __init__(self) -> None:
        self.strategy = LEAST
        self.resources: tuple[ResourceWeight, ...] = (("cpu", 1), ("memory", 1))
        self.points: list[tuple[int, int]] = []
        self.ignored: frozenset[str] = frozenset()
        self.ignored_groups: frozenset[str] = frozenset()
        self._statuses: dict[tuple[Code, tuple[str, ...]], Status] = {}

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Read the scoring strategy and the ignored resources."""
        strategy = args.get("scoringStrategy") or {}
        self.strategy = strategy.get("type") or LEAST
        self.resources = resource_weights(strategy.get("resources"))
        shape = (strategy.get("requestedToCapacityRatio") or {}).get("shape") or ()
        self.points = [(int(point["utilization"]), int(point["score"]) * 10) for point in shape]
        self.ignored = frozenset(args.get("ignoredResources") or ())
        self.ignored_groups = frozenset(args.get("ignoredResourceGroups") or ())

    # --- filter

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Do nothing, because the Pod's requests are already computed."""
        return None

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node with insufficient resources, listing all the reasons."""
        demand = state.pod_info.demand
        if (
            len(node.pods) < node.allowed_pods
            and demand.milli_cpu <= node.cpu - node.requested_cpu
            and demand.memory <= node.memory - node.requested_memory
            and not demand.ephemeral
            and not demand.scalars
        ):
            return None
        return self._lacking(demand, node)

    def _lacking(self, demand: Demand, node: NodeInfo) -> Status | None:
        reasons, code = [], Code.UNSCHEDULABLE
        if len(node.pods) + 1 > node.allowed_pods:
            reasons.append("Too many pods")
        wanted = [
            ("cpu", demand.milli_cpu, node.cpu, node.requested_cpu),
            ("memory", demand.memory, node.memory, node.requested_memory),
            ("ephemeral-storage", demand.ephemeral, node.ephemeral, node.requested_ephemeral),
        ]
        for name, number in demand.scalars.items():
            if not self._ignores(name):
                capacity = node.allocatable.get(name, 0)
                wanted.append((name, number, capacity, node.requested_scalars.get(name, 0)))
        for name, number, capacity, used in wanted:
            if number > 0 and number > capacity - used:
                reasons.append(f"Insufficient {name}")
                if number > capacity:
                    code = Code.UNSCHEDULABLE_AND_UNRESOLVABLE
        return self._status(code, tuple(reasons)) if reasons else None

    def _status(self, code: Code, reasons: tuple[str, ...]) -> Status:
        found = self._statuses.get((code, reasons))
        if found is None:
            found = self._statuses[(code, reasons)] = Status(code, *reasons, plugin=NAME)
        return found

    def _ignores(self, resource: str) -> bool:
        if not self.ignored and not self.ignored_groups:
            return False
        return resource in self.ignored or resource.split("/", 1)[0] in self.ignored_groups

    # --- score

    def pre_score(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Do nothing, because this plugin scores every Pod."""
        return None

    def score(self, state: CycleState, pod: Pod, node: NodeInfo) -> int:
        """Score the node by the profile's scoring strategy."""
        # Pod-level requests do not count for the incoming Pod here, as in the real plugin.
        asked = state.pod_info.demand.scored_requests(nonzero=True, pod_level=False)
        if self.strategy == LEAST:
            return least_allocated(allocated(node, asked, self.resources, nonzero=True))
        if self.strategy == MOST:
            return most_allocated(allocated(node, asked, self.resources, nonzero=True))
        shape = broken_linear(self.points)
        return requested_to_capacity(allocated(node, asked, self.resources, nonzero=True), shape)

    # --- events

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to Pods being deleted or scaled down, and to nodes being added or enlarged."""
        return (
            EventHint(ASSIGNED_POD, Action.DELETE, self.after_pod_deleted),
            EventHint(ASSIGNED_POD, Action.UPDATE_POD_SCALE_DOWN, self.after_scale_down),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_POD_SCALE_DOWN, self.after_own_scale_down),
            EventHint(NODE, Action.ADD | Action.UPDATE_NODE_ALLOCATABLE, self.after_node),
        )

    def after_pod_deleted(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the deleted Pod was assigned or nominated to a node."""
        return bool(old.spec.nodeName or (old.status is not None and old.status.nominatedNodeName))

    def after_own_scale_down(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the Pod that was scaled down is the pending Pod itself."""
        return new.metadata.uid == pod.metadata.uid

    def after_scale_down(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether a running Pod released a resource that the pending Pod requests."""
        wanted, was, now = requests_of(pod), requests_of(old), requests_of(new)
        return any(number and was.get(name, 0) > now.get(name, 0) for name, number in wanted.items())

    def after_node(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the Pod fits the node's allocatable resources, and one that it needs has increased."""
        wanted = requests_of(pod)
        now = amounts(new.status.allocatable if new.status is not None else None)
        if not _fits(wanted, now):
            return False
        was = amounts(old.status.allocatable if old is not None and old.status is not None else None)
        if old is None or not _fits(wanted, was) or now.get("pods", 0) > was.get("pods", 0):
            return True
        return any(number and now.get(name, 0) > was.get(name, 0) for name, number in wanted.items())


def _fits(wanted: dict[str, int], capacity: dict[str, int]) -> bool:
    return capacity.get("pods", 0) >= 1 and all(
        number <= capacity.get(name, 0) for name, number in wanted.items() if name != "pods"
    )
