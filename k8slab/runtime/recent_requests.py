"""Recent requests between programs, recorded only while the traffic view is open."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

from k8slab.runtime.exchange import Answer, HTTPRequest

#: So many of the newest are remembered.
MOST = 2_000


class Sighting(NamedTuple):
    """One request: when (lab time, microseconds), who asked for whom, where it was led, and what came back."""

    time: int
    client: str
    namespace: str
    host: str
    port: int
    address: str
    method: str
    path: str
    status: int
    took: int


class Sightings:
    """What several nodes' networks have seen. It changes nothing in a cluster, and is no part of what is kept of it."""

    def __init__(self) -> None:
        self.newest: deque[Sighting] = deque(maxlen=MOST)
        self._led: list[str] = []

    def begin(self) -> None:
        """A request sets out; those that it brings about come to their end before it does."""
        self._led.append("")

    def led(self, address: str) -> None:
        """The request that set out last is led to an address."""
        if self._led:
            self._led[-1] = address

    def end(self, time: int, namespace: str, target: tuple[str, int], request: HTTPRequest, answer: Answer) -> None:
        """The request that set out last has its answer."""
        address = self._led.pop() if self._led else ""
        host, port = target
        asked, came = (request.method, request.path), (answer.status, answer.took)
        self.newest.append(Sighting(time, request.client, namespace, host, port, address, *asked, *came))
