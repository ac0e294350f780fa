"""Encoding of responses: JSON or YAML bodies, lists, Status objects and headers.

Follows `apiserver/pkg/endpoints/handlers/responsewriters/writers.go`.
"""

from __future__ import annotations

from typing import Any

import msgspec

from k8slab.kube.api import documents
from k8slab.kube.api.request import ListBody, Response, WatchEvent
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.api.wire import to_wire

YAML = "application/yaml"
#: User agents that get indented JSON, because people read their output.
READERS = ("curl", "Wget", "Mozilla/5.0")
_ENCODER = msgspec.json.Encoder()


def plain(body: Any) -> Any:
    """Convert a response body to plain data, with the nulls that the real API server writes."""
    if isinstance(body, ListBody):
        return _list(body)
    if isinstance(body, (dict, list, str, bytes)) or body is None:
        return body
    return _object(body)


def encode(data: Any, pretty: bool = False) -> bytes:
    """Encode plain data as one line of JSON, or as indented JSON."""
    text = _ENCODER.encode(data)
    if pretty:
        text = msgspec.json.format(text, indent=2)
    return text + b"\n"


def encode_yaml(data: Any) -> bytes:
    """Encode plain data as YAML with sorted keys."""
    return documents.dump(data).encode()


def written(body: Any, media_type: str, pretty: bool) -> bytes:
    """Serialize a response body: strings and bytes unchanged, everything else as JSON or YAML."""
    data = plain(body)
    if isinstance(data, (str, bytes)):
        return data.encode(errors="surrogateescape") if isinstance(data, str) else data
    return encode_yaml(data) if media_type == YAML else encode(data, pretty)


def encode_event(event: WatchEvent, shown: Any) -> bytes:
    """Encode a watch event as one line of JSON."""
    return encode({"type": event.type, "object": plain(shown)})


def wants_pretty(query: dict[str, str], user_agent: str) -> bool:
    """Return whether to indent JSON, according to the `pretty` parameter or else the user agent."""
    wish = query.get("pretty")
    return wish in ("true", "1", "") if wish is not None else user_agent.startswith(READERS)


def detect_content_type(text: str) -> str:
    """Return the likely content type of a proxied response that declares none."""
    known = {"<": "text/html", "{": "application/json", "[": "application/json"}
    return known.get(text.lstrip()[:1], "text/plain; charset=utf-8")


def headers_of(response: Response) -> list[tuple[bytes, bytes]]:
    """Return a response's Warning, Location and Retry-After headers."""
    headers = [(b"warning", f'299 - "{_quoted(text)}"'.encode()) for text in response.warnings]
    if response.location:
        headers.append((b"location", _quoted(response.location).encode()))
    body = response.body
    if isinstance(body, dict) and body.get("kind") == "Status":
        retry = (body.get("details") or {}).get("retryAfterSeconds")
        if retry:
            headers.append((b"retry-after", str(retry).encode()))
    return headers


def _quoted(text: str) -> str:
    # A header must be one line without control characters.
    visible = "".join(sign if sign.isprintable() else " " for sign in text)
    return visible.replace("\\", "\\\\").replace('"', '\\"')


def _object(obj: Any) -> dict[str, Any]:
    data = to_wire(obj)
    head = {key: data.pop(key) for key in ("kind", "apiVersion") if key in data}
    return head | data


def _list(body: ListBody) -> dict[str, Any]:
    metadata: dict[str, Any] = {"resourceVersion": body.resourceVersion}
    if body.continue_ or body.custom:
        metadata["continue"] = body.continue_
    if body.remainingItemCount is not None:
        metadata["remainingItemCount"] = body.remainingItemCount
    items = [_item(item) for item in body.items]
    return {"kind": body.kind, "apiVersion": body.apiVersion, "metadata": metadata, "items": items}


def _item(item: Any) -> dict[str, Any]:
    data = to_wire(item)
    # Items of built-in lists omit kind and apiVersion. Items of custom resource lists keep them.
    if not isinstance(item, Unstructured):
        data.pop("kind", None)
        data.pop("apiVersion", None)
    return data
