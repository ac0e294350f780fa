"""Checks of time limits that must hold whenever a change happens, whatever the phase of a probe or a heartbeat."""

# i18n: results

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from math import inf
from typing import TYPE_CHECKING, Any

from k8slab.course.checks.check import Case
from k8slab.course.checks.equivalence import is_image

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: The seconds in which a hung container must be restarted: a minute, and the time that it takes to stop.
_RESTART_LIMIT = 63
_LIVENESS_HINT = (
    "Only a liveness probe that requests the page notices a hang. It can take `periodSeconds` times "
    "`failureThreshold`, and does not start before `initialDelaySeconds`."
)


def longest_delay(delay_after: Callable[[int], float], period: int, limit: float) -> float:
    """Return the delay of a periodic reaction, such as a probe's, to a change at the worst moment.

    The worst moment is just after a periodic test, and bisection finds it. The search ends as soon as it is known
    whether the limit holds, so a delay far from the limit costs one trial.

    Args:
        delay_after: A function that starts from the same state in each call, waits for the given number of seconds,
            makes the change, and returns the seconds until the reaction.
        period: The longest time between two tests, in seconds.
        limit: The allowed delay, in seconds.

    Examples:
        >>> longest_delay(lambda wait: 50 + (3 - wait) % 20, period=20, limit=68)
        69
    """
    first = longest = delay_after(0)
    early, late = 0, period + 1
    while first + period > limit >= longest and late - early > 1:
        wait = (early + late) // 2
        delay = delay_after(wait)
        longest = max(longest, delay)
        is_same_reaction = wait + delay < first + 1
        early, late = (wait, late) if is_same_reaction else (early, wait)
    return longest


def expect_restart_after_hang(case: Case, start: Callable[[int], Lab], image: str, earliest: int) -> None:
    """Fail a check unless a container is restarted within a minute, whenever it hangs.

    Args:
        case: The check's argument.
        start: A function that returns a new lab with running containers, which hang after the given number of seconds.
        image: The image of these containers.
        earliest: The age in seconds from which a container may hang.
    """
    periods: list[int] = []
    delays: dict[int, float] = {}

    def delay(age: int) -> float:
        if age not in delays:
            lab = start(age)
            periods.extend(_liveness_periods(lab))
            delays[age] = _first_run(lab, image, age + 2 * _RESTART_LIMIT) - age
            case.expect(delays[age] >= 0, "the application is restarted before it has hung")
            reason = f"a container hung {age} seconds after its start, and a minute later it had not been restarted"
            case.expect(delays[age] <= _RESTART_LIMIT, reason, _LIVENESS_HINT)
        return delays[age]

    # The initial delay shows in the earliest hang, and hides the period until it has passed.
    delay(earliest)
    later = earliest + _RESTART_LIMIT
    longest_delay(lambda wait: delay(later + wait), max(periods, default=0), _RESTART_LIMIT)


def _liveness_periods(lab: Lab) -> list[int]:
    containers = (one for pod in lab.list("pods", namespace="default") for one in pod.spec.containers)
    return [one.livenessProbe.periodSeconds for one in containers if one.livenessProbe]


def _first_run(lab: Lab, image: str, timeout: int) -> float:
    """Return the most seconds for which a container with an image runs until its restart, or infinity."""
    end = lab.now + timeout
    while lab.now < end:
        ends = [one.lastState and one.lastState.terminated for one in _statuses(lab) if is_image(one.image, image)]
        if ends and all(ends):
            times = (datetime.fromisoformat(one.finishedAt) - datetime.fromisoformat(one.startedAt) for one in ends)
            return max(times).total_seconds()
        lab.run("20s")
    return inf


def _statuses(lab: Lab) -> list[Any]:
    pods = lab.list("pods", namespace="default")
    return [
        one
        for pod in pods
        for one in (*(pod.status.containerStatuses or ()), *(pod.status.initContainerStatuses or ()))
    ]
