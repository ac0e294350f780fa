"""Reasons that the objects give at the time of a step, where they tell more than the actor's own note."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _
from k8slab.engine.controllers.deployment.revisions import same_template
from k8slab.explain.analysis.fields import field
from k8slab.explain.walkthrough.model import KUBELET, Occurrence
from k8slab.kube.api.conditions import is_true
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.resources import pod_requests

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.cluster.history import Snapshot


def reason_from_objects(cluster: Cluster, one: Occurrence) -> str:
    """Return the reason for one of the steps in `_READERS`, or "" if the objects do not tell."""
    read = _READERS.get((one.component, one.what))
    if read is None or one.revision < cluster.store.compacted:
        return ""
    return read(cluster.snapshot(revision=one.revision), one)


def requests_of(cluster: Cluster, one: Occurrence) -> str:
    """Return the resources that an unschedulable Pod requests, as ``cpu 20, memory 1Gi``, or ""."""
    is_kept = one.revision >= cluster.store.compacted
    pod: Any = cluster.snapshot(revision=one.revision).get("pods", *one.subject[1:]) if is_kept else None
    return ", ".join(f"{name} {amount}" for name, amount in pod_requests(pod).items()) if pod else ""


def _scaling(snapshot: Snapshot, one: Occurrence) -> str:
    _kind, namespace, name = one.subject
    replica_set: Any = snapshot.get("replicasets", namespace, name)
    owner = replica_set and controller_of(replica_set)
    deployment: Any = owner and snapshot.get("deployments", namespace, owner.name or "")
    if not deployment:
        return ""
    if same_template(replica_set.spec.template, deployment.spec.template):
        text = _("it has the current Pod template of Deployment {name}, whose desired number of replicas is {n}")
    elif field(deployment, "spec.strategy.type") == "Recreate":
        text = _("its Pod template is not the current one, and the strategy Recreate stops all old Pods first")
    else:
        text = _("its Pod template is not the current one of Deployment {name}")
    return text.format(name=deployment.metadata.name, n=deployment.spec.replicas)


def _removal(snapshot: Snapshot, one: Occurrence) -> str:
    _kind, namespace, name = one.subject
    service: Any = snapshot.get("services", namespace, one.details["service"])
    pod: Any = snapshot.get("pods", namespace, name)
    if service is None:
        return _("the Service was deleted")
    if pod is None or pod.metadata.deletionTimestamp is not None:
        return _("a Service sends no new requests to a Pod that is being deleted")
    if not (service.spec.selector or {}).items() <= (pod.metadata.labels or {}).items():
        selector = ",".join(f"{key}={value}" for key, value in service.spec.selector.items())
        return _("the Pod's labels do not match the Service's selector {selector}").format(selector=selector)
    is_ready = pod.status is not None and is_true(pod.status.conditions, "Ready")
    return "" if is_ready else _("a Service sends no requests to a Pod that is not ready")


def _unreadiness(snapshot: Snapshot, one: Occurrence) -> str:
    pod: Any = snapshot.get("pods", *one.subject[1:])
    probes = {each.name: each.readinessProbe for each in field(pod, "spec.containers", ())}
    for status in (each for each in field(pod, "status.containerStatuses", ()) if not each.ready):
        if field(status, "state.running") is None:
            return _("its container {name} is not running").format(name=status.name)
        if status.started and probes.get(status.name) and pod.metadata.deletionTimestamp is None:
            text = _("the readiness probe of {name} has failed {n} times in a row (failureThreshold)")
            return text.format(name=status.name, n=field(probes[status.name], "failureThreshold", 3))
    return ""


def _tainting(snapshot: Snapshot, one: Occurrence) -> str:
    """Return the state of a node that a taint stands for, or stood for."""
    node: Any = snapshot.get("nodes", None, one.subject[2])
    key, is_added = one.details["taint"].partition(":")[0].removeprefix("node.kubernetes.io/"), one.what == "taint"
    if key == "unschedulable":
        return _("the node is cordoned") if is_added else _("the node is no longer cordoned")
    if key not in ("unreachable", "not-ready"):
        return ""
    if is_added:
        return _("the node is not Ready: NoSchedule keeps new Pods away, and NoExecute evicts those that run there")
    return _("the node is Ready again") if is_true(field(node, "status.conditions"), "Ready") else ""


#: The function that reads the reason, by the actor and what it did.
_READERS = {
    ("deployment-controller", "scale"): _scaling,
    ("endpointslice-controller", "remove-endpoint"): _removal,
    (KUBELET, "not-ready"): _unreadiness,
    ("node-lifecycle-controller", "taint"): _tainting,
    ("node-lifecycle-controller", "untaint"): _tainting,
}
