"""Load from `ab`, `hey` and `wrk`, and its distribution over the target Pods."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.processes.cpu_shares import ceiling


def press(worker: Any, host: str, port: int, rate: float, span: int, count: float) -> float:
    """Record a load generator's requests on the containers that serve them.

    Args:
        worker: the load generator's Pod.
        host, port: the target.
        rate: the attempted requests per second.
        span: the maximum duration in microseconds.
        count: the maximum number of requests.

    Returns the number of requests served per second.
    """
    there = [each for each in worker.reached(host, port) if each is not None]
    if not there:
        return rate
    accepted = [min(rate / len(there), ceiling(each)) for each in there]
    total = min(count, sum(accepted) * span / SECOND)
    for each, share in zip(there, accepted, strict=True):
        each.demand.add(worker.clock.now, total * share / sum(accepted), int(total / sum(accepted) * SECOND))
    worker.kubelet.usage_changes += 1
    return sum(accepted)
