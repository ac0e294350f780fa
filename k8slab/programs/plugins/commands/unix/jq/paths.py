"""Paths in JSON values: lookup, update, removal and listing."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.operators import bounds, item
from k8slab.programs.plugins.commands.unix.jq.values import JqFault, order

MAX_LENGTH = 2_000_000
"""The maximum length of an array that `.[n] = ...` creates."""


def becomes(new: Any, old: Any) -> Any:
    """Return `new`. This is the update function for a plain assignment."""
    return new


def changed_at(value: Any, path: tuple[Any, ...]) -> Any:
    """Return the value at a path."""
    for key in path:
        value = item(value, key)
    return value


def removed(value: Any, places: list[tuple[Any, ...]]) -> Any:
    """Return a copy of a value with the given paths deleted."""
    for place in sorted(places, key=lambda place: order(list(place)), reverse=True):
        value = changed(value, place, partial(becomes, None), True)
    return value


def changed(value: Any, path: tuple[Any, ...], change: Callable[[Any], Any], removes: bool = False) -> Any:
    """Return a copy of a value in which the item at a path is updated or, with `removes`, deleted."""
    if not path:
        return change(value)
    key, *rest = path
    old = item(value, key)
    if removes and (value is None or (old is None and rest)):
        return value
    if isinstance(key, dict):
        part, copy = bounds(key), list(value or [])
        new = [] if removes and not rest else changed(old, tuple(rest), change, removes)
        if not isinstance(new, list):
            raise JqFault("A slice of an array can only be assigned another array")
        copy[part] = new
        return copy
    if isinstance(value, dict) or (value is None and isinstance(key, str)):
        copy_: dict[str, Any] = dict(value or {})
        if removes and not rest:
            copy_.pop(key, None)
        else:
            copy_[key] = changed(old, tuple(rest), change, removes)
        return copy_
    return _element(list(value or []), int(key), old, tuple(rest), change, removes)


def _element(
    copy: list[Any], key: int, old: Any, rest: tuple[Any, ...], change: Callable[[Any], Any], removes: bool
) -> list[Any]:
    if key < -len(copy) and not removes:
        raise JqFault("Out of bounds negative array index")
    if removes and not rest:
        if -len(copy) <= key < len(copy):
            del copy[key]
        return copy
    if key >= MAX_LENGTH:
        raise JqFault("Array index too large")
    copy += [None] * (key + 1 - len(copy))
    copy[key] = changed(old, rest, change, removes)
    return copy


def picked(value: Any, paths: list[list[Any]]) -> Any:
    """Return a value with only the given paths, like `pick`."""
    found = None
    for path in paths:
        found = changed(found, tuple(path), partial(becomes, changed_at(value, tuple(path))))
    return found


def streamed(value: Any, path: tuple[Any, ...]) -> list[Any]:
    """Convert a value to `tostream` events: one for each leaf, and one for the end of each array and object."""
    if not isinstance(value, dict | list) or not value:
        return [[list(path), value]]
    keys = list(value if isinstance(value, dict) else range(len(value)))
    events = [event for key in keys for event in streamed(value[key], (*path, key))]
    return [*events, [[*path, keys[-1]]]]


def unstreamed(events: list[Any]) -> list[Any]:
    """Rebuild values from `tostream` events."""
    found: list[Any] = []
    value = None
    for path, *there in events:
        if there:
            value = changed(value, tuple(path), partial(becomes, there[0]))
        if len(path) == (0 if there else 1):
            found.append(value)
            value = None
    return found
