"""Signals between the processes of a Pod, and writes through /proc/PID/root."""

from __future__ import annotations

from typing import Any

from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import Container
from k8slab.engine.kubelet.processes.process_list import behind
from k8slab.engine.kubelet.volumes.writes import deliver, write_file
from k8slab.programs.runtime.signals import EVERYBODY, NAMES, PENDING
from k8slab.programs.runtime.titles import awaited, becomes, ends_waiting

ENDING = ("INT", "QUIT", "TERM", "KILL")
"""Signals that terminate a container's PID 1 if it handles them; the kernel drops those without a handler."""


def send(worker: Worker, sender: Any, pid: int, number: int) -> bool:
    """Send a signal to the process that `sender` sees as `pid`. Return False if no process of the Pod is affected."""
    found = behind(worker, sender, 1 if pid == EVERYBODY else pid)
    if found is None:
        return False
    if pid == EVERYBODY:
        if ends_waiting(found[0].process.script):
            worker.stopper.relieve(found[0])
        return True
    container, own = found
    process, name = container.process, NAMES.get(number, "")
    title = next((str(title) for each, title in process.titles() if each == own), "")
    if name == "HUP" and title.startswith("nginx: master"):
        code, said, _ = process.execute(["nginx", "-s", "reload"], worker.clock.now, hook=True)
        process.said.extend((worker.clock.now, line) for line in said.splitlines()[:1] if code)
        container.probe_again()
    elif own == 1 and name in process.trapped(worker.clock.now) and name != "TERM":
        deliver(worker, container, PENDING, name)
    elif own == 1 and name == "KILL":  # sent from a container that shares the PID namespace
        worker.stopper.bereave(container, number)
    elif name in ENDING or own != 1:
        return _end(worker, container, own, number, title)
    return True


def put(worker: Worker, sender: Any, pid: int, path: str, text: str | None) -> None:
    """Write another container's file through `/proc/PID/root`, after the writer's current step."""
    found = behind(worker, sender, pid)
    if found is not None and found[0].process is not sender:
        worker.later(0, write_file, worker, found[0], path, text)


def _end(worker: Worker, container: Container, pid: int, number: int, title: str) -> bool:
    process = container.process
    if daemon := process.daemons().get(pid):
        process.felled.add(daemon)
        container.probe_again()
    elif title and not becomes(process.script) and pid == awaited(process.script):
        worker.stopper.bereave(container, number)
    elif pid == 1 or "java" in title.split(" ")[0]:
        # The script that started a program exits with it.
        worker.stopper.strike(container)
    else:
        return False
    return True
