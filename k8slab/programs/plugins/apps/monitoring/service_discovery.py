"""Prometheus' service discovery: objects of the cluster as targets, and relabeling.

https://prometheus.io/docs/prometheus/latest/configuration/configuration/: `kubernetes_sd_config`, `relabel_config`.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from k8slab.base.patterns import compiled

Labels = dict[str, str]
META = "__meta_kubernetes_"
KUBELET = 10250
LISTED = {
    "node": ("Node",), "pod": ("Pod",), "service": ("Service",), "endpoints": ("Endpoints", "Service", "Pod"),
    "endpointslice": ("EndpointSlice", "Service", "Pod"),
}  # fmt: skip
"""The kinds that each role lists."""


def permitted(
    config: dict[str, Any], own: str, refusal: Callable[[str, str], str]
) -> tuple[list[dict[str, Any]], list[str]]:
    """Split a `kubernetes_sd_configs` entry by namespace. Return the permitted parts, and log messages for the rest.

    Args:
        config: the entry.
        own: the namespace of Prometheus.
        refusal: returns the API server's error for listing a resource in a namespace, or "".
    """
    role, spaces = str(config.get("role", "")), config.get("namespaces") or {}
    names = [str(name) for name in spaces.get("names") or ()]
    if spaces.get("own_namespace"):
        names.append(own)
    parts, messages = [], []
    for name in dict.fromkeys(names) if names and role != "node" else ("",):
        errors = [
            json.dumps(f"failed to list *v1.{kind}: {error}")
            for kind in LISTED.get(role, ())
            if (error := refusal(kind.lower().removesuffix("s") + "s", name))
        ]
        messages += [f'level=ERROR msg="Failed to watch" component=k8s_client_runtime err={each}' for each in errors]
        if not errors:
            parts.append({"role": role, "namespaces": {"names": [name] if name else []}})
    return parts, messages


def discovered(config: dict[str, Any], known: Any) -> Iterator[Labels]:
    """Yield the targets of a `kubernetes_sd_configs` entry, with their meta labels."""
    role = str(config.get("role", ""))
    names = (config.get("namespaces") or {}).get("names") or ()
    find = ROLES.get(role)
    for labels in find(known) if find is not None else ():
        if not names or labels.get(f"{META}namespace") in names:
            yield labels


def plain(name: str) -> str:
    """Sanitize a name for use in a Prometheus label name."""
    return re.sub(r"\W", "_", name)


def _about(kind: str, obj: Any) -> Labels:
    """Return the meta labels for an object's name, labels and annotations."""
    found = {f"{META}{kind}_name": str(obj.metadata.name)}
    for what, given in (("label", obj.metadata.labels), ("annotation", obj.metadata.annotations)):
        for name, value in (given or {}).items():
            label = plain(name)
            found |= {f"{META}{kind}_{what}_{label}": str(value), f"{META}{kind}_{what}present_{label}": "true"}
    return found


def _nodes(known: Any) -> Iterator[Labels]:
    for node in known.nodes():
        address = next((each.address for each in node.status.addresses or () if each.type == "InternalIP"), "")
        yield {"__address__": f"{address}:{KUBELET}", "instance": node.metadata.name, **_about("node", node)}


def _of_pod(pod: Any) -> Labels:
    status = pod.status
    ready = next((each.status for each in status.conditions or () if each.type == "Ready"), "Unknown")
    owner = next((each for each in pod.metadata.ownerReferences or () if each.controller), None)
    found = {
        "pod_ip": status.podIP or "", "pod_phase": status.phase or "", "pod_ready": ready.lower(),
        "pod_node_name": pod.spec.nodeName or "", "pod_host_ip": status.hostIP or "", "pod_uid": pod.metadata.uid,
    }  # fmt: skip
    if owner is not None:
        found |= {"pod_controller_kind": owner.kind, "pod_controller_name": owner.name}
    return {**{META + name: value for name, value in found.items()}, **_about("pod", pod)}


def _pods(known: Any) -> Iterator[Labels]:
    for pod in known.objects("Pod"):
        if not pod.status.podIP:
            continue
        own = {f"{META}namespace": pod.metadata.namespace, **_of_pod(pod)}
        for container in pod.spec.containers:
            named = {**own, f"{META}pod_container_name": container.name}
            named[f"{META}pod_container_image"] = container.image or ""
            for port in container.ports or ():
                yield {
                    **named, "__address__": f"{pod.status.podIP}:{port.containerPort}",
                    f"{META}pod_container_port_number": str(port.containerPort),
                    f"{META}pod_container_port_name": port.name or "",
                }  # fmt: skip
            if not container.ports:
                yield {**named, "__address__": pod.status.podIP}


def _services(known: Any) -> Iterator[Labels]:
    for service in known.services():
        space, name = service.metadata.namespace, service.metadata.name
        for port in service.spec.ports or ():
            yield {
                "__address__": f"{name}.{space}.svc:{port.port}", f"{META}namespace": space,
                f"{META}service_port_name": port.name or "", f"{META}service_port_number": str(port.port),
                f"{META}service_cluster_ip": service.spec.clusterIP or "", **_about("service", service),
            }  # fmt: skip


def _endpoints(known: Any) -> Iterator[Labels]:
    """Yield the targets of the roles `endpoints` and `endpointslice`, with the meta labels of both."""
    pods = {(pod.metadata.namespace, pod.metadata.name): pod for pod in known.objects("Pod")}
    for service in known.services():
        space = service.metadata.namespace
        own = {f"{META}namespace": space, **_about("service", service)}
        for part in known.slices(space, service.metadata.name):
            for each in part.endpoints or ():
                target = each.targetRef
                pod = pods.get((space, target.name)) if target is not None and target.kind == "Pod" else None
                ready = str(each.conditions is None or each.conditions.ready is not False).lower()
                for port in part.ports or ():
                    found = {**own, **(_of_pod(pod) if pod is not None else {})}
                    found["__address__"] = f"{each.addresses[0]}:{port.port}"
                    for kind in ("endpoint", "endpointslice"):
                        found[f"{META}{kind}_port_name"] = port.name or ""
                    found[f"{META}endpoint_ready"] = found[f"{META}endpointslice_endpoint_conditions_ready"] = ready
                    found[f"{META}endpoint_node_name"] = each.nodeName or ""
                    yield found


ROLES = {"node": _nodes, "pod": _pods, "service": _services, "endpoints": _endpoints, "endpointslice": _endpoints}


def relabelled(labels: Labels, rules: Iterable[dict[str, Any]]) -> Labels | None:
    """Apply `relabel_configs` to a target's labels. Returns None if the target is dropped."""
    found = dict(labels)
    for rule in rules:
        action = str(rule.get("action", "replace")).lower()
        pattern = compiled(f"^(?s:{_text(rule.get('regex', '(.*)'))})$")
        text = str(rule.get("separator", ";")).join(found.get(name, "") for name in rule.get("source_labels") or ())
        target = str(rule.get("target_label", ""))
        hit = pattern.search(text)
        if (action == "keep" and hit is None) or (action == "drop" and hit is not None):
            return None
        if action == "replace" and hit is not None:
            found[target] = _filled(_text(rule.get("replacement", "$1")), hit)
        elif action in ("lowercase", "uppercase"):
            found[target] = text.lower() if action == "lowercase" else text.upper()
        elif action == "labelmap":
            hits = [(pattern.search(name), value) for name, value in found.items()]
            replacement = _text(rule.get("replacement", "$1"))
            found |= {_filled(replacement, each): value for each, value in hits if each is not None}
        elif action in ("labeldrop", "labelkeep"):
            wanted = action == "labelkeep"
            found = {name: value for name, value in found.items() if (pattern.search(name) is not None) == wanted}
    return {name: value for name, value in found.items() if value}


def _text(value: Any) -> str:
    """Convert a configuration value to a string as Prometheus does, so that YAML's true becomes "true"."""
    return str(value).lower() if isinstance(value, bool) else str(value)


def _filled(template: str, hit: Any) -> str:
    """Substitute a match's groups for `$1` or `${1}` in a replacement."""
    groups = ("", *hit.groups())

    def group(each: re.Match[str]) -> str:
        number = int(each[1] or each[2])
        return (hit[0] if number == 0 else groups[number] or "") if number < len(groups) else ""

    return re.sub(r"\$(?:(\d+)|\{(\d+)\})", group, template)
