"""Incoming requests of a Pod: which container answers, and the effects of its answer."""

from __future__ import annotations

from typing import Any

from k8slab.kubelet.parts import Worker
from k8slab.kubelet.pod.container import RUNNING, Container
from k8slab.kubelet.pod.stopping import KILLED
from k8slab.kubelet.processes.cpu_shares import service_time
from k8slab.kubelet.processes.listeners import hears
from k8slab.kubelet.volumes.writes import write_file
from k8slab.runtime.exchange import OTHER, REFUSED, Answer, HTTPRequest
from k8slab.sim.clock import MILLISECOND

DRAIN = 100 * MILLISECOND
"""A server closes its ports this long before it exits on SIGTERM. For most images that is the moment of the signal."""


def _is_draining(container: Container, now: int) -> bool:
    """Tell whether a terminating server only finishes its open requests, and refuses new connections."""
    ending = container.ending
    return container.stopping and ending is not None and ending.code != KILLED and now >= ending.at - DRAIN


class Callers:
    """Leads requests to the containers that listen."""

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self._written: list[tuple[Container, Answer]] = []

    def listener(self, port: int) -> Any:
        """The container that listens on a port; a stand-in that listens on all comes after those that name it."""
        now = self.worker.clock.now
        accepting = (each for each in self.worker.containers if each.state == RUNNING and not _is_draining(each, now))
        found = (each for each in accepting if each.process.listens(port, now))
        first = next(found, None)
        if first is not None and first.process.program.stand_in and first.process.program.ports is None:
            return next((each for each in found if port in each.process.bound(now)), first)
        return first

    def answer(self, port: int, path: str) -> tuple[int, str]:
        """A look at a path of whoever listens on the port: status and body; it leaves no trace."""
        now, container = self.worker.clock.now, self.listener(port)
        if container is None:
            return REFUSED, ""
        answer = container.process.exchange(HTTPRequest(path, port=port, tls=container.process.program.tls), now, False)
        return (-1 if answer.status == OTHER else answer.status), answer.body

    def exchange(self, request: HTTPRequest) -> Answer:
        """A request of another program; what it changes is seen by all that share its files."""
        now, container = self.worker.clock.now, self.listener(request.port)
        if container is None or not hears(container, request.port, request.client):
            return Answer(REFUSED)
        answer: Answer = container.process.exchange(request, now, not request.unheard)
        answer = answer._replace(took=answer.took + service_time(container))
        if request.unheard:
            return answer
        container.demand.add(now, 1)
        self.answered(container, answer)
        return answer

    def answered(self, container: Container, answer: Answer) -> None:
        """Keep what a server wrote while it answered."""
        for path, text in answer.files:
            container.process.touch(path, text, self.worker.clock.now)
        if answer.files or answer.exits is not None:
            # Whoever asks is in the midst of its story: what others make of this can wait for a moment.
            if not self._written:
                self.worker.later(1, self._spread)
            self._written.append((container, answer))

    def _spread(self) -> None:
        """Let all that share its files see what servers wrote at one moment, and see whether they have ended."""
        answers, self._written = self._written, []
        last = {(each.name, path): (each, text) for each, answer in answers for path, text in answer.files}
        for (_, path), (container, text) in last.items():
            write_file(self.worker, container, path, text)
        for container, answer in answers:
            if answer.exits is not None and container.state == RUNNING:
                self.worker.watch_end(container)
