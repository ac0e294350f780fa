"""The desired and actual replicas of each workload, with its autoscaler and its disruption budget."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any

from msgspec import Struct

from k8slab.base.i18n import _, ngettext
from k8slab.base.sim.activity import Subject, subject_of
from k8slab.errors import ApiError
from k8slab.explain.analysis.fields import field
from k8slab.explain.views.board.pod_index import Roster, controller_uid
from k8slab.explain.views.state import ABSENT, FAILED, RUNNING, STATES, SUCCEEDED, TERMINATING
from k8slab.kube.api.conditions import find, is_true
from k8slab.kube.api.ownership import controller_of
from k8slab.kube.api.selector import from_label_selector

AUTOSCALER, BUDGET = "HorizontalPodAutoscaler", "PodDisruptionBudget"
#: The prefixes of the store's keys that `Workloads` reads, besides the Pods.
WORKLOADS = tuple(
    f"/registry/{name}/"
    for name in """
    deployments replicasets controllers statefulsets daemonsets cronjobs jobs horizontalpodautoscalers
    poddisruptionbudgets
    """.split()
)
#: The states of a Pod that counts as a replica.
_PRESENT = tuple(state for state in range(len(STATES)) if state not in (ABSENT, TERMINATING, SUCCEEDED, FAILED))


class Note(Struct, frozen=True, rename="camel"):
    """A remark beside a workload. A board with little room keeps only the warnings."""

    text: str
    is_warning: bool = False


class Workload(Struct, frozen=True, tag="workload", rename="camel"):
    """One workload. Its Pods are counted, because its status lags behind them, and stands still without a controller.

    Attributes:
        desired, present, ready: numbers of replicas. For a Job they are its completions, those that are done or
            running, and those that are done.
        summary: those numbers in words.
    """

    kind: str
    namespace: str
    name: str
    desired: int
    present: int
    ready: int
    summary: str
    notes: tuple[Note, ...] = ()

    @property
    def needs_attention(self) -> bool:
        """Whether replicas are missing or a note warns."""
        return self.ready < self.desired or any(note.is_warning for note in self.notes)


class Workloads:
    """The workloads of a cluster, kept current change by change."""

    def __init__(self, objects: Iterable[Any], roster: Roster) -> None:
        self._objects: dict[Subject, Any] = {}
        self._by_uid: dict[str, Subject] = {}
        self._attached: dict[str, dict[Subject, Any]] = {}  # by namespace: the autoscalers and budgets
        self._replica_sets: dict[str, set[str]] = {}  # UIDs, by their Deployment's UID
        self._parents: dict[Subject, Subject] = {}
        # The number of Pods in each state, by their controller's UID.
        self._pods: dict[str, list[int]] = defaultdict(lambda: [0] * len(STATES))
        for (uid, state), number in roster.by_controller.items():
            self._pods[uid][state] = number
        for obj in objects:
            self.take(None, obj)

    def all(self) -> list[Subject]:
        """Return the objects that may have a row."""
        return list(self._objects)

    def workload_of(self, subject: Subject) -> Subject:
        """Return the workload that a ReplicaSet or an autoscaler belongs to, and any other object itself."""
        return self._parents.get(subject, subject)

    def take_pod(self, event: Any, old_state: int, new_state: int) -> list[Subject]:
        """Count a Pod's change, given its states before and after, and return the workloads that it concerns."""
        before, after = event.prev and event.prev.value, event.kv.value
        new = controller_uid(after) if new_state else ""
        # The live board takes 30,000 changes in a second, and nearly all of them keep the Pod's owners.
        is_same = old_state and new_state and before.metadata.ownerReferences is after.metadata.ownerReferences
        old = new if is_same else controller_uid(before) if old_state else ""
        self._pods[old][old_state] -= 1
        self._pods[new][new_state] += 1
        if old not in self._by_uid and new not in self._by_uid:
            return []
        return [self.workload_of(self._by_uid[uid]) for uid in (old, new) if uid in self._by_uid]

    def take(self, before: Any, after: Any) -> list[Subject]:
        """Take the change of an object under one of the `WORKLOADS`, and return the workloads that it concerns."""
        changed = []
        for obj, exists in ((before, False), (after, True)):
            # `etcdctl put` may write any bytes.
            if getattr(obj, "spec", None) is not None:
                changed += self._attach(obj, exists) if obj.kind in (AUTOSCALER, BUDGET) else self._keep(obj, exists)
        return changed

    def _keep(self, obj: Any, exists: bool) -> list[Subject]:
        subject, uid, owner = subject_of(obj), obj.metadata.uid, controller_of(obj)
        if exists:
            self._objects[subject], self._by_uid[uid] = obj, subject
        else:
            self._objects.pop(subject, None)
            self._by_uid.pop(uid, None)
        if (obj.kind, owner and owner.kind) != ("ReplicaSet", "Deployment") or owner is None:
            self._parents.pop(subject, None)
            return [subject]
        siblings = self._replica_sets.setdefault(owner.uid or "", set())
        (siblings.add if exists else siblings.discard)(uid)
        self._parents[subject] = "Deployment", subject[1], owner.name or ""
        return [subject, self._parents[subject]]

    def _attach(self, obj: Any, exists: bool) -> list[Subject]:
        subject = subject_of(obj)
        attached = self._attached.setdefault(subject[1], {})
        if exists:
            attached[subject] = obj
        else:
            attached.pop(subject, None)
        if obj.kind == BUDGET:
            return [one for one in self._objects if one[1] == subject[1]]
        target = obj.spec.scaleTargetRef
        self._parents[subject] = target.kind, subject[1], target.name
        return [self._parents[subject]]

    def row(self, subject: Subject) -> Workload | None:
        """Return a workload's row. A Deployment's ReplicaSet and a CronJob's finished Job have none."""
        obj = self._objects.get(subject)
        if obj is None or subject in self._parents:
            return None
        if obj.kind == "CronJob":
            return Workload(*subject, 0, 0, 0, _("suspended") if obj.spec.suspend else "")
        owners = (obj.metadata.uid, *self._replica_sets.get(obj.metadata.uid, ()))
        present = sum(self._pods[uid][state] for uid in owners for state in _PRESENT)
        if obj.kind == "Job":
            return _job_row(obj, present)
        ready = sum(self._pods[uid][RUNNING] for uid in owners)
        desired = field(obj, "status.desiredNumberScheduled" if obj.kind == "DaemonSet" else "spec.replicas", 0)
        summary = _("{desired} desired, {ready} ready").format(desired=desired, ready=ready)
        return Workload(*subject, desired, present, ready, summary, tuple(self._notes(obj)))

    def _notes(self, workload: Any) -> Iterator[Note]:
        if workload.metadata.deletionTimestamp is not None:
            yield Note(_("being deleted"), True)
        for subject, obj in sorted(self._attached.get(workload.metadata.namespace, {}).items()):
            if obj.kind == AUTOSCALER and self._parents[subject] == subject_of(workload):
                yield _autoscaler_note(obj)
            elif obj.kind == BUDGET and _selects(obj, workload):
                yield _budget_note(obj)


def _job_row(job: Any, running: int) -> Workload | None:
    conditions = field(job, "status.conditions")
    has_failed = is_true(conditions, "Failed")
    if (has_failed or is_true(conditions, "Complete")) and field(controller_of(job), "kind") == "CronJob":
        return None
    done = field(job, "status.succeeded", 0)
    desired = field(job, "spec.completions", field(job, "spec.parallelism", 1))
    summary = _("{done} of {desired} completed").format(done=done, desired=desired)
    failure = _("failed: {reason}").format(reason=field(find(conditions, "Failed"), "reason", ""))
    notes = [Note(failure, True)] if has_failed else [Note(_("suspended"))] if job.spec.suspend else []
    if job.metadata.deletionTimestamp is not None:
        notes.append(Note(_("being deleted"), True))
    return Workload(*subject_of(job), desired, done + running, done, summary, tuple(notes))


def _autoscaler_note(autoscaler: Any) -> Note:
    limits = {"least": field(autoscaler, "spec.minReplicas", 1), "most": autoscaler.spec.maxReplicas}
    text = _("Autoscaler: {least} to {most}").format(**limits)
    if field(find(field(autoscaler, "status.conditions"), "ScalingActive"), "reason", "").startswith("Failed"):
        return Note(_("{autoscaler}, no metrics").format(autoscaler=text), True)
    # The status lists the metrics in the order of the spec.
    target = field(autoscaler, "spec.metrics[0].resource.target.averageUtilization")
    current = field(autoscaler, "status.currentMetrics[0].resource.current.averageUtilization")
    if target is None or current is None:
        return Note(text)
    resource = field(autoscaler, "spec.metrics[0].resource.name")
    usage = _("{autoscaler}, {resource} {current}% (target {target}%)")
    return Note(usage.format(autoscaler=text, resource=resource, current=current, target=target))


def _selects(budget: Any, workload: Any) -> bool:
    try:
        selector = from_label_selector(budget.spec.selector)
    except ApiError:
        return False
    return selector.matches(field(workload, "spec.template.metadata.labels", {}))


def _budget_note(budget: Any) -> Note:
    if not field(budget, "status.observedGeneration"):
        return Note(_("Budget"))
    allowed = field(budget, "status.disruptionsAllowed", 0)
    text = ngettext(
        "Budget: needs {least}, allows {n} eviction", "Budget: needs {least}, allows {n} evictions", allowed
    )
    return Note(text.format(least=field(budget, "status.desiredHealthy", 0), n=allowed), not allowed)
