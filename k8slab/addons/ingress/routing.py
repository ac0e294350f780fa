"""Routing by Ingresses: the Service for a host and a path."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Protocol

from k8slab.apps.web.nginx.matching import matched

CLASS = "kubernetes.io/ingress.class"
EXACT, PREFIX = "Exact", "Prefix"
ANY_HOST = ""


class Objects(Protocol):
    """What a controller watches of the Gateway API."""

    def objects(self, kind: str) -> tuple[Any, ...]:
        """The objects of a kind."""

    def service(self, namespace: str, name: str) -> Any:
        """A Service or None."""

    def namespace(self, name: str) -> Any:
        """A namespace or None."""


class Known(Objects, Protocol):
    """What a controller watches."""

    def ingresses(self) -> tuple[Any, ...]:
        """All Ingresses."""

    def slices(self, namespace: str, service_name: str) -> tuple[Any, ...]:
        """The EndpointSlices of a Service."""

    def configmap(self, namespace: str, name: str) -> Any:
        """A ConfigMap; None where there is none."""

    def secret(self, namespace: str, name: str) -> Any:
        """A Secret; None where there is none."""


class Route(NamedTuple):
    """A path that leads to a Service.

    Attributes:
        ingress: whose rule it is.
        kind: how the path is compared (`pathType`).
        service: the backend, as the Ingress has it.
        notes: the Ingress' annotations.
        tls: the host has a certificate.
        elsewhere: the Service's namespace, where that is another than the rule's.
    """

    ingress: Any
    path: str
    kind: str
    service: Any
    notes: Mapping[str, str]
    tls: bool
    elsewhere: str = ""

    @property
    def namespace(self) -> str:
        """Where the Service is."""
        return self.elsewhere or str(self.ingress.metadata.namespace)


def is_governed(ingress: Any, classes: Iterable[Any], controller: str, name: str, all_without: bool = False) -> bool:
    """Whether an Ingress is a controller's business.

    Args:
        ingress: the Ingress.
        classes: the IngressClasses.
        controller: what `spec.controller` of its classes says.
        name: the value of the old annotation that means it.
        all_without: it also serves Ingresses that name no class.
    """
    wanted = ingress.spec.ingressClassName
    if wanted:
        return any(
            each.metadata.name == wanted and each.spec is not None and each.spec.controller == controller
            for each in classes
        )
    noted = (ingress.metadata.annotations or {}).get(CLASS)
    return noted == name if noted else all_without


def table(ingresses: list[Any]) -> dict[str, list[Route]]:
    """The routes of each host; those of Ingresses for any host stand under ANY_HOST."""
    found: dict[str, list[Route]] = {}
    for ingress in ingresses:
        notes = ingress.metadata.annotations or {}
        secure = {host for each in ingress.spec.tls or () for host in each.hosts or ()}
        for rule in ingress.spec.rules or ():
            host = (rule.host or ANY_HOST).lower()
            routes = found.setdefault(host, [])
            for each in (rule.http.paths if rule.http is not None else None) or ():
                path, kind = each.path or "/", each.pathType or PREFIX
                routes.append(Route(ingress, path, kind, each.backend.service, notes, host in secure))
        if ingress.spec.defaultBackend is not None:
            backend = ingress.spec.defaultBackend.service
            found.setdefault(ANY_HOST, []).append(Route(ingress, "/", PREFIX, backend, notes, False))
    return found


def find(routes: dict[str, list[Route]], host: str, path: str, patterns: bool = False) -> Route | None:
    """The route for a request: that of the host itself, else of its wildcard, else of any host.

    Args:
        routes: by host.
        host: as the client has it, without a port.
        path: without its query.
        patterns: paths are regular expressions.
    """
    # Exact paths first, then the longest.
    ordered = sorted(of_host(routes, host), key=lambda route: (route.kind != EXACT, -len(route.path)))
    return next((route for route in ordered if _fits(route, path, patterns)), None)


def of_host(routes: dict[str, list[Route]], host: str) -> list[Route]:
    """The routes that count for a host."""
    host = host.lower()
    return next((routes[name] for name in (host, f"*.{host.partition('.')[2]}", ANY_HOST) if name in routes), [])


def _fits(route: Route, path: str, patterns: bool) -> bool:
    if route.kind == EXACT and not patterns:
        return path == route.path
    if patterns:
        return matched(f"^{route.path}{'$' if route.kind == EXACT else ''}", path, True) is not None
    if route.kind == PREFIX:
        return f"{path}/".startswith(route.path.rstrip("/") + "/")
    return path.startswith(route.path)


def endpoints(known: Known, namespace: str, backend: Any) -> list[tuple[str, int]] | None:
    """Addresses and ports of the Pods behind a backend; None where there is no such Service or port."""
    service = known.service(namespace, backend.name) if backend is not None else None
    if service is None or service.spec is None:
        return None
    number, name = (backend.port.number, backend.port.name) if backend.port is not None else (None, None)
    port = next(
        (each for each in service.spec.ports or () if (name and each.name == name) or (number and each.port == number)),
        None,
    )
    if port is None:
        return None
    return [
        (address, one.port)
        for part in known.slices(namespace, backend.name)
        for one in part.ports or ()
        if (one.name or "") == (port.name or "") and one.port
        for each in part.endpoints or ()
        if each.conditions is None or each.conditions.ready is not False
        for address in each.addresses or ()
    ]
