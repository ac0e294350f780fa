"""Content negotiation by the Accept header (`apiserver/pkg/endpoints/handlers/negotiation/negotiate.go`).

This module only chooses between JSON and YAML, and rejects clients that accept neither before their request changes
anything. Table and metadata-only responses are built in `apiserver/presentation.py`.
"""

from __future__ import annotations

from typing import NamedTuple

from k8slab.errors import ApiError, not_acceptable
from k8slab.kube.api.request import Request
from k8slab.kube.apiserver.admission.dynamic.hooks import REVIEW_GROUPS

JSON = "application/json"
YAML = "application/yaml"
PROTOBUF = "application/vnd.kubernetes.protobuf"
MEDIA_TYPES = (JSON, YAML, PROTOBUF)
STREAM_TYPES = (f"{JSON};stream=watch", f"{PROTOBUF};stream=watch")
SHAPES = ("Table", "PartialObjectMetadata", "PartialObjectMetadataList")


class Clause(NamedTuple):
    """One part of an Accept header."""

    media_type: str
    parameters: dict[str, str]


def clauses(accept: str) -> list[Clause]:
    """Parse an Accept header into clauses, most preferred first."""
    found: list[tuple[float, Clause]] = []
    for text in accept.split(","):
        media_type, *rest = (part.strip() for part in text.split(";"))
        parameters = {key.strip(): value.strip() for key, _, value in (part.partition("=") for part in rest)}
        if media_type:
            found.append((_weight(parameters.pop("q", "1")), Clause(media_type, parameters)))
    return [clause for _, clause in sorted(found, key=lambda pair: -pair[0])]


def negotiate(accept: str, request: Request) -> tuple[str, str]:
    """Return the result of `choose` for a request. The proxy subresource accepts any media type."""
    if request.subresource == "proxy":
        return JSON, ""
    is_virtual = request.group in REVIEW_GROUPS or (request.group, request.resource) == ("", "bindings")
    return choose(accept, request.verb, not is_virtual and request.subresource in ("", "scale", "status"))


def choose(accept: str, verb: str, has_table: bool = True) -> tuple[str, str]:
    """Return the response's media type, and the Accept header that selects its shape (empty: plain objects).

    Raises ApiError (406) if the client accepts no supported type.
    """
    if not accept.strip():
        return JSON, ""
    streams = verb == "watch"
    rejected = False
    for media_type, parameters in clauses(accept):
        if media_type in (JSON, "*/*", "application/*"):
            chosen = JSON
        elif media_type == YAML and not streams:
            chosen = YAML
        else:
            continue
        shape = parameters.get("as", "")
        if not shape:
            return chosen, ""
        is_served = shape in SHAPES and (has_table or shape != "Table")
        if is_served and parameters.get("g") == "meta.k8s.io" and parameters.get("v") in ("v1", "v1beta1"):
            return chosen, f"{media_type};as={shape};v={parameters['v']};g=meta.k8s.io"
        rejected = True
    if rejected:
        raise not_acceptable(f"only the following media types are accepted: {', '.join(MEDIA_TYPES)}")
    types = (*MEDIA_TYPES, *STREAM_TYPES) if verb in ("list", "watch") else MEDIA_TYPES
    raise ApiError(406, "NotAcceptable", f"406: Not Acceptable\n\nAvailable representations: {', '.join(types)}", {})


def _weight(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        return 0.0
