"""Allocation of cluster IPs and node ports for Services.

Allocations are derived from the stored Services, so restarts, copies and restores need no repair. Dynamic allocation
prefers the upper part of a range and leaves the lower part for explicit requests
(`pkg/registry/core/service/ipallocator`, `portallocator`; KEP-3070).
"""

from __future__ import annotations

from ipaddress import IPv4Network, ip_address, ip_network
from typing import TYPE_CHECKING, Any

from k8slab.kube.api.conditions import is_true

if TYPE_CHECKING:
    from random import Random

    from k8slab.kube.etcd.store import Event, Store

NODE_PORTS = (30000, 32767)


class Allocator:
    """Allocator of unique numbers from one range.

    Args:
        first: the lowest number in the range.
        size: the number of values in the range.
        reserved: the size of the lower band, which is allocated dynamically only when the rest is full.
        rng: the random stream that picks numbers.
    """

    __slots__ = ("first", "owners", "reserved", "rng", "size")

    def __init__(self, first: int, size: int, reserved: int, rng: Random) -> None:
        self.first, self.size, self.rng = first, size, rng
        self.reserved = reserved if reserved < size else 0
        self.owners: dict[int, str] = {}

    def has(self, number: int) -> bool:
        """Return whether the number is in the range."""
        return self.first <= number < self.first + self.size

    def next(self, taken: set[int]) -> int | None:
        """Return a free number that is not in `taken`, or None if there is none."""
        return self._pick(self.reserved, self.size, taken) or self._pick(0, self.reserved, taken)

    def _pick(self, low: int, high: int, taken: set[int]) -> int | None:
        span = high - low
        if span <= 0:
            return None
        offset = int(self.rng.random() * span)
        for step in range(span):
            number = self.first + low + (offset + step) % span
            if number not in self.owners and number not in taken:
                return number
        return None


class ServiceAllocators:
    """The cluster IP and node port allocators, kept in sync with the stored Services."""

    def __init__(self, store: Store, prefix: str, cidr: str, ip_rng: Random, port_rng: Random) -> None:
        network = ip_network(cidr)
        assert isinstance(network, IPv4Network)
        self.cidr = network
        self.ips = _range(network, ip_rng)
        self.more: dict[str, list[Allocator]] = {}
        """The additional ranges from ServiceCIDRs, by ServiceCIDR name."""
        self.ports = Allocator(0, 0, 0, port_rng)
        self.offer_ports(*NODE_PORTS)
        for kv in store.range(prefix):
            self._take(kv.key, kv.value)
        self.subscription = store.watch(prefix, self._on_event)

    def offer_ports(self, low: int, high: int) -> None:
        """Set the node port range (`--service-node-port-range`). Existing Services keep their ports."""
        span, before = high - low + 1, self.ports
        self.ports = Allocator(low, span, min(max(16, span // 32), 128), before.rng)
        self.ports.owners = before.owners

    def follow(self, store: Store, prefix: str) -> None:
        """Watch ServiceCIDRs, and allocate from all that are ready."""
        for kv in store.range(prefix):
            self._note_range(kv.value)
        store.watch(prefix, self._range_changed)

    def _range_changed(self, event: Event) -> None:
        if event.kv.value is None:
            self.more.pop(event.prev.value.metadata.name, None)
        else:
            self._note_range(event.kv.value)

    def _note_range(self, obj: Any) -> None:
        is_ready = is_true(obj.status.conditions if obj.status is not None else None, "Ready")
        self.more.pop(obj.metadata.name, None)
        networks = [ip_network(cidr) for cidr in (obj.spec.cidrs if obj.spec is not None else None) or ()]
        own = [each for each in networks if isinstance(each, IPv4Network) and each != self.cidr]
        if is_ready and own and obj.metadata.deletionTimestamp is None:
            self.more[obj.metadata.name] = [_range(each, self.ips.rng, self.ips.owners) for each in own]

    def next_address(self) -> int | None:
        """Return a free cluster IP from the primary range, or from another range if that is full."""
        number = self.ips.next(set())
        others = (each for name in sorted(self.more) for each in self.more[name])
        return number if number is not None else next(filter(None, (each.next(set()) for each in others)), None)

    def has_address(self, number: int) -> bool:
        """Return whether any range contains the IP address."""
        return self.ips.has(number) or any(each.has(number) for ranges in self.more.values() for each in ranges)

    def _on_event(self, event: Event) -> None:
        if event.prev is not None:
            self._release(event.kv.key, event.prev.value)
        if event.kv.value is not None:
            self._take(event.kv.key, event.kv.value)

    def _take(self, key: str, service: Any) -> None:
        for number in addresses(service):
            self.ips.owners[number] = key
        for port in node_ports(service):
            self.ports.owners[port] = key

    def _release(self, key: str, service: Any) -> None:
        for number in addresses(service):
            if self.ips.owners.get(number) == key:
                del self.ips.owners[number]
        for port in node_ports(service):
            if self.ports.owners.get(port) == key:
                del self.ports.owners[port]


def _range(network: IPv4Network, rng: Random, owners: dict[int, str] | None = None) -> Allocator:
    size = max(network.num_addresses - 2, 1)
    allocator = Allocator(int(network.network_address) + 1, size, min(max(16, size // 16), 256), rng)
    if owners is not None:
        allocator.owners = owners
    return allocator


def addresses(service: Any) -> list[int]:
    """Return a Service's IPv4 cluster IPs as integers."""
    ips = service.spec.clusterIPs or ((service.spec.clusterIP,) if service.spec.clusterIP else ())
    return [int(ip_address(ip)) for ip in ips if ip and ip != "None" and ":" not in ip]


def node_ports(service: Any) -> list[int]:
    """Return a Service's node ports, including its health check port."""
    found = [port.nodePort for port in service.spec.ports or () if port.nodePort]
    if service.spec.healthCheckNodePort:
        found.append(service.spec.healthCheckNodePort)
    return found


def address_text(number: int) -> str:
    """Format an integer as an IP address."""
    return str(ip_address(number))
