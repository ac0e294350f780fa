"""Counts of one-off requests to programs, which add to their CPU usage."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND

WINDOW = 15 * SECOND
"""The length of a counting window in microseconds, equal to metrics-server's."""


class Demand:
    """The number of requests that a container received recently."""

    __slots__ = ("_counts",)

    def __init__(self) -> None:
        self._counts: dict[int, float] = {}

    def add(self, now: int, count: float, span: int = 0) -> None:
        """Add requests, at `now` or spread evenly over `span` microseconds."""
        first, last = now // WINDOW, (now + span) // WINDOW
        for number in range(first, last + 1):
            begin, end = max(now, number * WINDOW), min(now + span, (number + 1) * WINDOW)
            share = (end - begin) / span if span else 1.0
            self._counts[number] = self._counts.get(number, 0.0) + count * share
        for old in [number for number in self._counts if number < first - 2]:
            del self._counts[old]

    def is_felt_after(self, now: int) -> bool:
        """Return whether the rate is above 0 at `now`, or will be later."""
        return bool(self._counts) and max(self._counts) >= now // WINDOW - 1

    def rate(self, now: int) -> float:
        """Return the requests per second in the last complete window."""
        return self._counts.get(now // WINDOW - 1, 0.0) * SECOND / WINDOW if self._counts else 0.0
