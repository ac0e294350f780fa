"""Once-a-second sampling of request loops that are too fast to simulate (`containers/response_samples.py`)."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.programs.containers.process import Process
from k8slab.programs.containers.response_samples import Samples
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest

MOST_TARGETS = 4


class Sampler:
    """Sampler for the request loops of one container, active while its process runs."""

    __slots__ = ("container", "process", "worker")

    def __init__(self, worker: Worker, container: Container) -> None:
        self.worker, self.container = worker, container
        self.process: Process = container.process
        self.process.samples = Samples()
        self.look()

    def look(self) -> None:
        """Send one request to each target, and repeat in a second."""
        if self.container.process is not self.process or self.container.state != RUNNING:
            return
        clock = self.worker.clock
        for host, port, path in list(self.process.sends())[:MOST_TARGETS]:
            request = HTTPRequest(path, host=host, port=port, tls=port == 443, unheard=1)
            answer = Answer(*self.worker.ask(queries.Exchange(host, port, request)))
            self.process.samples.take((host, port, path), clock.now, answer)
        clock.call_after(SECOND, self.look)
