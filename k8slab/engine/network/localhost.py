"""Services and `localhost`: the ports that a desktop cluster publishes there, and why other ports are closed."""

from __future__ import annotations

from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from k8slab.engine.network import entry_points, failure_reasons
from k8slab.engine.network.hops import Hop, ended
from k8slab.kube.api.balancing import is_on_localhost
from k8slab.programs.runtime.exchange import is_loopback

if TYPE_CHECKING:
    from k8slab.engine.network.network import Network
    from k8slab.kube.api.core_v1 import Service, ServicePort

WEB_PORTS = (80, 443)
_TYPES = ("LoadBalancer", "NodePort", "ClusterIP")


def _ports(network: Network, protocol: str = "TCP") -> list[tuple[Service, ServicePort]]:
    ports = ((one, each) for one in network.view.services() for each in (one.spec and one.spec.ports) or ())
    return [(service, port) for service, port in ports if (port.protocol or "TCP") == protocol]


def balanced_address(network: Network, port: int, protocol: str = "TCP") -> str:
    """Return the cluster IP of the Service whose load balancer has a port of localhost, or ""."""
    found = (one for one, each in _ports(network, protocol) if each.port == port and is_on_localhost(one))
    return next((one.spec.clusterIP or "" for one in found if one.spec), "") if network.desktop else ""


def is_published(network: Network, node: str, port: int) -> bool:
    """Return whether a port of a node's localhost leads to a Pod: as a load balancer, a node port or a `hostPort`."""
    is_node_port = any(each.nodePort == port for _service, each in _ports(network))
    host_port = network.stacks[node].published(port, address="127.0.0.1")
    return is_node_port or bool(balanced_address(network, port) or host_port)


def refusal(network: Network, place: str, host: str, port: int) -> Hop | None:
    """Return a hop that names the Service or route that a closed port of localhost was probably meant for, or None."""
    facts = {"host": host, "port": port}
    found = _meant_service(network, port)
    routes = entry_points.of_routes(network) if port in WEB_PORTS else []
    routes.sort(key=lambda each: urlsplit(each.url).hostname != host)
    for route in routes[:1]:
        name = f"{route.kind} {route.namespace}/{route.name}"
        is_balancer = found is not None and found[0].spec is not None and found[0].spec.type == "LoadBalancer"
        if route.kind == "Ingress" and not is_balancer and not network.view.objects("ingressclasses"):
            return ended(place, failure_reasons.NO_CONTROLLER, "", name=name, **facts)
        if route.address and not network.desktop:
            is_usable = "*" not in route.url and not is_loopback(urlsplit(route.url).hostname or "")
            url = route.url if is_usable else entry_points.url_of(route.address, port, port == 443)
            return ended(place, failure_reasons.NOT_ON_LOCALHOST, "", name=name, url=url, **facts)
    return None if found is None else _service_refusal(network, place, *found, facts)


def _meant_service(network: Network, number: int) -> tuple[Service, ServicePort] | None:
    """Return the Service with this node port, or else port or target port. Exposed Services come first."""
    ranked = []
    for service, port in _ports(network):
        about, numbers = service.metadata, (port.nodePort, port.port, port.targetPort)
        kind = service.spec.type if service.spec else ""
        is_system = kind == "ClusterIP" and (about.namespace == "kube-system" or about.name == "kubernetes")
        if number in numbers and kind in _TYPES and not is_system:
            ranked.append(((_TYPES.index(kind), numbers.index(number)), service, port))
    return min(ranked, key=lambda each: each[0])[1:] if ranked else None


def _service_refusal(
    network: Network, place: str, service: Service, port: ServicePort, facts: dict[str, object]
) -> Hop:
    entry = next(entry_points.of_service(network, service, str(port.port)), None)
    names = {"namespace": service.metadata.namespace, "service": service.metadata.name, "own": port.port}
    if entry is None or entry.kind == entry_points.INTERNAL:
        reason = failure_reasons.NOT_EXPOSED
    elif not network.desktop:
        reason = failure_reasons.NOT_ON_LOCALHOST
    elif entry.kind == "NodePort" and service.spec is not None and service.spec.type == "LoadBalancer":
        reason = failure_reasons.PENDING
    else:
        reason = failure_reasons.OTHER_LOCAL_PORT
    name = f"Service {service.metadata.namespace}/{service.metadata.name}"
    return ended(place, reason, "", name=name, url=entry and entry.url, **names, **facts)
