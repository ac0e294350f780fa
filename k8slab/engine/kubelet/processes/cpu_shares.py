"""CPU allocation on a node: limits as CFS quota, requests as shares.

A container is throttled at its limit, and a Pod's containers together at the Pod's own limit.
Under contention, CPU is divided in proportion to shares: 1024 per requested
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
    from k8slab.engine.kubelet.interfaces import Host, Worker
    from k8slab.kube.api import core_v1 as core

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
    workers = kubelet.workers.values()
    running = [(w, c) for w in workers for c in w.containers if c.state == RUNNING and c.started_at <= now]
    wanted = [wish(c, now, loads.get(c.id, 0.0)) for _, c in running]
    wants = within_limits(running, wanted)
    got = shared(wants, quantity.milli(kubelet.node.cpu) - SYSTEM_CPU)
    found = {}
    for index, (_, container) in enumerate(running):
        # A container that shares its Pod's limit is throttled at its part of that limit.
        allowed = wants[index].millicores
        found[container.id] = Got(
            got[index], wanted[index], allowed if allowed < wanted[index] else limit_of(container)
        )
    return found


def within_limits(running: Sequence[tuple[Worker, Container]], demands: Sequence[int]) -> list[Want]:
    """Return the CPU demand of each container, cut to its own limit and to its part of its Pod's limit."""
    wants: list[Want] = []
    pods: dict[str, list[int]] = {}
    for (worker, container), demand in zip(running, demands, strict=True):
        if container.pod_resources is not None:
            pods.setdefault(worker.uid, []).append(len(wants))
        wants.append(Want(min(demand, limit_of(container) or demand), shares_of(container)))
    for members in pods.values():
        own = _within_pod([wants[index] for index in members], running[members[0]][1].pod_resources)
        for index, want in zip(members, own, strict=True):
            wants[index] = want
    return wants


def _within_pod(wants: list[Want], resources: core.ResourceRequirements | None) -> list[Want]:
    """Divide a Pod's own CPU limit among its containers, and the shares that only the Pod's own request gives."""
    limit = quantity.milli(((resources and resources.limits) or {}).get("cpu") or 0)
    allowed = shared(wants, limit) if limit else [want.millicores for want in wants]
    spare = max(0, _shares(resources) - sum(want.shares for want in wants)) // len(wants)
    return [Want(millicores, want.shares + spare) for millicores, want in zip(allowed, wants, strict=True)]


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
    return _shares(container.actual)


def _shares(resources: core.ResourceRequirements | None) -> int:
    requests = (resources.requests if resources else None) or {}
    return max(LEAST_SHARES, quantity.milli(requests.get("cpu") or 0) * SHARES_PER_CORE // 1000)


def system_memory(capacity: int) -> int:
    """Return the bytes of memory that a node's system processes use, which is less on small nodes."""
    return min(SYSTEM_MEMORY, capacity // 20)
