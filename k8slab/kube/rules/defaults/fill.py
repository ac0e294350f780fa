"""Helpers that fill in fields of immutable objects, returning the same object if nothing changes."""

from __future__ import annotations

from collections.abc import Callable
from operator import is_
from typing import Any, TypeVar

from k8slab.kube.api.base import KubeStruct

T = TypeVar("T", bound=KubeStruct)


def fill(obj: T, **wanted: Any) -> T:
    """Set the fields that are absent or zero. Use this for non-pointer Go fields, where "" and 0 mean absent."""
    changes = {name: value for name, value in wanted.items() if not getattr(obj, name)}
    return obj.replace(**changes) if changes else obj


def fill_absent(obj: T, **wanted: Any) -> T:
    """Set the fields that are absent. Use this for Go pointer fields, where "", 0 and false are real values."""
    changes = {name: value for name, value in wanted.items() if getattr(obj, name) is None}
    return obj.replace(**changes) if changes else obj


def change(obj: T, **wanted: Any) -> T:
    """Set fields, returning the same object if each field already holds the identical value."""
    changes = {name: value for name, value in wanted.items() if getattr(obj, name) is not value}
    return obj.replace(**changes) if changes else obj


def each(function: Callable[[Any], Any], items: tuple[Any, ...] | None) -> tuple[Any, ...] | None:
    """Apply a function to all items, returning the same tuple if no item changes."""
    if not items:
        return items
    changed = tuple(map(function, items))
    return items if all(map(is_, changed, items)) else changed


def maybe(function: Callable[[Any], Any], obj: Any) -> Any:
    """Apply a function to a value unless the value is None."""
    return None if obj is None else function(obj)
