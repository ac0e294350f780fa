"""Delivery of a container's file writes to everything that shares the files."""

from __future__ import annotations

from k8slab.commands.unix.stress import WRITTEN_OUT
from k8slab.kubelet.parts import Worker
from k8slab.kubelet.pod.container import RUNNING, Container
from k8slab.kubelet.volumes.setup import shared_paths
from k8slab.lazy import lazy_imports
from k8slab.runtime.appended_files import sizes
from k8slab.runtime.mounts import mount_of
from k8slab.runtime.process_files import SHARED
from k8slab.runtime.resolver import CONFIGURATION, HOSTS

with lazy_imports(globals()):
    from k8slab.kubelet.server.sessions import Session


def write_file(worker: Worker, container: Container, path: str, text: str | None, by: Session | None = None) -> None:
    """Write a file of a container, or remove it (None): its processes, its probes and its neighbours see that."""
    seen = shared_paths([each.spec for each in worker.containers], container.spec, path, worker.sandbox.volumes, text)
    in_memory = path.startswith(SHARED) and mount_of(container.process.mounts, path) is None
    if path in (HOSTS, CONFIGURATION) or in_memory:  # these are mounted into all containers of a Pod
        seen = [(each.name, path) for each in worker.containers]
    for other, theirs in seen:
        reached = next((each for each in worker.containers if each.name == other), None)
        if reached is not None:
            deliver(worker, reached, theirs, text, by)
    worker.sandbox.mounts.save()


def deliver(worker: Worker, reached: Container, path: str, text: str | None, by: Session | None = None) -> None:
    """Let what runs in one container see that a file has another content, or is gone (None)."""
    if reached.process is None or reached.state != RUNNING:
        return
    now = worker.clock.now
    reached.process.touch(path, text, now)
    if any(size > WRITTEN_OUT for size in sizes([(path, text)]).values()):
        worker.kubelet.eviction.filled(reached)
    for session in reached.sessions:
        if session is by:
            continue  # who writes knows it, and plans on when all of it is there
        if session.process is not reached.process:
            session.process.touch(path, text, now)
        session.think_again()
    if reached.process.script is not None and not reached.stopping:
        worker.watch_end(reached)
    elif reached.process.script is not None:
        worker.stopper.notice(reached)
    reached.probe_again()
