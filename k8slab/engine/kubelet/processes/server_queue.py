"""The model of a busy server: the response time of a container, as a function of its load.

`lab.traffic`, probes, single requests, CPU metrics and cpu.stat all read this model. The manual states its formulas
and limits.
"""

from __future__ import annotations

from math import inf, isclose, sqrt
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.kubelet.processes.cpu_quota import BUSIEST, CFS_PERIOD, CORE, idle_time, throttling
from k8slab.engine.kubelet.processes.cpu_shares import ceiling, limit_of
from k8slab.engine.kubelet.processes.erlang import steady_state
from k8slab.programs.runtime.response_time import TRIP, ResponseTime, Wait

ROOMY = 3
"""The `Wait.decay` above which a backlog is so rarely full that it does not shape the waiting times."""
HEAD_START = 0.8
"""The part of one pause by which a busy container is ahead of an evenly slow CPU, fitted to a simulation."""
SLOW = 500 * MILLISECOND
"""The response time from which probes run at every period, because they may time out."""


class ServerQueue:
    """The load on one run of a container. `step` updates it once a second.

    Attributes:
        offered: the requests per second that arrive, including retries.
        patience: the longest timeout of the clients, in microseconds.
        node_rate: the requests per second that the container's share of a saturated node allows.
        length: in a server with a backlog, the mean number of requests that a new one waits for.
        delay: the microseconds that queueing adds to a single request, such as a probe.
        used: the CPU time spent on requests, in microseconds.
        throttled: the number of CFS periods in which requests exhausted the CPU limit.
    """

    def __init__(self, container: Any, now: int) -> None:
        self.container, self._at = container, now
        self.offered = self.length = self.used = self.throttled = 0.0
        self.patience = self.delay = 0
        self.node_rate = inf
        self._measure()

    def _measure(self) -> None:
        """Read the program's costs and the CPU limit, which a resize can change."""
        program = self.container.process.program
        self._backlog, self._cost, self._limit = program.backlog, program.cpu_per_request, limit_of(self.container)
        self._latency, self._idle = program.latency, idle_time(self._cost, self._limit)
        self._service = TRIP + self._latency + self._idle
        self._capacity = program.capacity or inf
        self._has_quota = bool(self._cost) and 0 < self._limit < CORE
        self._ceiling = ceiling(self.container)

    @property
    def rate(self) -> float:
        """The most requests per second that the server can complete."""
        return min(self._ceiling, self.node_rate)

    @property
    def is_limited(self) -> bool:
        """Whether the CPU limit is what bounds `rate`."""
        return bool(self._limit and self._cost) and isclose(self.rate * self._cost, self._limit * 1000)

    @property
    def is_slow(self) -> bool:
        """Whether the load makes responses so slow that a probe may time out."""
        return self.delay > 0 and self.single >= SLOW

    @property
    def single(self) -> int:
        """The response time of a single request under the load, in microseconds; 0 if it does not have to wait."""
        return self._service + self.delay if self.delay else 0

    def _workers(self) -> tuple[float, float]:
        """Return the number of workers at the bottleneck, and the variation of their service times."""
        if self.rate == self._capacity:
            return max(1.0, self.rate * (self._latency + self._cost) / SECOND), 1.0
        # One core serves a constant CPU time (M/D/1). The variation grows gradually to that of M/M/c, so that a higher
        # limit is never slower.
        cores = max(1.0, self.rate * self._cost / SECOND)
        return cores, min(1.0, cores / 2)

    def _steady(self, offered: float) -> tuple[Wait, float, float]:
        """Return the waiting time, the accepted fraction and the `length` at which a constant load settles."""
        if self.rate == inf:
            return Wait(), 1.0, 0.0
        workers, variation = self._workers()
        wait, served = steady_state(offered, self.rate, workers, self._backlog, variation)
        return wait, served, wait.mean * self.rate / SECOND

    def response(self, offered: float, patience: int) -> ResponseTime:
        """Return the distribution of response times at a request rate, for clients with this timeout."""
        rate = self.rate
        if self._backlog:
            wait, served, settled = self._steady(offered)
            if self.length < settled:
                # The queue is still filling, so it loses only what does not fit in within the next second.
                wait = self._filling(wait, offered, self.length / settled)
                served = max(served, min(1.0, (rate + settled - self.length) / offered))
            found, left = self._with_cpu(wait, offered * served), max(0.0, self.length - settled) * SECOND / rate
            return found._replace(backlog=left, mean=found.mean + left, served=served)
        served = rate / offered if offered > rate else 1.0
        if self._service > patience:
            return ResponseTime(0, (self._service,), mean=self._service, served=served)
        # The server drops abandoned requests, so no response takes longer than the timeout.
        if offered >= rate:
            return ResponseTime(patience, mean=patience, longest=patience, served=served)
        found = self._with_cpu(self._steady(offered)[0], offered)
        return found._replace(mean=min(found.mean, patience), longest=patience)

    def _filling(self, settled: Wait, offered: float, part: float) -> Wait:
        """Return the waiting time in a queue that has reached a part of its settled length."""
        # The length is a random walk, which varies less in relation to its mean the faster it drifts upwards. This
        # decay gives about its variance, until the end of the backlog takes over.
        drift = self.length * max(0.0, 1 - self.rate / offered) / (2 * self._workers()[1])
        free = max(settled.decay, 2 - 1.6 * sqrt(drift))
        return Wait(settled.chance, settled.mean * part, free + (settled.decay - free) * part**4)

    def _with_cpu(self, wait: Wait, accepted: float) -> ResponseTime:
        """Return the response times of requests that wait for a worker and for the CPU quota."""
        latency, cost, limit = TRIP + self._latency, self._cost, self._limit
        if not self._has_quota:
            return ResponseTime(latency, (cost,), wait, cost, mean=latency + cost + wait.mean)
        turn, work = cost * CORE / limit, float(self._idle)
        use = min(accepted * turn / SECOND, BUSIEST)
        if self.is_limited and self.rate < self._capacity:
            if wait.chance < BUSIEST + 0.005 and wait.decay > ROOMY:
                # The sample includes the queue. Take the utilization at which an M/D/1 queue is as long as this one.
                use, wait = min(wait.mean / (wait.mean + turn / 2), BUSIEST), Wait()
            else:
                # A busy container works like a slower CPU, except that it uses each quota at the start of the period.
                use, work = 0.0, turn - CFS_PERIOD * (1 - limit / CORE) * HEAD_START
        cpu = throttling(cost, limit, round(100 * use))
        return ResponseTime(latency, cpu.times, wait, work, mean=latency + max(cpu.mean, wait.mean + work))

    def throughput(self, offered: float) -> float:
        """Return the requests per second that the server works on, including abandoned ones."""
        if self._backlog:
            _, served, settled = self._steady(offered)
            offered = offered * served + max(0.0, self.length - settled)
        return min(offered, self.rate)

    def step(self, now: int, offered: float, patience: int, node_rate: float) -> None:
        """Account for the time since the last step, and set the load from now on."""
        self._advance((now - self._at) / SECOND)
        self._measure()
        was_slow = self.is_slow
        self._at, self.offered, self.patience, self.node_rate = now, offered, patience, node_rate
        response = self.response(offered, patience or SECOND)
        # A single request has the typical outcome: it outlasts the clients' timeout if most requests do.
        waits = response.served < 0.5 and not self._backlog
        self.delay = patience if waits else max(0, round(response.mean) - self._service)
        if self.is_slow or offered > self.rate:
            self.container.busy_at = now
        if self.is_slow and not was_slow:
            self.container.probe_again()

    def keep_up(self, now: int) -> bool:
        """Return whether the load is so light that its response times stay the same, and then account for its work."""
        is_light = 0 < self.offered < self.rate and self.node_rate == inf and not self._backlog and not self.is_slow
        if is_light:
            self._advance((now - self._at) / SECOND)
            self._at = now
        return is_light

    def _advance(self, seconds: float) -> None:
        rate, completed = self.rate, self.throughput(self.offered)
        self.used += completed * self._cost * seconds
        if self._limit and self._cost and completed:
            self.throttled += self._throttled_fraction(completed) * seconds * SECOND / CFS_PERIOD
        if not self._backlog:
            return
        _, served, settled = self._steady(self.offered)
        if rate == inf:
            self.length = 0.0
        elif self.length >= settled:
            self.length = max(settled, self.length - (rate - self.offered * served) * seconds)
        else:
            # An implicit Euler step of dN/dt = offered - rate * N / (variation + N), which is stable for any step size.
            arrived, variation = self.length + self.offered * seconds, self._workers()[1]
            linear = variation + rate * seconds - arrived
            self.length = min((sqrt(linear * linear + 4 * variation * arrived) - linear) / 2, settled)

    def _throttled_fraction(self, completed: float) -> float:
        """Return the fraction of CFS periods that are throttled while the server completes requests at this rate."""
        per_period = self._limit * CFS_PERIOD / CORE / self._cost
        use = min(1.0, completed * CFS_PERIOD / SECOND / per_period)
        if not self._has_quota:
            # A period is throttled if more requests are present than its quota can serve, which is geometric.
            return float(use ** max(1.0, per_period))
        sampled = min(use, BUSIEST)
        fraction = throttling(self._cost, self._limit, round(100 * sampled)).pauses * sampled * per_period
        return float(fraction + (1 - fraction) * (use - sampled) / (1 - BUSIEST))

    def clear(self) -> None:
        """Reset the queue to idle, and keep the counters."""
        self.length, self.delay, self.node_rate = 0.0, 0, inf


def queue_of(container: Any, now: int) -> ServerQueue:
    """Return the queue of a container's current run, and create it at the first load."""
    if container.queue is None:
        container.queue = ServerQueue(container, now)
    found: ServerQueue = container.queue
    return found
