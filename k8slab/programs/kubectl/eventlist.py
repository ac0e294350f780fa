"""Lookup and formatting of Events, in kubectl's order and wording."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.errors import ApiError

Event = dict[str, Any]
_FIELDS = (
    *("kind", "apiVersion", "metadata", "involvedObject", "reason", "message", "source", "firstTimestamp"),
    *("lastTimestamp", "count", "type", "eventTime", "series", "action", "related", "reportingComponent"),
    "reportingInstance",
)
_REFERENCE = ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")
_MIRROR = "kubernetes.io/config.mirror"


def of_object(inv: Any, obj: dict[str, Any]) -> list[Event]:
    """Return the Events about an object, in storage order."""
    metadata = obj["metadata"]
    selector = {
        "involvedObject.name": metadata["name"],
        "involvedObject.namespace": metadata.get("namespace", ""),
        "involvedObject.kind": obj.get("kind", ""),
        "involvedObject.uid": _uid(metadata),
    }
    fields = ",".join(f"{name}={value}" for name, value in selector.items() if value)
    namespace = metadata.get("namespace") or None
    try:
        return inv.access.list(inv.access.scheme.resource("events"), namespace, fields=fields)
    except ApiError:
        # A user who may not list Events still gets the rest of the description.
        return []


def in_order(event: Event) -> Event:
    """Return the Event with its fields in the order of the Go type."""
    ordered = {name: event[name] for name in _FIELDS if name in event}
    involved = event.get("involvedObject") or {}
    if involved:
        ordered["involvedObject"] = {name: involved[name] for name in _REFERENCE if name in involved}
    return ordered


def _uid(metadata: dict[str, Any]) -> str:
    """Return the UID that the kubelet uses in Events. For a static Pod, it is the hash of the manifest."""
    mirrored = (metadata.get("annotations") or {}).get(_MIRROR)
    return mirrored or metadata.get("uid", "")


def moment(event: Event) -> int:
    """Return the time of the Event's last occurrence, in Unix microseconds."""
    series = event.get("series") or {}
    given = series.get("lastObservedTime") or event.get("lastTimestamp") or event.get("eventTime")
    return parse_rfc3339(given or event["metadata"]["creationTimestamp"])


def age(inv: Any, event: Event) -> str:
    """Format an Event's age: `12s`, or `5s (x3 over 2m)` if it repeated."""
    first = event.get("firstTimestamp") or event.get("eventTime") or event["metadata"].get("creationTimestamp")
    began = inv.age(first)
    series = event.get("series")
    if series:
        return f"{inv.age(series.get('lastObservedTime'))} (x{series.get('count', 1)} over {began})"
    count = event.get("count") or 1
    if count > 1:
        return f"{inv.age(event.get('lastTimestamp'))} (x{count} over {began})"
    return began


def source(event: Event) -> str:
    """Format an Event's source: `kubelet, worker-1`."""
    own = event.get("source") or {}
    component = own.get("component") or event.get("reportingComponent") or ""
    host = own.get("host") or ""
    return f"{component}, {host}" if host else component


def target(event: Event) -> str:
    """Format an Event's involved object: `Pod/web-0`."""
    involved = event.get("involvedObject") or {}
    return f"{involved.get('kind', '')}/{involved.get('name', '')}"
