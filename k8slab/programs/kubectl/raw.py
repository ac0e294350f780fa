"""The `--raw` flag: a request to an API path, answered as the server would over HTTP."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import parse_qsl

from k8slab.errors import ApiError, no_such_resource, quote
from k8slab.kube.api.request import JSON, Options, Response
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.discovery import discover
from k8slab.kube.apiserver.encoding import written
from k8slab.kube.apiserver.health import Health
from k8slab.kube.apiserver.paths import check_method
from k8slab.kube.apiserver.pprof import is_profile, profile
from k8slab.kube.apiserver.routes import locate, request_for
from k8slab.programs.kubectl.access import plain

#: The query parameters of a list request, mapped to request option names.
_OPTIONS = {
    "continue": "continue_",
    "fieldSelector": "field_selector",
    "labelSelector": "label_selector",
    "resourceVersion": "resource_version",
    "resourceVersionMatch": "resource_version_match",
}


def raw_get(inv: Any, path: str) -> str:
    """Return the response body for a GET request. Raises ApiError (NotFound) for an unknown path."""
    version = inv.access.knock()
    path, _, query = path.partition("?")
    page = _page(inv, path, query, version)
    if page is not None:
        return _text(page)
    told = _metrics(inv, path)
    # A final slash matters only to the target of a proxy request.
    place = locate(path)
    parts = (path.lstrip("/") if place and place.subresource == "proxy" else path.strip("/")).split("/")
    try:
        body = _of_resource(inv, parts, dict(parse_qsl(query)))
    except ApiError as error:
        if told is None or error.code != 404:
            raise
        return told
    return body if told is None else told


def _metrics(inv: Any, path: str) -> str | None:
    """Return a component's metrics through the API server's proxy, or None for other paths."""
    if not path.endswith("/proxy/metrics") or not hasattr(inv.session, "page"):
        return None
    found = inv.session.page(path, b"")
    return _text(found) if found.is_success else None


def _page(inv: Any, path: str, query: str, version: str) -> Response | None:
    """Return the response for a non-resource path, or None if the path may be a resource."""
    pages = getattr(inv.session, "page", None)
    if pages is not None and locate(path) is None:
        found: Response = pages(path, query.encode())
        return found
    if is_profile(path) and getattr(inv.session, "profiling", True):
        return profile(path)[0]
    return Health({}).answer(path, query.encode()) or discover(inv.access.scheme, path, version=version)


def _text(response: Response) -> str:
    """Return the body of a response. Raises ApiError for an error response."""
    if response.is_success:
        return _dump(response.body) if isinstance(response.body, dict) else written(response.body, JSON, False).decode()
    if response.code == 500:
        why = f"an error on the server ({quote(response.body.strip())}) has prevented the request from succeeding"
        raise ApiError(500, "InternalError", why)
    raise ApiError.from_status(response.body) if isinstance(response.body, dict) else no_such_resource()


def raw_send(inv: Any, method: str, path: str) -> str:
    """Send the single input file unchanged to a `--raw` path, and return the response body.

    Args:
        inv: the command. A deletion needs no file.
        method: POST, PUT or DELETE.
        path: the value of `--raw`.

    Raises CommandError and ApiError.
    """
    files = inv.flags["filename"]
    if len(files) != 1 and (files or method != "DELETE"):
        raise inv.usage_error("--raw can only use a single local file or stdin")
    _check(inv, path)
    version = inv.access.knock()
    text = "" if not files else inv.stdin if files[0] == "-" else inv.read_file(files[0])
    path, _, query = path.partition("?")
    page = _page(inv, path, query, version)
    if page is not None:
        check_method(method, path, page)
        return _text(page)
    asked = request_for(method, path, dict(parse_qsl(query)), text)
    resource = inv.access.scheme.served(asked.group, asked.version, asked.resource)
    if resource is None:
        raise no_such_resource()
    where = {name: getattr(asked, name) for name in ("name", "namespace", "subresource", "body", "options")}
    return _dump(plain(inv.access.send(asked.verb, resource, **where)))


def _check(inv: Any, path: str) -> None:
    """Raise CommandError for flags that conflict with `--raw`, and for an invalid path."""
    if any(name.startswith(("http://", "https://")) for name in inv.flags["filename"]):
        raise inv.usage_error("--raw cannot read from a url")
    for flag, shown in (("recursive", "recursive"), ("selector", "selector (-l)"), ("output", "output")):
        if inv.flags.get(flag):
            raise inv.usage_error(f"--raw and --{shown} are mutually exclusive")
    if not path.startswith("/"):
        raise inv.usage_error(f'--raw must be a valid URL path: parse "{path}": invalid URI for request')


def _target(inv: Any, parts: list[str]) -> tuple[Resource, str | None, list[str]]:
    """Split a path into its resource, namespace and remaining parts. Raises ApiError for an invalid path."""
    if len(parts) < 3 or parts[0] not in ("api", "apis"):
        raise no_such_resource()
    group, parts = ("", parts[1:]) if parts[0] == "api" else (parts[1], parts[2:])
    version, parts = parts[0], parts[1:]
    namespace = None
    if parts[0] == "namespaces" and len(parts) > 2 and parts[2] not in ("status", "finalize"):
        namespace, parts = parts[1], parts[2:]
    resource = inv.access.scheme.served(group, version, parts[0])
    if resource is None:
        raise no_such_resource()
    return resource, namespace, parts[1:]


def _of_resource(inv: Any, parts: list[str], query: dict[str, str]) -> str:
    resource, namespace, parts = _target(inv, parts)
    if not parts:
        return _dump(_list(inv, resource, namespace, query))
    subresource = parts[1] if len(parts) > 1 else ""
    options = Options(parameters={**query, **({"path": "/".join(parts[2:])} if len(parts) > 2 else {})})
    chosen = {"options": options} if subresource else {}
    body = inv.access.send("get", resource, name=parts[0], namespace=namespace, subresource=subresource, **chosen)
    return body if isinstance(body, str) else _dump(plain(body))


def _list(inv: Any, resource: Any, namespace: str | None, query: dict[str, str]) -> dict[str, Any]:
    chosen: dict[str, Any] = {_OPTIONS[name]: value for name, value in query.items() if name in _OPTIONS}
    limit = query.get("limit", "")
    options = Options(limit=int(limit) if limit.isdigit() else 0, managed_fields=True, **chosen)
    body = inv.access.send("list", resource, namespace=namespace, options=options)
    if isinstance(body, dict):
        return body  # a response from another API server
    metadata: dict[str, Any] = {"resourceVersion": body.resourceVersion}
    if body.continue_ or resource.custom:
        metadata["continue"] = body.continue_
    if body.remainingItemCount is not None:
        metadata["remainingItemCount"] = body.remainingItemCount
    items = [_item(plain(item), resource.custom) for item in body.items]
    return {"kind": resource.list_kind, "apiVersion": resource.api_version, "metadata": metadata, "items": items}


def _item(item: dict[str, Any], is_custom: bool) -> dict[str, Any]:
    """Drop kind and apiVersion from an item of a built-in list, which the list already states."""
    return item if is_custom else {key: value for key, value in item.items() if key not in ("kind", "apiVersion")}


def _dump(body: dict[str, Any]) -> str:
    ordered = {name: body[name] for name in ("kind", "apiVersion") if name in body} | body
    return json.dumps(ordered, separators=(",", ":"), ensure_ascii=False) + "\n"
