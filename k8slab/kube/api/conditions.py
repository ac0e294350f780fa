"""Helpers that find, set and remove status conditions without modifying the original tuple.

Works for all condition types (Pod, Node, Deployment, `metav1.Condition` ...). A transition time changes only when the
status does, as in apimachinery's `meta.SetStatusCondition`.
"""

from __future__ import annotations

from typing import Any, TypeVar

T = TypeVar("T")


def find(conditions: tuple[T, ...] | None, kind: str) -> T | None:
    """Return the condition of the given type, or None."""
    for condition in conditions or ():
        if condition.type == kind:  # type: ignore[attr-defined]
            return condition
    return None


def status_of(conditions: tuple[Any, ...] | None, kind: str) -> str:
    """Return a condition's status: `True`, `False` or `Unknown`. A missing condition is `Unknown`."""
    condition = find(conditions, kind)
    return "Unknown" if condition is None else condition.status


def is_true(conditions: tuple[Any, ...] | None, kind: str) -> bool:
    """Return whether the condition exists and has the status `True`."""
    condition = find(conditions, kind)
    return condition is not None and condition.status == "True"


def set_condition(conditions: tuple[T, ...] | None, condition: T, now: str = "") -> tuple[T, ...]:
    """Return the conditions with `condition` added, or replacing the one of the same type.

    If the status is unchanged, the old `lastTransitionTime` is kept. Otherwise the new condition's own time is used, or
    else `now` (RFC 3339). Returns the original tuple if nothing changes.
    """
    old = find(conditions, condition.type)  # type: ignore[attr-defined]
    if old is None:
        return (*(conditions or ()), _at(condition, condition.lastTransitionTime or now or None))  # type: ignore[attr-defined]
    is_same = old.status == condition.status  # type: ignore[attr-defined]
    time = old.lastTransitionTime if is_same else condition.lastTransitionTime or now or None  # type: ignore[attr-defined]
    new = _at(condition, time)
    if new == old:
        return conditions
    return tuple(new if each is old else each for each in conditions)


def without(conditions: tuple[T, ...] | None, kind: str) -> tuple[T, ...]:
    """Return the conditions without those of the given type."""
    return tuple(each for each in conditions or () if each.type != kind)  # type: ignore[attr-defined]


def _at(condition: Any, time: str | None) -> Any:
    return condition if condition.lastTransitionTime == time else condition.replace(lastTransitionTime=time)
