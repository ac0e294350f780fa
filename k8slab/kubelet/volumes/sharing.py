"""Volumes shared by the containers of one Pod.

Each container's script is evaluated ahead of time, independently. If one waits for a file that another writes, the
scripts are rerun in rounds, each seeing the others' writes from the previous round, until nothing changes.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.api import core_v1 as core
from k8slab.kubelet.pod.container import RUNNING
from k8slab.kubelet.volumes.paths import mount_path
from k8slab.kubelet.volumes.setup import READ_ONLY, seen_through

if TYPE_CHECKING:
    from k8slab.containers.process import Process
    from k8slab.kubelet.interfaces import Worker
    from k8slab.kubelet.pod.container import Container

Write = tuple[int, str, Any]
"""A file write: its lab time, path and content (None for a removal)."""
MAX_ROUNDS = 8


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
    """

    __slots__ = ("busy", "known", "reach", "state", "worker")

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.busy = False
        self.known: dict[tuple[str, int], list[Write]] = {}
        self.state: tuple[Any, ...] = ()
        self.reach = -1

    def writes(self, process: Process, until: int) -> list[Write]:
        """Return other containers' writes to a process's volumes, up to a lab time.

        Writes of containers that ended before the process started are already in the volumes.
        """
        reader = next((each for each in self.worker.containers if each.process is process), None)
        if reader is None:
            return []
        if not self.busy:
            self._settle(until)
        return [write for write in self._seen_by(reader, process.started) if write[0] <= until]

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
        state = tuple((container.name, run.started, *run.inputs()) for container, run in runs)
        if state == self.state and until <= self.reach:
            return
        self.busy = True
        try:
            self.known = {}
            seen: dict[tuple[str, int], list[Write]] = {}
            for _ in range(MAX_ROUNDS):
                if not self._round(runs, seen, until):
                    break
        finally:
            self.busy = False
        self.state, self.reach = state, until

    def _round(self, runs: list[tuple[Container, Process]], seen: dict[Any, list[Write]], until: int) -> bool:
        """Run each script with the others' writes, and return whether any script's writes changed."""
        changed = False
        for container, run in runs:
            key = (container.name, run.started)
            theirs = self._seen_by(container, run.started)
            if seen.get(key, []) != theirs:
                seen[key] = theirs
                run.forget()
            roots = tuple(map(mount_path, container.spec.volumeMounts))
            writes = [write for write in run.own_writes(until) if write[1].startswith(roots)]
            if writes != self.known.get(key, []):
                self.known[key] = writes
                changed = True
        return changed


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
