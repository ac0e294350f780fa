"""Preemption by the kubelet, which frees resources for a critical Pod (pkg/kubelet/preemption)."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.engine.kubelet import rules
from k8slab.engine.kubelet.pod.admission import Refusal, Room, Shortage, is_critical
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api.resources import BEST_EFFORT, BURSTABLE, GUARANTEED, Amounts, qos_class

MESSAGE = "Preempted in order to admit critical pod"
NO_VICTIMS = (
    "Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods to "
    "preempt: no set of running pods found to reclaim resources: [{}]"
)


class Candidate(NamedTuple):
    """A Pod that may be preempted, with the resources that it holds."""

    uid: str
    qos: str
    held: Amounts


def preempt(pod: core.Pod, shortages: list[Shortage], room: Room, workers: dict[str, Any]) -> Refusal | None:
    """Terminate other Pods until a critical Pod fits, or return its rejection if that cannot help."""
    needed = {each.resource: each.requested + each.used - each.capacity for each in shortages}
    candidates = [
        Candidate(uid, qos_class(worker.pod), {**room.held[uid], "pods": 1})
        for uid, worker in workers.items()
        if uid in room.held and _may_preempt(pod, worker.pod)
    ]
    if missing := _still_needed(needed, candidates):
        listed = "".join(f"(res: {name}, q: {amount}), " for name, amount in missing.items())
        because = next(each for each in shortages if each.resource in missing).refusal(pod).because
        return Refusal("UnexpectedAdmissionError", NO_VICTIMS.format(listed), because)
    for victim in _victims(needed, candidates):
        worker = workers[victim.uid]
        worker.event("Warning", "Preempting", MESSAGE)
        worker.disrupt("TerminationByKubelet", "Pod was preempted by Kubelet to accommodate a critical pod.")
        because = rules.PREEMPTED.on(worker.stored, preemptor=pod, critical=pod.metadata.name, resources=tuple(needed))
        worker.fail("Preempting", MESSAGE, worker.grace(), because)
        room.release(victim.uid)
    return None


def _may_preempt(pod: Any, other: Any) -> bool:
    if not is_critical(other):
        return True
    ours, theirs = pod.spec.priority, other.spec.priority
    return ours is not None and theirs is not None and ours > theirs


def _victims(needed: Amounts, candidates: list[Candidate]) -> list[Candidate]:
    """Choose the Pods to preempt. A QoS class gives up only what all lower classes together cannot free."""
    chosen: list[Candidate] = []
    lower = candidates
    for qos in (GUARANTEED, BURSTABLE, BEST_EFFORT):
        lower = [each for each in lower if each.qos != qos]
        while missing := _still_needed(needed, chosen + lower):
            left = (each for each in candidates if each.qos == qos and each not in chosen)
            chosen.append(min(left, key=lambda each: _rank(each, missing)))
    return chosen


def _rank(candidate: Candidate, needed: Amounts) -> tuple[float, int, int]:
    """Rank first the Pod that leaves the least shortage, and among equals the smallest."""
    rest = sum((amount / needed[name]) ** 2 for name, amount in _still_needed(needed, [candidate]).items())
    return rest, candidate.held.get("memory", 0), candidate.held.get("cpu", 0)


def _still_needed(needed: Amounts, freed: list[Candidate]) -> Amounts:
    rest = {name: amount - sum(each.held.get(name, 0) for each in freed) for name, amount in needed.items()}
    return {name: amount for name, amount in rest.items() if amount > 0}
