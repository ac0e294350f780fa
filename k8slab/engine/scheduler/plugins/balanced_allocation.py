"""NodeResourcesBalancedAllocation: prefers nodes where the Pod evens out resource use (plugins/noderesources)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.engine.scheduler.framework import SKIP, CycleState, Plugin, Status
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.engine.scheduler.plugins.resource_allocation import ResourceWeight, allocated, balance, resource_weights
from k8slab.kube.api.core_v1 import Pod

CURRENT, BEFORE_1_36 = "v1.36", "v1.35"


class NodeResourcesBalancedAllocation(Plugin):
    """Scores nodes by balance. Arg `resources`; arg `rule: v1.35` selects the formula used up to that version.

    Since v1.36 the score measures how the Pod changes the balance; before, it measured the balance with the Pod added.
    """

    local = True

    def __init__(self) -> None:
        self.resources: tuple[ResourceWeight, ...] = (("cpu", 1), ("memory", 1))
        self.rule = CURRENT

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Read the resources and the rule."""
        self.resources = resource_weights(args.get("resources"))
        self.rule = args.get("rule", CURRENT)

    def pre_score(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip Pods that request none of the resources: they change nothing."""
        asked = state.pod_info.demand.requests
        return None if any(asked.get(name) for name, _ in self.resources) else SKIP

    def score(self, state: CycleState, pod: Pod, node: NodeInfo) -> int:
        """Return a score from 50 to 100, which is 75 if the Pod leaves the balance unchanged."""
        asked = state.pod_info.demand.requests
        found = allocated(node, asked, self.resources, nonzero=False)
        after = balance([min(requested / capacity, 1.0) for requested, capacity, _, _ in found])
        if self.rule != CURRENT:
            return after
        before = balance([min((requested - more) / capacity, 1.0) for requested, capacity, _, more in found])
        return 50 + (50 + after - before) // 2
