"""The URLs at which a client outside the cluster can reach Services, Ingresses and HTTPRoutes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8slab.kube.api.balancing import LOCALHOST, is_on_localhost

if TYPE_CHECKING:
    from k8slab.engine.network.network import Network
    from k8slab.kube.api.core_v1 import Service

GATEWAY_GROUP = "gateway.networking.k8s.io"
INTERNAL = "ClusterIP"


class EntryPoint(NamedTuple):
    """A URL, and the object that provides it.

    Attributes:
        kind: `Ingress`, `HTTPRoute`, `port-forward`, or a type of Service.
        address: the IP address in the status of the Ingress or Gateway, if it has one.
    """

    kind: str
    namespace: str
    name: str
    url: str
    address: str = ""


def url_of(host: str, port: int, is_secure: bool = False, path: str = "") -> str:
    """Return a URL, without the port and the path if they are the defaults."""
    suffix = "" if port == (443 if is_secure else 80) else f":{port}"
    return f"{'https' if is_secure else 'http'}://{host}{suffix}{'' if path == '/' else path}"


def node_address(network: Network) -> str:
    """Return the IP address of the first node that is powered on."""
    return next((each.address for each in sorted(network.stacks.values(), key=lambda each: not each.powered)), "")


def _node_host(network: Network) -> str:
    return LOCALHOST if network.desktop else node_address(network)


def of_service(network: Network, service: Service, only_port: str = "") -> Iterator[EntryPoint]:
    """Yield one URL for each TCP port of a Service: its load balancer, or else its node port or cluster IP."""
    spec, names = service.spec, (service.metadata.namespace, service.metadata.name)
    balancer = service.status.loadBalancer if service.status else None
    external = next((each.ip for each in (balancer.ingress if balancer else None) or () if each.ip), "")
    external = LOCALHOST if network.desktop and is_on_localhost(service) else external
    for port in spec.ports or ():
        if (port.protocol or "TCP") != "TCP" or only_port not in ("", str(port.port), port.name):
            continue
        is_secure = port.port == 443 or port.name == "https"
        if external or spec.externalIPs:
            kind = "LoadBalancer" if external else "externalIPs"
            yield EntryPoint(kind, *names, url_of(external or spec.externalIPs[0], port.port, is_secure))
        elif port.nodePort:
            yield EntryPoint("NodePort", *names, url_of(_node_host(network), port.nodePort, is_secure))
        elif spec.clusterIP and spec.clusterIP != "None":
            yield EntryPoint(INTERNAL, *names, url_of(spec.clusterIP, port.port, is_secure))


def of_routes(network: Network) -> list[EntryPoint]:
    """Return the URLs of all Ingresses and HTTPRoutes. A host may start with a wildcard."""
    return list(dict.fromkeys((*_of_ingresses(network), *_of_gateways(network))))


def _of_ingresses(network: Network) -> Iterator[EntryPoint]:
    for ingress in network.view.ingresses():
        balancer = ingress.status.loadBalancer if ingress.status else None
        address = next((each.ip for each in (balancer.ingress if balancer else None) or () if each.ip), "")
        secure = {host for each in ingress.spec.tls or () for host in each.hosts or ()}
        rules = ingress.spec.rules or ()
        places = [(rule.host, each.path) for rule in rules if rule.http for each in rule.http.paths]
        for host, path in places + [(rule.host, "") for rule in rules if not rule.http] or [("", "")]:
            prefix = (path or "").partition("(")[0]  # ingress-nginx accepts regular expressions
            url = url_of(host or address or _node_host(network), 443 if host in secure else 80, host in secure, prefix)
            yield EntryPoint("Ingress", ingress.metadata.namespace, ingress.metadata.name, url, address)


def _of_gateways(network: Network) -> Iterator[EntryPoint]:
    view = network.view
    gateways = {(one.metadata.namespace, one.metadata.name): one for one in view.objects(f"gateways.{GATEWAY_GROUP}")}
    for route in view.objects(f"httproutes.{GATEWAY_GROUP}"):
        spec, namespace = route.spec or {}, route.metadata.namespace
        for parent in spec.get("parentRefs") or ():
            gateway = gateways.get((parent.get("namespace") or namespace, parent.get("name")))
            if gateway is None:
                continue
            address = next((str(each.get("value")) for each in (gateway.status or {}).get("addresses") or ()), "")
            for listener in (gateway.spec or {}).get("listeners") or ():
                if parent.get("sectionName") not in (None, listener.get("name")):
                    continue
                for host in spec.get("hostnames") or [listener.get("hostname") or address or _node_host(network)]:
                    url = url_of(host, listener.get("port", 80), listener.get("protocol") == "HTTPS")
                    yield EntryPoint("HTTPRoute", namespace, route.metadata.name, url, address)
