"""The kept-alive connections of a load, each of which stays with the Pod that it reached first.

Connections are opened and closed only once a second, so that the history does not depend on when routes are checked.
Until then, the requests of a closed connection are spread over all endpoints.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from random import Random
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND

MOST_CONNECTIONS = 10_000


class Peer(NamedTuple):
    """The server's end of a connection: an IP address, a port, and the ID of the container's run."""

    address: str
    port: int
    container: str


class KeptConnection(NamedTuple):
    """An open connection, with its requests so far, and the microseconds for which its peer has been unreachable."""

    peer: Peer
    requests: float = 0.0
    silence: int = 0


class ConnectionPool:
    """A fixed number of connections, which carry equal shares of a load's requests.

    Args:
        size: the number of connections.
        seed: decides which endpoints new connections reach.
        timeout: the microseconds after which the client closes a connection to an unreachable peer.

    Attributes:
        opened: the number of connections that were opened so far.
    """

    def __init__(self, size: int, seed: int, timeout: int) -> None:
        self.size = min(size, MOST_CONNECTIONS)
        self._seed = seed
        self._timeout = timeout
        self.opened = 0.0
        self._open: list[KeptConnection] = []

    @property
    def peers(self) -> Counter[Peer]:
        """The number of open connections to each peer."""
        return Counter(connection.peer for connection in self._open)

    def age(self, rate: float, reachable: Mapping[Peer, bool], limits: Mapping[Peer, float]) -> None:
        """Let a second pass, and drop the connections that either side has closed.

        Args:
            rate: the load's requests in that second.
            reachable: whether packets reach each peer. A peer that has exited is left out.
            limits: the number of requests after which each peer closes a connection.
        """
        aged = (
            KeptConnection(peer, requests + rate / self.size, 0 if reachable[peer] else silence + SECOND)
            for peer, requests, silence in self._open
            if peer in reachable
        )
        self._open = [one for one in aged if one.requests < limits[one.peer] and one.silence <= self._timeout]

    def fill(self, now: int, rate: float, endpoints: Sequence[Peer | None], limits: Mapping[Peer, float]) -> None:
        """Open the missing connections to random endpoints. An endpoint that accepts no connection is None."""
        random, share = Random(self._seed + now), rate / self.size
        for _ in range(self.size - len(self._open) if rate else 0):
            if (peer := random.choice(endpoints)) is None:
                continue
            self.opened += max(1, share / limits[peer])
            # A connection that the server closes within this second is too short to stay with one Pod.
            if share < limits[peer]:
                self._open.append(KeptConnection(peer))

    def dump(self) -> dict[str, Any]:
        """Return the connections as plain data, for `resume`."""
        return {"seed": self._seed, "opened": self.opened, "open": [[list(peer), *rest] for peer, *rest in self._open]}

    def resume(self, record: dict[str, Any]) -> None:
        """Restore the connections that `dump` returned."""
        self._seed, self.opened = record["seed"], record["opened"]
        self._open = [KeptConnection(Peer(*peer), *rest) for peer, *rest in record["open"]]
