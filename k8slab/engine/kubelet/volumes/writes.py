"""Delivery of a container's file writes to everything that shares the files."""

from __future__ import annotations

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.volumes.setup import shared_paths
from k8slab.programs.runtime.appended_files import sizes
from k8slab.programs.runtime.mounts import SHARED, mount_of
from k8slab.programs.runtime.outcome import WRITTEN_OUT
from k8slab.programs.runtime.resolver import CONFIGURATION, HOSTS

with lazy_imports(globals()):
    from k8slab.engine.kubelet.server.sessions import Session


def write_file(worker: Worker, container: Container, path: str, text: str | None, by: Session | None = None) -> None:
    """Write or remove (None) a container's file. Its processes, probes and sibling containers see the change."""
    for reached, theirs in _places(worker, container, path, text):
        deliver(worker, reached, theirs, text, by)
    worker.sandbox.mounts.save()


def write_files(worker: Worker, container: Container, files: dict[str, str | None], by: Session) -> None:
    """Write many files of a container. The processes that see them react once, to all of them."""
    changed: dict[str, Container] = {}
    for path, text in files.items():
        for reached, theirs in _places(worker, container, path, text):
            if _change(worker, reached, theirs, text, by):
                changed[reached.name] = reached
    for reached in changed.values():
        _react(worker, reached, by)
    worker.sandbox.mounts.save()


def _places(worker: Worker, container: Container, path: str, text: str | None) -> list[tuple[Container, str]]:
    """Store a file in its volume, if it is in one, and return each container that sees it, with the path there."""
    seen = shared_paths([each.spec for each in worker.containers], container.spec, path, worker.sandbox.volumes, text)
    in_memory = path.startswith(SHARED) and mount_of(container.process.mounts, path) is None
    if path in (HOSTS, CONFIGURATION) or in_memory:  # These paths are mounted into all containers of a Pod.
        seen = [(each.name, path) for each in worker.containers]
    return [(each, theirs) for other, theirs in seen for each in worker.containers if each.name == other]


def deliver(worker: Worker, reached: Container, path: str, text: str | None, by: Session | None = None) -> None:
    """Deliver a changed or removed (None) file to one container's processes."""
    if _change(worker, reached, path, text, by):
        _react(worker, reached, by)


def _change(worker: Worker, reached: Container, path: str, text: str | None, by: Session | None) -> bool:
    """Change a file for the processes of a container; return False if the container does not run."""
    if reached.process is None or reached.state != RUNNING:
        return False
    now = worker.clock.now
    reached.process.touch(path, text, now)
    if any(size > WRITTEN_OUT for size in sizes([(path, text)]).values()):
        worker.kubelet.eviction.filled(reached)
    for session in reached.sessions:
        if session is not by and session.process is not reached.process:
            session.process.touch(path, text, now)
    return True


def _react(worker: Worker, reached: Container, by: Session | None) -> None:
    """Let a container's processes and probes notice changed files."""
    for session in reached.sessions:
        if session is not by:  # The writer continues once all of its output is delivered.
            session.think_again()
    if reached.process.script is not None and not reached.stopping:
        worker.watch_end(reached)
    elif reached.process.script is not None:
        worker.stopper.notice(reached)
    reached.probe_again()
