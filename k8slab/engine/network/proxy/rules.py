"""kube-proxy's rules as data, built from Services and EndpointSlices (pkg/proxy, pkg/proxy/topology.go).

A rule set is immutable: a change creates a new set that shares the unchanged parts. So all up-to-date nodes share one
set, and a node whose proxy has stopped keeps its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from k8slab.kube.api.core_v1 import Service
from k8slab.kube.api.discovery_v1 import EndpointSlice

Name = tuple[str, str]
"""Namespace and name of a Service."""
DEFAULT_AFFINITY = 10_800
"""The default timeout of session affinity, in seconds."""


class Endpoint(NamedTuple):
    """One endpoint of a Service port.

    Attributes:
        address, port: the Pod's IP address and port.
        node: the node on which the Pod runs.
        ready: true if it accepts new requests.
        serving: true if it still responds, even while its Pod is terminating.
        zones, nodes: its topology hints from `trafficDistribution`; empty means all.
    """

    address: str
    port: int
    node: str = ""
    ready: bool = True
    serving: bool = True
    zones: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()


class ServicePort(NamedTuple):
    """One port of a Service, as the proxy sees it.

    Attributes:
        namespace, service, name: the Service's namespace and name, and the port's name.
        address, port, protocol: the cluster IP, port and protocol.
        node_port: the port on every node; 0: none.
        externals: the load balancer addresses and `externalIPs`.
        sources: the CIDRs that may use the load balancer; empty means all.
        affinity: the session affinity timeout in seconds; 0: no affinity.
        internal_local, external_local: true if internalTrafficPolicy or externalTrafficPolicy, respectively, is Local.
        endpoints: all endpoints, including those that are not ready.
        balancers: the load balancer addresses, to which `sources` applies.
        health_port: the healthCheckNodePort; 0: none.
    """

    namespace: str
    service: str
    name: str
    address: str
    port: int
    protocol: str
    node_port: int
    externals: tuple[str, ...]
    sources: tuple[str, ...]
    affinity: int
    internal_local: bool
    external_local: bool
    endpoints: tuple[Endpoint, ...]
    balancers: tuple[str, ...] = ()
    health_port: int = 0

    @property
    def full_name(self) -> str:
        """The port's name in rules, such as `default/web:http`."""
        return f"{self.namespace}/{self.service}" + (f":{self.name}" if self.name else "")

    @property
    def same_everywhere(self) -> bool:
        """True if all nodes have the same rules for this port."""
        hinted = any(each.zones or each.nodes for each in self.endpoints)
        return not (self.internal_local or self.external_local or hinted)


class Choice(NamedTuple):
    """The endpoints from which a node chooses for a request.

    Attributes:
        endpoints: the candidates, all equally likely.
        dropped: true if only local endpoints are allowed and all are on other nodes, so requests are dropped.
    """

    endpoints: tuple[Endpoint, ...]
    dropped: bool = False


class Rules:
    """A proxy's rules for all Services.

    Attributes:
        ports: each Service's ports.
        by_address: the ports by IP address, port number and protocol.
        by_node_port: the ports by node port and protocol.
        by_health_port: the Services by healthCheckNodePort.
        texts: a cache of each port's rendered `iptables` rules, since a change leaves most ports as they are.
    """

    __slots__ = ("_addresses", "by_address", "by_health_port", "by_node_port", "ports", "texts")

    def __init__(self) -> None:
        self.ports: dict[Name, tuple[ServicePort, ...]] = {}
        self.by_address: dict[tuple[str, int, str], ServicePort] = {}
        self.by_node_port: dict[tuple[int, str], ServicePort] = {}
        self.by_health_port: dict[int, Name] = {}
        self.texts: dict[str, tuple[ServicePort, Any]] = {}
        self._addresses: dict[str, int] = {}

    def changed(self, services: Mapping[Name, tuple[Service | None, Iterable[EndpointSlice]]]) -> Rules:
        """Return new rules after some Services or their endpoints have changed. A deleted Service is None."""
        made = Rules()
        made.ports, made._addresses = self.ports.copy(), self._addresses.copy()
        made.by_address, made.by_node_port = self.by_address.copy(), self.by_node_port.copy()
        made.by_health_port, made.texts = self.by_health_port.copy(), self.texts.copy()
        for name in services:
            made._remove(made.ports.pop(name, ()))
        for name, (service, slices) in services.items():
            ports = service_ports(service, slices) if service is not None else ()
            if ports:
                made.ports[name] = ports
                made._add(ports)
        return made

    @classmethod
    def of_ports(cls, ports: Iterable[ServicePort]) -> Rules:
        """Build the rules for these ports."""
        made = cls()
        for port in ports:
            name = (port.namespace, port.service)
            made.ports[name] = (*made.ports.get(name, ()), port)
            made._add((port,))
        return made

    def is_virtual(self, address: str) -> bool:
        """Return whether an address is a Service's virtual IP, which exists only in the rules."""
        return address in self._addresses

    def of(self, namespace: str, service: str, port: int) -> ServicePort | None:
        """Return a Service's port by its number, or None."""
        return next((each for each in self.ports.get((namespace, service), ()) if each.port == port), None)

    def _add(self, ports: tuple[ServicePort, ...]) -> None:
        for port in ports:
            for address in (port.address, *port.externals):
                self.by_address[address, port.port, port.protocol] = port
                self._addresses[address] = self._addresses.get(address, 0) + 1
            if port.node_port:
                self.by_node_port[port.node_port, port.protocol] = port
            if port.health_port:
                self.by_health_port[port.health_port] = (port.namespace, port.service)

    def _remove(self, ports: tuple[ServicePort, ...]) -> None:
        for port in ports:
            self.texts.pop(f"{port.full_name}/{port.protocol}", None)
            for address in (port.address, *port.externals):
                if self.by_address.get((address, port.port, port.protocol)) is port:
                    del self.by_address[address, port.port, port.protocol]
                self._addresses[address] -= 1
                if not self._addresses[address]:
                    del self._addresses[address]
            if self.by_node_port.get((port.node_port, port.protocol)) is port:
                del self.by_node_port[port.node_port, port.protocol]
            self.by_health_port.pop(port.health_port, None)


def service_ports(service: Service, slices: Iterable[EndpointSlice]) -> tuple[ServicePort, ...]:
    """Return the ports of a Service that need rules; headless and ExternalName Services have none."""
    spec, metadata = service.spec, service.metadata
    if spec.type == "ExternalName" or not spec.clusterIP or spec.clusterIP == "None":
        return ()
    parts = sorted(slices, key=_name)
    lent = balancers(service)
    externals = (*(spec.externalIPs or ()), *lent)
    watched = spec.type == "LoadBalancer" and spec.externalTrafficPolicy == "Local"
    affinity = _affinity(spec) if spec.sessionAffinity == "ClientIP" else 0
    return tuple(
        ServicePort(
            metadata.namespace,
            metadata.name,
            port.name or "",
            spec.clusterIP,
            port.port,
            port.protocol or "TCP",
            port.nodePort or 0,
            externals,
            tuple(spec.loadBalancerSourceRanges or ()),
            affinity,
            spec.internalTrafficPolicy == "Local",
            spec.externalTrafficPolicy == "Local",
            tuple(endpoints(parts, port.name or "", port.protocol or "TCP")),
            lent,
            (spec.healthCheckNodePort or 0) if watched else 0,
        )
        for port in spec.ports or ()
    )


def balancers(service: Service) -> tuple[str, ...]:
    """Return a Service's load balancer addresses that nodes handle themselves (`ipMode: VIP`)."""
    status = service.status.loadBalancer if service.status is not None else None
    ingress = (status.ingress if status is not None else None) or ()
    return tuple(each.ip for each in ingress if each.ip and each.ipMode != "Proxy")


def endpoints(slices: Iterable[EndpointSlice], port: str, protocol: str = "TCP") -> Iterable[Endpoint]:
    """Yield the endpoints of a named port, without duplicate addresses."""
    seen = set()
    for part in slices:
        number = next(
            (each.port for each in part.ports or () if (each.name or "", each.protocol or "TCP") == (port, protocol)), 0
        )
        for each in part.endpoints or () if number else ():
            conditions, hints = each.conditions, each.hints
            ready = conditions is None or conditions.ready is not False
            serving = ready if conditions is None or conditions.serving is None else conditions.serving
            zones = tuple(zone.name for zone in (hints.forZones or ())) if hints is not None else ()
            nodes = tuple(node.name for node in (hints.forNodes or ())) if hints is not None else ()
            for address in each.addresses or ():
                if address not in seen:
                    seen.add(address)
                    yield Endpoint(address, number, each.nodeName or "", ready, serving, zones, nodes)


def choice(port: ServicePort, node: str, zone: str = "", local: bool = False) -> Choice:
    """Return the endpoints from which a node chooses (CategorizeEndpoints).

    Args:
        port: the Service port.
        node, zone: the node's name and zone.
        local: true if the Service's traffic policy allows only endpoints on this node.
    """
    known = port.endpoints
    if local:
        here = tuple(each for each in known if each.node == node)
        found = _usable(here)
        return Choice(found, dropped=not found and bool(_usable(known)))
    return Choice(_near(tuple(each for each in known if each.ready), node, zone) or _usable(known))


def _usable(known: tuple[Endpoint, ...]) -> tuple[Endpoint, ...]:
    """Return the ready endpoints or, if there are none, the terminating ones that are still serving."""
    ready = tuple(each for each in known if each.ready)
    return ready or tuple(each for each in known if each.serving)


def _near(ready: tuple[Endpoint, ...], node: str, zone: str) -> tuple[Endpoint, ...]:
    """Return the endpoints hinted for this node or zone, if all have hints and any match; otherwise all."""
    if ready and all(each.nodes for each in ready):
        found = tuple(each for each in ready if node in each.nodes)
        if found:
            return found
    if zone and ready and all(each.zones for each in ready):
        return tuple(each for each in ready if zone in each.zones) or ready
    return ready


def _affinity(spec: Any) -> int:
    config = spec.sessionAffinityConfig
    client = config.clientIP if config is not None else None
    return (client.timeoutSeconds if client is not None else None) or DEFAULT_AFFINITY


def _name(part: EndpointSlice) -> str:
    return part.metadata.name or ""
