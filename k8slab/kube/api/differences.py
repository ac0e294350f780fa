"""The comparison of two versions of an object, field by field."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from msgspec import Struct, structs

Change = tuple[tuple[str | int, ...], Any, Any]
"""The field names and list indexes that lead to a field, and its old and new value. An absent value is None."""


def changes(old: Any, new: Any, split: bool = False, steps: tuple[str | int, ...] = ()) -> Iterator[Change]:
    """Yield each field that differs between two objects or JSON values.

    Items of a list of objects are paired by their names, so that a removed item is one change. With ``split``, an added
    or removed object or list is reported as its fields or items, but an item stays whole.

    >>> list(changes({"env": [{"name": "A"}, {"name": "B"}]}, {"env": [{"name": "B"}, {"name": "C"}]}))
    [(('env', 0), {'name': 'A'}, None), (('env', 1), None, {'name': 'C'})]
    >>> list(changes({}, {"labels": {"app": "web"}}, split=True))
    [(('labels', 'app'), None, 'web')]
    """
    if old is new or old == new:
        return
    is_split = split and not (steps and isinstance(steps[-1], int))
    versions = [one for one in (old, new) if one is not None or not is_split]
    if all(map(_is_object, versions)):
        before, after = _fields(old), _fields(new)
        for name in {**before, **after}:
            yield from changes(before.get(name), after.get(name), split, (*steps, name))
    elif all(isinstance(one, list | tuple) and all(map(_is_object, one)) for one in versions):
        for index, before, after in _pairs(old or (), new or ()):
            yield from changes(before, after, split, (*steps, index))
    else:
        yield steps, old, new


def changed_fields(old: object, new: object, path: str = "", split: bool = False) -> Iterator[tuple[str, Any, Any]]:
    """Yield `changes` with paths such as ``spec.containers[0].image``, which start with ``path``."""
    for steps, before, after in changes(old, new, split):
        rest = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps)
        yield path + rest if path else rest.removeprefix("."), before, after


def _is_object(value: Any) -> bool:
    return isinstance(value, Mapping | Struct)


def _fields(value: Struct | Mapping[str, Any] | None) -> Mapping[str, Any]:
    return structs.asdict(value) if isinstance(value, Struct) else value or {}


def _pairs(old: Sequence[Any], new: Sequence[Any]) -> Iterator[tuple[int, Any, Any]]:
    """Yield the index and both versions of each item that is not in both lists."""
    added = {index: one for index, one in enumerate(new) if one not in old}
    for index, item in ((index, one) for index, one in enumerate(old) if one not in new):
        name = _fields(item).get("name")
        namesakes = (place for place, one in added.items() if name and _fields(one).get("name") == name)
        yield index, item, added.pop(next(namesakes, index), None)
    yield from ((index, None, one) for index, one in added.items())
