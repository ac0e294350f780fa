"""The data with which the board steps through a walkthrough. `frontend/src/board/step-through.ts` describes its fields.

The caller holds the lab's lock.
"""

from __future__ import annotations

import json
import re
from bisect import bisect_right
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.activity import ACTION, HOLD, STEP, WAIT
from k8slab.base.sim.waits import WAITS
from k8slab.engine.scheduler.explanation import Explanation, explain
from k8slab.engine.scheduler.snapshot import Snapshot
from k8slab.explain.views.walkthrough import offset, questions_of, without_hashes
from k8slab.explain.walkthrough import Entry, Walkthrough
from k8slab.explain.walkthrough.folding import first_round
from k8slab.explain.walkthrough.model import API_SERVER, FAULT, KUBELET, REPEAT, SCHEDULER, USER, Occurrence
from k8slab.explain.walkthrough.names import listed, short_name
from k8slab.explain.walkthrough.wording import Wording

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

#: The most nodes and Pods that one step marks.
MAX_NODES, MAX_PODS = 24, 200
#: The most deciding fields that one step lists.
MAX_FIELDS = 20
_NAME = re.compile(r"[a-z0-9-]+")
#: The components that run on each node beside the kubelet.
_AGENTS = ("kube-proxy", "network-plugin")
_PARTS = dict.fromkeys(_AGENTS, "agent") | {
    USER: "you",
    FAULT: "",
    API_SERVER: "api",
    "etcd": "etcd",
    SCHEDULER: "scheduler",
    KUBELET: "kubelet",
}
#: What changes a container before its status says so.
_UNREPORTED = (
    *("start", "restart", "exit", "kill", "start-failed"),
    *(key for key, row in WAITS.items() if row.is_unreported),
)
#: What a component does on its own, without a request to the API server.
_LOCAL = (*_UNREPORTED, "pull", "stop", "unhealthy", "metric", "traffic", "exec")


def steps_data(cluster: Cluster, found: Walkthrough) -> dict[str, Any]:
    """Return the value of the live view's trait ``walkthrough``."""
    return drawn_steps(cluster, without_countdowns(cluster, found))


def without_countdowns(cluster: Cluster, found: Walkthrough) -> Walkthrough:
    """Return a walkthrough whose waits do not say how much time is left, for a view that shows their start."""
    wording = Wording(cluster, cluster.clock.now)
    pairs = zip(found.entries, found.groups, strict=True)
    entries = [one._replace(reason=wording.reason(group)) if one.kind == WAIT else one for one, group in pairs]
    return found._replace(entries=entries)


def drawn_steps(cluster: Cluster, found: Walkthrough) -> dict[str, Any]:
    """Return the steps with the texts that the entries have, which an export masks beforehand."""
    rounds = [first_round(group) for group in found.groups]
    questions, explanations = questions_of(found), _explanations(cluster, rounds)
    titles = {index: one.title for one in found.chapters for index in range(one.start, one.end)}
    steps, time = [], 0
    for index, (shown, group) in enumerate(zip(without_hashes(found.entries), rounds, strict=True)):
        entry, time = found.entries[index], max(time, group[-1].time)
        steps.append(
            {
                "kind": entry.kind,
                "time": time,
                "start": group[0].time,
                "offset": offset(entry, found.entries[0]),
                "chapter": titles.get(index, ""),
                "text": shown.text,
                "reason": shown.reason,
                "fullNames": _full_names(entry, shown),
                "notes": list(_notes(group, found.groups[index])),
                "details": _details(entry),
                **_scene(cluster, group),
                "nodes": list(_verdicts(explanations[index])) if index in explanations else [],
                "question": questions[index]._asdict() if index in questions else None,
            }
        )
    return {"steps": steps, "remarks": found.remarks, "outcome": _outcome(found)}


def _outcome(found: Walkthrough) -> dict[str, str] | None:
    """Return the outcome without the sentences of the last step, which the board shows just above it."""
    if found.outcome is None or not found.entries:
        return None
    last = found.entries[-1]
    told = _("{sentence} Why: {reason}.").format(sentence=last.text, reason=last.reason.rstrip("."))
    return {"state": found.outcome.state, "text": " ".join(found.outcome.text.replace(told, "").split())}


def _scene(cluster: Cluster, group: list[Occurrence]) -> dict[str, Any]:
    """Return the component that lights up in a step, and what the board marks."""
    first = group[0]
    sender = first.details.get("sender", first.component)
    part = "several" if first.what == REPEAT else _part(cluster, sender)
    name = short_name(sender).partition("/")[0] if part in ("controllers", "client", "agent") else ""
    nodes = [one.actor.partition("/")[2] for one in group if one.component == KUBELET]
    return {
        "part": part,
        "name": listed(sorted(nodes)) or name,
        "isRequest": part not in ("", "api") and _is_request(first),
        "isDenied": first.what == "request",
        "hasTimer": first.until is not None and first.what != HOLD,
        "isStopped": first.what.startswith("stopped-"),
        "services": sorted({one.details["service"] for one in group if "service" in one.details}),
        "kubelets": sorted(set(nodes))[:MAX_NODES],
        "pods": [*dict.fromkeys("/".join(one.subject[1:]) for one in group if one.subject[0] == "Pod")][:MAX_PODS],
    }


def _is_request(one: Occurrence) -> bool:
    if one.what == STEP:
        # A write whose only sentence is its rule's is a step too, and that one is a request.
        return one.is_write
    return one.kind != WAIT and one.what not in (*_LOCAL, REPEAT)


def _full_names(entry: Entry, shown: Entry) -> list[tuple[str, str]]:
    """Return each name that a step's sentences shorten, with its full form."""
    words, full = (_NAME.findall(f"{one.text} {one.reason}") for one in (shown, entry))
    return [*dict.fromkeys(pair for pair in zip(words, full, strict=False) if pair[0] != pair[1])]


def _details(entry: Entry) -> dict[str, Any]:
    """Return Kubernetes' message, the deciding fields and the objects' full names. Long lists are cut."""
    fields = [(one.object, one.field, _value(one.value)) for one in entry.decided_by[:MAX_FIELDS]]
    names = [f"{kind.lower()}/{name}" for kind, _namespace, name in entry.objects if name]
    return {
        "message": entry.message,
        "fields": fields,
        "moreFields": len(entry.decided_by) - len(fields),
        "names": names[:MAX_PODS],
        "moreNames": len(names[MAX_PODS:]),
    }


def _value(value: Any) -> str:
    if value is None:
        return _("not set")
    return value if value and isinstance(value, str) else json.dumps(value, ensure_ascii=False)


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
