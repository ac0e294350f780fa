"""The processes that a container can see."""

from __future__ import annotations

from itertools import groupby
from operator import itemgetter
from typing import Any

from k8slab.engine.kubelet.host.node_answers import Host, numbered
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import EPHEMERAL, RUNNING, Container
from k8slab.engine.kubelet.processes.listeners import Listener
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.filesystem import BINARY, MARK, Attributes
from k8slab.programs.runtime.titles import ProcessDetails

PAUSE = [1, "/pause"]
PAUSE_USER = 65535
STEP = 7
"""The gap between the PIDs of one container and the next."""


def seen(worker: Worker, process: Any) -> list[list[object]]:
    """Return the PID and title of each process visible to `process`, excluding exec sessions."""
    if worker.pod.spec.hostPID:
        return [[pid, title] for pid, title in Host(worker.kubelet).answer(node_queries.NodeProcesses())]
    pause = [PAUSE] if worker.pod.spec.shareProcessNamespace else []
    return [*pause, *([pid, title] for pid, title, _ in _numbered(worker, process))]


def tasks(worker: Worker, process: Any) -> dict[int, ProcessDetails]:
    """Return the details of the visible processes by PID, or nothing with hostPID."""
    if worker.pod.spec.hostPID:
        return {}
    now, rows = worker.clock.now, _numbered(worker, process)
    found: dict[int, ProcessDetails] = {}
    for theirs, group in groupby(rows, key=itemgetter(2)):
        first, *others = [(pid, str(title)) for pid, title, _ in group]
        task = ProcessDetails(
            0, theirs.identity.uid, -1 if theirs.terminal is None else 0, now - theirs.started, front=True
        )
        line = " ".join(theirs.argv) if theirs is process and theirs.running else ""
        queue = next((each.queue for each in worker.containers if each.process is theirs is process), None)
        served = (round(queue.used), round(queue.throttled)) if queue is not None else (0, 0)
        found[first[0]] = task._replace(line=line, identity=theirs.identity, served=served)
        found |= {pid: task._replace(parent=first[0]) for pid, _ in others}
        # A first process with children leaves the work to them, unless they only wait.
        busy = [pid for pid, title in others if not title.startswith(("sleep", "tail"))] or [first[0]]
        cpu, memory = theirs.uses(now)[0]
        found |= {pid: found[pid]._replace(cpu=cpu // len(busy), memory=memory // len(busy)) for pid in busy}
    if worker.pod.spec.shareProcessNamespace:
        found[1] = ProcessDetails(uid=PAUSE_USER, age=max((task.age for task in found.values()), default=0))
    return found


def owned(worker: Worker, process: Any, listeners: list[Listener]) -> list[Listener]:
    """Return a Pod's listening sockets as one of its processes sees them. An invisible owner has PID 0."""
    if worker.pod.spec.hostPID:
        return listeners
    now, rows = worker.clock.now, _numbered(worker, process)
    numbers = {port: pid for pid, _, each in reversed(rows) for port in each.bound(now)}
    guests = {port for guest in process.guests for port in guest.bound(now)}
    return [each if each.port in guests else each._replace(pid=numbers.get(each.port, 0)) for each in listeners]


def root_of(worker: Worker, process: Any, pid: int) -> dict[str, str]:
    """Return the files of the process that `process` sees as `pid`, or nothing if there is none."""
    if worker.pod.spec.hostPID:
        # Every host process has the node's file system as its root.
        return worker.sandbox.mounts.of_machine() if pid in [number for number, _ in seen(worker, process)] else {}
    theirs = next((each for number, _, each in _numbered(worker, process) if number == pid), None)
    if theirs is None:
        return {}
    # Minimal images keep their only binary in the root directory, where users look for it.
    files = dict(theirs.files_at(worker.clock.now))
    own = [word for word in theirs.argv[:1] if word.rfind("/") == 0 and word not in files]
    program = {path + mark: text for path in own for mark, text in (("", BINARY), (MARK, str(Attributes(0o755))))}
    return program | files


def environment_of(worker: Worker, process: Any, pid: int) -> dict[str, str]:
    """Return the environment of the process that `process` sees as `pid`, or nothing if it is not visible."""
    if worker.pod.spec.hostPID:
        theirs = numbered(worker.kubelet, pid)
        return dict(theirs.env) if theirs is not None else {}
    return next((dict(each.env) for number, _, each in _numbered(worker, process) if number == pid), {})


def behind(worker: Worker, process: Any, pid: int) -> tuple[Container, int] | None:
    """Return the container of the process visible as `pid`, and its PID within that container; None if unknown."""
    rows = [] if worker.pod.spec.hostPID else _numbered(worker, process)
    theirs = next((each for number, _, each in rows if number == pid), None)
    if theirs is None:
        return None
    place = [number for number, _, each in rows if each is theirs].index(pid)
    container = next((each for each in worker.containers if each.process is theirs), None)
    return None if container is None else (container, int(str(theirs.titles()[place][0])))


def _numbered(worker: Worker, process: Any) -> list[tuple[int, object, Any]]:
    """Return the PID, title and process of everything that runs in the containers visible to a process."""
    own = next((each for each in worker.containers if each.process is process), None)
    target = getattr(own.spec, "targetContainerName", None) if own is not None and own.kind == EPHEMERAL else None
    if worker.pod.spec.shareProcessNamespace:
        containers, start = [each for each in worker.containers if each.state == RUNNING], STEP
    elif target:
        containers, start = [each for each in worker.containers if each.name == target or each is own], 1
    else:
        return [(int(str(pid)), title, process) for pid, title in process.titles()]
    found: list[tuple[int, object, Any]] = []
    for theirs in (each.process for each in containers if each.process is not None):
        first = start if not found else found[-1][0] + STEP
        found.extend((first + index, title, theirs) for index, (_, title) in enumerate(theirs.titles()))
    return [(number + theirs.renewal(title), title, theirs) for number, title, theirs in found]
