"""Requests that name the resource version which their client had read, as they would be in the other history."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec

from k8slab.explain.analysis.graph import key_of
from k8slab.explain.what_if.paths import value_at, with_value
from k8slab.explain.what_if.record import PastInput, Record
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.request import Options, Request

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

_VERSION = ("metadata", "resourceVersion")


def rebased(request: Request, past: PastInput, record: Record, cluster: Cluster) -> Request:
    """Return a request as if its client had read the object from a replayed cluster."""
    if request.options.preconditions:
        request = request.replace(options=msgspec.structs.replace(request.options, preconditions=None))
    body = request.body
    if isinstance(body, list):
        # A JSON patch needs no version.
        return request.replace(body=[one for one in body if value_at(one, ("path",)) != "/metadata/resourceVersion"])
    version = value_at(body, _VERSION)
    if not version or request.verb not in ("update", "patch"):
        return request
    found = cluster.gate.read(request.replace(verb="get", subresource="", body=None, options=Options()))
    if not found.is_success:
        return request
    versions = [one.object for one in record.versions.get(key_of(found.body), ())]
    read = next((one for one in versions if one.metadata.resourceVersion == version), None)
    if read is not None and past.input is not None:
        revisions = (int(one.metadata.resourceVersion) for one in versions)
        if any(int(version) < revision <= past.input.revision for revision in revisions):
            # The client's copy was outdated, so it causes a conflict here too. No user's object has this version.
            return request.replace(body=with_value(body, _VERSION, "1"))
    if read is not None and request.verb == "update" and not request.subresource:
        body = _with_changes(to_dict(found.body), to_dict(read), body)
    return request.replace(body=with_value(body, _VERSION, found.body.metadata.resourceVersion))


def _with_changes(current: Any, read: Any, sent: Any) -> Any:
    """Return the current data with what a client changed between reading and sending its own copy."""
    if sent == read:
        return current
    if all(isinstance(one, dict) for one in (current, read, sent)):
        merged = {name: _with_changes(current.get(name), read.get(name), sent.get(name)) for name in current | sent}
        return {name: value for name, value in merged.items() if value is not None}
    if all(isinstance(one, list) for one in (current, read, sent)) and len(current) == len(read) == len(sent):
        return list(map(_with_changes, current, read, sent))
    return sent
