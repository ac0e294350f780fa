"""Container logs in a hostPath volume: keeps them up to date for a Pod's scripts, such as a log agent."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.host.log_files import LINKS, PODS, logs
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.volumes.backing_store import updated
from k8slab.engine.kubelet.volumes.flushing import SPACING

PAUSE = 5 * SECOND
PROMPT_FOR = 180 * SECOND
"""The time after which updates are spaced out, because each one runs the Pod's scripts again."""


class MountedLogs:
    """The update timer of one mounted directory. It polls, because log files are generated when they are read.

    Args:
        worker: the worker of the Pod that mounts the directory.
        directory: `/var/log` on the node, or a directory in it.
    """

    __slots__ = ("_directory", "_mounted_at", "_shown", "_timer", "_worker")

    def __init__(self, worker: Any, directory: str) -> None:
        self._worker, self._directory = worker, directory
        self._mounted_at = worker.clock.now
        self._shown = self._read()
        self._timer = worker.at(self._mounted_at + PAUSE, self._update)

    @property
    def directory(self) -> str:
        """The mounted directory of the node."""
        return self._directory

    @property
    def is_late(self) -> bool:
        """Whether the updates are spaced out."""
        return bool(self._worker.clock.now - self._mounted_at >= PROMPT_FOR)

    def changes(self) -> dict[str, str | None]:
        """Return the log files that have changed since the last update, for servers, probes and `kubectl exec`."""
        before, after = self._shown, self._read()
        return {path: after.get(path) for path in before | after if before.get(path) != after.get(path)}

    def stop(self) -> None:
        """Cancel the timer."""
        self._worker.clock.cancel(self._timer)

    def _read(self) -> dict[str, str]:
        """Return the other Pods' log files. An agent that printed its own log would double it at each update."""
        worker, root = self._worker, f"{self.directory}/"
        name, namespace = worker.pod.metadata.name, worker.pod.metadata.namespace
        own = (f"{PODS}/{namespace}_{name}_", f"{LINKS}/{name}_{namespace}_")
        return {
            path.removeprefix(root): str(content)
            for path, content in logs(worker.kubelet).items()
            if path.startswith(root) and path.startswith((PODS, LINKS)) and not path.startswith(own)
        }

    def _update(self) -> None:
        worker = self._worker
        age = worker.clock.now - self._mounted_at
        self._timer = worker.at(worker.clock.now + (PAUSE if age < PROMPT_FOR else age // SPACING), self._update)
        if not any(each.state == RUNNING and each.process.script is not None for each in worker.containers):
            return
        if changed := self.changes():
            self._shown = updated(self._shown, changed)
            worker.sandbox.mounts.hear(worker.kubelet.directories, self.directory, changed)
        worker.sandbox.mounts.tell_late_writes()
