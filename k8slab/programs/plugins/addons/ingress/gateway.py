"""Routing by the HTTPRoutes of the Gateway API (`gateway.networking.k8s.io/v1`).

Routes are custom resources, so their specs are plain data. If several rules match, the most specific wins, as the API
specifies: an exact path, then the longest prefix, a method, the most headers, and finally the oldest route.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple
from urllib.parse import parse_qs

from k8slab.kube.api.networking_v1 import IngressServiceBackend, ServiceBackendPort
from k8slab.programs.plugins.addons.ingress.attachment import (
    ROUTES,
    Spec,
    gateways,
    is_granted,
    is_host,
    named,
    refusal,
)
from k8slab.programs.plugins.addons.ingress.routing import Known, Route, upstreams
from k8slab.programs.plugins.apps.web.nginx.matching import matched
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

MIXED = 2_654_435_761
ANYTHING: tuple[Spec, ...] = ({},)
"""The default for a rule without `matches`, which matches every request."""


class Found(NamedTuple):
    """The result of applying a rule: the backend route and the modified request, or an immediate response."""

    route: Route | None
    request: HTTPRequest
    answer: Answer | None = None


def find(known: Known, controller: str, request: HTTPRequest, host: str, turn: int) -> Found | None:
    """Find and apply the best rule for a request. Return None if no rule matches.

    Args:
        known: the watched objects, including the Gateways and their routes.
        controller: the `spec.controllerName` of the controller's GatewayClasses.
        request: the request, which arrived on a listener's port.
        host: the host name that the client requested.
        turn: a counter that selects among the backends by weight.
    """
    fitting = []
    for number, route in enumerate(sorted(known.objects(ROUTES), key=_age)):
        spec: Spec = route.spec or {}
        names = spec.get("hostnames") or [""]
        closest = max((len(name) for name in names if is_host(name, host)), default=-1)
        if closest < 0 or not _attached(route, known, controller, request.port, host):
            continue
        for rule in spec.get("rules") or ANYTHING:
            for match in rule.get("matches") or ANYTHING:
                rank = _rank(match, request)
                if rank is not None:
                    fitting.append(((closest, *rank, -number), route, rule, match))
    if not fitting:
        return None
    _, route, rule, match = max(fitting, key=lambda each: each[0])
    return _applied(known, route, rule, match, request, turn)


def _age(route: Any) -> tuple[str, str, str]:
    metadata = route.metadata
    return str(metadata.creationTimestamp or ""), metadata.namespace or "", metadata.name or ""


def _attached(route: Any, known: Known, controller: str, port: int, host: str) -> bool:
    """Return whether a route is attached to a listener for this port and host."""
    return any(
        listener.get("port") == port
        and is_host(listener.get("hostname") or "", host)
        and not refusal(known, gateway, listener, route)
        for gateway in gateways(known, controller)
        for parent in route.spec.get("parentRefs") or ()
        for listener in named(gateway, route, parent)
    )


def _rank(match: Spec, request: HTTPRequest) -> tuple[int, ...] | None:
    """Return the precedence of a match for a request, or None if it does not match."""
    path = match.get("path") or {}
    kind, value = path.get("type") or "PathPrefix", path.get("value") or "/"
    asked = request.route
    fits = {
        "Exact": asked == value,
        "PathPrefix": f"{asked}/".startswith(value.rstrip("/") + "/"),
        "RegularExpression": kind == "RegularExpression" and matched(f"^(?:{value})$", asked, False) is not None,
    }.get(kind, False)
    headers, parameters = match.get("headers") or (), match.get("queryParams") or ()
    if not fits or match.get("method", request.method) != request.method:
        return None
    given = parse_qs(request.path.partition("?")[2], keep_blank_values=True)
    found = [(each, request.header(each.get("name", ""))) for each in headers]
    found += [(each, given.get(each.get("name", ""), [None])[0]) for each in parameters]
    if not all(_is_value(each, text) for each, text in found):
        return None
    return int(kind == "Exact"), len(value), int("method" in match), len(headers), len(parameters)


def _is_value(wanted: Spec, text: str | None) -> bool:
    value = wanted.get("value", "")
    if wanted.get("type") == "RegularExpression":
        return text is not None and matched(f"^(?:{value})$", text, False) is not None
    return text == value


def _applied(known: Known, route: Any, rule: Spec, match: Spec, request: HTTPRequest, turn: int) -> Found:
    """Apply a rule's filters to the request, and choose a backend by weight."""
    prefix = (match.get("path") or {}).get("value") or "/"
    for one in rule.get("filters") or ():
        if one.get("type") == "RequestRedirect":
            return Found(None, request, _redirected(one.get("requestRedirect") or {}, prefix, request))
        if one.get("type") == "URLRewrite":
            request = request._replace(
                path=_rewritten((one.get("urlRewrite") or {}).get("path") or {}, prefix, request)
            )
        if one.get("type") == "RequestHeaderModifier":
            request = request._replace(headers=tuple(_modified(one.get("requestHeaderModifier") or {}, request)))
    backends = [each for each in rule.get("backendRefs") or () if each.get("weight", 1) > 0]
    weighted = [each for each in backends for _ in range(min(each.get("weight", 1), 1000))]
    chosen = weighted[(turn * MIXED >> 8) % len(weighted)] if weighted else None
    if chosen is None or not is_granted(known, route, chosen):
        return Found(None, request, Answer(500, "Internal Server Error\n"))
    if request.unheard:
        granted = (each for each in backends if is_granted(known, route, each))
        shares = (one for each in granted for one in upstreams(known, _route(route, each), each.get("weight", 1)))
        request = request._replace(upstreams=tuple(shares))
    return Found(_route(route, chosen), request)


def _route(route: Any, backend: Spec) -> Route:
    service = IngressServiceBackend(name=backend.get("name"), port=ServiceBackendPort(number=backend.get("port")))
    return Route(route, "/", "Prefix", service, {}, False, backend.get("namespace") or "")


def _redirected(settings: Spec, prefix: str, request: HTTPRequest) -> Answer:
    scheme = settings.get("scheme") or ("https" if request.tls else "http")
    host = settings.get("hostname") or (request.header("Host") or request.host).partition(":")[0]
    port = f":{settings['port']}" if settings.get("port") else ""
    path = _rewritten(settings.get("path") or {}, prefix, request)
    return Answer(settings.get("statusCode", 302), "", (("Location", f"{scheme}://{host}{port}{path}"),))


def _rewritten(settings: Spec, prefix: str, request: HTTPRequest) -> str:
    plain, mark, query = request.path.partition("?")
    if settings.get("type") == "ReplaceFullPath":
        plain = settings.get("replaceFullPath") or "/"
    elif settings.get("type") == "ReplacePrefixMatch":
        rest = plain[len(prefix.rstrip("/")) :].lstrip("/")
        plain = f"{(settings.get('replacePrefixMatch') or '/').rstrip('/')}/{rest}"
    return plain + mark + query


def _modified(settings: Spec, request: HTTPRequest) -> Iterator[tuple[str, str]]:
    """Yield the request's headers after a header modifier has set, added and removed some."""
    replaced = {each.get("name", "").lower() for each in settings.get("set") or ()}
    gone = replaced | {name.lower() for name in settings.get("remove") or ()}
    yield from (pair for pair in request.headers if pair[0].lower() not in gone)
    yield from (
        (each.get("name", ""), each.get("value", "")) for key in ("set", "add") for each in settings.get(key) or ()
    )
