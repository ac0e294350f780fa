"""The filters of an HTTPRoute: redirects, URL rewrites, and changes to the headers of requests and responses."""

from __future__ import annotations

from k8slab.programs.plugins.addons.ingress.attachment import Spec
from k8slab.programs.plugins.addons.ingress.routing import Route
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

Headers = tuple[tuple[str, str], ...]
DEFAULT_PORTS = {"http": "80", "https": "443"}


def redirect(route: Route, request: HTTPRequest) -> Answer | None:
    """Return the response of a route's RequestRedirect filter, or None if it has none."""
    settings = next(iter(_settings(route, "RequestRedirect", "requestRedirect")), None)
    if settings is None:
        return None
    host, _, port = (request.header("Host") or request.host).partition(":")
    scheme = settings.get("scheme") or ("https" if request.tls else "http")
    port = str(settings.get("port") or ("" if settings.get("scheme") else port))
    authority = (settings.get("hostname") or host) + ("" if port in ("", DEFAULT_PORTS[scheme]) else f":{port}")
    location = f"{scheme}://{authority}{_replaced(settings.get('path') or {}, route.path, request.path)}"
    return on_response(route, Answer(settings.get("statusCode", 302), "", (("Location", location),)))


def on_request(route: Route, request: HTTPRequest) -> HTTPRequest:
    """Return a request as a route's filters pass it to the backend."""
    path, headers = request.path, request.headers
    for settings in _settings(route, "RequestHeaderModifier", "requestHeaderModifier"):
        headers = _joined(_modified(settings, headers))
    for settings in _settings(route, "URLRewrite", "urlRewrite"):
        path = _replaced(settings.get("path") or {}, route.path, request.path)
        if hostname := settings.get("hostname"):
            headers = tuple((name, hostname if name == "Host" else value) for name, value in headers)
    return request._replace(path=path, headers=headers)


def on_response(route: Route, answer: Answer) -> Answer:
    """Return a response as a route's filters pass it to the client. It meets the backend's filters first."""
    for settings in reversed(_settings(route, "ResponseHeaderModifier", "responseHeaderModifier")):
        answer = answer._replace(headers=_modified(settings, answer.headers))
    return answer


def _settings(route: Route, kind: str, field: str) -> list[Spec]:
    return [each.get(field) or {} for each in route.filters if each.get("type") == kind]


def _replaced(settings: Spec, prefix: str, path: str) -> str:
    """Return a path with its query, after replacing the whole path or the prefix that matched."""
    plain, mark, query = path.partition("?")
    if settings.get("type") == "ReplaceFullPath":
        plain = settings.get("replaceFullPath") or ""
    elif settings.get("type") == "ReplacePrefixMatch":
        plain = (settings.get("replacePrefixMatch") or "").rstrip("/") + plain[len(prefix.rstrip("/")) :]
    return f"/{plain.removeprefix('/')}{mark}{query}"


def _modified(settings: Spec, headers: Headers) -> Headers:
    """Return headers after a header modifier has set, added and removed some."""
    replaced, added = ([(each["name"], each["value"]) for each in settings.get(key) or ()] for key in ("set", "add"))
    replaced_names, removed = {name.lower() for name, _ in replaced}, {*map(str.lower, settings.get("remove") or ())}
    kept = [pair for pair in headers if pair[0].lower() not in replaced_names]
    return tuple(pair for pair in (*kept, *replaced, *added) if pair[0].lower() not in removed)


def _joined(headers: Headers) -> Headers:
    """Join the values of a repeated header with commas, because the lab's servers read one value for each name."""
    found: dict[str, tuple[str, str]] = {}
    for name, value in headers:
        earlier = found.get(name.lower())
        found[name.lower()] = (earlier[0], f"{earlier[1]},{value}") if earlier else (name, value)
    return tuple(found.values())
