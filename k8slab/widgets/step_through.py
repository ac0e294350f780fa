"""The data with which the board steps through a walkthrough. `frontend/src/board/step-through.ts` describes its fields.

The caller holds the lab's lock.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.activity import ACTION, WAIT, Subject
from k8slab.explain.views.state import is_ready
from k8slab.explain.views.walkthrough import offset, without_hash, without_hashes
from k8slab.explain.walkthrough import Walkthrough
from k8slab.explain.walkthrough.folding import first_round
from k8slab.explain.walkthrough.model import API_SERVER, FAULT, KUBELET, SCHEDULER, USER, Occurrence
from k8slab.explain.walkthrough.names import listed, short_name
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.selector import from_label_selector
from k8slab.kube.apiserver.refusals import NO_QUORUM, NO_SERVER
from k8slab.widgets.diagram_modes import stopped

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.engine.cluster.history import Snapshot

#: The most workloads, nodes and Pods that one step names.
MAX_WORKLOADS, MAX_NODES, MAX_PODS = 2, 6, 200
_WORKLOADS = {"Deployment": "deployments", "StatefulSet": "statefulsets", "ReplicaSet": "replicasets"}
_PARTS = {USER: "you", FAULT: "", API_SERVER: "api", "etcd": "etcd", SCHEDULER: "scheduler", KUBELET: "kubelet"}
#: What changes a container before its status says so.
_UNREPORTED = ("start", "restart", "exit", "kill", "start-failed", "crash-back-off", "pull-back-off")
#: What a component does on its own, without a request to the API server.
_LOCAL = (*_UNREPORTED, "pull", "stop", "unhealthy", "metric", "traffic")


def steps_data(cluster: Cluster, found: Walkthrough) -> dict[str, Any]:
    """Return the value of the live view's trait ``walkthrough``."""
    rounds = [first_round(group) for group in found.groups]
    snapshots = [cluster.history.snapshot(revision=max(one.revision, cluster.store.compacted)) for one in found.entries]
    pairs = zip(snapshots, rounds, strict=True)
    owners = dict.fromkeys(_workload(snapshot, group[0].subject) for snapshot, group in pairs)
    workloads = [one for one in owners if one is not None][:MAX_WORKLOADS]
    steps = []
    entries = without_hashes(found.entries)
    for entry, whole, group, snapshot in zip(entries, found.groups, rounds, snapshots, strict=True):
        first, time = group[0], group[-1].time
        sender = first.details.get("sender", first.component)
        part = _part(cluster, sender)
        nodes = [one.actor.partition("/")[2] for one in group if one.component == KUBELET]
        steps.append(
            {
                "kind": entry.kind,
                "time": time,
                "offset": offset(entry, found.entries[0]),
                "text": entry.text,
                "reason": entry.reason,
                "notes": list(_notes(group, whole)),
                "part": part,
                "name": listed(sorted(nodes)) if nodes else short_name(sender) if part == "controllers" else "",
                "isRequest": entry.kind != WAIT and part not in ("", "api") and first.what not in _LOCAL,
                "isDenied": first.what == "request",
                "hasTimer": first.until is not None,
                "stopped": _stopped_parts(cluster, first, time),
                "pods": [f"{one.subject[1]}/{one.subject[2]}" for one in group if one.subject[0] == "Pod"][:MAX_PODS],
                "workloads": [row for one in workloads for row in _replicas(snapshot, one)],
                "scored": without_hash(first.subject[2]),
                "nodes": list(_verdicts(cluster, first)),
            }
        )
    return {"steps": steps, "remarks": found.remarks}


def _notes(shown: list[Occurrence], whole: list[Occurrence]) -> Iterator[str]:
    """Yield why the board may differ from a step's sentence."""
    if shown[0].what in _UNREPORTED:
        yield _("The kubelet has not reported this yet.")
    if len(shown) < len(whole) and shown[0].kind == ACTION:
        yield _("The board shows the first time.")


def _part(cluster: Cluster, actor: str) -> str:
    is_scheduler = f"scheduler/{actor}" in cluster.components
    return "scheduler" if is_scheduler else _PARTS.get(actor.partition("/")[0], "controllers")


def _stopped_parts(cluster: Cluster, first: Occurrence, time: int) -> list[str]:
    """Return the boxes of the components that are not running at a lab time."""
    down, cause = stopped(cluster, time), cluster.trace.log.outage_at(time)[1]
    parts = [_part(cluster, first.actor)] if first.what.startswith("stopped-") else []
    parts += {NO_QUORUM: ["etcd"], NO_SERVER: ["api"]}.get(cause, [])
    for part, program in (("scheduler", SCHEDULER), ("controllers", "kube-controller-manager")):
        replicas = [name for name, place in cluster.places.items() if place[1] == program]
        parts += [part] if down.issuperset(replicas) else []
    return parts


def _workload(snapshot: Snapshot, subject: Subject) -> Subject | None:
    """Return the outermost workload that an object is, or belongs to."""
    kind, namespace, name = subject
    resource = "pods" if kind == "Pod" else _WORKLOADS.get(kind)
    obj = snapshot.get(resource, namespace, name) if resource and name else None
    owner = controller_of(obj) if obj is not None else None
    above = _workload(snapshot, (owner.kind or "", namespace, owner.name or "")) if owner else None
    return above or (subject if kind in _WORKLOADS and obj is not None else None)


def _replicas(snapshot: Snapshot, subject: Subject) -> Iterator[dict[str, Any]]:
    """Yield a workload's desired replicas beside its Pods, if it exists. Its status would lag behind the board."""
    kind, namespace, name = subject
    workload: Any = snapshot.get(_WORKLOADS[kind], namespace, name)
    if workload is None:
        return
    selector = from_label_selector(workload.spec.selector)
    pods = [pod for pod in snapshot.list("pods", namespace) if selector.matches(pod.metadata.labels)]
    present = [pod for pod in pods if pod.metadata.deletionTimestamp is None]
    counts = {"desired": workload.spec.replicas, "present": len(present), "ready": sum(map(is_ready, present))}
    yield {"kind": kind, "name": name, **counts}


def _verdicts(cluster: Cluster, first: Occurrence) -> Iterator[dict[str, Any]]:
    """Yield each node's score for the step's first Pod, or why the scheduler filtered the node out."""
    scheduler = cluster.scheduler
    attempts = scheduler.decisions.attempts.get(first.details.get("uid", ""), []) if scheduler else []
    number = sum(one.time <= first.time for one in attempts)
    if scheduler is None or not number:
        return
    found = scheduler.explain(*first.subject[1:], number, first.details["uid"])
    nodes = sorted(
        (one for one in found.nodes if one.examined), key=lambda one: (one.name != found.node, -(one.total or 0))
    )
    for node in sorted(nodes[:MAX_NODES], key=lambda one: one.name):
        score = _("fits") if node.total is None else _("score {total}").format(total=node.total)
        reason = translate_engine("; ".join(node.reasons)).removeprefix("node(s) ")
        verdict = score if node.feasible else reason
        yield {"name": node.name, "verdict": verdict, "fits": node.feasible, "isChosen": node.name == found.node}
