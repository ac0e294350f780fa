"""The ports of a Pod, as `kubectl port-forward` reaches them."""

from __future__ import annotations

from typing import Any

from k8slab.kubelet.parts import Worker
from k8slab.kubelet.pod.container import RUNNING
from k8slab.runtime.exchange import REFUSED, Answer, HTTPRequest
from k8slab.runtime.http_wire import headers_of


class Forward:
    """The ports of a Pod, as a client that forwards them reaches them.

    Attributes:
        inlet: bound method `(forward, request)` through which the client's requests come; who opens it sets it.
    """

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.inlet: Any = None

    @property
    def alive(self) -> bool:
        """Whether the Pod still has its sandbox."""
        return self.worker.sandbox.ready

    def connect(self, port: int) -> str:
        """ "" where something listens on the port, else what containerd says."""
        worker = self.worker
        now = worker.clock.now
        if self.alive and any(c.state == RUNNING and c.process.listens(port, now) for c in worker.containers):
            return ""
        identity = worker.uid.replace("-", "")
        sandbox = (identity * 2)[:64]
        refused = "connect: connection refused"
        return (
            f"error forwarding port {port} to pod {sandbox}, uid : failed to execute portforward in network namespace "
            f'"/var/run/netns/cni-{worker.uid}": failed to connect to localhost:{port} inside namespace "{sandbox}", '
            f"IPv4: dial tcp4 127.0.0.1:{port}: {refused} IPv6 dial tcp6: address localhost: no suitable address found "
        )

    def request(self, port: int, path: str) -> tuple[int, str]:
        """A look at a path: status (0: refused, -1: it speaks no HTTP) and body; it leaves no trace."""
        return self.worker.answer(port, path) if self.alive else (0, "")

    def pass_on(self, request: HTTPRequest) -> Answer:
        """What the client asks; the program hears it as it does any other request."""
        answer: Answer = self.inlet(self, request)
        return answer

    def exchange(self, request: HTTPRequest) -> Answer:
        """What listens on the port answers."""
        if not self.alive:
            return Answer(REFUSED)
        answer: Answer = self.worker.exchange(request)
        return answer._replace(headers=headers_of(answer, self.worker.clock.unix_us)) if answer.status > 0 else answer
