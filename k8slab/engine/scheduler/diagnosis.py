"""The diagnosis of an unschedulable Pod, with kube-scheduler's messages (framework.Diagnosis and FitError)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator
from functools import cached_property
from typing import TYPE_CHECKING

from k8slab.engine.scheduler.framework import Status

if TYPE_CHECKING:
    from k8slab.engine.scheduler.cycle import Cycle

NO_NODES = "no nodes available to schedule pods"


class Reasons:
    """A count of nodes by filter status."""

    __slots__ = ("_counts",)

    def __init__(self, statuses: Collection[Status] = ()) -> None:
        self._counts: dict[Status, int] = {}
        # Plugins reuse common status objects, so counting by identity is faster than comparing them.
        shared = {id(status): status for status in statuses}
        for identity, number in Counter(map(id, statuses)).items():
            self.add(shared[identity], number)

    def add(self, status: Status, number: int) -> None:
        """Add `number`, which may be negative, to the count of nodes with a status."""
        total = self._counts.get(status, 0) + number
        if total:
            self._counts[status] = total
        else:
            del self._counts[status]

    def __iter__(self) -> Iterator[tuple[Status, int]]:
        return iter(self._counts.items())


class Diagnosis:
    """The outcome of filtering when no node is feasible.

    Attributes:
        reasons: the number of nodes rejected for each reason.
        absent: the status of all nodes that were not examined, if any.
        message: the PreFilter message, if PreFilter rejected the Pod.
        post_filter: the PostFilter message.
        table: the local plugins' verdicts for each node if they alone decide, otherwise None.
    """

    def __init__(self, cycle: Cycle) -> None:
        self.cycle = cycle
        self.cache = cycle.state.cache
        self.size = len(self.cache.nodes)
        self.message = cycle.rejection.message if cycle.rejection is not None else ""
        self.absent: Status | None = cycle.rejection if cycle.rejection is not None else cycle.absent
        self.table = cycle.table if cycle.rejection is None and cycle.decided_by_table else None
        self.reasons = self.table.reasons if self.table is not None else Reasons(self.statuses.values())
        self.post_filter = ""

    @cached_property
    def statuses(self) -> dict[int, Status]:
        """The rejection status of each examined node, by slot."""
        return {} if self.cycle.rejection is not None else self.cycle.statuses()

    def status_of(self, node_name: str) -> Status | None:
        """Return the rejection status of a node."""
        node = self.cache.by_name.get(node_name)
        return self.statuses.get(node.slot, self.absent) if node is not None else self.absent

    def rejectors(self) -> set[str]:
        """Return the plugins that rejected the Pod. Events that they wait for may make it schedulable."""
        found = set(self.cycle.rejectors)
        found.update(status.plugin for status, _ in self.reasons if status.plugin)
        return found

    def text(self) -> str:
        """Return the full message for the event and the Pod's condition."""
        if self.size == 0:
            return NO_NODES
        if self.message:
            text = f"0/{self.size} nodes are available: {self.message}."
        else:
            text = fit_text(self.size, self.reasons, self.absent)
        return f"{text} {self.post_filter}" if self.post_filter else text


def fit_text(size: int, reasons: Reasons, absent: Status | None) -> str:
    """Format `0/N nodes are available: ...` with counted, sorted reasons. `absent` covers all uncounted nodes."""
    counts: dict[str, int] = {}
    for status, number in reasons:
        _count(counts, status, number)
    missing = size - sum(number for _, number in reasons)
    if missing and absent is not None:
        _count(counts, absent, missing)
    listed = ", ".join(sorted(f"{count} {reason}" for reason, count in counts.items()))
    return f"0/{size} nodes are available: {listed}." if listed else f"0/{size} nodes are available:"


def _count(counts: dict[str, int], status: Status, number: int) -> None:
    for reason in status.reasons:
        counts[reason] = counts.get(reason, 0) + number
