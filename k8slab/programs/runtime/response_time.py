"""`ResponseTime`: how a server under load responds, as the kubelet's model reports it to a load generator."""

from __future__ import annotations

from math import exp, inf, log
from typing import NamedTuple

TRIP = 500
"""Round-trip time to a Pod, in microseconds."""
SPREAD = 0.4
"""The fraction of a program's latency that varies between requests."""
QUANTILES = 1024
"""The number of equally likely values that represent a distribution. A value's index is its rank."""
VARIATION = tuple(1 - SPREAD - SPREAD * log(1 - (rank + 0.5) / QUANTILES) for rank in range(QUANTILES))
"""The latency at each rank, for a mean of 1."""


class Wait(NamedTuple):
    """The time that requests wait for a worker: an exponential distribution that a finite backlog truncates.

    Attributes:
        chance: the fraction of requests that wait.
        mean: the mean over all requests, in microseconds.
        decay: the logarithm of how much likelier the shortest wait is than the longest; negative in an overload.
    """

    chance: float = 0.0
    mean: float = 0.0
    decay: float = inf

    def at(self, rank: int) -> float:
        """Return the waiting time at a rank."""
        slower = 1 - (rank + 0.5) / QUANTILES
        if slower >= self.chance:
            return 0.0
        slower, mean, decay = slower / self.chance, self.mean / self.chance, max(abs(self.decay), 0.001)
        if decay == inf:
            return -log(slower) * mean
        cut = exp(-decay)
        middle = 1 - decay * cut / (1 - cut)
        if self.decay > 0:
            return -log(cut + slower * (1 - cut)) * mean / middle
        return (decay + log(1 - slower * (1 - cut))) * mean / (decay - middle)


class ResponseTime(NamedTuple):
    """A distribution of response times, in microseconds.

    Attributes:
        latency: the mean of the time that needs neither CPU nor a place in the queue.
        cpu: by rank, the time that the CPU work takes with throttling; or one value for all ranks.
        wait: the time in the queue.
        work: the time that the CPU work takes after that wait. The longer of this sum and ``cpu`` applies.
        backlog: the time that every request waits for those that an overload has left.
        mean: the mean response time.
        longest: the time after which the server drops other requests to complete this one.
        served: the fraction of requests that get a response at all.
    """

    latency: float = TRIP
    cpu: tuple[float, ...] = (0.0,)
    wait: Wait = Wait()
    work: float = 0.0
    backlog: float = 0.0
    mean: float = TRIP
    longest: float = inf
    served: float = 1.0

    def at(self, rank: int) -> float:
        """Return the response time at a rank."""
        latency, cpu, wait, work, backlog, _, longest, _ = self
        busy = cpu[rank % len(cpu)]
        if wait.mean:
            busy = max(busy, wait.at(rank) + work)
        return min(latency * VARIATION[rank] + busy + backlog, longest)
