"""Network and disk faults of etcd members: cut, slow or lossy links, and slow disks."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from typing import Any, Protocol

from msgspec import Struct

from k8slab.base.sim.clock import MILLISECOND


class Link(Struct, frozen=True):
    """A link between two nodes: ``delay`` in microseconds each way, ``loss`` from 0 to 1."""

    cut: bool = False
    delay: int = 0
    loss: float = 0.0


class Chance(Protocol):
    """A seeded random stream."""

    def random(self) -> float:
        """Return a number in the range [0, 1)."""


PERFECT = Link()
RETRY = 100 * MILLISECOND
"""Microseconds until a lost message is resent: the leader notices the loss at its next heartbeat."""


class Links:
    """The faulty links, keyed by the unordered pair of node names.

    Attributes:
        disks: write latency in microseconds of each member that has a slow disk.
    """

    def __init__(self, chance: Chance) -> None:
        self._chance = chance
        self._links: dict[tuple[str, str], Link] = {}
        self.disks: dict[str, int] = {}

    def between(self, one: str, other: str) -> Link:
        """Return the link between two nodes."""
        return self._links.get(_pair(one, other), PERFECT)

    def set(self, one: str, other: str, link: Link) -> None:
        """Set the link between two nodes; `PERFECT` removes the fault."""
        if link == PERFECT:
            self._links.pop(_pair(one, other), None)
        else:
            self._links[_pair(one, other)] = link

    def heal(self) -> None:
        """Remove all link and disk faults."""
        self._links.clear()
        self.disks.clear()

    def reaches(self, one: str, other: str) -> bool:
        """Return whether two nodes can communicate, that is, their link is not cut."""
        return one == other or not self.between(one, other).cut

    @property
    def is_steady(self) -> bool:
        """True if there are no delays or random losses: every link is either perfect or cut."""
        return not self.disks and all(link.cut for link in self._links.values())

    def delay(self, source: str, to: str) -> int | None:
        """Return a message's delay in microseconds, or None if the message is lost."""
        link = self.between(source, to)
        if link.cut or (link.loss and self._chance.random() < link.loss):
            return None
        return link.delay

    def commit_time(self, leader: str, others: Iterable[str], needed: int, now: int) -> int:
        """Return the microseconds until ``needed`` members, including the leader, have a new write.

        Every member writes the entry to disk, and the leader reports nothing before its own write completes. Lost
        messages are resent after a heartbeat response.
        """
        times = []
        for name in others:
            link = self.between(leader, name)
            if not link.cut and link.loss < 1:
                tries = _tries(link.loss, f"{now} {name}") if link.loss else 0
                times.append(2 * link.delay + tries * RETRY + self.disks.get(name, 0))
        return max(self.disks.get(leader, 0), *sorted(times)[: needed - 1], 0)

    def __bool__(self) -> bool:
        """Return whether any link or disk is faulty."""
        return bool(self._links or self.disks)

    def dump(self) -> dict[str, Any]:
        """Return the faults as plain data."""
        links = [[*pair, link.cut, link.delay, link.loss] for pair, link in self._links.items()]
        return {"links": links, "disks": dict(self.disks)}

    def resume(self, record: dict[str, Any]) -> None:
        """Restore the faults that `dump` returned."""
        self._links = {(one, other): Link(*rest) for one, other, *rest in record["links"]}
        self.disks = dict(record["disks"])


def _tries(loss: float, seed: str) -> int:
    """Return the number of failed round trips before one succeeds. The result is random but fixed for a given seed."""
    tries = 0
    while int(hashlib.sha256(f"{seed} {tries}".encode()).hexdigest()[:8], 16) / 0xFFFFFFFF > (1 - loss) ** 2:
        tries += 1
    return tries


def _pair(one: str, other: str) -> tuple[str, str]:
    return (one, other) if one <= other else (other, one)
