"""The occurrences of a span in order, from its inputs, its writes and the components' record of activities."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from heapq import merge
from itertools import islice
from operator import itemgetter
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.activity import ACTION, END, REFUSAL, STEP, WAIT, Activity, Subject, WaitKey, subject_of
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.decisions import Decision
from k8slab.base.sim.not_simulated import EVENT_REASON
from k8slab.base.sim.user_actions import Input
from k8slab.base.sim.waits import WAITS, Wait
from k8slab.engine.cluster.gate import SESSIONS
from k8slab.engine.cluster.history import Change
from k8slab.explain.walkthrough.model import API_SERVER, FAULT, USER, Occurrence
from k8slab.explain.walkthrough.span import Span
from k8slab.explain.walkthrough.writes import Meaning, meanings
from k8slab.kube.api.request import ADMIN
from k8slab.kube.etcd.store import Event

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

#: The activities that repeat for as long as an object is broken or has a schedule.
_RECURRING = frozenset(
    "exit restart start-failed unhealthy request unschedulable scheduler-error".split()
    + [key for key, row in WAITS.items() if row.is_recurring]
)
#: The details of an activity that must be equal for two of them to share an entry.
_VARIANTS = ("verb", "subresource", "code", "reason", "probe", "seconds", "role")
SYSTEM = "kube-system"
#: The same thing within this time is part of the same round, even if one write caused the next.
_BURST = SECOND // 2


class _Lineage(NamedTuple):
    """What a write passes on to its effects: whether it is left out, and the last round and time of each key."""

    is_background: bool
    rounds: dict[tuple[str, ...], tuple[int, int]]


_ORIGIN, _BACKGROUND = _Lineage(False, {}), _Lineage(True, {})


class Timeline:
    """The reader of one span. It leaves out what was already repeating before the span's first command.

    Attributes:
        occurrences: everything else that happened, in the order in which it was recorded.
    """

    def __init__(self, cluster: Cluster, span: Span) -> None:
        self._cluster, self._span = cluster, span
        log = cluster.trace.log
        first = max(len(log.activities) - (log.count - span.number), 0)
        self._number = log.count - len(log.activities) + first
        self._activities = [
            one for one in islice(log.activities, first, None) if max(one.time, one.recorded) <= span.end
        ]
        self._repeating = self._repeated(islice(log.activities, first)) if span.commands else set()
        self._learners = {name.partition("/")[2] for name in cluster.components if name.startswith("controller/")}
        self._lineages: dict[int, _Lineage] = {}
        self._subjects: dict[int, Subject | None] = {}
        self._repeats: dict[tuple[int, tuple[str, ...], Subject, str], int] = {}
        self._waits: dict[WaitKey, Occurrence] = {}
        self._input: Input | None = None
        self._command = 0
        self.occurrences: list[Occurrence] = []
        for _, take, item in merge(self._inputs(), self._records(), self._changes(), key=itemgetter(0)):
            take(item)

    def _repeated(self, earlier: Iterable[Activity]) -> set[Subject]:
        """Return the objects that go on doing what they did before the span, for no reason within it."""
        last = {(one.what, one.subject): one.kind for one in earlier if one.what in _RECURRING}
        known = {key for key, kind in last.items() if kind != END}
        uncaused = (one for one in self._activities if max(one.causes, default=0) <= self._span.after)
        # A fault on a probe makes no write that its effects could name as their cause.
        entries = (one.entry for inputs in self._span.commands for one in inputs if one.entry)
        probed = {
            ("Pod", *one.data["targets"][0].split("/")) for one in entries if one.data.get("verb") == "fail_probe"
        }
        return {one.subject for one in uncaused if (one.what, one.subject) in known} - probed

    # Each of these three yields its items with a sort key: a revision, and a position among those of that revision.

    def _inputs(self) -> Iterator[tuple[tuple[int, float], Any, Any]]:
        for number, inputs in enumerate(self._span.commands, 1):
            yield from (((one.revision, one.number - 0.5), self._take_input, (number, one)) for one in inputs)

    def _records(self) -> Iterator[tuple[tuple[int, float], Any, Any]]:
        for number, one in enumerate(self._activities, self._number):
            yield (one.revision, number), self._take_activity, one

    def _changes(self) -> Iterator[tuple[tuple[int, float], Any, Any]]:
        store, writes = self._cluster.store, self._cluster.trace.writes
        for event in store.entries(max(self._span.after, store.compacted) + 1):
            if not isinstance(event, Event):
                continue
            if event.kv.mod_revision > self._span.last:
                return
            if write := writes.get(event.kv.mod_revision):
                change = Change(write, event.type, event.prev.value if event.prev else None, event.kv.value)
                yield (write.revision, -1), self._take_change, change

    def _take_input(self, numbered: tuple[int, Input]) -> None:
        self._command, self._input = numbered
        entry, revision = self._input.entry, self._input.revision
        if entry is None or self._input.is_refused:
            return
        if entry.kind == "stream" or entry.data.get("subresource") in SESSIONS:
            self._add(Occurrence(entry.time, ACTION, USER, "exec", ("", "", ""), revision, {}, ""))
        elif entry.kind != "request":
            # Each fault gets its own entry.
            actor, variant = FAULT if entry.kind == "fault" else USER, str(len(self.occurrences))
            self._add(Occurrence(entry.time, ACTION, actor, entry.kind, ("", "", ""), revision, entry.data, variant))

    def _take_change(self, change: Change) -> None:
        write, sent = change.write, self._input
        is_own = sent is not None and write.revision <= sent.last and write.actor == sent.actor
        lineage = _ORIGIN if is_own else self._inherited(write.causes, _family(change.object))
        if not lineage.is_background:
            # Admission may update another object before the request's own write, which is the last one.
            keeps_all = (is_own and sent is not None and write.revision == sent.last) or write.actor in self._learners
            is_notice = getattr(change.object, "reason", None) == EVENT_REASON
            actor = "k8slab" if is_notice else _known_as(write.sender or write.actor)
            decision = None if is_own else _decision_of(change)
            found = meanings(change, keeps_all)
            if decision and decision.rule.sentence and not found:
                found = [Meaning(STEP, subject_of(change.object), {})]
            for what, subject, details, variant, kind in found:
                one = Occurrence(write.time, kind, actor, what, subject, write.revision, details, variant)
                one.decision = decision
                if is_own:
                    self._credit_user(one)
                elif not write.sender:
                    one.note, one.cause = write.note, self._subjects.get(max(write.causes, default=0))
                self._add(one, lineage)
                lineage = _Lineage(False, lineage.rounds | {one.key: (one.round, one.time)})
        self._lineages[write.revision] = lineage
        self._subjects[write.revision] = next(_family(change.object), None)

    def _take_activity(self, activity: Activity) -> None:
        # A timer may have begun before the input that makes it matter, as at a node's last heartbeat.
        time = max(activity.time, self._input.time if self._input else self._span.start)
        earlier = self._waits.pop(activity.wait_key, None)
        if earlier is not None and (earlier.until is None or earlier.until > time):
            # A heartbeat that arrives in time is normal operation, so its wait is given no length.
            earlier.until = earlier.time if earlier.what == Wait.HEARTBEAT.value.key else time
        is_own = self._input is not None and (activity.time, activity.actor) == (self._input.time, self._input.actor)
        lineage = _ORIGIN if is_own else self._inherited(activity.causes, [activity.subject])
        if activity.kind == END or lineage.is_background:
            return
        details = activity.details
        variant = " ".join(str(details[name]) for name in _VARIANTS if name in details)
        one = Occurrence(
            time, activity.kind, activity.actor, activity.what, activity.subject, activity.revision, details
        )
        one.variant, one.until = details["message"] if one.what == "unschedulable" else variant, activity.until
        one.decision = activity.decision
        if (one.kind, one.what) == (REFUSAL, "request"):
            sender = USER if is_own else _known_as(details["sender"] or activity.actor)
            one.actor, one.details = API_SERVER, details | {"sender": sender}
        if one.kind == WAIT:
            self._waits[activity.wait_key] = one
        self._add(one, lineage)

    def _credit_user(self, one: Occurrence) -> None:
        command = self._input and self._input.command
        name = command.name if command else ""
        one.actor, one.details, one.variant = USER, one.details | {"command": name}, f"{one.variant} {name}"

    def _inherited(self, causes: tuple[int, ...], subjects: Iterable[Subject]) -> _Lineage:
        """Return the lineage of something with these causes, which concerns these objects."""
        parents = [self._lineages[cause] for cause in causes if cause in self._lineages]
        if not parents:
            return _ORIGIN if self._repeating.isdisjoint(subjects) else _BACKGROUND
        shown = [one for one in parents if not one.is_background]
        if len(shown) < 2:
            return shown[0] if shown else _BACKGROUND
        rounds = dict(sorted((pair for one in shown for pair in one.rounds.items()), key=itemgetter(1)))
        return _Lineage(False, rounds)

    def _add(self, one: Occurrence, lineage: _Lineage = _ORIGIN) -> None:
        one.command = self._command
        part = one.details.get("container") or one.details.get("taint") or one.details.get("service") or ""
        place = one.command, one.key, one.subject, part
        one.repeat = self._repeats[place] = self._repeats.get(place, 0) + 1
        own, time = lineage.rounds.get(one.key, (0, one.time))
        latest = max((number for number, _ in lineage.rounds.values()), default=1)
        one.round = max(latest, own + (one.time - time >= _BURST))
        self.occurrences.append(one)


def _decision_of(change: Change) -> Decision | None:
    """Return the decision that a write carries out. The same sync may also write objects of other kinds."""
    decision = change.write.decision
    return decision if decision and decision.rule.writes in ("*", getattr(change.object, "kind", None)) else None


def _known_as(name: str) -> str:
    """Return the actor for a user or a component. A lab that was opened from its state has no record of inputs."""
    return USER if name == ADMIN.name else name.replace("system:node:", "kubelet/")


def _family(obj: Any) -> Iterator[Subject]:
    """Yield an object, its owners, and for an Event the object that it is about."""
    if (metadata := getattr(obj, "metadata", None)) is None:
        return
    yield subject_of(obj)
    about = getattr(obj, "involvedObject", None)
    for other in (*(metadata.ownerReferences or ()), *([about] if about else ())):
        yield other.kind, metadata.namespace or "", other.name


def without_system(occurrences: list[Occurrence]) -> list[Occurrence]:
    """Leave out the cluster's own Pods, unless a command changed something in their namespace."""
    if any(one.actor == USER and one.subject[1] == SYSTEM for one in occurrences):
        return occurrences
    return [one for one in occurrences if one.subject[1] != SYSTEM or one.what == "lead" or _is_users_request(one)]


def _is_users_request(one: Occurrence) -> bool:
    return one.details.get("sender") == USER
