"""CPU allocation on a node: limits as CFS quota, requests as shares.

A container is throttled at its limit. Under contention, CPU is divided in proportion to shares: 1024 per requested
core, and 2 without a request (MilliCPUToShares in cm/helpers_linux.go).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.kube.api import quantity

with lazy_imports(globals()):
    from k8slab.engine.kubelet.processes.cpu_quota import idle_time

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Host

SYSTEM_CPU = 45
"""Millicores that kubelet, runtime and operating system use."""
SYSTEM_MEMORY = 300 * 2**20
LEAST_SHARES, SHARES_PER_CORE = 2, 1024


class Want(NamedTuple):
    """A container's CPU demand in millicores, and its shares."""

    millicores: int
    shares: int


class Got(NamedTuple):
    """A container's CPU usage, demand and limit (0 for none), in millicores."""

    millicores: int
    wanted: int
    limit: int

    @property
    def throttled(self) -> bool:
        """Whether the container's demand exceeds its CPU limit."""
        return bool(self.limit) and self.wanted > self.limit


def shared(wants: Sequence[Want], capacity: int) -> list[int]:
    """Allocate CPU: satisfy each demand if capacity allows, and otherwise divide it in proportion to shares.

    >>> shared([Want(900, 1024), Want(900, 512), Want(100, 2)], 1500)
    [900, 597, 2]
    """
    got = [0] * len(wants)
    open_, left = list(range(len(wants))), capacity
    while open_ and left > 0:
        weight = sum(wants[i].shares for i in open_)
        content = [i for i in open_ if wants[i].millicores * weight <= left * wants[i].shares]
        if not content:
            for i in open_:
                got[i] = left * wants[i].shares // weight
            return got
        for i in content:
            got[i] = wants[i].millicores
            left -= got[i]
        open_ = [i for i in open_ if i not in content]
    return got


def processors(kubelet: Host, now: int, loads: Mapping[str, float]) -> dict[str, Got]:
    """Return the CPU usage of each running container on a node, by container ID.

    Args:
        kubelet: the node's kubelet.
        now: lab time.
        loads: the incoming requests per second, by container ID.
    """
    running = [c for w in kubelet.workers.values() for c in w.containers if c.state == RUNNING and c.started_at <= now]
    wanted = [wish(c, now, loads.get(c.id, 0.0)) for c in running]
    limits = [limit_of(c) for c in running]
    wants = [
        Want(min(most, limit) if limit else most, shares_of(c))
        for c, most, limit in zip(running, wanted, limits, strict=True)
    ]
    got = shared(wants, quantity.milli(kubelet.node.cpu) - SYSTEM_CPU)
    return {c.id: Got(got[i], wanted[i], limits[i]) for i, c in enumerate(running)}


def wish(container: Any, now: int, load: float) -> int:
    """Return a container's unconstrained CPU demand in millicores."""
    process = container.process
    return process.cpu(now) + round((load + container.demand.rate(now)) * process.program.cpu_per_request / 1000)


def limit_of(container: Container) -> int:
    """Return a container's CPU limit in millicores, or 0 if it has none."""
    return quantity.milli(container.limit("cpu") or 0)


def ceiling(container: Any) -> float:
    """Return the most requests per second that a container can serve, given its capacity and CPU limit."""
    program, limit = container.process.program, limit_of(container)
    cost = program.cpu_per_request / 1000
    most = limit / cost if limit and cost else float("inf")
    return min(most, program.capacity or float("inf"))


def service_time(container: Any) -> int:
    """Return the microseconds that a CPU-intensive request takes, or 0 for a program with cheap requests."""
    program, limit = container.process.program, limit_of(container)
    if program.cpu_per_request <= MILLISECOND:
        return 0
    return int(program.latency + idle_time(program.cpu_per_request, limit))


def shares_of(container: Container) -> int:
    """Return a container's CPU shares."""
    resources = container.actual
    requests = (resources.requests if resources else None) or {}
    return max(LEAST_SHARES, quantity.milli(requests.get("cpu") or 0) * SHARES_PER_CORE // 1000)


def system_memory(capacity: int) -> int:
    """Return the bytes of memory that a node's system processes use, which is less on small nodes."""
    return min(SYSTEM_MEMORY, capacity // 20)
