"""Volumes shared by the containers of one Pod.

Each container's script is evaluated ahead of time, independently. If one waits for a file that another writes, the
scripts are rerun in rounds, each seeing the others' writes from the previous round, until nothing changes.

Every round starts from the beginning, so the scripts of an older Pod run ahead in proportion to its age. That is not
possible for a script that sends requests or reads input, because its next writes are unknown.
"""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.volumes.paths import mount_path
from k8slab.engine.kubelet.volumes.setup import READ_ONLY, seen_through
from k8slab.kube.api import core_v1 as core
from k8slab.programs.containers.execution import LOOK_AHEAD, MARGIN
from k8slab.programs.runtime.appended_files import as_append, same_writes
from k8slab.programs.runtime.console import first_at
from k8slab.programs.runtime.outcome import FOREVER

with lazy_imports(globals()):
    from k8slab.programs.shell.checkpoint import asks

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker
    from k8slab.engine.kubelet.pod.container import Container
    from k8slab.programs.containers.process import Process

Write = tuple[int, str, Any]
"""A file write: its lab time, path and content (None for a removal)."""
MAX_ROUNDS = 8
YOUNG = MARGIN * LOOK_AHEAD
"""The age up to which running ahead saves nothing."""


def shares(pod: core.Pod, container: core.Container) -> bool:
    """Return whether another container mounts one of this container's writable volumes."""
    if not container.volumeMounts:
        return False
    volumes = {volume.name for volume in pod.spec.volumes or () if not any(getattr(volume, kind) for kind in READ_ONLY)}
    own = {mount.name for mount in container.volumeMounts if mount.name in volumes}
    others: tuple[Any, ...] = (
        *(pod.spec.initContainers or ()),
        *pod.spec.containers,
        *(pod.spec.ephemeralContainers or ()),
    )
    return bool(own) and any(
        mount.name in own for other in others if other.name != container.name for mount in other.volumeMounts or ()
    )


class Sharing:
    """The writes of one Pod's containers.

    Attributes:
        busy: whether the rounds are in progress. Callers then get the partial result.
        known: the writes of each process, by container name and start time.
        generation: a number that changes with `known`.
        reach: the lab time up to which `known` is valid.
        is_ahead: whether the scripts have run further than they were asked to.
    """

    __slots__ = ("_has_stalled", "_visible", "busy", "generation", "is_ahead", "known", "reach", "state", "worker")

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.busy = False
        self.known: dict[tuple[str, int], list[Write]] = {}
        self.state: tuple[Any, ...] = ()
        self.generation = 0
        self.reach = -1
        self.is_ahead = False
        self._has_stalled = False  # whether a script could not run ahead, because it needed an answer from outside
        self._visible: dict[tuple[str, int], list[Write]] = {}  # the part of `known` that each reader sees

    def writes(self, process: Process, until: int, since: int = -FOREVER) -> list[Write]:
        """Return other containers' writes to a process's volumes, after the lab time `since` and up to `until`.

        Writes of containers that ended before the process started are already in the volumes.
        """
        reader = next((each for each in self.worker.containers if each.process is process), None)
        if reader is None:
            return []
        if self.busy:
            found = self._seen_by(reader, process.started)
        else:
            self._settle(until)
            if (key := (reader.name, process.started)) not in self._visible:
                self._visible[key] = self._seen_by(reader, process.started)
            found = self._visible[key]
        return found[first_at(found, since + 1) : first_at(found, until + 1)]

    def run_ahead(self, until: int) -> int:
        """Run the scripts beyond a lab time if that pays off. Return the lab time reached, or else `until`."""
        if self.busy:
            return until
        runs = self._runs()
        if self.is_ahead and _state(runs) != self.state:
            self._discard()
        if self.is_ahead or self._horizon(runs, until) is not None:
            self._settle(until)
        return self.reach if self.is_ahead else until

    def writes_of_ended(self, reader: Container, until: int) -> list[Write]:
        """Return the part of `writes` that comes from processes that have exited."""
        self._settle(until)
        return [write for write in self._seen_by(reader, reader.process.started, True) if write[0] <= until]

    def joined(self, newcomer: Container) -> None:
        """Re-evaluate the scripts that share volumes with a newly started container."""
        if newcomer.process.shared is None:
            return
        for container in self.worker.containers:
            run = container.process
            if container is newcomer or container.state != RUNNING or container.stopping or run is None:
                continue
            if run.script is not None and run.shared is not None:
                run.forget()
                self.worker.watch_end(container)

    def _seen_by(self, reader: Container, since: int, only_ended: bool = False) -> list[Write]:
        found: list[Write] = []
        for writer, run in self._runs():
            ended = writer.history is not None and writer.history[0] is run and writer.history[1] <= since
            runs = writer.process is run and writer.state == RUNNING
            if writer is not reader and not ended and not (only_ended and runs):
                known = _not_in_volumes(self.known.get((writer.name, run.started), []), run, since)
                found.extend(seen_through(writer.spec, reader.spec, known))
        found.sort(key=_time)
        return found

    def _runs(self) -> list[tuple[Container, Process]]:
        """Return each container's current and previous process, if they run scripts."""
        return [
            (container, run)
            for container in self.worker.containers
            if container.spec.volumeMounts
            for run in dict.fromkeys((container.history and container.history[0], container.process))
            if run is not None and run.script is not None
        ]

    def _settle(self, until: int) -> None:
        """Compute the writes of all scripts, unless the cached result is still valid."""
        runs = self._runs()
        state = _state(runs)
        if state == self.state and until <= self.reach:
            return
        horizon = self._horizon(runs, until)
        self._discard()
        if horizon is not None:
            self._run_rounds(runs, horizon)
            self.is_ahead, self.reach = True, min(horizon, *(run.predictable_until for _, run in runs))
            if self.reach < until:
                self._has_stalled = True
                self._discard()
        if not self.is_ahead:
            self._run_rounds(runs, until)
            self.reach = until
        self.state = state

    def _horizon(self, runs: list[tuple[Container, Process]], until: int) -> int | None:
        """Return the lab time to which the scripts should run ahead, or None if they should not."""
        running = [run for container, run in runs if container.process is run and container.state == RUNNING]
        now = min(until, self.worker.clock.now)
        start = min((run.started for run in running), default=now)
        age = now - start
        if age < YOUNG or self._has_stalled or any(run.arrivals is not None or asks(run.script) for run in running):
            return None
        horizon = now + age // MARGIN + LOOK_AHEAD
        if self.is_ahead and _state(runs) == self.state:
            # The last result was used to its end, so the Pod is looked at often.
            horizon = max(horizon, start + 2 * min(self.reach - start, age))
        return max(horizon, until)

    def _discard(self) -> None:
        """Discard what the scripts have computed ahead of time."""
        if not self.is_ahead:
            return
        self.is_ahead, self.reach = False, -1
        for container in self.worker.containers:
            if container.state == RUNNING and container.process.shared is not None:
                container.process.forget()

    def _run_rounds(self, runs: list[tuple[Container, Process]], until: int) -> None:
        """Compute `known` up to a lab time."""
        self.busy = True
        try:
            self.known, self._visible = {}, {}
            self.generation += 1
            seen: dict[tuple[str, int], list[Write]] = {}
            for _ in range(MAX_ROUNDS):
                if not self._round(runs, seen, until):
                    break
        finally:
            self.busy = False

    def _round(self, runs: list[tuple[Container, Process]], seen: dict[Any, list[Write]], until: int) -> bool:
        """Run each script with the others' writes, and return whether any script's writes changed."""
        changed = False
        for container, run in runs:
            key = (container.name, run.started)
            theirs = self._seen_by(container, run.started)
            if not same_writes(seen.get(key, []), theirs):
                seen[key] = theirs
                run.forget()
            roots = tuple(map(mount_path, container.spec.volumeMounts))
            writes = [write for write in run.own_writes(until) if write[1].startswith(roots)]
            writes = _with_appends(writes, run, container.starts > 1)
            if not same_writes(writes, self.known.get(key, [])):
                self.known[key] = writes
                self.generation += 1
                changed = True
        return changed


def _state(runs: list[tuple[Container, Process]]) -> tuple[Any, ...]:
    """Return a value that changes when a script starts or gets input."""
    return tuple((container.name, run.started, *run.inputs()) for container, run in runs)


def _with_appends(writes: list[Write], run: Process, is_restarted: bool) -> list[Write]:
    """Mark the writes that are appends, so that several scripts can append to one file and the rounds still end soon.

    A restarted script's first append stays unmarked, because only its content has what all earlier runs wrote.
    """
    marked: list[Write] = []
    used: Counter[tuple[int, str, int]] = Counter()
    paths: set[str] = set()
    for at, path, text in writes:
        key = (at - run.started, path, len(text or ""))
        counts = run.appends.get(key, ())
        if text and used[key] < len(counts):
            is_first = is_restarted and path not in paths
            marked.append((at, path, text if is_first else as_append(text, counts[used[key]])))
            used[key] += 1
            paths.add(path)
        else:
            marked.append((at, path, text))
    return marked


def _not_in_volumes(writes: list[Write], run: Process, since: int) -> list[Write]:
    """Drop the writes before a reader's start to each file that was last written from outside the script.

    Such a write went into the volume at once, so the reader has started with that version or with a newer one.
    """
    outside = {(run.started + at, path) for at, path, _ in run.outside}
    if not outside:
        return writes
    last = {path: at for at, path, _ in writes if at <= since}
    return [write for write in writes if write[0] > since or (last[write[1]], write[1]) not in outside]


def _time(write: Write) -> int:
    return write[0]
