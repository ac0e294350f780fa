"""The lifecycle of a Pod's containers, from the stored versions of the Pod and its node's record of steps."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.pod.container import APP, EPHEMERAL, INIT, SIDECAR
from k8slab.engine.kubelet.pod.steps import EVENTS, EXITED, PRE_STOP, SIGTERM, LifecycleStep
from k8slab.kube.api import timestamps

#: Further kinds of steps, which the Pod's status reveals. All but UNREADY are also the states of a `Span`.
WAITING, STARTED, READY, UNREADY, BACK_OFF, BLOCKED = "waiting started ready unready back-off blocked".split()
#: The steps of the whole Pod, whose ``container`` is "".
CREATED, SCHEDULED, DELETING, REMOVED = "created scheduled deleting removed".split()
#: Only this many of a Pod's newest versions are read, which cover about a dozen restarts.
MAX_VERSIONS = 48
_HARMLESS = ("ContainerCreating", "PodInitializing", "")


class Span(NamedTuple):
    """A period in which a container is in one state. Times are lab times in microseconds."""

    start: int
    end: int
    state: str
    text: str


def containers(pod: Any) -> list[tuple[str, Any, Any]]:
    """Return the kind, spec and status (or None) of each container, in the order in which they start."""
    spec, status = pod.spec, pod.status
    lists = (
        (status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses) if status else ()
    )
    statuses = {one.name: one for listed in lists for one in listed or ()}
    found = [(SIDECAR if one.restartPolicy == "Always" else INIT, one) for one in spec.initContainers or ()]
    found += [(APP, one) for one in spec.containers or ()]
    found += [(EPHEMERAL, one) for one in spec.ephemeralContainers or ()]
    return [(kind, one, statuses.get(one.name)) for kind, one in found]


class Lifecycle:
    """The steps of one Pod up to a snapshot's time.

    Args:
        cluster: The cluster.
        snapshot: The time that is shown.
        versions: The stored versions of the Pod's key, oldest first. The last may be a tombstone.

    Attributes:
        pod: The newest version of the Pod.
        start, end: The period that the steps cover.
        steps: The steps, in order.
    """

    def __init__(self, cluster: Any, snapshot: Any, versions: list[Any]) -> None:
        self._cluster, self.is_removed = cluster, versions[-1].value is None
        self.pod = versions[-1 - self.is_removed].value
        own = [one for one in versions if one.value is not None and one.value.metadata.uid == self.pod.metadata.uid]
        self.end = self._written(versions[-1]) if self.is_removed else snapshot.time
        self.start = created = self._written(own[0]) if own[0].version == 1 else 0
        # An imported Pod is older than its first stored version.
        if (stamped := self._time(self.pod.metadata.creationTimestamp)) < created - SECOND:
            self.start = created = stamped
        recorded = self._recorded(snapshot)
        steps = [
            LifecycleStep(created, "", CREATED),
            *self._of_pod(own),
            *self._of_statuses(own[-MAX_VERSIONS:], recorded),
        ]
        steps += [*recorded, *[LifecycleStep(self.end, "", REMOVED)] * self.is_removed]
        if len(own) > MAX_VERSIONS:
            self.start = self._written(own[-MAX_VERSIONS])
        self.steps = sorted(steps, key=lambda step: step.time)

    def _written(self, version: Any) -> int:
        write = self._cluster.trace.write(version.mod_revision)
        return write.time if write else 0

    def _time(self, timestamp: str | None) -> int:
        """Convert a timestamp of the API, which has whole seconds, to a lab time."""
        return min(timestamps.parse(timestamp) - self._cluster.clock.epoch, self.end) if timestamp else self.start

    def _recorded(self, snapshot: Any) -> list[LifecycleStep]:
        """Return the steps that the node has recorded. Without any, as on a mirror, Events take their place."""
        meta, kubelet = self.pod.metadata, self._cluster.kubelets.get(self.pod.spec.nodeName)
        found = [one for one in (kubelet.steps if kubelet else ()) if one.uid == meta.uid and one.time <= self.end]
        return found or [
            LifecycleStep(
                self._time(time), one.involvedObject.fieldPath.partition("{")[2][:-1], one.reason, one.message or ""
            )
            for one in self.events(snapshot)
            if one.reason in EVENTS and one.involvedObject.fieldPath
            for time in dict.fromkeys((one.firstTimestamp, one.lastTimestamp))
        ]

    def events(self, snapshot: Any) -> list[Any]:
        """Return the Pod's Events, oldest first."""
        meta = self.pod.metadata
        stored = self._cluster.store.range(f"/registry/events/{meta.namespace}/{meta.name}.", snapshot.revision)
        ordered = (one.value for one in sorted(stored, key=lambda one: one.mod_revision))
        return [one for one in ordered if one.involvedObject and one.involvedObject.uid == meta.uid]

    def _of_pod(self, versions: list[Any]) -> Iterator[LifecycleStep]:
        if bound := next((one for one in versions if one.value.spec.nodeName), None):
            time = self.start if bound is versions[0] else self._written(bound)
            yield LifecycleStep(time, "", SCHEDULED, bound.value.spec.nodeName)
        if marked := next((one for one in versions if one.value.metadata.deletionTimestamp), None):
            yield LifecycleStep(
                self._written(marked), "", DELETING, number=marked.value.metadata.deletionGracePeriodSeconds or 0
            )

    def _of_statuses(self, versions: list[Any], recorded: list[LifecycleStep]) -> Iterator[LifecycleStep]:
        """Yield the steps that the containers' statuses report, except for the exits that the node has recorded."""
        exits = [one for one in recorded if one.kind == EXITED]
        reports: dict[str, list[tuple[int, str, Any]]] = {}
        for version in versions:
            # The first version tells a container's state, but not since when.
            time = self.start if version is versions[0] else self._written(version)
            for kind, spec, status in containers(version.value):
                if status and status.state:
                    reports.setdefault(spec.name, []).append((time, kind, status))
        for name, own in reports.items():
            # Timestamps are rounded down, so a step could otherwise precede the previous one.
            earliest = self.start
            for step in self._of_container(own):
                is_exit = step.kind == EXITED
                exact = [
                    one.time
                    for one in exits
                    if is_exit and one.container == name and 0 <= one.time - step.time < SECOND
                ]
                earliest = max(earliest, step.time, *exact)
                if not exact:
                    yield step._replace(time=earliest)

    def _of_container(self, reports: list[tuple[int, str, Any]]) -> Iterator[LifecycleStep]:
        """Yield each start, exit, waiting reason and change of readiness in one container's statuses once."""
        seen: set[tuple[str, str]] = set()
        last_reason, ready_run = None, None
        for time, kind, status in reports:
            name, state, count = status.name, status.state, status.restartCount or 0
            previous = status.lastState.terminated if status.lastState else None
            for run in filter(None, (previous, state.running, state.terminated)):
                identity = getattr(run, "containerID", status.containerID) or run.startedAt
                if (STARTED, identity) not in seen:
                    restart = count - 1 if run is previous and not state.waiting else count
                    yield LifecycleStep(self._time(run.startedAt), name, STARTED, number=restart)
                    seen.add((STARTED, identity))
                if run is not state.running and (EXITED, identity) not in seen:
                    yield LifecycleStep(self._time(run.finishedAt), name, EXITED, run.reason or "", run.exitCode or 0)
                    seen.add((EXITED, identity))
            if state.waiting and last_reason != ((reason := state.waiting.reason or ""), count):
                step = WAITING if reason in _HARMLESS else BACK_OFF if reason.endswith("BackOff") else BLOCKED
                yield LifecycleStep(time, name, step, reason)
                last_reason = reason, count
            elif state.running and kind != INIT and bool(status.ready) != (ready_run == count):
                yield LifecycleStep(time, name, READY if status.ready else UNREADY)
                ready_run = count if status.ready else None

    def spans(self, container: str) -> list[Span]:
        """Return the periods in which a container was waiting, running or stopping."""
        changes: list[tuple[int, str, str]] = []
        for step in self.steps:
            state = changes[-1][1] if changes else ""
            if step.kind == DELETING and state in (WAITING, BACK_OFF, BLOCKED):
                changes.append((step.time, EXITED, ""))
            if step.container != container or step.kind in EVENTS:
                continue
            if step.kind in (READY, UNREADY) and state not in (STARTED, READY):
                continue
            # The back-off counts from the exit, although the status reports it a moment later.
            time = changes.pop()[0] if step.kind == BACK_OFF and state == EXITED else step.time
            changes.append((time, STARTED if step.kind == UNREADY else step.kind, step.text))
        ends = [*(time for time, _state, _text in changes[1:]), self.end]
        return [
            Span(max(time, self.start), end, state, text)
            for (time, state, text), end in zip(changes, ends, strict=False)
            if state != EXITED and end >= self.start
        ]

    def deadline(self, container: str) -> int | None:
        """Return the time of SIGKILL for a container that is still running after SIGTERM."""
        own = [one for one in self.steps if one.container == container and one.kind in (PRE_STOP, SIGTERM, EXITED)]
        return own[-1].number if own and own[-1].kind == SIGTERM and own[-1].number > self.end else None
