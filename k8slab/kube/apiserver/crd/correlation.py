"""Correlation of values in a new object with those in the stored one (`apiserver/pkg/cel/common/equality.go`)."""

from __future__ import annotations

from typing import Any


class Missing:
    """The type of `MISSING`: there is no old value."""

    def __repr__(self) -> str:
        return "MISSING"


MISSING = Missing()


def same(left: Any, right: Any) -> bool:
    """Return whether two JSON values are equal; true does not equal 1."""
    if isinstance(left, bool) or isinstance(right, bool):
        return left is right
    if isinstance(left, dict) and isinstance(right, dict):
        return left.keys() == right.keys() and all(same(left[name], right[name]) for name in left)
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(same, left, right))
    return left == right


def keys_of(item: Any, names: Any) -> tuple[Any, ...]:
    """Return the key values that identify an item in a list of type map."""
    return tuple(item.get(name) if isinstance(item, dict) else None for name in names)


def old_item(old: Any, item: Any, schema: dict[str, Any]) -> Any:
    """Return the old list's item with the same keys as `item`, or MISSING. Only lists of type map are correlated."""
    names = schema.get("x-kubernetes-list-map-keys")
    if schema.get("x-kubernetes-list-type") != "map" or not names or not isinstance(old, list):
        return MISSING
    wanted = keys_of(item, names)
    return next((each for each in old if keys_of(each, names) == wanted), MISSING)
