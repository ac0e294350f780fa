"""The order in which a ReplicaSet deletes Pods (ActivePodsWithRanks of pkg/controller/controller_utils.go)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from functools import cmp_to_key
from heapq import nsmallest
from math import floor, log2
from typing import Any

from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.engine.controllers.pods import condition, is_active, is_ready, phase
from k8slab.kube.api.core_v1 import Pod

DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
Level = tuple[bool, int, bool, int, int]
Choice = tuple[Pod, int | None]
"""A Pod to delete, and the index of the part of its `Level` that puts it before the last Pod in the order.

The index is the length of a level if the tie-breakers decide, and None if no Pod stays.
"""
PHASES = {"Pending": 0, "Unknown": 1, "Running": 2}


def pods_to_delete(pods: list[Pod], related: Iterable[Pod], count: int, now: int) -> list[Choice]:
    """Return the `count` Pods to delete first.

    Args:
        pods: the active Pods of the ReplicaSet.
        related: the Pods of all ReplicaSets of the same Deployment; nodes with more of them lose Pods first.
        count: the number of Pods to delete.
        now: Unix time in microseconds; ages are compared in powers of two.
    """
    if count >= len(pods):
        return [(pod, None) for pod in pods]
    return ranked(pods, Counter(pod.spec.nodeName for pod in related if is_active(pod)), count, now)


def ranked(pods: list[Pod], crowd: dict[str, int], count: int, now: int) -> list[Choice]:
    """Return the first `count` of more Pods in deletion order. `crowd` has the number of related Pods on each node."""
    levels: dict[Level, list[Pod]] = {}
    for pod in pods:
        levels.setdefault(level_of(pod, crowd), []).append(pod)
    chosen: list[Choice] = []
    ordered = sorted(levels)
    for level in ordered:
        if len(chosen) == count:
            break
        facts = [Facts(pod, now) for pod in levels[level]]
        index = _first_difference(level, ordered[-1])  # A Pod of the last level always stays.
        chosen += [(fact.pod, index) for fact in nsmallest(count - len(chosen), facts, key=cmp_to_key(compare))]
    return chosen


def _first_difference(one: Level, other: Level) -> int:
    for index, part in enumerate(one):
        if part != other[index]:
            return index
    return len(one)


def level_of(pod: Pod, crowd: dict[str, int]) -> Level:
    """Return the primary sort key for deletion.

    Unassigned, pending, unready and low-cost Pods go first, then those on crowded nodes.
    """
    return (
        bool(pod.spec.nodeName),
        phase_rank(pod),
        ready_rank(pod),
        deletion_cost(pod),
        -crowd.get(pod.spec.nodeName, 0),
    )


def removal_order(pod: Pod) -> tuple[Any, ...]:
    """Return the sort key by which a Job deletes Pods (ActivePods, which ignores deletion cost and crowding).

    The least advanced Pods go first, then those ready for the shortest time, with the most restarts, or newest.
    """
    since = ready_since(pod) if is_ready(pod) else None
    regular, sidecar = restarts(pod)
    early = (bool(pod.spec.nodeName), phase_rank(pod), ready_rank(pod))
    return (*early, -(since or 0), -regular, -sidecar, -(created(pod) or 0))


class Facts:
    """The tie-breakers between Pods with the same primary key; ages are compared in powers of two."""

    __slots__ = ("created", "created_age", "pod", "ready", "ready_age", "restarts", "uid")

    def __init__(self, pod: Pod, now: int) -> None:
        self.pod = pod
        self.uid = pod.metadata.uid
        self.ready = ready_since(pod) if is_ready(pod) else None
        self.created = created(pod)
        self.ready_age = age(self.ready, now)
        self.created_age = age(self.created, now)
        self.restarts = restarts(pod)


def compare(one: Facts, other: Facts) -> int:
    """Compare two Pods. The result is negative if the first should be deleted before the second."""
    if one.ready != other.ready:
        # A ready Pod without a timestamp counts as the newest.
        if one.ready is None or other.ready is None:
            return -1 if one.ready is None else 1
        return _by_age(one.ready_age, other.ready_age, one, other)
    if one.restarts != other.restarts:
        return -1 if one.restarts > other.restarts else 1
    if one.created == other.created:
        return 0
    if one.created is None or other.created is None:
        return -1 if one.created is None else 1
    return _by_age(one.created_age, other.created_age, one, other)


def _by_age(first: int, second: int, one: Facts, other: Facts) -> int:
    if first != second:
        return -1 if first < second else 1
    return -1 if one.uid < other.uid else 1


def age(since: int | None, now: int) -> int:
    """Return the floor of log2 of the age in nanoseconds, or -1 if the age is unknown or zero."""
    nanoseconds = (now - since) * 1000 if since is not None else 0
    return floor(log2(nanoseconds)) if nanoseconds > 0 else -1


def phase_rank(pod: Pod) -> int:
    """Rank a Pod by phase: Pending, then Unknown, then Running."""
    return PHASES.get(phase(pod), 0)


def ready_rank(pod: Pod) -> bool:
    """Rank a Pod by readiness: not ready comes first."""
    return is_ready(pod)


def deletion_cost(pod: Pod) -> int:
    """Return the Pod's pod-deletion-cost annotation, or 0 if it is absent or not a number."""
    text = (pod.metadata.annotations or {}).get(DELETION_COST, "0")
    try:
        return int(text)
    except ValueError:
        return 0


def ready_since(pod: Pod) -> int | None:
    """Return the last transition time of the Pod's Ready condition, in Unix microseconds."""
    ready = condition(pod, "Ready")
    return parse_rfc3339(ready.lastTransitionTime) if ready is not None and ready.lastTransitionTime else None


def restarts(pod: Pod) -> tuple[int, int]:
    """Return the highest restart count among the regular containers, and among the sidecars."""
    status = pod.status
    regular = _most(status.containerStatuses)
    sidecars = [c.name for c in pod.spec.initContainers or () if c.restartPolicy == "Always"]
    return regular, _most([s for s in status.initContainerStatuses or () if s.name in sidecars])


def _most(statuses: Iterable[Any] | None) -> int:
    return max((status.restartCount or 0 for status in statuses or ()), default=0)


def created(pod: Pod) -> int | None:
    """Return the Pod's creation time in Unix microseconds."""
    stamp = pod.metadata.creationTimestamp
    return parse_rfc3339(stamp) if stamp else None
