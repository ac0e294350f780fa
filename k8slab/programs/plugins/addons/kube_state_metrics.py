"""kube-state-metrics: exposes the state of API objects as Prometheus metrics (docs/metrics of kube-state-metrics)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.kube.api.quantity import nano
from k8slab.kube.apiserver.exposition import sample
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program

TEXT = (("Content-Type", "text/plain; version=0.0.4; charset=utf-8"),)
HTML = (("Content-Type", "text/html; charset=utf-8"),)
INDEX = """\
<html>
  <head><title>Kube-State-Metrics</title></head>
  <body><a href="/metrics">Metrics</a> <a href="/healthz">Healthz</a></body>
</html>
"""
PHASES = ("Pending", "Succeeded", "Failed", "Unknown", "Running")
STATES = ("true", "false", "unknown")
Labels = dict[str, Any]
Sample = tuple[Labels, float]
Family = tuple[str, str, Callable[[Any], Iterable[Sample]]]
"""A metric family: its name, its help text, and a function that returns one object's samples."""


def _spec(*path: str) -> Callable[[Any], Iterable[Sample]]:
    """Return a reader for a numeric field, which yields no sample if the field is missing."""

    def read(obj: Any) -> Iterator[Sample]:
        value = obj
        for name in path:
            value = getattr(value, name, None)
        if value is not None:
            yield {}, float(value)

    return read


def _count(*path: str) -> Callable[[Any], Iterable[Sample]]:
    """Return a reader for a numeric field, which returns 0 if the field is missing."""
    read = _spec(*path)
    return lambda obj: list(read(obj)) or [({}, 0.0)]


def _created(obj: Any) -> Iterator[Sample]:
    yield {}, parse_rfc3339(obj.metadata.creationTimestamp) // SECOND


def _conditions(obj: Any) -> Iterator[Sample]:
    for each in (obj.status.conditions if obj.status is not None else None) or ():
        for state in STATES:
            yield {"condition": each.type, "status": state}, float(each.status.lower() == state)


def _pod_info(pod: Any) -> Iterator[Sample]:
    owner = next(iter(pod.metadata.ownerReferences or ()), None)
    status = pod.status
    yield {
        "host_ip": status.hostIP or "", "pod_ip": status.podIP or "", "node": pod.spec.nodeName or "",
        "created_by_kind": owner.kind if owner else "", "created_by_name": owner.name if owner else "",
        "priority_class": pod.spec.priorityClassName or "", "host_network": str(bool(pod.spec.hostNetwork)).lower(),
    }, 1  # fmt: skip


def _phase(pod: Any) -> Iterator[Sample]:
    for phase in PHASES:
        yield {"phase": phase}, float(pod.status.phase == phase)


def _pod_ready(pod: Any) -> Iterator[Sample]:
    for labels, value in _conditions(pod):
        if labels["condition"] == "Ready":
            yield {"condition": labels["status"]}, value


def _containers(field: str) -> Callable[[Any], Iterable[Sample]]:
    return lambda pod: [
        ({"container": each.name}, float(getattr(each, field))) for each in pod.status.containerStatuses or ()
    ]


def _waiting(pod: Any) -> Iterator[Sample]:
    for each in pod.status.containerStatuses or ():
        if each.state is not None and each.state.waiting is not None and each.state.waiting.reason:
            yield {"container": each.name, "reason": each.state.waiting.reason}, 1


def _resources(which: str) -> Callable[[Any], Iterable[Sample]]:
    def read(pod: Any) -> Iterator[Sample]:
        for container in pod.spec.containers:
            amounts = getattr(container.resources, which, None) or {}
            for name, amount in sorted(amounts.items()):
                unit = "core" if name == "cpu" else "byte"
                labels = {"container": container.name, "node": pod.spec.nodeName or "", "resource": name, "unit": unit}
                yield labels, nano(amount) / 1e9

    return read


def _node_info(node: Any) -> Iterator[Sample]:
    about = node.status.nodeInfo
    address = next((each.address for each in node.status.addresses or () if each.type == "InternalIP"), "")
    if about is not None:
        yield {
            "kernel_version": about.kernelVersion, "os_image": about.osImage, "kubelet_version": about.kubeletVersion,
            "container_runtime_version": about.containerRuntimeVersion, "internal_ip": address,
        }, 1  # fmt: skip


def _unschedulable(node: Any) -> Iterator[Sample]:
    yield {}, float(bool(node.spec.unschedulable))


def _own_phase(obj: Any) -> Iterator[Sample]:
    yield {"phase": obj.status.phase}, 1


def _service(service: Any) -> Iterator[Sample]:
    yield {"cluster_ip": service.spec.clusterIP or "", "external_name": service.spec.externalName or ""}, 1


FAMILIES: dict[str, tuple[Family, ...]] = {
    "DaemonSet": (
        ("status_desired_number_scheduled", "Nodes that should run it.", _count("status", "desiredNumberScheduled")),
        ("status_number_ready", "Nodes on which it is ready.", _count("status", "numberReady")),
    ),
    "Deployment": (
        ("created", "Unix creation timestamp", _created),
        ("spec_replicas", "Number of desired pods.", _spec("spec", "replicas")),
        ("status_replicas", "The number of replicas.", _count("status", "replicas")),
        ("status_replicas_ready", "The number of ready replicas.", _count("status", "readyReplicas")),
        ("status_replicas_available", "The number of available replicas.", _count("status", "availableReplicas")),
        ("status_replicas_unavailable", "The number of others.", _count("status", "unavailableReplicas")),
        ("status_condition", "The current status conditions.", _conditions),
    ),
    "Job": (
        ("status_succeeded", "The number of pods that succeeded.", _count("status", "succeeded")),
        ("status_failed", "The number of pods that failed.", _count("status", "failed")),
    ),
    "Namespace": (("status_phase", "Namespace status phase.", _own_phase),),
    "Node": (
        ("created", "Unix creation timestamp", _created),
        ("info", "Information about a cluster node.", _node_info),
        ("spec_unschedulable", "Whether a node takes no new pods.", _unschedulable),
        ("status_condition", "The condition of a cluster node.", _conditions),
    ),
    "PersistentVolumeClaim": (("status_phase", "The phase the claim is in.", _own_phase),),
    "Pod": (
        ("created", "Unix creation timestamp", _created),
        ("info", "Information about pod.", _pod_info),
        ("status_phase", "The pods current phase.", _phase),
        ("status_ready", "Whether the pod is ready to serve requests.", _pod_ready),
        ("container_status_ready", "Whether the containers are ready.", _containers("ready")),
        ("container_status_restarts_total", "Restarts per container.", _containers("restartCount")),
        ("container_status_waiting_reason", "Why the container is in waiting state.", _waiting),
        ("container_resource_requests", "The requests of a container.", _resources("requests")),
        ("container_resource_limits", "The limits of a container.", _resources("limits")),
    ),
    "ReplicaSet": (
        ("spec_replicas", "Number of desired pods.", _spec("spec", "replicas")),
        ("status_ready_replicas", "The number of ready replicas.", _count("status", "readyReplicas")),
    ),
    "Service": (("info", "Information about service.", _service),),
    "StatefulSet": (
        ("replicas", "Number of desired pods.", _spec("spec", "replicas")),
        ("status_replicas_ready", "The number of ready replicas.", _count("status", "readyReplicas")),
    ),
}


@dataclass(frozen=True)
class StateMetrics:
    """The kube-state-metrics server. Port 8080 serves the object metrics, and 8081 is its telemetry port."""

    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        if request.protocol != "http":
            return Answer(OTHER)
        if request.route in ("/healthz", "/livez", "/readyz"):
            return Answer(200, "OK", TEXT)
        if request.route != "/metrics":
            return Answer(200, INDEX, HTML) if request.route == "/" else Answer(404, "404 page not found\n", TEXT)
        if site.ask is None:
            return Answer(200, "", TEXT)
        wanted, namespace = self.origin.option("resources"), self.origin.option("namespaces").partition(",")[0]
        refusals = {
            kind: site.ask(queries.ListRefusal(f"{kind.lower()}s", namespace))
            for kind in FAMILIES
            if not wanted or f"{kind.lower()}s" in wanted.split(",")
        }
        log = tuple(f"failed to list *v1.{kind}: {error}" for kind, error in refusals.items() if error)
        kinds = [kind for kind, error in refusals.items() if not error]
        return Answer(200, "".join(figures(site.ask(queries.ClusterView()), kinds)), TEXT, log)


def figures(known: Any, kinds: Iterable[str] = FAMILIES) -> Iterator[str]:
    """Yield the lines of `/metrics` for these kinds, one metric family after another."""
    for kind in kinds:
        objects = sorted(known.objects(kind), key=lambda obj: (obj.metadata.namespace or "", obj.metadata.name))
        for name, about, read in FAMILIES[kind]:
            form = "counter" if name.endswith("_total") else "gauge"
            full = f"kube_{kind.lower()}_{name}"
            yield f"# HELP {full} {about}\n# TYPE {full} {form}\n"
            for obj in objects:
                own = {"namespace": obj.metadata.namespace} if obj.metadata.namespace else {}
                own[kind.lower()] = obj.metadata.name
                if kind == "Pod":
                    own["uid"] = obj.metadata.uid
                for labels, value in read(obj):
                    yield sample(full, {**own, **labels}, value) + "\n"


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    return StateMetrics(origin)
