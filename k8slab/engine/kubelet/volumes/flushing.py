"""Flusher: delivers what a Pod's scripts write to a volume to the scripts of other Pods that mount it.

Servers, probes and `kubectl exec` do not depend on it: they read unflushed writes directly (`Mounts.foreign`).
"""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.programs.shell.endless import only_asks

PROMPT = 60
"""The number of flushes that happen at write time. Later ones are spaced out, because each reruns the readers."""
SPACING = 8
"""The Pod's age divided by this is the pause between later flushes."""
LEAST_PAUSE, LEAST_LOOK_AHEAD = 100 * MILLISECOND, 10 * SECOND
BURST = 10 * MILLISECOND
"""A flush waits for the writes that follow within this time, so that readers do not find a file truncated by `>`."""
MOST_EFFECTS = 2000
"""After this many writes and lines of output, flushes pause for the Pod's whole age, and stop if no Pod reads."""


class Flusher:
    """The flush timer of one Pod."""

    __slots__ = ("_count", "_due", "_flushed_at", "_is_exhausted", "_timer", "_worker")

    def __init__(self, worker: Any) -> None:
        self._worker = worker
        self._timer: Any = None
        self._flushed_at = worker.clock.now - LEAST_PAUSE
        self._count = self._due = 0
        self._is_exhausted = False

    @property
    def is_late(self) -> bool:
        """Whether flushes no longer happen at write time."""
        return self._count >= PROMPT and bool(self._scripts())

    def wake(self) -> None:
        """Schedule a check for writes, because a script has started or may now behave differently."""
        if self._scripts() and self._is_needed():
            self._plan(self._worker.clock.now)

    def stop(self) -> None:
        """Cancel the timer."""
        self._worker.clock.cancel(self._timer)
        self._timer = None

    def _plan(self, at: int) -> None:
        worker = self._worker
        pause = LEAST_PAUSE if self._count < PROMPT else max(LEAST_PAUSE, self._spacing())
        at = max(at, self._flushed_at + pause)
        if self._timer is None or at < self._due:
            self.stop()
            self._timer, self._due = worker.at(at, self._look), at

    def _spacing(self) -> int:
        return int(self._worker.clock.now - self._worker.started_at) // (1 if self._is_exhausted else SPACING)

    def _scripts(self) -> list[tuple[Container, tuple[str, ...]]]:
        """List the running scripts that can write to a volume that outlives the Pod, with its mount paths."""
        places, found = self._worker.sandbox.mounts.places, []
        for container in self._worker.containers:
            script = container.process.script if container.state == RUNNING else None
            mounts = (each for each in container.spec.volumeMounts or () if each.name in places and not each.readOnly)
            if script is not None and not only_asks(script) and (roots := [each.mountPath for each in mounts]):
                found.append((container, tuple(root.rstrip("/") for root in roots)))
        return found

    def _look(self, may_wait: bool = True) -> None:
        """Flush what has been written since the last time, and set the timer for the next write."""
        self._timer, now, mounts = None, self._worker.clock.now, self._worker.sandbox.mounts
        horizon, scripts = now + max(LEAST_LOOK_AHEAD, self._spacing()), self._scripts()
        writes, done = [], 0
        for container, roots in scripts:
            process = container.process
            for offset, kind, path, _ in process.story(horizon).effects:
                done += process.started + offset <= now
                if kind == "file" and process.started + offset > self._flushed_at and path.startswith(roots):
                    writes.append(process.started + offset)
        if may_wait and (burst := [at for at in writes if now < at <= now + BURST]):
            self._timer, self._due = self._worker.at(max(burst), self._look, False), now
            return
        self._is_exhausted = done > MOST_EFFECTS
        if any(at <= now for at in writes):
            self._flushed_at, self._count = now, self._count + 1
            mounts.flush()
        if self.is_late:
            for _, other in mounts.neighbours():
                other.tell_late_writes()
        if scripts and self._is_needed():
            self._plan(min([horizon, *(at for at in writes if at > now)]))

    def _is_needed(self) -> bool:
        """Return whether further flushes are worth running the scripts for."""
        return not self._is_exhausted or any(other.has_reader() for _, other in self._mounts.neighbours())

    @property
    def _mounts(self) -> Any:
        return self._worker.sandbox.mounts
