"""The request rate of a load over time: a constant, a ramp or a spike."""

# i18n: engine-errors

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from itertools import pairwise
from operator import itemgetter
from typing import Any

from k8slab.base.sim.duration import parse_duration
from k8slab.errors import K8sLabError

MOST_REQUESTS = 100_000
Schedule = Sequence[Sequence[float]]
"""Pairs of the microseconds since the start of the load and the requests per second, in ascending order of time."""


class ScheduleError(K8sLabError):
    """Raised for an invalid request rate or schedule."""


def parse_schedule(rps: Any) -> list[tuple[int, float]]:
    """Convert a rate, a mapping from times to rates, or a string such as ``"0s=10,1m=50"`` to a schedule.

    >>> parse_schedule("0s=10, 2s=50")
    [(0, 10.0), (2000000, 50.0)]
    """
    if isinstance(rps, str):
        parts = [part.rpartition("=") for part in rps.split(",")]
        pairs = [(time.strip() or "0s", _number(rate)) for time, _, rate in parts]
    else:
        pairs = list(rps.items()) if isinstance(rps, Mapping) else [("0s", rps)]
    rates = [rate for _, rate in pairs]
    are_numbers = all(isinstance(rate, int | float) and not isinstance(rate, bool) for rate in rates)
    if not are_numbers or not any(rates) or not all(0 <= rate <= MOST_REQUESTS for rate in rates):
        raise ScheduleError(f"rps (requests per second) must be more than 0 and at most {MOST_REQUESTS:,}")
    points = [(parse_duration(time), rate) for time, rate in pairs]
    if any(later[0] <= earlier[0] for earlier, later in pairwise(points)):
        raise ScheduleError("the times in rps must increase, as in 0s=10,1m=50,2m=10")
    return points


def _number(text: str) -> float:
    try:
        return float(text)
    except ValueError:
        raise ScheduleError(
            f"{text.strip()!r} is not a rate: use a number, or a schedule such as 0s=10,1m=50"
        ) from None


def rate_at(schedule: Schedule, time: int) -> float:
    """Return the rate at a time, interpolated linearly. The first and the last rate hold before and after.

    >>> rate_at([(0, 10), (100, 50)], 25)
    20.0
    """
    index = bisect_right(schedule, time, key=itemgetter(0))
    if index in (0, len(schedule)):
        return schedule[max(0, index - 1)][1]
    (begin, first), (end, last) = schedule[index - 1], schedule[index]
    return first + (last - first) * (time - begin) / (end - begin)
