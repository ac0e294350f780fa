"""Recent requests between programs, recorded only while the traffic view is open."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

from k8slab.programs.runtime.exchange import Answer, HTTPRequest

#: Maximum number of recent requests kept.
MOST = 2_000


class Sighting(NamedTuple):
    """One recorded request: its lab time in microseconds, client, target, endpoint and response."""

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
    """A record of recent requests across all nodes. It does not affect the cluster and is not saved with it."""

    def __init__(self) -> None:
        self.newest: deque[Sighting] = deque(maxlen=MOST)
        self._led: list[str] = []

    def begin(self) -> None:
        """Start recording a request. Nested requests that it causes finish before it does."""
        self._led.append("")

    def led(self, address: str) -> None:
        """Record the IP address to which the current request was routed."""
        if self._led:
            self._led[-1] = address

    def end(self, time: int, namespace: str, target: tuple[str, int], request: HTTPRequest, answer: Answer) -> None:
        """Finish recording the current request, and store it with its response status and duration."""
        address = self._led.pop() if self._led else ""
        host, port = target
        asked, came = (request.method, request.path), (answer.status, answer.took)
        self.newest.append(Sighting(time, request.client, namespace, host, port, address, *asked, *came))
