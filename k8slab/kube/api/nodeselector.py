"""Node matching by `nodeSelector` and node affinity (component-helpers' `scheduling/corev1/nodeaffinity`)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from k8slab.kube.api.core_v1 import Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, PodSpec
from k8slab.kube.api.selector import Requirement


class NodeTerm:
    """One term of a node selector: all its label expressions and field matches must hold. An empty one matches none."""

    __slots__ = ("expressions", "fields")

    def __init__(self, term: NodeSelectorTerm) -> None:
        self.expressions = _requirements(term.matchExpressions)
        self.fields = _requirements(term.matchFields)

    @property
    def empty(self) -> bool:
        """True if the term has no requirements."""
        return not self.expressions and not self.fields

    def matches(self, node: Node) -> bool:
        """Return whether a node satisfies the term."""
        if not self.expressions and not self.fields:
            return False
        metadata = node.metadata
        if self.expressions and not _all_hold(self.expressions, metadata.labels or {}):
            return False
        return not self.fields or _all_hold(self.fields, {"metadata.name": metadata.name})


def _requirements(requirements: Iterable[NodeSelectorRequirement] | None) -> tuple[Requirement, ...]:
    return tuple(Requirement(each.key, each.operator, each.values or ()) for each in requirements or ())


def _all_hold(requirements: tuple[Requirement, ...], values: Mapping[str, str]) -> bool:
    for each in requirements:  # noqa: SIM110 (asked of every node for every Pod)
        if not each.matches(values):
            return False
    return True


class NodeRequirement:
    """A Pod's `nodeSelector` together with its required node affinity (`GetRequiredNodeAffinity`).

    Args:
        node_selector: labels that a node must have.
        required: node selector terms, one of which must match. None matches every node; a selector without terms
            matches none.
    """

    __slots__ = ("labels", "terms")

    def __init__(self, node_selector: Mapping[str, str] | None, required: NodeSelector | None) -> None:
        self.labels = tuple((node_selector or {}).items())
        self.terms = None if required is None else tuple(NodeTerm(term) for term in required.nodeSelectorTerms or ())

    @classmethod
    def of(cls, spec: PodSpec) -> NodeRequirement:
        """Build the requirement from a Pod's spec."""
        affinity = spec.affinity.nodeAffinity if spec.affinity is not None else None
        required = affinity.requiredDuringSchedulingIgnoredDuringExecution if affinity is not None else None
        return cls(spec.nodeSelector, required)

    @property
    def empty(self) -> bool:
        """True if there is no requirement, so every node matches."""
        return not self.labels and self.terms is None

    def matches(self, node: Node) -> bool:
        """Return whether a node satisfies the requirement."""
        if self.labels:
            labels = node.metadata.labels or {}
            for key, value in self.labels:
                if labels.get(key) != value:
                    return False
        if self.terms is None:
            return True
        for term in self.terms:  # noqa: SIM110 (a generator would cost more than the usual term does)
            if term.matches(node):
                return True
        return False


def node_matches(spec: PodSpec, node: Node) -> bool:
    """Return whether a node satisfies a Pod's `nodeSelector` and required node affinity."""
    return NodeRequirement.of(spec).matches(node)
