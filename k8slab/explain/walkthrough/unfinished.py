"""What an object's status says about work that is left, and about work that has ended badly."""

from __future__ import annotations

from typing import Any

from k8slab.base.i18n import N_
from k8slab.explain.analysis.fields import condition_of, field

# Each of these sentences has the placeholder `objects`.
DELETING = N_("The deletion of {objects} is not complete.")
TIMER = N_("An earlier timer is still running for {objects}.")
_UNSCHEDULED = N_("No node has been chosen for {objects} yet.")
_NOT_READY = N_("The status of {objects} is not ready.")
_PARTLY_DONE = N_("One container of {objects} has exited, but another still runs, so the Pod has not completed.")
_INCOMPLETE = N_("The work of {objects} is not complete.")
_BEHIND = N_("The desired state of {objects} has not been reached.")
_UNBOUND = N_("No volume is bound to {objects} yet.")
_NO_ADDRESS = N_("No external IP address has been assigned to {objects} yet.")
_FAILED = N_("The status of {objects} is Failed.")
_NODE_DOWN = N_("The status of {objects} is still NotReady.")
#: The order in which the outcome prefers them: the more specific ones first.
ORDER = (
    _UNBOUND,
    _UNSCHEDULED,
    _PARTLY_DONE,
    _NOT_READY,
    DELETING,
    _NO_ADDRESS,
    _INCOMPLETE,
    _BEHIND,
    _FAILED,
    _NODE_DOWN,
    TIMER,
)


def work_left(obj: Any) -> str:
    """Return the sentence for an object that has not reached its desired state, or ""."""
    if obj.metadata.deletionTimestamp is not None:
        return DELETING
    if not type(obj).__module__.startswith("k8slab.kube.api.") or obj.kind not in _BY_KIND:
        return _BEHIND if obj.kind != "Node" and condition_of(obj, "Ready") in ("False", "Unknown") else ""
    return _BY_KIND[obj.kind](obj)


def bad_end(obj: Any) -> str:
    """Return the sentence for an object that has failed with nothing left to do about it, or ""."""
    if obj.kind == "Node":
        return _NODE_DOWN if condition_of(obj, "Ready") in ("False", "Unknown") else ""
    is_single_pod = obj.kind == "Pod" and not obj.metadata.ownerReferences
    has_failed = field(obj, "status.phase") == "Failed" if is_single_pod else condition_of(obj, "Failed") == "True"
    return _FAILED if has_failed else ""


def _pod(pod: Any) -> str:
    if field(pod, "status.phase") in ("Succeeded", "Failed"):
        return ""
    if not pod.spec.nodeName:
        return _UNSCHEDULED
    states = [one.state for one in pod.status.containerStatuses or () if one.state]
    has_succeeded = any(one.terminated and not one.terminated.exitCode for one in states)
    if pod.spec.restartPolicy != "Always" and has_succeeded and any(one.running for one in states):
        return _PARTLY_DONE
    if condition_of(pod, "Ready") != "True":
        return _NOT_READY
    return "" if pod.spec.restartPolicy == "Always" else _INCOMPLETE


def _counts(obj: Any, desired: int, *names: str) -> str:
    is_seen = (field(obj, "status.observedGeneration") or 0) >= (obj.metadata.generation or 0)
    return "" if is_seen and all((field(obj, f"status.{name}") or 0) == desired for name in names) else _BEHIND


def _replicas(obj: Any) -> str:
    names = ["replicas", "availableReplicas"]
    strategy = field(obj, "spec.updateStrategy")
    is_rolling = field(strategy, "type") == "RollingUpdate" and not field(strategy, "rollingUpdate.partition")
    if obj.kind == "Deployment" or is_rolling:
        names.append("updatedReplicas")
    return _counts(obj, obj.spec.replicas or 0, *names)


def _daemon_set(obj: Any) -> str:
    is_rolling = field(obj, "spec.updateStrategy.type") == "RollingUpdate"
    names = ["numberAvailable", "updatedNumberScheduled"] if is_rolling else ["numberAvailable"]
    return _counts(obj, field(obj, "status.desiredNumberScheduled") or 0, *names)


def _job(job: Any) -> str:
    return "" if "True" in (condition_of(job, "Complete"), condition_of(job, "Failed")) else _INCOMPLETE


def _claim(claim: Any) -> str:
    return "" if field(claim, "status.phase") == "Bound" else _UNBOUND


def _service(service: Any) -> str:
    is_pending = service.spec.type == "LoadBalancer" and not field(service, "status.loadBalancer.ingress")
    return _NO_ADDRESS if is_pending else ""


_BY_KIND = {
    "Pod": _pod,
    **dict.fromkeys(("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet"), _replicas),
    "DaemonSet": _daemon_set,
    "Job": _job,
    "PersistentVolumeClaim": _claim,
    "Service": _service,
}
