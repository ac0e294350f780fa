"""The readiness of objects, for `--wait` and for hooks, as Helm's library kstatus computes it."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.documents import map_at

#: A status such as `InProgress`, and a message.
Status = tuple[str, str]
CURRENT, FAILED, IN_PROGRESS, NOT_FOUND = "Current", "Failed", "InProgress", "NotFound"
_READY = (CURRENT, "")


def of_object(live: dict[str, Any] | None, waits_for_jobs: bool = False) -> Status:
    """Return the status of a release's object."""
    if live is None:
        return NOT_FOUND, "Resource not found"
    kind, metadata, spec, status = live["kind"], live["metadata"], map_at(live, "spec"), map_at(live, "status")
    if metadata.get("deletionTimestamp"):
        return "Terminating", "Resource scheduled for deletion"
    if kind == "Deployment" and spec.get("paused"):
        return _READY
    generation, observed = metadata.get("generation"), status.get("observedGeneration")
    if generation is not None and observed is not None and generation != observed:
        return IN_PROGRESS, f"{kind} generation is {generation}, but latest observed generation is {observed}"
    conditions = _conditions(live)
    for name, result in (("Reconciling", IN_PROGRESS), ("Stalled", FAILED)):
        if conditions.get(name, {}).get("status") == "True":
            return result, conditions[name].get("message", "")
    if kind == "Job":
        return _job(live) if waits_for_jobs or _is_true(live, "Failed") else _READY
    if kind == "Pod":
        return _pod(live)
    if kind == "Deployment" and conditions.get("Progressing", {}).get("reason") == "ProgressDeadlineExceeded":
        return FAILED, "Progress deadline exceeded"
    message = _missing(live, spec, status)
    return (IN_PROGRESS, message) if message else _READY


def of_hook(live: dict[str, Any] | None) -> Status:
    """Return the status of a hook. A Job or a Pod must run to completion; other objects must only exist."""
    if live is None or live["kind"] not in ("Job", "Pod"):
        return _READY if live else of_object(None)
    if live["kind"] == "Job":
        return _job(live)
    phases = {"Succeeded": _READY, "Failed": (FAILED, f"pod {live['metadata']['name']} failed")}
    return phases.get(map_at(live, "status").get("phase"), (IN_PROGRESS, "Pod in progress"))


def _conditions(live: dict[str, Any]) -> dict[str, dict[str, Any]]:
    found = map_at(live, "status").get("conditions")
    return {str(each.get("type")): each for each in found if isinstance(each, dict)} if isinstance(found, list) else {}


def _is_true(live: dict[str, Any], condition: str) -> bool:
    return _conditions(live).get(condition, {}).get("status") == "True"


def _job(live: dict[str, Any]) -> Status:
    if _is_true(live, "Failed"):
        return FAILED, f"Job Failed. failed: {live['status'].get('failed', 0)}/{live['spec'].get('completions', 1)}"
    return _READY if _is_true(live, "Complete") else (IN_PROGRESS, "Job in progress")


def _pod(live: dict[str, Any]) -> Status:
    status = map_at(live, "status")
    if status.get("phase") in ("Succeeded", "Failed") or _is_true(live, "Ready"):
        return _READY
    containers = status.get("containerStatuses", ())
    if names := [
        each["name"] for each in containers if map_at(each, "state", "waiting").get("reason") == "CrashLoopBackOff"
    ]:
        return FAILED, f"Containers in CrashLoop state: {','.join(names)}"
    is_running = status.get("phase") == "Running"
    return IN_PROGRESS, "Pod is running but is not Ready" if is_running else "Pod is in the Pending phase"


def _missing(live: dict[str, Any], spec: dict[str, Any], status: dict[str, Any]) -> str:
    """Return what an object still lacks, or ""."""

    def below(label: str, field: str, wanted: int) -> str:
        return f"{label}: {status.get(field, 0)}/{wanted}" if status.get(field, 0) < wanted else ""

    kind = live["kind"] if live["apiVersion"] in ("v1", "apps/v1", "apiextensions.k8s.io/v1") else ""
    if kind in ("Deployment", "StatefulSet", "ReplicaSet"):
        replicas, strategy = spec.get("replicas", 1), map_at(spec, "updateStrategy")
        surplus = status.get("replicas", 0) - replicas
        too_many = f"Pending termination: {surplus}" if surplus > 0 else ""
        too_few, unready = below("Replicas", "replicas", replicas), below("Ready", "readyReplicas", replicas)
        unavailable = below("Available", "availableReplicas", replicas)
    match kind:
        case "Deployment":
            is_complete = _conditions(live).get("Progressing", {}).get("reason") == "NewReplicaSetAvailable"
            rollout = too_few or below("Updated", "updatedReplicas", replicas) or too_many or unavailable or unready
            return rollout or ("" if is_complete else "ReplicaSet not Available")
        case "StatefulSet" if strategy.get("type") != "OnDelete":
            updated = replicas - map_at(strategy, "rollingUpdate").get("partition", 0)
            return too_few or unready or too_many or below("updated", "updatedReplicas", updated)
        case "ReplicaSet":
            return unavailable or unready or too_many
        case "DaemonSet":
            fields = "currentNumberScheduled updatedNumberScheduled numberAvailable numberReady".split()
            wanted = status.get("desiredNumberScheduled", 0)
            lacks = map(below, ("Current", "Updated", "Available", "Ready"), fields, [wanted] * 4)
            return next(filter(None, lacks), "" if status.get("observedGeneration") else "Missing status")
        case "PersistentVolumeClaim" if status.get("phase") != "Bound":
            return f"PVC is not Bound. phase: {status.get('phase')}"
        case "CustomResourceDefinition" if not _is_true(live, "Established"):
            return "Install in progress"
    ready = _conditions(live).get("Ready", {})
    return str(ready.get("message") or "Not ready") if ready.get("status") in ("False", "Unknown") else ""
