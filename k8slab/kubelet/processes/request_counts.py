"""Counts of one-off requests to programs, which add to their CPU usage."""

from __future__ import annotations

from k8slab.sim.clock import SECOND

WINDOW = 15 * SECOND
"""As long as metrics-server measures."""


class Demand:
    """How many requests a container has been asked lately."""

    __slots__ = ("_counts",)

    def __init__(self) -> None:
        self._counts: dict[int, float] = {}

    def add(self, now: int, count: float, span: int = 0) -> None:
        """So many requests come, now or evenly over a time (microseconds)."""
        first, last = now // WINDOW, (now + span) // WINDOW
        for number in range(first, last + 1):
            begin, end = max(now, number * WINDOW), min(now + span, (number + 1) * WINDOW)
            share = (end - begin) / span if span else 1.0
            self._counts[number] = self._counts.get(number, 0.0) + count * share
        for old in [number for number in self._counts if number < first - 2]:
            del self._counts[old]

    def rate(self, now: int) -> float:
        """Requests a second in the last whole window."""
        return self._counts.get(now // WINDOW - 1, 0.0) * SECOND / WINDOW if self._counts else 0.0
