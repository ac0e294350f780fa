"""Restart rules whose action is RestartAllContainers (KEP-5532, on by default since v1.36).

When such a rule matches a container's exit, all containers of the Pod are stopped. The Pod then starts again from its
init containers, in the same sandbox, with the same IP address and volumes.
"""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.engine.kubelet import rules
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import APP, EPHEMERAL, EXITED, RUNNING, WAITING, Container

ACTION, CONDITION = "RestartAllContainers", "AllContainersRestarting"
REASON, MESSAGE = "ContainerExited", "Container {} exited with code {}, restarting all containers"


class Restarted(Worker, Protocol):
    """A Pod worker that can restart all its containers."""

    starter: Any


class WholeRestart:
    """The restart of all containers of a Pod.

    Attributes:
        why: the condition's message during a restart, otherwise empty.
        stopping: true while containers are still being stopped.
    """

    __slots__ = ("stopping", "why", "worker")

    def __init__(self, worker: Restarted) -> None:
        self.worker = worker
        self.why = ""
        self.stopping = False

    def conditions(self) -> tuple[tuple[str, bool, str, str], ...]:
        """Return the AllContainersRestarting condition during a restart."""
        return ((CONDITION, True, REASON, self.why),) if self.why else ()

    def exited(self, container: Container) -> None:
        """Start a full restart if one of the exited container's rules asks for it."""
        if self.stopping or not asks_for_all(container):
            return
        worker = self.worker
        self.why = MESSAGE.format(container.name, container.exit_code)
        self.stopping = True
        worker.starter.abandon()
        because = worker.decide(rules.STOP_ALL, container, code=container.exit_code)
        for other in worker.containers:
            if other.state == RUNNING and other.kind != EPHEMERAL:
                worker.event("Normal", "Killing", f"Stopping container {other.name}", other)
                worker.stopper.stop(other, worker.grace(), because)

    def advance(self) -> None:
        """Advance the restart during a sync: start again once all containers have stopped, and finish once all run."""
        own = [c for c in self.worker.containers if c.kind != EPHEMERAL]
        if self.stopping and not any(c.state == RUNNING for c in own):
            self.stopping = False
            self.worker.initialised = False
            for container in own:
                if container.state == EXITED:
                    container.previous = container.terminated(self.worker.kubelet.time_text)
                    container.state = WAITING
                    container.trouble = None
        elif self.why and not self.stopping and all(c.state == RUNNING for c in own if c.kind == APP):
            self.why = ""


def asks_for_all(container: Container) -> bool:
    """Return whether the rule that matches the container's exit code is RestartAllContainers."""
    for rule in container.spec.restartPolicyRules or ():
        codes = rule.exitCodes
        if codes is not None and (container.exit_code in (codes.values or ())) == (codes.operator == "In"):
            return rule.action == ACTION
    return False
