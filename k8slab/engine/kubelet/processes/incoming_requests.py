"""Dispatch of a Pod's incoming requests to its containers, and the side effects of their responses."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.pod.stopping import KILLED
from k8slab.engine.kubelet.processes.cpu_shares import service_time
from k8slab.engine.kubelet.processes.listeners import hears
from k8slab.engine.kubelet.volumes.writes import write_file
from k8slab.programs.runtime.exchange import OTHER, REFUSED, TWO, Answer, Connection, HTTPRequest

DRAIN = 100 * MILLISECOND
"""A server closes its ports this long before it exits on SIGTERM. For most images that is the moment of the signal."""


def _is_draining(container: Container, now: int) -> bool:
    """Return whether a terminating server refuses new connections while it finishes its open requests."""
    ending = container.ending
    return container.stopping and ending is not None and ending.code != KILLED and now >= ending.at - DRAIN


def _on_connection(answer: Answer, connection: Connection, container: Container) -> Answer:
    """Add a kept-alive connection to a response, and announce its end if it has reached the server's limit."""
    setting = container.process.env.get(container.process.program.max_requests_env, "")
    limit, headers = int(setting) if re.fullmatch("[0-9]{1,18}", setting) else answer.max_requests, answer.headers
    if 0 < limit <= connection.requests and not answer.header(TWO):
        headers = (*(each for each in headers if each[0] != "Connection"), ("Connection", "close"))
    return answer._replace(headers=headers, max_requests=limit, connection=connection)


class Callers:
    """Dispatcher of a Pod's incoming requests to the container that listens on the port."""

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self._written: list[tuple[Container, Answer]] = []

    def listener(self, port: int) -> Any:
        """Return the container that listens on a port, or None.

        A stand-in that listens on all ports is the last choice.
        """
        now = self.worker.clock.now
        accepting = (each for each in self.worker.containers if each.state == RUNNING and not _is_draining(each, now))
        found = (each for each in accepting if each.process.listens(port, now))
        first = next(found, None)
        if first is not None and first.process.program.stand_in and first.process.program.ports is None:
            return next((each for each in found if port in each.process.bound(now)), first)
        return first

    def answer(self, port: int, path: str) -> tuple[int, str]:
        """Fetch a path from the container on a port without side effects, and return the status and body."""
        now, container = self.worker.clock.now, self.listener(port)
        if container is None:
            return REFUSED, ""
        answer = container.process.exchange(HTTPRequest(path, port=port, tls=container.process.program.tls), now, False)
        return (-1 if answer.status == OTHER else answer.status), answer.body

    def exchange(self, request: HTTPRequest) -> Answer:
        """Serve a request from another application. Its file changes are visible to all containers that share them."""
        now, container = self.worker.clock.now, self.listener(request.port)
        if container is None or not hears(container, request.port, request.client):
            return Answer(REFUSED)
        answer: Answer = container.process.exchange(request, now, not request.unheard)
        waited = container.queue.delay if container.queue is not None else 0
        answer = answer._replace(took=answer.took + service_time(container) + waited)
        if request.connection is not None and not request.hops and answer.status > 0:
            carried = request.connection.requests + 1
            connection = Connection(self.worker.ip, request.port, request.client, container.id, carried)
            answer = _on_connection(answer, connection._replace(client_port=request.client_port), container)
        if request.unheard:
            return answer
        # nginx forwards a load's sample as an ordinary request, whose CPU time the backend's queue already counts.
        if not (request.hops and getattr(self.worker.kubelet.cni, "forwarded", None)):
            container.demand.add(now, 1)
            self.worker.kubelet.usage_changes += 1
        self.answered(container, answer)
        return answer

    def answered(self, container: Container, answer: Answer) -> None:
        """Store the files that a server wrote while handling a request."""
        for path, text in answer.files:
            container.process.touch(path, text, self.worker.clock.now)
        if answer.files or answer.exits is not None:
            # The caller's script is still running, so propagate the effects to other containers a moment later.
            if not self._written:
                self.worker.later(1, self._spread)
            self._written.append((container, answer))

    def _spread(self) -> None:
        """Propagate the servers' recent writes to the other containers, and handle servers that exited."""
        answers, self._written = self._written, []
        last = {(each.name, path): (each, text) for each, answer in answers for path, text in answer.files}
        for (_, path), (container, text) in last.items():
            write_file(self.worker, container, path, text)
        for container, answer in answers:
            if answer.exits is not None and container.state == RUNNING:
                self.worker.watch_end(container)
