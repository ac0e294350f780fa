"""The kinds of objects on the map: each one's layer, column and icon, and the status that its card shows."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.base.i18n import _, ngettext
from k8slab.explain.analysis.fields import condition, field, matches
from k8slab.explain.analysis.graph import POD_SPECS, selector_of
from k8slab.explain.views.state import is_ready, node_state, node_status
from k8slab.kube.api.selector import Selector, parse_labels, selector_text

#: The columns from left to right. A narrow map merges the outer ones into their neighbours.
ENTRY, SELECTING, WORKLOAD, USED, VOLUME = range(5)


class Look(NamedTuple):
    """The appearance of a kind. ``short`` replaces the kind's name on a narrow card."""

    layer: str
    column: int
    icon: str
    short: str = ""


CUSTOM = Look("custom", WORKLOAD, "custom")
#: The look of an object that is drawn only because a reference or a problem leads to it.
OTHER = Look("", USED, "other")
LOOKS = {
    **dict.fromkeys(POD_SPECS, Look("", WORKLOAD, "workload")),
    **dict.fromkeys(("Ingress", "Gateway", "HTTPRoute", "GRPCRoute"), Look("routing", ENTRY, "routing")),
    "Service": Look("services", SELECTING, "services"),
    "NetworkPolicy": Look("policies", SELECTING, "policies"),
    "PodDisruptionBudget": Look("policies", SELECTING, "policies", "PDB"),
    "HorizontalPodAutoscaler": Look("policies", SELECTING, "scale", "HPA"),
    **dict.fromkeys(("ResourceQuota", "LimitRange"), Look("policies", SELECTING, "quota")),
    "ConfigMap": Look("config", USED, "config"),
    "Secret": Look("config", USED, "secret"),
    "ServiceAccount": Look("config", USED, "account"),
    "PersistentVolumeClaim": Look("storage", USED, "claim", "PVC"),
    "PersistentVolume": Look("storage", VOLUME, "storage", "PV"),
    "StorageClass": Look("storage", VOLUME, "class"),
}
#: The colour of each layer's icons.
TINTS = {
    "routing": "purple-line",
    "services": "accent",
    "config": "yellow-line",
    "storage": "green-line",
    "policies": "orange-line",
    "custom": "sky-line",
}
#: Outlines in a 16 by 16 box.
ICONS = {
    "workload": "M8 1.5l5.6 3.2v6.6L8 14.5l-5.6-3.2V4.7zM2.4 4.7L8 8l5.6-3.3M8 8v6.5",
    "routing": "M1.5 8h8M6.5 5l3 3-3 3M9 2.5h4.5v11H9",
    "services": "M6 2h4v3.5H6zM8 5.5V8M3.5 10.5V8h9v2.5M1.5 10.5h4V14h-4zM10.5 10.5h4V14h-4z",
    "policies": "M8 1.5l5.5 2v4.5c0 3-2.3 5.3-5.5 6.5C4.8 13.3 2.5 11 2.5 8V3.5z",
    "scale": "M1.5 8h13M4.5 5l-3 3 3 3M11.5 5l3 3-3 3",
    "quota": "M2.7 13a6.5 6.5 0 1 1 10.6 0zM8 9.5l2.5-3.5",
    "config": "M3.5 1.5h6l3 3v10h-9zM6 7.5h4M6 10.5h4",
    "secret": "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2",
    "account": "M8 2a2.8 2.8 0 1 0 .01 0M2.5 14c.5-5 10.5-5 11 0",
    "claim": "M1.5 4h13v2.5a1.5 1.5 0 0 0 0 3V12h-13V9.5a1.5 1.5 0 0 0 0-3z",
    "storage": "M2.5 4c0-3 11-3 11 0s-11 3-11 0v8c0 3 11 3 11 0V4",
    "class": "M8 2l6.5 3.5L8 9 1.5 5.5zM1.5 10L8 13.5l6.5-3.5",
    "custom": "M8 1.5L14.5 8 8 14.5 1.5 8zM8 6v4M6 8h4",
    "arrange": "M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z",
    "download": "M8 2v8M4.5 6.5L8 10l3.5-3.5M2.5 13.5h11",
    "other": "M2.5 3h11v10h-11zM2.5 8h11M5 5.5h.01M5 10.5h.01",
}


def layer_names() -> dict[str, str]:
    """Return the layers that can be switched off, with their names in the current language."""
    return {
        "routing": _("Routing"),
        "services": "Service",
        "config": _("Configuration"),
        "storage": _("Storage"),
        "policies": _("Policies"),
        "custom": _("Custom resources"),
    }


def status(obj: Any, pods: list[Any]) -> str:
    """Return a few words about an object's settings or state. ``pods`` are those that it owns or selects."""
    match obj.kind:
        case _ if obj.metadata.deletionTimestamp:
            return "Terminating"
        case "Service":
            return _service(obj)
        case "Ingress":
            return _joined(obj, "spec.rules[].host") or _joined(obj, "spec.rules[].http.paths[].path")
        case "Gateway":
            return ", ".join(f"{field(one, 'protocol')} {field(one, 'port')}" for one in _all(obj, "spec.listeners[]"))
        case "HTTPRoute" | "GRPCRoute":
            weights = _all(obj, "spec.rules[0].backendRefs[].weight")
            split = " : ".join(map(str, weights)) if len(weights) > 1 else ""
            return split or _joined(obj, "spec.hostnames[]") or _joined(obj, "spec.rules[].matches[].path.value")
        case "NetworkPolicy":
            return _policy(obj)
        case "PodDisruptionBudget":
            allowed = field(obj, "status.disruptionsAllowed", 0)
            return ngettext("allows {n} eviction", "allows {n} evictions", allowed).format(n=allowed)
        case "HorizontalPodAutoscaler":
            return _("{low}–{high} replicas").format(low=obj.spec.minReplicas or 1, high=obj.spec.maxReplicas)
        case "ResourceQuota":
            used = field(obj, "status.used", {})
            return ", ".join(f"{name} {used.get(name, 0)}/{hard}" for name, hard in field(obj, "spec.hard", {}).items())
        case "ConfigMap" | "Secret":
            keys = [*field(obj, "data", ()), *field(obj, "binaryData", ())]
            return ngettext("key {keys}", "keys {keys}", len(keys)).format(keys=", ".join(keys[:8])) if keys else ""
        case "PersistentVolumeClaim" | "PersistentVolume":
            capacity = field(obj, "status.capacity.storage") or field(obj, "spec.capacity.storage")
            size = capacity or field(obj, "spec.resources.requests.storage", "")
            return f"{field(obj, 'status.phase', '')} {size}"
        case "StorageClass":
            return str(obj.provisioner)
        case "Node":
            return node_status(*node_state(obj))
        case "CronJob":
            return _("suspended") if obj.spec.suspend else str(obj.spec.schedule)
        case "Job":
            return _("{done}/{count} done").format(
                done=field(obj, "status.succeeded", 0), count=obj.spec.completions or 1
            )
        case kind if kind in POD_SPECS and kind != "Pod":
            return readiness(pods, field(obj, "spec.replicas", field(obj, "status.desiredNumberScheduled", 0)))
    if condition(obj, "Ready", "True") or condition(obj, "Ready", "False"):
        return "Ready" if condition(obj, "Ready", "True") else "NotReady"
    return str(field(obj, "status.phase", ""))


def readiness(pods: list[Any], desired: int) -> str:
    """Return how many of the desired Pods are ready."""
    ready = sum(is_ready(pod) and not pod.metadata.deletionTimestamp for pod in pods)
    return _("{ready}/{count} ready").format(ready=ready, count=desired)


def pod_selector(obj: Any) -> Selector | None:
    """Return the selector of a Service, policy, budget or workload, or None."""
    is_workload = obj.kind in POD_SPECS and field(obj, "spec.selector")
    return parse_labels(selector_text(obj.spec.selector)) if is_workload else selector_of(obj)


def rules(obj: Any) -> list[str]:
    """Return the rules of an Ingress or a route, each as a host or path and its backends."""
    found = []
    for rule in _all(obj, "spec.rules[]"):
        for path in _all(rule, "http.paths[]") if obj.kind == "Ingress" else ():
            port = field(path, "backend.service.port.number") or field(path, "backend.service.port.name", "")
            found.append(f"{rule.host or ''}{path.path or '/'} → {field(path, 'backend.service.name', '')}:{port}")
        if backends := _all(rule, "backendRefs[]"):
            names = (f"{field(one, 'name')}:{field(one, 'port', '')}" for one in backends)
            weights = (f" ({field(one, 'weight', 1)})" * (len(backends) > 1) for one in backends)
            targets = ", ".join(name + weight for name, weight in zip(names, weights, strict=True))
            found.append(f"{_joined(rule, 'matches[].path.value') or '/'} → {targets}")
    return found


def _service(obj: Any) -> str:
    if obj.spec.type == "ExternalName":
        return f"→ {obj.spec.externalName}"
    ports = ", ".join(map(_port, obj.spec.ports or ()))
    kind = "headless" if obj.spec.clusterIP == "None" else "" if obj.spec.type == "ClusterIP" else obj.spec.type
    return f"{kind} {ports}".strip() if kind or not ports else _("port {ports}").format(ports=ports)


def _port(port: Any) -> str:
    """Format a Service's port as kubectl does (``port:nodePort``), followed by its target port if that differs."""
    text = f"{port.port}:{port.nodePort}" if port.nodePort else str(port.port)
    return text if port.targetPort in (None, port.port) else f"{text}→{port.targetPort}"


def _policy(obj: Any) -> str:
    texts = {
        "Ingress": _("limits ingress") if obj.spec.ingress else _("denies ingress"),
        "Egress": _("limits egress") if obj.spec.egress else _("denies egress"),
    }
    return ", ".join(texts[name] for name in obj.spec.policyTypes or ())


def _all(obj: Any, pattern: str) -> list[Any]:
    return [value for _path, value in matches(obj, pattern)]


def _joined(obj: Any, pattern: str) -> str:
    return ", ".join(dict.fromkeys(map(str, _all(obj, pattern))))
