"""Topology spread constraints and their counts of Pods per domain (plugins/podtopologyspread/common.go)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.engine.scheduler.podinfo import PodClass, PodInfo, with_label_keys
from k8slab.engine.scheduler.tally import Tally
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.selector import Selector, from_label_selector, from_labels
from k8slab.kube.api.taints import untolerated

HOSTNAME = "kubernetes.io/hostname"
WORKLOADS = {
    ("v1", "ReplicationController"): "replicationcontrollers",
    ("apps/v1", "ReplicaSet"): "replicasets",
    ("apps/v1", "StatefulSet"): "statefulsets",
}
"""The controller kinds whose selectors are used to spread Pods that have no constraints of their own."""


class Constraint(NamedTuple):
    """A parsed topology spread constraint."""

    key: str
    max_skew: int
    selector: Selector
    min_domains: int
    action: str
    honor_affinity: bool
    honor_taints: bool

    @classmethod
    def of(cls, one: Any, labels: dict[str, str]) -> Constraint:
        """Parse a Pod's own constraint. `matchLabelKeys` take their values from the Pod's labels."""
        selector = with_label_keys(one.labelSelector, labels, one.matchLabelKeys)
        return cls(
            one.topologyKey,
            one.maxSkew,
            selector,
            one.minDomains or 1,
            one.whenUnsatisfiable,
            one.nodeAffinityPolicy != "Ignore",
            one.nodeTaintsPolicy == "Honor",
        )

    @classmethod
    def by_default(cls, one: Any, selector: Selector) -> Constraint:
        """Build a constraint from one of the profile's defaults."""
        return cls(one["topologyKey"], one["maxSkew"], selector, 1, one["whenUnsatisfiable"], True, False)


def explicit(pod: Pod) -> list[Constraint]:
    """Return all constraints in a Pod's spec."""
    labels = pod.metadata.labels or {}
    return [Constraint.of(one, labels) for one in pod.spec.topologySpreadConstraints or ()]


def constraints_of(info: PodInfo, action: str) -> tuple[Constraint, ...]:
    """Return the Pod's constraints with this whenUnsatisfiable action."""
    return tuple(one for one in explicit(info.pod) if one.action == action)


def default_selector(cache: Cache, pod: Pod) -> Selector:
    """Return the selector for default constraints, built from the Pod's Services and controller. May be empty."""
    namespace, labels = pod.metadata.namespace, pod.metadata.labels or {}
    merged: dict[str, str] = {}
    for service in cache.services_by_namespace.get(namespace, {}).values():
        wanted = service.spec.selector if service.spec is not None else None
        if wanted and all(labels.get(key) == value for key, value in wanted.items()):
            merged.update(wanted)
    owner = next((one for one in pod.metadata.ownerReferences or () if one.controller), None)
    resource = WORKLOADS.get((owner.apiVersion, owner.kind)) if owner is not None else None
    found = cache.get(resource, namespace, owner.name) if resource is not None else None
    if found is None:
        return from_labels(merged)
    if resource == "replicationcontrollers":
        return from_labels(merged | (found.spec.selector or {}))
    return from_labels(merged).plus(from_label_selector(found.spec.selector).requirements)


def has_all_keys(node: NodeInfo, keys: list[str]) -> bool:
    """Return whether the node has all of these label keys."""
    return all(key in node.labels for key in keys)


def slots_of(nodes: Sequence[NodeInfo]) -> Sequence[int]:
    """Return the nodes' indexes in the cache. A cycle's list of feasible nodes already has them."""
    slots: Sequence[int] | None = getattr(nodes, "slots", None)
    return [node.slot for node in nodes] if slots is None else slots


class SpreadTally(Tally):
    """Counts of matching Pods per constraint and domain, over the eligible nodes.

    Attributes:
        sums: for each constraint, the number of matching Pods by domain.
        sizes: for each constraint, the number of nodes by domain.
    """

    def __init__(self, cache: Cache, cls: PodClass, constraints: tuple[Constraint, ...], all_keys: bool) -> None:
        super().__init__(cache)
        self.cls = cls
        self.constraints = constraints
        self.all_keys = all_keys
        self.keys = [one.key for one in constraints]
        self.sums: list[dict[str, int]] = []
        self.sizes: list[dict[str, int]] = []
        self._counted: list[list[tuple[str, int] | None]] = []
        self._matching: list[dict[int, bool]] = [{} for _ in constraints]

    def clear(self, size: int) -> None:
        """Reset all counts."""
        self.sums = [{} for _ in self.constraints]
        self.sizes = [{} for _ in self.constraints]
        self._counted = [[None] * size for _ in self.constraints]

    def refresh(self, slot: int, node: NodeInfo) -> None:
        """Count a node's Pods again."""
        counts = not self.all_keys or has_all_keys(node, self.keys)
        for index, constraint in enumerate(self.constraints):
            entry = None
            if counts and self._included(constraint, node):
                entry = (node.labels.get(constraint.key, ""), self.here(index, node))
            before = self._counted[index][slot]
            if entry != before:
                self._replace(index, before, entry)
                self._counted[index][slot] = entry

    def _replace(self, index: int, old: tuple[str, int] | None, new: tuple[str, int] | None) -> None:
        sums, sizes = self.sums[index], self.sizes[index]
        if new is not None:
            value, count = new
            sums[value] = sums.get(value, 0) + count
            sizes[value] = sizes.get(value, 0) + 1
        if old is not None:
            value, count = old
            sums[value] -= count
            sizes[value] -= 1
            if not sizes[value]:
                del sizes[value], sums[value]

    def _included(self, constraint: Constraint, node: NodeInfo) -> bool:
        demand = self.cls.demand
        if constraint.honor_affinity and not demand.node_requirement.matches(node.node):
            return False
        return not (constraint.honor_taints and untolerated(node.taints, demand.tolerations) is not None)

    def here(self, index: int, node: NodeInfo) -> int:
        """Return the number of matching Pods on one node."""
        matching = self._matching[index]
        total = 0
        for ident, count in node.classes.items():
            found = matching.get(ident)
            if found is None:
                found = matching[ident] = self._matches(index, ident)
            if found:
                total += count
        return total

    def counted_on(self, index: int, nodes: Sequence[NodeInfo]) -> list[int | None]:
        """Return the matching Pods on each node as of the last `sync`, or None for a node without the topology key."""
        counted, key = self._counted[index], self.keys[index]
        entries = [counted[slot] for slot in slots_of(nodes)]
        if all(entry is not None and entry[0] for entry in entries):
            return [entry[1] for entry in entries if entry is not None]
        found: list[int | None] = []
        for node in nodes:
            entry = counted[node.slot]
            if entry is not None and entry[0]:
                found.append(entry[1])
            else:
                found.append(self.here(index, node) if key in node.labels else None)
        return found

    def _matches(self, index: int, ident: int) -> bool:
        other = self.cache.interner.classes[ident]
        selector = self.constraints[index].selector
        # An empty selector matches nothing, and terminating Pods are not counted.
        return (
            not selector.is_empty
            and not other.terminating
            and other.namespace == self.cls.namespace
            and selector.matches(other.labels)
        )

    def minima(self) -> list[int]:
        """Return each constraint's lowest Pod count per domain, or 0 with fewer domains than `minDomains`."""
        found = []
        for constraint, sums in zip(self.constraints, self.sums, strict=True):
            lowest = min(sums.values(), default=2**31 - 1)
            found.append(0 if len(sums) < constraint.min_domains else lowest)
        return found
