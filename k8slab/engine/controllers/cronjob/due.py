"""The scheduled times that have passed since a CronJob last started a Job (pkg/controller/cronjob/utils.go)."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.kube.api.batch_v1 import CronJob
from k8slab.kube.api.cron import Schedule

DELAY = 100 * MILLISECOND
"""Extra delay in microseconds after a scheduled time, so that the clock has certainly reached it."""


class Due(NamedTuple):
    """The scheduled times that are due, in Unix seconds.

    `since` is the last scheduled time, or else the CronJob's creation. `latest` is the newest due time after that, or
    None. `missed` is the approximate number of due times.
    """

    since: int
    latest: int | None
    missed: int


def missed_times(cron: CronJob, schedule: Schedule, now: int, with_deadline: bool = True) -> Due:
    """Return the times due at `now` (Unix microseconds). `with_deadline` ignores those past the starting deadline."""
    served = cron.status.lastScheduleTime if cron.status is not None else None
    since = parse_rfc3339(served or cron.metadata.creationTimestamp)
    deadline = cron.spec.startingDeadlineSeconds
    if with_deadline and deadline is not None:
        since = max(since, now - deadline * SECOND)
    since, now = since // SECOND, now // SECOND
    first = schedule.next(since)
    if first is None or now < first:
        return Due(since, None, 0)
    second = schedule.next(first)
    if second is None or now < second:
        return Due(since, first, 1)
    # Iterating over every time is slow after a long pause, and most schedules are regular enough to jump ahead.
    interval = second - first
    missed = (now - first) // interval + 1
    latest, found = None, schedule.next(first + (missed - 2) * interval)
    while found is not None and found <= now:
        latest, found = found, schedule.next(found)
    return Due(since, latest, missed)


def until_next(cron: CronJob, schedule: Schedule, now: int) -> int:
    """Return the microseconds until the CronJob's next scheduled time, or 0 if there is none."""
    since, latest, missed = missed_times(cron, schedule, now, with_deadline=False)
    start = latest if latest is not None else now // SECOND if missed else since
    upcoming = schedule.next(start)
    return max(0, upcoming * SECOND - now + DELAY) if upcoming is not None else 0
