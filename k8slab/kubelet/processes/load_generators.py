"""Load from `ab`, `hey` and `wrk`: which Pods answer, and how many requests."""

from __future__ import annotations

from typing import Any

from k8slab.kubelet.processes.cpu_shares import ceiling
from k8slab.sim.clock import SECOND


def press(worker: Any, host: str, port: int, rate: float, span: int, count: float) -> float:
    """A program sends many requests: note them where they are answered.

    Args:
        worker: the Pod of the program.
        host, port: whom it asks.
        rate: requests a second that it would send.
        span: for how long at most (microseconds).
        count: how many at most.

    Returns how many requests a second are answered.
    """
    there = [each for each in worker.reached(host, port) if each is not None]
    if not there:
        return rate
    accepted = [min(rate / len(there), ceiling(each)) for each in there]
    total = min(count, sum(accepted) * span / SECOND)
    for each, share in zip(there, accepted, strict=True):
        each.demand.add(worker.clock.now, total * share / sum(accepted), int(total / sum(accepted) * SECOND))
    return sum(accepted)
