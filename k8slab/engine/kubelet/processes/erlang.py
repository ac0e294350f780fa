"""The steady state of a queue with several workers: Erlang's formulas for M/M/c and M/M/c/K."""

from __future__ import annotations

from functools import lru_cache
from math import ceil, inf, log, sqrt

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.response_time import Wait


def _free_states(workers: float, use: float) -> float:
    """Return how much likelier it is that a worker is free than that all are busy and no request waits."""
    total, term = 0.0, 1.0
    # Further terms either vanish, or make waiting so unlikely that they do not matter.
    for idle in range(min(ceil(workers), 10 + int(8 * sqrt(workers)))):
        term *= (workers - idle) / (workers * use)
        total += term * min(1.0, workers - idle)
    return min(total, 1e100)


@lru_cache(maxsize=1024)
def steady_state(offered: float, rate: float, workers: float, backlog: int, variation: float) -> tuple[Wait, float]:
    """Return the waiting time of accepted requests, and the fraction that is accepted.

    Args:
        offered: the requests per second that arrive at random times.
        rate: the requests per second that all workers together can complete.
        workers: their number, which may be fractional.
        backlog: the number of requests that can wait. With 0 it is unlimited, and ``offered`` must be below ``rate``.
        variation: 1 for exponentially distributed service times, and 0.5 for constant ones, which halve the queue.
    """
    use = offered / rate
    if use < 1e-6:
        return Wait(), 1.0
    free, turn = _free_states(workers, use), variation * SECOND / rate
    if not backlog:
        chance = 1 / (1 + free * (1 - use))
        return Wait(chance, chance * turn / (1 - use), inf), 1.0
    # The geometric sums are singular at 1. In an overload they start from the full queue, so that no power overflows.
    places, ratio = backlog / variation, min(use, 1 / use, 1 - 1e-5)
    last = ratio**places
    waiting, position = (1 - last) / (1 - ratio), 1 / (1 - ratio) - places * last / (1 - last)
    full = last
    if use > 1:
        free, waiting, full, position = free * last, waiting * ratio, 1.0, places + 1 - position
    chance = waiting / (free + waiting)
    return Wait(chance, chance * position * turn, -log(use) * places), 1 - full / (free + waiting + full)
