"""Cache of per-node preemption dry runs, shared by Pods with equal requests (preemption.DryRunPreemption)."""

from __future__ import annotations

from bisect import bisect_left

from k8slab.engine.scheduler.diagnosis import Reasons
from k8slab.engine.scheduler.framework import Status
from k8slab.engine.scheduler.podinfo import PodInfo

PRIORITY_OFFSET = 2**31
Key = tuple[int, int, int, int, int]
"""The cost of preempting a candidate's victims, as a sort key: lower is better."""


class Candidate:
    """A preemption candidate: a node that fits the Pod once its victims (most important first) are evicted.

    Args:
        slot: the node's index in the scheduler's node order.
        victims: the Pods that would be evicted.
        violations: the number of victims whose eviction violates a PodDisruptionBudget.
        earliest: the earliest start time of the highest-priority victims, in Unix microseconds.
    """

    __slots__ = ("key", "slot", "victims", "violations")

    def __init__(self, slot: int, victims: tuple[PodInfo, ...], violations: int, earliest: int) -> None:
        self.slot = slot
        self.victims = victims
        self.violations = violations
        # Prefer the fewest budget violations, then the lowest top victim priority, the smallest sum of priorities, the
        # fewest victims, and the newest top victim.
        self.key = (
            violations,
            victims[0].priority,
            sum(one.priority + PRIORITY_OFFSET for one in victims),
            len(victims),
            -earliest,
        )


class Shortlist:
    """A bounded list of preemption candidates, in the order in which they were found.

    Args:
        keys: the cost of each rank of candidates (``DryRuns.keys``).
        enough: the number of candidates wanted; at least one must violate no PodDisruptionBudget.
    """

    __slots__ = ("_enough", "_helps", "_keys", "_ranks", "_slots")

    def __init__(self, keys: list[Key], enough: int) -> None:
        self._keys, self._enough, self._helps = keys, enough, False
        self._slots: list[int] = []
        self._ranks: list[int] = []

    def take(self, slots: list[int], ranks: list[int]) -> bool:
        """Append as many of these candidates as are still needed. Return whether there are now enough."""
        missing = self._enough - len(self._slots)
        if not self._helps:
            harmless = next((place for place, rank in enumerate(ranks) if not self._keys[rank][0]), None)
            self._helps = harmless is not None
            missing = max(missing, len(ranks) + 1 if harmless is None else harmless + 1)
        self._slots += slots[:missing]
        self._ranks += ranks[:missing]
        return missing <= len(slots)

    def best(self) -> list[int]:
        """Return the slots of the candidates that are tied for the lowest cost."""
        ranks = set(self._ranks)
        if len(ranks) <= 1:
            return self._slots
        lowest = min(ranks, key=self._keys.__getitem__)
        return [slot for slot, rank in zip(self._slots, self._ranks, strict=True) if rank == lowest]


class DryRuns:
    """Dry run results by node slot, for Pods with the same priority and requests.

    A node's result is dropped when the node changes.

    Attributes:
        budgets: the generation of the PodDisruptionBudgets for which the results are valid.
        known: per slot, 1 if there is a result or none is needed.
        refusals: the reasons why preemption does not help, counted over all nodes tried.
        results: per slot, the candidate or the reason why the node is not one.
        keys: the candidates' distinct costs. Thousands of candidates often share one; its index here is their rank.
    """

    def __init__(self, size: int, budgets: int) -> None:
        self.budgets = budgets
        self.known = bytearray(size)
        self.refusals = Reasons()
        self.keys: list[Key] = []
        self.results: dict[int, Candidate | Status] = {}
        self._candidates: list[int] = []
        self._ranks: list[int] = []
        self._rank_of: dict[Key, int] = {}

    def keep(self, slot: int, result: Candidate | Status) -> None:
        """Store the result for a node that has none yet."""
        self.known[slot] = 1
        self.results[slot] = result
        if isinstance(result, Candidate):
            place = bisect_left(self._candidates, slot)
            self._candidates.insert(place, slot)
            self._ranks.insert(place, self._rank(result.key))
        else:
            self.refusals.add(result, 1)

    def forget(self, slot: int) -> None:
        """Drop the result of a node that has changed."""
        self.known[slot] = 0
        result = self.results.pop(slot, None)
        if isinstance(result, Candidate):
            place = bisect_left(self._candidates, slot)
            del self._candidates[place], self._ranks[place]
        elif result is not None:
            self.refusals.add(result, -1)

    def _rank(self, key: Key) -> int:
        rank = self._rank_of.setdefault(key, len(self.keys))
        if rank == len(self.keys):
            self.keys.append(key)
        return rank

    def candidates(self, low: int, stop: int) -> tuple[list[int], list[int]]:
        """Return the slots and ranks of the candidates from slot `low` up to `stop`, in node order."""
        first, last = bisect_left(self._candidates, low), bisect_left(self._candidates, stop)
        return self._candidates[first:last], self._ranks[first:last]
