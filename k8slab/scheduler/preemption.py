"""Preemption: which Pods have to go so that a more important one fits (pkg/scheduler/framework/preemption).

The choice is made in the scheduling cycle; deleting the victims comes after it, asynchronously.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import compress, count, islice
from typing import Any

from k8slab.api.core_v1 import Pod
from k8slab.api.selector import Selector, from_label_selector
from k8slab.api.timestamps import parse
from k8slab.errors import ApiError
from k8slab.lazy import lazy_imports
from k8slab.scheduler.diagnosis import Diagnosis, Reasons, fit_text
from k8slab.scheduler.framework import (
    Code,
    CycleState,
    PostFilterResult,
    Status,
    failed,
    unresolvable,
    unschedulable,
)
from k8slab.scheduler.nodeinfo import NodeInfo
from k8slab.scheduler.podinfo import PodInfo
from k8slab.scheduler.table import Table

with lazy_imports(globals()):
    from k8slab.api.policy_v1 import PodDisruptionBudget
    from k8slab.scheduler.dryruns import Candidate, DryRuns, Shortlist

BY_SCHEDULER = "PreemptionByScheduler"
NOT_HELPFUL = unresolvable("Preemption is not helpful for scheduling")
NO_VICTIMS = unresolvable("No preemption victims found for incoming pod")
Found = tuple[list[int], Mapping[int, Any], Reasons]


class Evaluator:
    """Finds victims and deletes them. `handle` is the scheduler's; sizes are those of the shortlist of candidates."""

    def __init__(self, handle: Any, percentage: int = 10, absolute: int = 100) -> None:
        self.handle = handle
        self.percentage = percentage
        self.absolute = absolute
        self.preempting: dict[str, str] = {}

    def preempt(self, state: CycleState, diagnosis: Diagnosis) -> tuple[PostFilterResult | None, Status]:
        """Nominate a node for the Pod and have its victims deleted, or say why that does not help."""
        refusal = self._ineligible(state, diagnosis)
        if refusal:
            return None, unschedulable(refusal)
        size = len(state.cache.nodes)
        if not size:
            return None, failed("no nodes available")
        slots, results, refusals = self.find_candidates(state, diagnosis)
        if not slots:
            text = fit_text(size, refusals, NOT_HELPFUL)
            return PostFilterResult(""), unschedulable(text)
        best = results[self.handle.pick(slots)]
        name = state.cache.nodes[best.slot].name
        self._prepare(state, best, name)
        return PostFilterResult(name, best.victims), Status()

    def _ineligible(self, state: CycleState, diagnosis: Diagnosis) -> str:
        pod = state.pod
        if pod.spec.preemptionPolicy == "Never":
            return "not eligible due to preemptionPolicy=Never."
        nominated = pod.status.nominatedNodeName if pod.status is not None else None
        if not nominated:
            return ""
        status = diagnosis.status_of(nominated)
        if status is not None and status.code is Code.UNSCHEDULABLE_AND_UNRESOLVABLE:
            return ""
        node = state.cache.by_name.get(nominated)
        for info in node.pods.values() if node is not None else ():
            if info.priority < state.pod_info.priority and terminating_by_preemption(info.pod):
                return "not eligible due to a terminating pod on the nominated node."
        return ""

    # --- which nodes, which victims

    def find_candidates(self, state: CycleState, diagnosis: Diagnosis) -> Found:
        """Try nodes from a random place on, until there are enough on which preemption helps.

        Returns the slots of the best, results by slot, and why preemption does not help elsewhere.
        """
        if not any(status.code is Code.UNSCHEDULABLE for status, _ in diagnosis.reasons):
            return [], {}, Reasons()
        budgets = list(state.cache.objects["poddisruptionbudgets"].values())
        if diagnosis.table is not None and not state.tallies:
            return self._from_table(state, diagnosis.table, budgets)
        return self._one_by_one(state, diagnosis, budgets)

    def _enough(self, hopeful: int) -> int:
        return min(max(hopeful * self.percentage // 100, self.absolute), hopeful)

    def _from_table(self, state: CycleState, table: Table, budgets: list[Any]) -> Found:
        """Only each node itself matters: what was found out for equal Pods holds until the node changes."""
        generation = state.cache.generation["poddisruptionbudgets"]
        runs = table.dry_runs
        if runs is None or runs.budgets != generation:
            runs = table.dry_runs = DryRuns(len(table.known), generation)
        enough = self._enough(table.hopes)
        start = _nth(table.hopeful, self.handle.rng.randrange(table.hopes))
        found = Shortlist(runs.keys, enough)
        for low, high in ((start, len(table.known)), (0, start)):
            for begin in range(low, high, enough):
                end = min(begin + enough, high)
                self._dry_run(state, table.hopeful, runs, begin, end, budgets)
                if found.take(*runs.candidates(begin, end)):
                    return found.best(), runs.results, runs.refusals
        return found.best(), runs.results, runs.refusals

    def _dry_run(
        self, state: CycleState, hopeful: bytearray, runs: DryRuns, begin: int, end: int, budgets: list[Any]
    ) -> None:
        slot = runs.known.find(0, begin, end)
        while slot >= 0:
            if hopeful[slot]:
                runs.keep(slot, self._try(state, slot, budgets))
            runs.known[slot] = 1
            slot = runs.known.find(0, slot + 1, end)

    def _one_by_one(self, state: CycleState, diagnosis: Diagnosis, budgets: list[Any]) -> Found:
        """Other nodes matter too, or the Pod has a nomination already."""
        slots = sorted(slot for slot, status in diagnosis.statuses.items() if status.code is Code.UNSCHEDULABLE)
        enough = self._enough(len(slots))
        offset = self.handle.rng.randrange(len(slots))
        found: dict[int, Candidate] = {}
        refusals = Reasons()
        helps = False
        for slot in slots[offset:] + slots[:offset]:
            result = self._try(state, slot, budgets)
            if isinstance(result, Status):
                refusals.add(result, 1)
                continue
            found[slot] = result
            helps = helps or not result.violations
            if helps and len(found) >= enough:
                break
        lowest = min((one.key for one in found.values()), default=None)
        return [slot for slot, one in found.items() if one.key == lowest], found, refusals

    def _try(self, state: CycleState, slot: int, budgets: Sequence[Any]) -> Candidate | Status:
        node = state.cache.nodes[slot]
        return self.victims_on(state, node, budgets, self.handle.nominator.rivals(node.name, state.pod_info))

    def victims_on(
        self, state: CycleState, node: NodeInfo, budgets: Sequence[Any], rivals: Sequence[PodInfo]
    ) -> Candidate | Status:
        """The Pods that would have to go from a node, as few and unimportant as possible; or why none help."""
        priority = state.pod_info.priority
        potential = [info for info in node.pods.values() if info.priority < priority]
        if not potential:
            return NO_VICTIMS
        trial = Trial(state, node, rivals)
        try:
            for info in potential:
                trial.remove(info)
            status = trial.check()
            if status is not None:
                return status
            return self._reprieve(trial, potential, budgets)
        finally:
            trial.end()

    def _reprieve(self, trial: Trial, potential: list[PodInfo], budgets: Sequence[Any]) -> Candidate | Status:
        now = self.handle.clock.unix_us
        potential.sort(key=lambda info: _importance(info, now))
        protected, free = split_by_budgets(potential, budgets)
        victims: list[PodInfo] = []
        violations = 0
        for group in (protected, free):
            for info in group:
                trial.add(info)
                if trial.check() is not None:
                    trial.remove(info)
                    victims.append(info)
                    violations += group is protected
        victims.sort(key=lambda info: _importance(info, now))
        if not victims:
            return failed(f'expected at least one victim pod on node "{trial.real.name}"')
        earliest = min(start_time(one.pod, now) for one in victims if one.priority == victims[0].priority)
        return Candidate(trial.real.slot, tuple(victims), violations, earliest)

    # --- carrying it out

    def _prepare(self, state: CycleState, candidate: Candidate, node_name: str) -> None:
        self.preempting[state.pod.metadata.uid] = node_name
        lower = self.handle.nominator.lower(node_name, state.pod_info)
        pods = [info.pod for info in candidate.victims]
        self.handle.later(self._carry_out, state.pod, pods, [info.pod for info in lower], node_name)

    def _carry_out(self, preemptor: Pod, victims: list[Any], lower: list[Any], node_name: str) -> None:
        """Clear the nominations that stand in the way, and delete the victims; the last one after all others."""
        uid = preemptor.metadata.uid
        for pod in lower:
            self._clear_nomination(pod)
        try:
            for victim in victims[:-1]:
                self._delete(preemptor, victim, node_name)
            # From here on the deletion of the last victim wakes the Pod.
            self.preempting.pop(uid, None)
            self._delete(preemptor, victims[-1], node_name)
        except ApiError:
            self.preempting.pop(uid, None)
            self.handle.queue.activate([(preemptor.metadata.namespace, preemptor.metadata.name)])

    def _delete(self, preemptor: Pod, victim: Pod, node_name: str) -> None:
        handle, metadata = self.handle, victim.metadata
        known = handle.cache.pods.get((metadata.namespace, metadata.name))
        latest = known.pod if known is not None and known.uid == metadata.uid else victim
        if latest.metadata.deletionTimestamp is not None:
            return
        try:
            handle.patch_condition(latest, _disruption(preemptor, latest))
            handle.client.delete("pods", metadata.name, metadata.namespace)
        except ApiError as error:
            if error.code != 404:
                raise
            return
        message = f"Preempted by pod {preemptor.metadata.uid} on node {node_name}"
        handle.recorder_for(preemptor).event(victim, "Normal", "Preempted", message, "Preempting", preemptor)

    def _clear_nomination(self, pod: Pod) -> None:
        try:
            patch = {"status": {"nominatedNodeName": None}}
            self.handle.client.patch("pods", pod.metadata.name, patch, pod.metadata.namespace, "status")
        except ApiError:
            return


def _nth(marks: bytearray, index: int) -> int:
    """The place of the mark with that number, counted from 0."""
    if marks.find(0) < 0:
        return index
    return next(islice(compress(count(), marks), index, None))


class Trial:
    """A node from which Pods are taken, and given back, to see whether another would fit."""

    def __init__(self, state: CycleState, node: NodeInfo, rivals: Sequence[PodInfo]) -> None:
        self.state = state
        self.real = node
        self.node = node.clone()
        self.rivals = rivals

    def add(self, info: PodInfo) -> None:
        """Put a Pod back."""
        self.node.add_pod(info)
        self._count(self.node)

    def remove(self, info: PodInfo) -> None:
        """Take a Pod away."""
        self.node.remove_pod(info)
        self._count(self.node)

    def check(self) -> Status | None:
        """Whether the Pod fits now (None), or why not."""
        return self.state.framework.filter_with(self.state, self.node, self.rivals)

    def end(self) -> None:
        """Count the node as it really is again."""
        self._count(self.real)

    def _count(self, node: NodeInfo) -> None:
        for tally in self.state.tallies:
            tally.refresh(node.slot, node)


def split_by_budgets(pods: list[PodInfo], budgets: Sequence[Any]) -> tuple[list[PodInfo], list[PodInfo]]:
    """Pods whose removal would break a PodDisruptionBudget, and the others."""
    compiled = [(one, from_label_selector(one.spec.selector)) for one in budgets]
    left = [(one.status.disruptionsAllowed or 0) if one.status is not None else 0 for one in budgets]
    protected: list[PodInfo] = []
    free: list[PodInfo] = []
    for info in pods:
        violated = False
        for index, (budget, selector) in enumerate(compiled):
            if _counts_for(budget, selector, info):
                left[index] -= 1
                violated = violated or left[index] < 0
        (protected if violated else free).append(info)
    return protected, free


def _counts_for(budget: PodDisruptionBudget, selector: Selector, info: PodInfo) -> bool:
    """Whether a Pod's removal uses up some of the budget; it has already where the budget lists the Pod."""
    namespace, name = info.key
    if budget.metadata.namespace != namespace or selector.is_empty or not info.cls.labels:
        return False
    if budget.status is not None and name in (budget.status.disruptedPods or {}):
        return False
    return selector.matches(info.cls.labels)


def start_time(pod: Pod, now: int) -> int:
    """When a Pod began to run, in microseconds since 1970; `now` if it has not."""
    started = pod.status.startTime if pod.status is not None else None
    return parse(started) if started else now


def terminating_by_preemption(pod: Pod) -> bool:
    """Whether a Pod is being deleted because the scheduler chose it as a victim."""
    if pod.metadata.deletionTimestamp is None or pod.status is None:
        return False
    return any(
        one.type == "DisruptionTarget" and one.status == "True" and one.reason == BY_SCHEDULER
        for one in pod.status.conditions or ()
    )


def _importance(info: PodInfo, now: int) -> tuple[int, int]:
    return (-info.priority, start_time(info.pod, now))


def _disruption(preemptor: Pod, victim: Pod) -> dict[str, Any]:
    condition = {
        "type": "DisruptionTarget",
        "status": "True",
        "reason": BY_SCHEDULER,
        "message": f"{preemptor.spec.schedulerName}: preempting to accommodate a higher priority pod",
    }
    return condition
