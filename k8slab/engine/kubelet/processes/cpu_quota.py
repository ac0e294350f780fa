"""CPU throttling of one thread under a limit below one core (the kernel's Documentation/scheduler/sched-bwc.rst).

A container runs at full speed until it has used the quota of the current period, and then pauses until the next period.
The resulting response times have no closed form, so they are measured once on a fixed sample of arrivals, and cached.
"""

from __future__ import annotations

from functools import cache, lru_cache
from hashlib import sha256
from math import log
from typing import NamedTuple

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.response_time import QUANTILES

CFS_PERIOD = 100 * MILLISECOND
CORE = 1000
"""One CPU, in millicores."""
STEPS, BUSIEST = 20, 0.9
"""Samples exist for utilizations in steps of 1 / STEPS. Above BUSIEST, a sample is too short to settle."""
REQUESTS = 4 * QUANTILES
ORDER = 433
"""Selects an order of the sample's arrivals whose waiting times are close to those of an M/D/1 queue."""


class Sample(NamedTuple):
    """The quantiles and the mean of the time to get a request's CPU time, and the throttled periods per request."""

    times: tuple[float, ...]
    mean: float
    pauses: float


def _run(now: int, used: int, cost: int, quota: int) -> tuple[int, int, int]:
    """Run a request in a period with ``used`` quota. Return its end, the quota used then, and the number of pauses."""
    left = CFS_PERIOD - now % CFS_PERIOD
    if cost <= quota - used and cost <= left:
        return now + cost, used + cost if cost < left else 0, 0
    periods, rest = divmod(cost - min(left, quota - used) - 1, quota)
    return now + left + periods * CFS_PERIOD + rest + 1, rest + 1, periods + (quota - used < left)


def idle_time(cost: int, limit: int) -> int:
    """Return the microseconds that an idle container needs for CPU work that arrives in the middle of a period.

    >>> idle_time(20_000, 200), idle_time(28_000, 200)
    (20000, 58000)
    """
    if not 0 < limit < CORE:
        return cost
    return _run(CFS_PERIOD // 2, 0, cost, limit * CFS_PERIOD // CORE)[0] - CFS_PERIOD // 2


@cache
def _gaps() -> list[float]:
    """Return the times between Poisson arrivals, with a mean of 1."""
    order = sorted(range(REQUESTS), key=lambda number: sha256(b"%d %d" % (ORDER, number)).digest())
    return [-log((number + 0.5) / REQUESTS) for number in order]


@lru_cache(maxsize=256)
def _sample(cost: int, limit: int, step: int) -> Sample:
    quota, interval = limit * CFS_PERIOD // CORE, cost * CORE / limit * STEPS / (step or 0.001)
    times = []
    arrival = now = used = pauses = 0
    for gap in _gaps():
        arrival += round(gap * interval)
        if arrival > now:
            now, used = arrival, used if arrival // CFS_PERIOD == now // CFS_PERIOD else 0
        now, used, paused = _run(now, used, cost, quota)
        times.append(now - arrival)
        pauses += paused
    stride = REQUESTS // QUANTILES
    return Sample(tuple(sorted(times)[stride // 2 :: stride]), sum(times) / REQUESTS, pauses / REQUESTS)


@lru_cache(maxsize=256)
def throttling(cost: int, limit: int, percent: int) -> Sample:
    """Return the throttling of requests of ``cost`` microseconds that use a percentage of a limit in millicores."""
    step, rest = divmod(percent * STEPS, 100)
    low, part = _sample(cost, limit, step), rest / 100
    if not rest:
        return low
    high = _sample(cost, limit, step + 1)
    times = tuple(one + (other - one) * part for one, other in zip(low.times, high.times, strict=True))
    return Sample(times, low.mean + (high.mean - low.mean) * part, low.pauses + (high.pauses - low.pauses) * part)
