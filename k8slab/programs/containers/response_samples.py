"""Sampled responses of servers, for loops that send too many requests to simulate each one.

The requests of such a loop are simulated when its log is read. Each of its targets is sampled once a second, so that an
outage that has ended by then still appears in the log.
"""

from __future__ import annotations

from bisect import bisect_right
from itertools import pairwise

from k8slab.programs.runtime.exchange import Answer, HTTPRequest

Target = tuple[str, int, str]
"""Host, port, path."""


class Samples:
    """The sampled responses of each target, each with the lab time at which it first appeared."""

    __slots__ = ("known",)

    def __init__(self) -> None:
        self.known: dict[Target, list[tuple[int, Answer]]] = {}

    def take(self, target: Target, now: int, answer: Answer) -> None:
        """Record a target's current response, if it has changed."""
        known = self.known.setdefault(target, [])
        if not known or not _alike(known[-1][1], answer):
            known.append((now, answer))

    def changes(self) -> list[int]:
        """Return the lab times at which a target's response status changed."""
        pairs = (pair for known in self.known.values() for pair in pairwise(known))
        return sorted(at for (_, before), (at, after) in pairs if before.status != after.status)

    def then(self, place: tuple[str, int, HTTPRequest], at: int, now: Answer) -> Answer:
        """Return the response to a request sent at lab time `at`, given the server's current response `now`."""
        host, port, request = place
        known = self.known.get((host, port, request.path), [])
        index = bisect_right(known, at, key=_time)
        if not index or _alike(known[index - 1][1], known[-1][1]):
            return now
        return known[index - 1][1]


def _alike(one: Answer, other: Answer) -> bool:
    return one.status == other.status and one.body == other.body


def _time(sample: tuple[int, Answer]) -> int:
    return sample[0]
