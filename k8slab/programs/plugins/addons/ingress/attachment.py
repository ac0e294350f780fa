"""Attachment of routes to Gateway listeners (`gateway.networking.k8s.io/v1`)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.api import codec
from k8slab.kube.api.meta_v1 import LabelSelector
from k8slab.kube.api.selector import Selector, from_label_selector
from k8slab.programs.plugins.addons.ingress.routing import Objects

GROUP = "gateway.networking.k8s.io"
CLASSES, GATEWAYS, ROUTES, GRANTS = (
    f"{name}.{GROUP}" for name in ("gatewayclasses", "gateways", "httproutes", "referencegrants")
)
NOT_ALLOWED, OTHER_HOSTS = "NotAllowedByListeners", "NoMatchingListenerHostname"
"""The reasons why a listener rejects a route that references it."""
PROTOCOLS = ("HTTP", "HTTPS")
"""The listener protocols that carry HTTPRoutes, which are the only routes that the lab simulates."""
Spec = Mapping[str, Any]


def gateways(known: Objects, controller: str) -> list[Any]:
    """Return the Gateways whose GatewayClass names this controller."""
    own = {
        each.metadata.name for each in known.objects(CLASSES) if (each.spec or {}).get("controllerName") == controller
    }
    return [each for each in known.objects(GATEWAYS) if (each.spec or {}).get("gatewayClassName") in own]


def is_parent(gateway: Any, route: Any, parent: Spec) -> bool:
    """Return whether an entry of a route's `parentRefs` refers to a Gateway."""
    kind = parent.get("group", GROUP), parent.get("kind", "Gateway")
    place = parent.get("namespace") or route.metadata.namespace, parent.get("name")
    return kind == (GROUP, "Gateway") and place == (gateway.metadata.namespace, gateway.metadata.name)


def named(gateway: Any, route: Any, parent: Spec) -> Iterator[Spec]:
    """Yield the listeners of a Gateway that a `parentRefs` entry refers to."""
    if not is_parent(gateway, route, parent):
        return
    for listener in gateway.spec.get("listeners") or ():
        is_meant = parent.get("sectionName") in (None, "", listener.get("name"))
        if is_meant and parent.get("port") in (None, listener.get("port")):
            yield listener


def is_attached(known: Objects, gateway: Any, listener: Spec, route: Any) -> bool:
    """Return whether a route names a listener, and the listener accepts it."""
    parents = route.spec.get("parentRefs") or ()
    is_named = any(each is listener for parent in parents for each in named(gateway, route, parent))
    return is_named and not refusal(known, gateway, listener, route)


def refusal(known: Objects, gateway: Any, listener: Spec, route: Any) -> str:
    """Return the reason why a listener rejects a route, or "" if it accepts the route."""
    if not takes_http_routes(listener) or not _admits(known, gateway, listener, route.metadata.namespace):
        return NOT_ALLOWED
    own, names = listener.get("hostname") or "", route.spec.get("hostnames") or [""]
    return "" if any(is_host(own, name) or is_host(name, own) for name in names) else OTHER_HOSTS


def allowed_kinds(listener: Spec) -> list[tuple[str, str]]:
    """Return the group and kind of the routes that a listener asks for. The default is HTTPRoute."""
    kinds = (listener.get("allowedRoutes") or {}).get("kinds") or ({"kind": "HTTPRoute"},)
    return [(each.get("group", GROUP), each["kind"]) for each in kinds]


def takes_http_routes(listener: Spec) -> bool:
    """Return whether a listener's protocol and `allowedRoutes.kinds` admit HTTPRoutes."""
    return listener.get("protocol") in PROTOCOLS and (GROUP, "HTTPRoute") in allowed_kinds(listener)


def namespace_selector(listener: Spec) -> Selector | None:
    """Return the selector for the namespaces of a listener's routes, or None if it has an unknown operator."""
    spaces = _namespaces(listener)
    given = spaces.get("selector") if spaces.get("from") == "Selector" else None
    try:
        return from_label_selector(None if given is None else codec.convert(given, LabelSelector))
    except ApiError:
        return None


def _namespaces(listener: Spec) -> Spec:
    return (listener.get("allowedRoutes") or {}).get("namespaces") or {}


def _admits(known: Objects, gateway: Any, listener: Spec, namespace: str) -> bool:
    """Return whether a listener admits the routes of a namespace. The default is the Gateway's namespace only."""
    where = _namespaces(listener).get("from") or "Same"
    if where == "Selector":
        found, selector = known.namespace(namespace), namespace_selector(listener)
        return found is not None and selector is not None and selector.matches(found.metadata.labels)
    return where == "All" or gateway.metadata.namespace == namespace


def is_host(name: str, host: str) -> bool:
    """Return whether a route's or listener's hostname matches a host. `*` matches one or more labels."""
    return not name or name.lower() == host.lower() or (name[:2] == "*." and host.lower().endswith(name[1:].lower()))


def specificity(name: str | None) -> tuple[bool, int]:
    """Return the precedence of a hostname: an exact name first, then the longest wildcard, then no name."""
    return (not name.startswith("*"), len(name)) if name else (False, 0)
