"""Continuous load between programs: load generators and the Services that they call.

Loops such as `while sleep 0.01; do wget -q -O- http://php-apache; done` are not run iteration by iteration. Their
request rate (`shell/loop_analysis.py`), their targets and the cost per request are known.
"""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet import Kubelet
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.processes.cpu_shares import ceiling


class Loads:
    """Requests per second between the programs of a cluster.

    Args:
        kubelets: by node.

    Attributes:
        senders: additional clients. Their `shares` method returns requests per second by container ID.
    """

    def __init__(self, kubelets: dict[str, Kubelet]) -> None:
        self.kubelets = kubelets
        self.senders: Any = None

    def at(self, now: int) -> dict[str, float]:
        """Return the incoming requests per second, by container ID."""
        found: dict[str, float] = self.senders.shares() if self.senders is not None else {}
        for kubelet in self.kubelets.values():
            for identity in list(kubelet.senders):
                worker, container = kubelet.senders[identity]
                # The requests of an individually simulated loop are counted by the server that answers them.
                goes_on = container.state == RUNNING and container.id == identity and not container.stopping
                if goes_on and not container.process.followed:
                    self._add(found, worker, container)
        return found

    def _add(self, found: dict[str, float], worker: Any, container: Any) -> None:
        world = worker.kubelet.world
        for (host, port, _), rate in container.process.sends().items():
            there = [self._listener(address, target) for address, target in world.targets(worker, host, port)]
            answering = [each for each in there if each is not None]
            for one in answering:
                program = one.process.program
                share = paced(rate, program.latency + program.cpu_per_request) / len(answering)
                found[one.id] = min(found.get(one.id, 0.0) + share, ceiling(one))

    def _listener(self, address: str, port: int) -> Any:
        """Return the container that listens at an IP address and port, or None."""
        for kubelet in self.kubelets.values():
            answering = (worker.listener(port) for worker in kubelet.cni.at(address) if hasattr(worker, "listener"))
            return next((container for container in answering if container is not None), None)
        return None


def paced(rate: float, latency: int) -> float:
    """Return the request rate of a loop that waits for each response.

    >>> paced(50.0, 20_000)
    25.0
    """
    return rate / (1 + rate * latency / SECOND)
