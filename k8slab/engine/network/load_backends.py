"""The backends to which reverse proxies and Ingress controllers pass on a load.

A proxy lists all its upstreams on each request that it forwards, so one sample request finds them.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.network.hops import REACHED
from k8slab.engine.network.network import Network
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

RECHECK = 30 * SECOND
"""The interval at which a backend that responded by itself is asked again, in case it has become a proxy."""


class Backend(NamedTuple):
    """A Pod behind a proxy: its kubelet's worker, the request that it gets, and its weight."""

    worker: Any
    request: HTTPRequest
    weight: float


class Errors(NamedTuple):
    """The share of a proxy's requests that take a failing route, and their status."""

    share: float
    status: int


NO_ERRORS = Errors(0, 0)
Chain = tuple[tuple[Backend, Any], ...]
"""The backends that one request passes through, each with the container that listens."""


class Backends:
    """The backends of each proxy that one load passes through."""

    def __init__(self, network: Network) -> None:
        self._network = network
        self._behind: dict[str, list[Backend]] = {}
        self._due: dict[str, int] = {}
        self.errors: dict[str, Errors | None] = {}
        """The errors of each proxy that has both failing and working routes, by container ID."""

    def ask(self, name: str, send: Callable[[HTTPRequest], Answer], request: HTTPRequest) -> Answer:
        """Send a sample request to the container with this ID, note where it goes, and return the response."""
        network = self._network
        forwarded: list[tuple[Any, HTTPRequest]] = []
        network.forwarded = forwarded
        try:
            answer = send(request)
        finally:
            network.forwarded = None
        # An earlier request may be a subrequest, such as that of `auth_request`.
        own = next((each for each in reversed(forwarded) if each[1].hops == request.hops + 1), None)
        self._behind[name] = self._reachable(*own) if own else []
        self._due[name] = network.clock.now + (SECOND if own or 502 <= answer.status <= 504 else RECHECK)
        failing = [Errors(share, status) for share, status in answer.statuses if status >= 400]
        is_partial = 0 < len(failing) < len(answer.statuses)
        self.errors[name] = Errors(sum(each.share for each in failing), failing[0].status) if is_partial else None
        return answer

    def _reachable(self, proxy: Any, request: HTTPRequest) -> list[Backend]:
        """Return the Pods behind a request's upstreams that the proxy's packets can reach."""
        network, stack, found = self._network, proxy.kubelet.world, []
        source = stack.source(proxy)
        for host, port, weight in request.upstreams:
            onward = request._replace(port=port, upstreams=(), unheard=1)
            if host == "localhost" or host.startswith("127."):
                found.append(Backend(proxy, onward._replace(client="127.0.0.1"), weight))
                continue
            endpoints = stack.targets(proxy, host, port)
            for address, number in endpoints:
                if network.lead(source, address, number, "TCP", 1).outcome == REACHED:
                    sent, share = onward._replace(port=number, client=proxy.ip), weight / len(endpoints)
                    found += [Backend(each, sent, share) for each in network.at(address) if hasattr(each, "listener")]
        return found

    def chains(self, container: Any, passed: frozenset[str] = frozenset()) -> list[tuple[float, Chain]]:
        """Return the paths of the requests that a container receives, with shares that add up to 1.

        Args:
            container: a proxy. Any other server has one empty path.
            passed: the IDs of the containers in earlier tiers, which are left out so that a forwarding loop ends.
        """
        listening = ((each, each.worker.listener(each.request.port)) for each in self._behind.get(container.id, ()))
        tier = [(each, one) for each, one in listening if one not in (None, container) and one.id not in passed]
        if not tier:
            return [(1.0, ())]
        weighted = [(each, one) for each, one in tier if each.weight]
        tier = weighted or [(each._replace(weight=1), one) for each, one in tier]
        total, passed = sum(each.weight for each, _ in tier), passed | {container.id, *(one.id for _, one in tier)}
        for each, one in tier:
            if self._network.clock.now >= self._due.get(one.id, 0):
                self.ask(one.id, each.worker.exchange, each.request)
        return [
            (share * each.weight / total, ((each, one), *rest))
            for each, one in tier
            for share, rest in self.chains(one, passed)
        ]
