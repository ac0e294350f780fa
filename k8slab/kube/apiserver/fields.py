"""The fields that each resource supports in field selectors, and their accessors.

Follows the field label conversion functions (`pkg/apis/core/v1/conversion.go` and its siblings) and the resources'
`GetAttrs`. All resources support metadata.name, and most support metadata.namespace.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.kube.api.scheme import Resource

Reader = Callable[[Any], str]


def name_of(obj: Any) -> str:
    """Return metadata.name."""
    return obj.metadata.name or ""


def namespace_of(obj: Any) -> str:
    """Return metadata.namespace."""
    return obj.metadata.namespace or ""


def node_name(pod: Any) -> str:
    """Return a Pod's spec.nodeName."""
    return (pod.spec.nodeName or "") if pod.spec is not None else ""


class FieldPath:
    """An accessor for a field path. An absent field gives `default`, and booleans give `true` or `false`."""

    __slots__ = ("default", "names")

    def __init__(self, path: str, default: str = "") -> None:
        self.names = tuple(path.split("."))
        self.default = default

    def __call__(self, obj: Any) -> str:
        """Return the field's value as a string."""
        for name in self.names:
            if obj is None:
                return self.default
            obj = getattr(obj, name)
        if obj is None or obj == "":
            return self.default
        return str(obj).lower() if isinstance(obj, bool) else str(obj)


def pod_ips(pod: Any) -> str:
    """Return the Pod's IP addresses, separated by commas."""
    ips = pod.status.podIPs if pod.status is not None else None
    return ",".join(ip.ip or "" for ip in ips or ())


def event_source(event: Any) -> str:
    """Return the component that reported an Event."""
    component = event.source.component if event.source is not None else None
    return component or event.reportingComponent or ""


def _paths(*paths: str) -> dict[str, Reader]:
    return {path: FieldPath(path) for path in paths}


_INVOLVED = ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")

FIELDS: dict[tuple[str, str], dict[str, Reader]] = {
    ("", "pods"): {
        "spec.nodeName": node_name,
        "spec.host": node_name,
        **_paths("spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName", "status.podIP"),
        **_paths("status.phase", "status.nominatedNodeName"),
        "spec.hostNetwork": FieldPath("spec.hostNetwork", "false"),
        "status.podIPs": pod_ips,
    },
    ("", "nodes"): {"spec.unschedulable": FieldPath("spec.unschedulable", "false")},
    ("", "namespaces"): _paths("status.phase"),
    ("", "secrets"): _paths("type"),
    ("", "services"): _paths("spec.clusterIP", "spec.type"),
    ("", "replicationcontrollers"): {"status.replicas": FieldPath("status.replicas", "0")},
    ("", "events"): {
        **_paths(*(f"involvedObject.{name}" for name in _INVOLVED)),
        **_paths("reason", "reportingComponent", "type"),
        "source": event_source,
    },
    # Selectors read the stored object, which is a core Event.
    ("events.k8s.io", "events"): {
        **{f"regarding.{name}": FieldPath(f"involvedObject.{name}") for name in _INVOLVED},
        **_paths("reason", "type"),
        "reportingController": FieldPath("reportingComponent"),
    },
    ("batch", "jobs"): {"status.successful": FieldPath("status.succeeded", "0")},
    ("certificates.k8s.io", "certificatesigningrequests"): _paths("spec.signerName"),
    ("certificates.k8s.io", "clustertrustbundles"): _paths("spec.signerName"),
    ("certificates.k8s.io", "podcertificaterequests"): _paths("spec.signerName", "spec.podName", "spec.nodeName"),
    ("resource.k8s.io", "resourceslices"): _paths("spec.nodeName", "spec.driver", "spec.pool.name"),
}
NO_NAMESPACE = frozenset({"certificatesigningrequests", "namespaces", "nodes", "resourceslices"})
"""The built-in resources that reject metadata.namespace. Other cluster-scoped ones accept it."""

UNSPECIFIC_REFUSAL = {
    ("", "pods"): "field label not supported: {}",
    ("", "nodes"): "field label not supported: {}",
    ("", "namespaces"): "field label not supported: {}",
    ("", "secrets"): "field label not supported: {}",
    ("", "services"): "field label not supported: {}",
    ("", "replicationcontrollers"): "field label not supported: {}",
    ("", "events"): "field label not supported: {}",
    ("events.k8s.io", "events"): "field label not supported: {}",
    ("batch", "jobs"): 'field label "{}" not supported for Job',
    ("certificates.k8s.io", "certificatesigningrequests"): "field label not supported: {}",
    ("certificates.k8s.io", "clustertrustbundles"): "field label not supported: {}",
    ("certificates.k8s.io", "podcertificaterequests"): "field label not supported: {}",
    ("resource.k8s.io", "resourceslices"): ("field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: {}"),
}
DEFAULT_REFUSAL = '"{}" is not a known field selector: only "metadata.name", "metadata.namespace"'


class ContentPath:
    """An accessor for a field path in a custom object."""

    __slots__ = ("names",)

    def __init__(self, path: str) -> None:
        self.names = tuple(path.split("."))

    def __call__(self, obj: Any) -> str:
        """Return the field's value as a string, or "" if it is absent."""
        value: Any = obj.content
        for name in self.names:
            value = value.get(name) if isinstance(value, dict) else None
        if value is None:
            return ""
        return str(value).lower() if isinstance(value, bool) else str(value)


def reader_of(resource: Resource, path: str) -> Reader | None:
    """Return the accessor for a resource's selectable field, or None if the field is not selectable."""
    if resource.custom and path == "metadata.namespace" and not resource.namespaced:
        return None
    if resource.custom and path not in ("metadata.name", "metadata.namespace"):
        return ContentPath(path) if path in resource.selectable else None
    return reader(resource.group, resource.plural, path)


def refusal_of(resource: Resource, path: str) -> str:
    """Return the error message for a field selector that a resource does not support."""
    return f"field label not supported: {path}" if resource.custom else refusal(resource.group, resource.plural, path)


def reader(group: str, plural: str, path: str) -> Reader | None:
    """Return the accessor for a built-in resource's selectable field, or None if the field is not selectable."""
    if path == "metadata.name":
        return name_of
    if path == "metadata.namespace":
        return None if plural in NO_NAMESPACE and (group, plural) in FIELDS else namespace_of
    return FIELDS.get((group, plural), {}).get(path)


def refusal(group: str, plural: str, path: str) -> str:
    """Return the error message for a field selector that a built-in resource does not support."""
    return UNSPECIFIC_REFUSAL.get((group, plural), DEFAULT_REFUSAL).format(path)
