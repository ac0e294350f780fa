"""Request and response logging for `-v=6` to `-v=8`, as in client-go's `transport`."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any
from urllib.parse import urlencode

from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.request import ListBody, Options, Request, Response
from k8slab.kube.api.scheme import Resource
from k8slab.kube.api.wire import to_wire

_METHODS = {"create": "POST", "update": "PUT", "patch": "PATCH", "delete": "DELETE", "deletecollection": "DELETE"}
_STATUS = {200: "OK", 201: "Created", 202: "Accepted"}
_TABLES = ",".join(f"application/json;as=Table;v={version};g=meta.k8s.io" for version in ("v1", "v1beta1"))
#: Request option names, mapped to query parameters.
_QUERY = {
    "field_manager": "fieldManager",
    "field_selector": "fieldSelector",
    "field_validation": "fieldValidation",
    "force": "force",
    "label_selector": "labelSelector",
}


class Talk:
    """A logger of requests and responses. Level 6 logs URLs, 7 adds headers, and 8 adds bodies.

    Args:
        level: the value of `-v`.
        clock: the source of timestamps.
        complain: writes a line to standard error.
        address: the API server's URL.
    """

    def __init__(self, level: int, clock: Any, complain: Callable[[str], None], address: str) -> None:
        self.level, self.clock, self.complain, self.address = level, clock, complain, address

    def sent(self, request: Request, resource: Resource) -> None:
        """Log a request."""
        if self.level < 7:
            return
        if self.level >= 8:
            self._body("Request", request.body)
        headers = ["Accept: " + (f"{_TABLES},application/json" if request.options.as_table else "application/json")]
        headers += [f"Content-Type: {request.content_type}"] if request.body is not None else []
        headers.append(f"User-Agent: {request.user_agent} (linux/amd64) kubernetes")
        self._note(f'527] "Request" {self._target(request, resource)} headers=<', headers)

    def answered(self, request: Request, resource: Resource, response: Response) -> None:
        """Log a response."""
        body = _plain(response.body, resource)
        reason = (body.get("reason") if response.code >= 400 and isinstance(body, dict) else "") or ""
        spaced = "".join(f" {letter}" if letter.isupper() else letter for letter in reason).strip()
        status = f'status="{response.code} {_STATUS.get(response.code, spaced)}" milliseconds=0'
        target = "" if self.level >= 7 else f"{self._target(request, resource)} "
        self._note(f'632] "Response" {target}{status}')
        if self.level >= 8:
            self._body("Response", body)

    def _target(self, request: Request, resource: Resource) -> str:
        return f'verb="{method_of(request)}" url="{self.address}{path_of(request, resource)}"'

    def _note(self, text: str, more: list[str] | None = None, file: str = "round_trippers.go") -> None:
        stamp = rfc3339_micro(self.clock.unix_us)
        lines = [f"I{stamp[5:7]}{stamp[8:10]} {stamp[11:26]}       1 {file}:{text}"]
        self.complain("\n".join([*lines, *(f"\t{line}" for line in more), " >"] if more else lines))

    def _body(self, whose: str, body: Any) -> None:
        if body is None:
            self._note(f'105] "{whose} Body" body=""', file="helper.go")
        else:
            text = body if isinstance(body, str) else json.dumps(body, separators=(",", ":"), ensure_ascii=False)
            self._note(f'105] "{whose} Body" body=<', text.splitlines(), file="helper.go")


def _plain(body: Any, resource: Resource) -> Any:
    """Return a response body in wire format, or None for a stream such as a watch."""
    if isinstance(body, ListBody):
        metadata = {"resourceVersion": body.resourceVersion}
        items = [_plain(item, resource) for item in body.items]
        return {"kind": resource.list_kind, "apiVersion": resource.api_version, "metadata": metadata, "items": items}
    if isinstance(body, KubeStruct):
        return to_wire(body)
    return body if isinstance(body, (dict, str)) else None


def method_of(request: Request) -> str:
    """Return the HTTP method of a request."""
    return _METHODS.get(request.verb, "GET")


def path_of(request: Request, resource: Resource) -> str:
    """Return the URL path and query of a request."""
    parts = ["apis", resource.group, resource.version] if resource.group else ["api", resource.version]
    parts += ["namespaces", request.namespace] if request.namespace else []
    name = "" if request.verb == "create" and not request.subresource else request.name
    parts += [part for part in (resource.plural, name, request.subresource) if part]
    query = urlencode(_query(request.verb, request.options))
    return f"/{'/'.join(parts)}{'?' if query else ''}{query}"


def _query(verb: str, options: Options) -> dict[str, str]:
    found = {shown: getattr(options, name) for name, shown in _QUERY.items()}
    found |= {"dryRun": "All" if options.dry_run else "", "limit": 500 if verb == "list" else "", **options.parameters}
    texts = {name: str(value).lower() if value is True else str(value) for name, value in found.items() if value}
    return dict(sorted(texts.items()))
