"""Selection of the Nodes that serve as load balancer backends (the service controller's predicates)."""

from __future__ import annotations

from collections.abc import Iterable

from k8slab.kube.api.balancing import excluded, leaves
from k8slab.kube.api.core_v1 import Node


def backends(nodes: Iterable[Node]) -> tuple[Node, ...]:
    """Return the Nodes that are load balancer backends: those not excluded and not being deleted."""
    return tuple(node for node in nodes if not excluded(node) and not leaves(node))


def sufficiently_equal(old: Iterable[Node], new: Iterable[Node]) -> bool:
    """Return whether two sets of Nodes have the same names and provider IDs."""
    return _machines(old) == _machines(new)


def _machines(nodes: Iterable[Node]) -> dict[str, str]:
    return {node.metadata.name: node.spec.providerID or "" for node in nodes}
