"""The data with which the board steps through a walkthrough. `frontend/src/board/step-through.ts` describes its fields.

The caller holds the lab's lock.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.activity import ACTION, WAIT
from k8slab.base.sim.waits import WAITS
from k8slab.engine.scheduler.explanation import Explanation, explain
from k8slab.engine.scheduler.snapshot import Snapshot
from k8slab.explain.views.walkthrough import offset, questions_of, without_hashes
from k8slab.explain.walkthrough import Walkthrough
from k8slab.explain.walkthrough.folding import first_round
from k8slab.explain.walkthrough.model import API_SERVER, FAULT, KUBELET, SCHEDULER, USER, Occurrence
from k8slab.explain.walkthrough.names import listed, short_name
from k8slab.explain.walkthrough.wording import Wording

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

#: The most nodes and Pods that one step marks.
MAX_NODES, MAX_PODS = 24, 200
_PARTS = {USER: "you", FAULT: "", API_SERVER: "api", "etcd": "etcd", SCHEDULER: "scheduler", KUBELET: "kubelet"}
#: What changes a container before its status says so.
_UNREPORTED = (
    *("start", "restart", "exit", "kill", "start-failed"),
    *(key for key, row in WAITS.items() if row.is_unreported),
)
#: What a component does on its own, without a request to the API server.
_LOCAL = (*_UNREPORTED, "pull", "stop", "unhealthy", "metric", "traffic", "exec")


def steps_data(cluster: Cluster, found: Walkthrough) -> dict[str, Any]:
    """Return the value of the live view's trait ``walkthrough``."""
    rounds = [first_round(group) for group in found.groups]
    steps = []
    wording, time = Wording(cluster, cluster.clock.now), 0
    # The board counts a wait down from the step's moment, so its reason must not count from the present.
    pairs = zip(found.entries, found.groups, strict=True)
    entries = without_hashes(
        [one._replace(reason=wording.reason(group)) if one.kind == WAIT else one for one, group in pairs]
    )
    questions, explanations = questions_of(found), _explanations(cluster, rounds)
    for index, (entry, whole, group) in enumerate(zip(entries, found.groups, rounds, strict=True)):
        first, time = group[0], max(time, group[-1].time)
        sender = first.details.get("sender", first.component)
        part = _part(cluster, sender)
        name = short_name(sender) if part in ("controllers", "client") else ""
        nodes = [one.actor.partition("/")[2] for one in group if one.component == KUBELET]
        steps.append(
            {
                "kind": entry.kind,
                "time": time,
                "start": first.time,
                "offset": offset(entry, found.entries[0]),
                "text": entry.text,
                "reason": entry.reason,
                "notes": list(_notes(group, whole)),
                "part": part,
                "name": listed(sorted(nodes)) or name,
                "isRequest": entry.kind != WAIT and part not in ("", "api") and first.what not in _LOCAL,
                "isDenied": first.what == "request",
                "hasTimer": first.until is not None,
                "isStopped": first.what.startswith("stopped-"),
                "services": sorted({one.details["service"] for one in group if "service" in one.details}),
                "kubelets": sorted(set(nodes))[:MAX_NODES],
                "pods": [f"{one.subject[1]}/{one.subject[2]}" for one in group if one.subject[0] == "Pod"][:MAX_PODS],
                "nodes": list(_verdicts(explanations[index])) if index in explanations else [],
                "question": questions[index]._asdict() if index in questions else None,
            }
        )
    return {"steps": steps, "remarks": found.remarks}


def _notes(shown: list[Occurrence], whole: list[Occurrence]) -> Iterator[str]:
    """Yield why the board may differ from a step's sentence."""
    if shown[0].what in _UNREPORTED:
        yield _("The kubelet has not reported this yet.")
    if len(shown) < len(whole) and shown[0].kind == ACTION:
        yield _("The board shows the moment when this first happened.")


def _part(cluster: Cluster, actor: str) -> str:
    """Return an actor's box in the control plane. A process in a Pod is a client like kubectl."""
    if f"scheduler/{actor}" in cluster.components:
        return "scheduler"
    is_client = actor.startswith(("pod/", "system:serviceaccount:")) and f"controller/{actor}" not in cluster.components
    return "client" if is_client else _PARTS.get(actor.partition("/")[0], "controllers")


def _explanations(cluster: Cluster, groups: list[list[Occurrence]]) -> dict[int, Explanation]:
    """Return the scheduler's decision on the first Pod of each of its steps, by the step's index."""
    scheduler = cluster.scheduler
    if scheduler is None:
        return {}
    wanted = []
    for index, group in enumerate(groups):
        attempts = scheduler.decisions.attempts.get(group[0].details.get("uid", ""), [])
        if number := bisect_right(attempts, group[0].time, key=lambda one: one.time):
            wanted.append((index, attempts[number - 1], len(attempts)))
    # In this order, the scheduler's journal is replayed once for all steps.
    wanted.sort(key=lambda one: (one[1].time, one[1].position))
    snapshot = Snapshot()
    return {index: explain(scheduler, attempt, count, snapshot) for index, attempt, count in wanted}


def _verdicts(found: Explanation) -> Iterator[dict[str, Any]]:
    """Yield each node's score, or why the scheduler filtered the node out."""
    nodes = sorted(
        (one for one in found.nodes if one.examined), key=lambda one: (one.name != found.node, -(one.total or 0))
    )
    for node in sorted(nodes[:MAX_NODES], key=lambda one: one.name):
        score = _("fits") if node.total is None else _("score {total}").format(total=node.total)
        reason = translate_engine("; ".join(node.reasons)).removeprefix("node(s) ")
        reason = _("cordoned, so unschedulable") if [*node.reasons] == ["node(s) were unschedulable"] else reason
        verdict = score if node.feasible else reason
        yield {"name": node.name, "verdict": verdict, "fits": node.feasible, "isChosen": node.name == found.node}
