"""Attachment of routes to Gateway listeners, and references to Services (`gateway.networking.k8s.io/v1`)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8slab.kube.api import codec
from k8slab.kube.api.meta_v1 import LabelSelector
from k8slab.kube.api.selector import from_label_selector
from k8slab.programs.plugins.addons.ingress.routing import Objects

GROUP = "gateway.networking.k8s.io"
CLASSES, GATEWAYS, ROUTES, GRANTS = (
    f"{name}.{GROUP}" for name in ("gatewayclasses", "gateways", "httproutes", "referencegrants")
)
NOT_ALLOWED, OTHER_HOSTS = "NotAllowedByListeners", "NoMatchingListenerHostname"
"""The reasons why a listener rejects a route that references it."""
Spec = Mapping[str, Any]


def gateways(known: Objects, controller: str) -> list[Any]:
    """Return the Gateways whose GatewayClass names this controller."""
    own = {
        each.metadata.name for each in known.objects(CLASSES) if (each.spec or {}).get("controllerName") == controller
    }
    return [each for each in known.objects(GATEWAYS) if (each.spec or {}).get("gatewayClassName") in own]


def named(gateway: Any, route: Any, parent: Spec) -> Iterator[Spec]:
    """Yield the listeners of a Gateway that a `parentRefs` entry refers to."""
    place = parent.get("namespace") or route.metadata.namespace, parent.get("name")
    if place != (gateway.metadata.namespace, gateway.metadata.name) or parent.get("kind", "Gateway") != "Gateway":
        return
    for listener in gateway.spec.get("listeners") or ():
        is_meant = parent.get("sectionName") in (None, "", listener.get("name"))
        if is_meant and parent.get("port") in (None, listener.get("port")):
            yield listener


def refusal(known: Objects, gateway: Any, listener: Spec, route: Any) -> str:
    """Return the reason why a listener rejects a route, or "" if it accepts the route."""
    if not _admits(known, gateway, listener, route):
        return NOT_ALLOWED
    own, names = listener.get("hostname") or "", route.spec.get("hostnames") or [""]
    return "" if any(is_host(own, name) or is_host(name, own) for name in names) else OTHER_HOSTS


def _admits(known: Objects, gateway: Any, listener: Spec, route: Any) -> bool:
    """Return whether a listener's `allowedRoutes` admits a route. The default is the Gateway's namespace only."""
    allowed = listener.get("allowedRoutes") or {}
    kinds, spaces = allowed.get("kinds") or (), allowed.get("namespaces") or {}
    if kinds and all(each.get("kind") != "HTTPRoute" for each in kinds):
        return False
    where, home = spaces.get("from") or "Same", route.metadata.namespace
    if where == "Selector":
        found = known.namespace(home)
        selector = codec.convert(spaces.get("selector") or {}, LabelSelector)
        return found is not None and from_label_selector(selector).matches(found.metadata.labels)
    return where == "All" or (where == "Same" and gateway.metadata.namespace == home)


def is_host(name: str, host: str) -> bool:
    """Return whether a route's or listener's hostname matches a host. `*` matches one or more labels."""
    return not name or name.lower() == host.lower() or (name[:2] == "*." and host.lower().endswith(name[1:].lower()))


def is_granted(known: Objects, route: Any, backend: Spec, kind: str = "Service") -> bool:
    """Return whether a route or Gateway may refer to an object. Another namespace needs a ReferenceGrant."""
    home, there = route.metadata.namespace, backend.get("namespace") or route.metadata.namespace
    return there == home or any(
        any((each.get("kind"), each.get("namespace")) == (route.kind, home) for each in grant.spec.get("from") or ())
        and any(
            each.get("kind") == kind and each.get("name") in (None, "", backend.get("name"))
            for each in grant.spec.get("to") or ()
        )
        for grant in known.objects(GRANTS)
        if grant.metadata.namespace == there
    )
