"""Sampled responses of servers, for loops that send too many requests to simulate each one.

The requests of such a loop are answered when somebody reads its log. Once a second each of its targets is asked in
its place, so that an outage that is over by then is still in the log.
"""

from __future__ import annotations

from bisect import bisect_right
from itertools import pairwise

from k8slab.runtime.exchange import Answer, HTTPRequest

Target = tuple[str, int, str]
"""Host, port, path."""


class Samples:
    """Answers by target, each with the lab time since when they were the same."""

    __slots__ = ("known",)

    def __init__(self) -> None:
        self.known: dict[Target, list[tuple[int, Answer]]] = {}

    def take(self, target: Target, now: int, answer: Answer) -> None:
        """Note what a target answers now."""
        known = self.known.setdefault(target, [])
        if not known or not _alike(known[-1][1], answer):
            known.append((now, answer))

    def changes(self) -> list[int]:
        """Return the lab times at which a target began to answer with another status."""
        pairs = (pair for known in self.known.values() for pair in pairwise(known))
        return sorted(at for (_, before), (at, after) in pairs if before.status != after.status)

    def then(self, place: tuple[str, int, HTTPRequest], at: int, now: Answer) -> Answer:
        """The answer to a request that was sent at a lab time, where a server that is asked `now` answers that."""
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
