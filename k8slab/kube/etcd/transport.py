"""Message transport between etcd members, with delays and losses."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec import Struct

from k8slab.base.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.base.sim.clock import Clock
    from k8slab.kube.etcd.links import Links
    from k8slab.kube.raft import Message

TRANSIT = MILLISECOND // 2
"""Network latency in microseconds between two nodes in one data center."""


class Flight(Struct, frozen=True):
    """A message in flight, with the lab time of its arrival."""

    message: Message
    due: int


class Post:
    """Transport that delivers Raft messages between members.

    Args:
        clock: the lab's clock.
        links: the link faults.
        arrive: a bound method, called with a message and the time at which it arrives.

    Attributes:
        flights: the messages in flight, in the order in which they were sent.
    """

    def __init__(self, clock: Clock, links: Links, arrive: Callable[[Message, int], object]) -> None:
        self._clock, self._links, self._arrive = clock, links, arrive
        self.flights: list[Flight] = []

    def send(self, message: Message, sent: int, earliest: int = 0) -> bool:
        """Queue a message that was sent at ``sent``, to arrive no sooner than ``earliest``.

        Return False if it is lost.
        """
        delay = self._links.delay(message.source, message.to)
        if delay is None:
            return False
        due = max(sent + max(delay, TRANSIT), earliest)
        if all(each.due != due for each in self.flights):
            self._clock.call_at(due, self.land)
        self.flights.append(Flight(message, due))
        return True

    def land(self) -> None:
        """Deliver all messages that are due, including replies that are already due too."""
        while due := [each for each in self.flights if each.due <= self._clock.now]:
            first = min(due, key=_due)
            self.flights.remove(first)
            self._arrive(first.message, first.due)

    def take(self, source: str, to: str, kind: str) -> Message | None:
        """Remove and return the first in-flight message of a kind between two members, or None."""
        for each in self.flights:
            message = each.message
            if (message.source, message.to, message.type) == (source, to, kind):
                self.flights.remove(each)
                return message
        return None


def _due(flight: Flight) -> int:
    return flight.due
