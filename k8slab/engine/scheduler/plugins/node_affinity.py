"""NodeAffinity: `nodeSelector` and node affinity (plugins/nodeaffinity)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec

from k8slab.engine.scheduler.events import NODE, Action, EventHint
from k8slab.engine.scheduler.framework import (
    SKIP,
    CycleState,
    Plugin,
    PreFilterResult,
    Status,
    default_normalize,
    unresolvable,
)
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api import core_v1
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.nodeselector import NodeRequirement, NodeTerm
from k8slab.kube.api.selector import IN

REJECTED = unresolvable("node(s) didn't match Pod's node affinity/selector", plugin="NodeAffinity")
ENFORCED = unresolvable("node(s) didn't match scheduler-enforced node affinity", plugin="NodeAffinity")
CONFLICT = unresolvable("pod affinity terms conflict", plugin="NodeAffinity")


class NodeAffinity(Plugin):
    """Filters and scores nodes by their labels and names. Arg `addedAffinity` holds for all Pods of the profile."""

    local = True

    def __init__(self) -> None:
        self.added: NodeRequirement | None = None
        self.added_preferred: list[tuple[NodeTerm, int]] = []
        self._preferred: dict[int, list[tuple[NodeTerm, int]]] = {}

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Read `addedAffinity`."""
        added = args.get("addedAffinity")
        if added is None:
            return
        affinity = msgspec.convert(dict(added), core_v1.NodeAffinity) if isinstance(added, dict) else added
        required = affinity.requiredDuringSchedulingIgnoredDuringExecution
        if required is not None:
            self.added = NodeRequirement(None, required)
        self.added_preferred = _terms(affinity)

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | PreFilterResult | None:
        """Skip a Pod without node requirements, or restrict the nodes to those that its terms name."""
        requirement = state.pod_info.demand.node_requirement
        if requirement.empty and self.added is None:
            return SKIP
        if not requirement.terms:
            return None
        names: dict[str, None] = {}
        for term in requirement.terms:
            named = _named(term)
            if named is None:
                return None
            names.update(dict.fromkeys(named))
        return PreFilterResult(tuple(names)) if names else CONFLICT

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject nodes that do not match."""
        if self.added is not None and not self.added.matches(node.node):
            return ENFORCED
        if not state.pod_info.demand.node_requirement.matches(node.node):
            return REJECTED
        return None

    def pre_score(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip a Pod without preferred terms."""
        return None if self._terms_of(state) else SKIP

    def score(self, state: CycleState, pod: Pod, node: NodeInfo) -> int:
        """Return the sum of the weights of the preferred terms that match."""
        return sum(weight for term, weight in self._terms_of(state) if term.matches(node.node))

    def normalize(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Scale the scores so that the highest is 100."""
        return default_normalize(scores)

    def _terms_of(self, state: CycleState) -> list[tuple[NodeTerm, int]]:
        demand = state.pod_info.demand
        if demand.node_affinity is None:
            return self.added_preferred
        found = state.read("NodeAffinity/preferred")
        if found is None:
            found = self.added_preferred + _terms(demand.node_affinity)
            state.write("NodeAffinity/preferred", found)
        return found

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to nodes being added or relabeled."""
        return (EventHint(NODE, Action.ADD | Action.UPDATE_NODE_LABEL, self.after_node),)

    def after_node(self, pod: Pod, old: Any, new: Any) -> bool:
        """Return whether the node matches the Pod now and did not before."""
        requirement = NodeRequirement.of(pod.spec)
        if self.added is not None and not self.added.matches(new):
            return False
        return requirement.matches(new) and (old is None or not requirement.matches(old))


def _terms(affinity: Any) -> list[tuple[NodeTerm, int]]:
    preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution or ()
    terms = [(NodeTerm(one.preference), one.weight or 0) for one in preferred]
    return [(term, weight) for term, weight in terms if weight and not term.empty]


def _named(term: NodeTerm) -> list[str] | None:
    names: list[str] | None = None
    for field in term.fields:
        if field.key == "metadata.name" and field.operator == IN:
            names = list(field.values) if names is None else [name for name in names if name in field.values]
    return names
