"""Access to the Pod template of a workload, in plain dicts."""

from __future__ import annotations

from typing import Any

_TEMPLATED = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "ReplicationController")


def template_path(kind: str) -> tuple[str, ...] | None:
    """Return the path to a kind's Pod template: empty for a Pod, and None for kinds that run no Pods."""
    if kind == "Pod":
        return ()
    if kind in _TEMPLATED:
        return ("spec", "template")
    return ("spec", "jobTemplate", "spec", "template") if kind == "CronJob" else None


def pod_template(obj: dict[str, Any]) -> dict[str, Any] | None:
    """Return the part of an object that holds a Pod's metadata and spec, or None."""
    path = template_path(obj.get("kind", ""))
    if path is None:
        return None
    node: Any = obj
    for name in path:
        node = node.get(name) or {}
    return node


def pod_spec(obj: dict[str, Any]) -> dict[str, Any] | None:
    """Return an object's Pod spec, or None."""
    template = pod_template(obj)
    return None if template is None else template.setdefault("spec", {})


def all_containers(pod: dict[str, Any]) -> list[dict[str, Any]]:
    """Return all of a Pod's init, regular and ephemeral containers."""
    groups = ("initContainers", "containers", "ephemeralContainers")
    return [each for group in groups for each in pod["spec"].get(group) or ()]
