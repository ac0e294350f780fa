"""Pod IP allocation from each node's podCIDR, as by the host-local IPAM plugin."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Any, Protocol

from k8slab.errors import K8sLabError
from k8slab.programs.runtime.exchange import NO_ANSWER, Answer, HTTPRequest

POD_NETWORK = "10.244.0.0"
FIRST_HOST = "192.168.0.10"
MOST_FOLLOWED = 10.0
"""The lab-wide limit on requests per second from container loops that are simulated individually."""


class NoAddresses(K8sLabError):
    """A node's Pod CIDR is exhausted. The message is the CNI plugin's."""


class Endpoint(Protocol):
    """A listener at an IP address."""

    def answer(self, port: int, path: str) -> tuple[int, str]:
        """Return a path's status and body without side effects. Status 0 is refused, and -1 is not HTTP."""

    def exchange(self, request: HTTPRequest) -> Answer:
        """Handle a program's HTTP request."""


class Range:
    """One node's Pod CIDR, allocated round-robin, except for the gateway (.1) and the first and last address."""

    __slots__ = ("_base", "_next", "_size", "cidr", "used")

    def __init__(self, cidr: str) -> None:
        network = ip_network(cidr, strict=False)
        self.cidr = cidr
        self._base = int(network.network_address)
        self._size = network.num_addresses
        self._next = 2
        self.used: dict[int, str] = {}

    def covers(self, number: int) -> bool:
        """Return whether an IP address, given as an integer, is in the range."""
        return self._base <= number < self._base + self._size

    def take(self, owner: str) -> str:
        """Allocate the next free IP address. Raises NoAddresses."""
        for _ in range(self._size - 3):
            number = self._next
            self._next = number + 1 if number + 1 < self._size - 1 else 2
            if number not in self.used:
                self.used[number] = owner
                return _dotted(self._base + number)
        raise NoAddresses(f"failed to allocate for range 0: no IP addresses available in range set: {self.cidr}")

    def hold(self, address: str, owner: str) -> None:
        """Reserve a specific IP address. Allocation continues after it."""
        number = _number(address) - self._base
        self.used[number] = owner
        self._next = max(self._next, number + 1) if number + 1 < self._size - 1 else 2

    def free(self, address: str, owner: str) -> None:
        """Release an IP address if `owner` holds it."""
        number = _number(address) - self._base
        if self.used.get(number) == owner:
            del self.used[number]


class CNI:
    """The IP addresses of Pods, by node, and of the nodes themselves.

    >>> cni = CNI()
    >>> cni.allocate("worker-1", "10.244.1.0/24", "uid-1"), cni.allocate("worker-1", "10.244.1.0/24", "uid-2")
    ('10.244.1.2', '10.244.1.3')
    """

    def __init__(self, streams: Any = None) -> None:
        """Create an empty allocator. `streams` is unused, because addresses are allocated in order."""
        self._ranges: dict[str, Range] = {}
        self._hosts: dict[str, str] = {}
        self._owners: dict[str, tuple[str, str]] = {}
        self._endpoints: dict[str, list[Endpoint]] = {}
        self._followed: dict[str, float] = {}

    def host(self, node_name: str) -> str:
        """Return a node's IP address. Nodes get 192.168.0.10 and up, in the order in which they are added."""
        if node_name not in self._hosts:
            self._hosts[node_name] = _dotted(_number(FIRST_HOST) + len(self._hosts))
        return self._hosts[node_name]

    def allocate(self, node_name: str, pod_cidr: str | None, pod_uid: str) -> str:
        """Allocate an IP address for a Pod's sandbox. A node without a podCIDR gets the next /24 of 10.244.0.0/16.

        Raises NoAddresses if the node's range is exhausted.
        """
        found = self._ranges.get(node_name)
        if found is None or (pod_cidr and found.cidr != pod_cidr):
            found = self._ranges[node_name] = Range(pod_cidr or self._spare())
        address = found.take(pod_uid)
        self._owners[address] = (node_name, pod_uid)
        return address

    def keep(self, node_name: str, pod_cidr: str | None, pod_uid: str, address: str) -> None:
        """Record an IP address that a Pod already has."""
        found = self._ranges.setdefault(node_name, Range(pod_cidr or self._spare()))
        found.hold(address, pod_uid)
        self._owners[address] = (node_name, pod_uid)

    def release(self, node_name: str, address: str, pod_uid: str) -> None:
        """Release a Pod's IP address."""
        if node_name in self._ranges:
            self._ranges[node_name].free(address, pod_uid)
        if self._owners.get(address) == (node_name, pod_uid):
            del self._owners[address]

    def release_range(self, node_name: str) -> None:
        """Release a deleted node's Pod CIDR, with its addresses and their listeners."""
        self._ranges.pop(node_name, None)
        for address, (node, _) in list(self._owners.items()):
            if node == node_name:
                del self._owners[address]
                self._endpoints.pop(address, None)

    def node_for(self, address: str) -> str:
        """Return the node whose Pod CIDR contains an IP address, or ""."""
        number = _number(address)
        return next((name for name, found in self._ranges.items() if found.covers(number)), "")

    def owner(self, address: str) -> tuple[str, str] | None:
        """Return the (node, Pod UID) that has this IP address, or None."""
        return self._owners.get(address)

    def plug(self, address: str, endpoint: Endpoint) -> None:
        """Register a listener at an IP address. Several listeners may share a node's address."""
        self._endpoints.setdefault(address, []).append(endpoint)

    def unplug(self, address: str, endpoint: Endpoint) -> None:
        """Unregister a listener from an IP address."""
        there = self._endpoints.get(address, [])
        if endpoint in there:
            there.remove(endpoint)
        if not there:
            self._endpoints.pop(address, None)

    def at(self, address: str) -> tuple[Endpoint, ...]:
        """Return the listeners at an IP address."""
        return tuple(self._endpoints.get(address, ()))

    def answer_at(self, address: str, port: int, path: str = "/") -> tuple[int, str]:
        """Return `(status, body)` without side effects. Status 0 is refused, -1 is not HTTP, and -2 is no host."""
        endpoints = self._endpoints.get(address)
        if not endpoints:
            return -2, ""
        for endpoint in endpoints:
            status, body = endpoint.answer(port, path)
            if status:
                return status, body
        return 0, ""

    def exchange(self, address: str, request: HTTPRequest) -> Answer:
        """Send a program's request to an IP address and return the response."""
        answer = Answer(NO_ANSWER)
        for endpoint in self._endpoints.get(address, ()):
            answer = endpoint.exchange(request)
            if answer.status:
                break
        return answer

    def follow(self, container: str, rate: float) -> bool:
        """Return whether a container's request loop may run in lab time, not just when its log is read.

        Args:
            container: the container's ID. Its rate counts against the limit until `leave`.
            rate: requests per second.
        """
        if sum(self._followed.values()) + rate > MOST_FOLLOWED:
            return False
        self._followed[container] = rate
        return True

    def leave(self, container: str) -> None:
        """Remove a container's request loop from the rate limit."""
        self._followed.pop(container, None)

    def _spare(self) -> str:
        taken = {found.cidr for found in self._ranges.values()}
        number = len(self._ranges)
        while (cidr := f"{_dotted(_number(POD_NETWORK) + (number << 8))}/24") in taken:
            number += 1
        return cidr


def _number(address: str) -> int:
    a, b, c, d = address.split(".")
    return int(a) << 24 | int(b) << 16 | int(c) << 8 | int(d)


def _dotted(number: int) -> str:
    return f"{number >> 24}.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255}"
