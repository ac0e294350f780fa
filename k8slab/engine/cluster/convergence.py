"""Desired and actual replicas over time, to show how long a workload took to converge."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.engine.cluster.history import History


class Point(NamedTuple):
    """The ``desired`` and ready (``actual``) replica counts from ``time`` on, in lab microseconds."""

    time: int
    desired: int
    actual: int


class Gap(NamedTuple):
    """An interval in which replicas were missing. ``end`` is None while it lasts."""

    start: int
    end: int | None

    @property
    def duration(self) -> int | None:
        """The duration in microseconds, or None while the gap lasts."""
        return None if self.end is None else self.end - self.start


def desired_actual(history: History, key: str) -> list[Point]:
    """Return a point for each change of ``spec.replicas`` or ``status.readyReplicas`` under ``key``."""
    points: list[Point] = []
    for change in history.changes():
        if change.write.key == key:
            point = _point(change.write.time, change.after)
            if not points or points[-1][1:] != point[1:]:
                points.append(point)
    return points


def _point(time: int, obj: Any) -> Point:
    if obj is None:
        return Point(time, 0, 0)
    desired = obj.spec.replicas if obj.spec.replicas is not None else 1
    return Point(time, desired, (obj.status.readyReplicas or 0) if obj.status is not None else 0)


def gaps(points: list[Point]) -> list[Gap]:
    """Return the intervals with fewer ready replicas than desired. A surplus is not a gap.

    >>> gaps([Point(0, 3, 0), Point(5, 3, 3), Point(9, 3, 2)])
    [Gap(start=0, end=5), Gap(start=9, end=None)]
    """
    found: list[Gap] = []
    start: int | None = None
    for point in points:
        if point.actual < point.desired:
            start = point.time if start is None else start
        elif start is not None:
            found.append(Gap(start, point.time))
            start = None
    if start is not None:
        found.append(Gap(start, None))
    return found
