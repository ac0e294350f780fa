"""A server's queue, compared with queueing theory and with a simulation of the kernel's CPU quota."""

import random
from collections import deque
from itertools import pairwise
from math import inf
from statistics import fmean, quantiles
from types import SimpleNamespace

import pytest
from pytest import approx

from k8slab import Program
from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.processes.server_queue import ServerQueue
from k8slab.programs.runtime.response_time import QUANTILES, TRIP

HOUR = 3600 * SECOND


def settled(rps, limit=0, **fields):
    """Return a queue after an hour of load, its response times in ms, and the fraction of requests that it loses."""
    process = SimpleNamespace(program=Program(**{"latency": 0, "cpu_per_request": 0} | fields))
    limits = {"cpu": f"{limit}m"}
    queue = ServerQueue(SimpleNamespace(process=process, limit=limits.get, probe_again=int), 0)
    for now in (0, HOUR):
        queue.step(now, rps, HOUR, inf)
    response = queue.response(rps, HOUR)
    return queue, [(response.at(rank) - TRIP) / 1000 for rank in range(QUANTILES)], 1 - response.served


def kernel(cost, limit, rps, periods=6000):
    """Run one thread in steps of 1 ms. Return the response times, and the fraction of throttled periods."""
    draw, waiting, times = random.Random(1), deque(), []
    arrival = done = throttled = 0
    for period in range(periods):
        quota = limit // 10
        for now in range(100 * period, 100 * period + 100):
            while arrival <= now:
                waiting.append(now)
                arrival += draw.expovariate(rps / 1000)
            if waiting and quota:
                quota, done = quota - 1, (done + 1) % cost
                if not done:
                    times.append(now + 1 - waiting.popleft())
        throttled += bool(waiting) and not quota
    return times, throttled / periods


@pytest.mark.parametrize(
    ("cost", "limit", "rps"), [(10, 200, 1), (20, 200, 4), (28, 200, 4), (5, 500, 80), (28, 600, 13), (60, 250, 1)]
)
def test_a_cpu_limit_pauses_a_container_only_after_its_quota(cost, limit, rps):
    expected, throttled = kernel(cost, limit, rps)
    for backlog in (0, 50):
        queue, times, _ = settled(rps, limit, cpu_per_request=f"{cost}ms", backlog=backlog)
        assert fmean(times) == approx(fmean(expected), rel=0.15)
        assert quantiles(times, n=10)[4::4] == approx(quantiles(expected, n=10)[4::4], rel=0.2)
        assert queue.throttled / 36_000 == approx(throttled, abs=0.03)


def test_a_higher_limit_is_never_slower():
    limits = (820, 880, 900, 999, 1000, 1100, 1900, 2000, 2100, 0)
    means = [fmean(settled(16, limit, cpu_per_request="50ms")[1]) for limit in limits]
    assert all(higher < lower + 1 for lower, higher in pairwise(means))


@pytest.mark.parametrize("workers", [1, 2, 10, 200])
@pytest.mark.parametrize(("use", "backlog"), [(0.5, 0), (0.9, 0), (0.6, 1), (0.95, 5), (1, 5), (3, 50)])
def test_workers_and_a_backlog_follow_the_balance_equations(workers, use, backlog):
    states = [1.0]
    for present in range(1, workers + (backlog or 300) + 1):
        states.append(states[-1] * use * workers / min(present, workers))
    rps, full = 10 * use * workers, states[-1] / sum(states)
    mean = 1000 * fmean(range(len(states)), states) / (rps * (1 - full))  # Little's law
    servers = [{"latency": "100ms", "capacity": 10 * workers}, {"cpu_per_request": "100ms", "limit": 1000 * workers}]
    for server in servers[:workers]:
        _, times, lost = settled(rps, backlog=backlog, **server)
        assert fmean(times) == approx(mean, rel=0.01) and lost == approx(full, abs=0.001)


@pytest.mark.parametrize("rps", [0, 1e-4, 100_000])
@pytest.mark.parametrize("backlog", [0, 1, 1 << 20])
def test_extreme_servers_have_ordered_response_times(rps, backlog):
    for server in ({"capacity": 100_000, "latency": "10s"}, {"limit": 1, "cpu_per_request": "1s"}, {"limit": 100}):
        _, times, lost = settled(rps, backlog=backlog, **server)
        assert times == sorted(times) and times[-1] < inf and 0 <= lost <= 1
