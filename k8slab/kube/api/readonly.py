"""Read-only maps and lists for stored objects.

A frozen struct rejects new field values, but its maps would still be mutable. A label set in such a map would change
the cluster without a revision, a watch event or a cause.
"""

from __future__ import annotations

from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, NoReturn, Union, get_args, get_origin

from msgspec import Struct
from msgspec.structs import force_setattr

from k8slab.kube.api.base import SnapshotError
from k8slab.kube.api.meta_v1 import ManagedFieldsEntry

PLAIN = dict, list
Places = tuple[tuple[str, bool | None], ...]
"""Field names, each with its content: None for a map, True for a struct, False for a collection of structs."""


def _refuse(self: Any, *_: Any, **__: Any) -> NoReturn:
    copied = "{**old, ...}" if isinstance(self, dict) else "[*old, ...]"
    raise SnapshotError(
        "cannot change this: it belongs to a snapshot of what the API server stores and never changes. Change the "
        "object in the cluster with lab.patch(...), lab.apply(...) or %kubectl edit (label, annotate), or make a "
        f"changed copy: {copied}"
    )


class FixedMap(dict[Any, Any]):
    """A read-only dict. Its copies are ordinary dicts."""

    __slots__ = ()
    unchanging = True
    __setitem__ = __delitem__ = __ior__ = clear = pop = popitem = setdefault = update = _refuse

    def __copy__(self) -> dict[Any, Any]:
        return dict(self)

    def __reduce__(self) -> Any:
        return dict, (dict(self),)


class FixedList(list[Any]):
    """A read-only list. Its copies are ordinary lists."""

    __slots__ = ()
    unchanging = True
    __setitem__ = __delitem__ = __iadd__ = __imul__ = append = clear = extend = insert = _refuse
    pop = remove = reverse = sort = _refuse

    def __copy__(self) -> list[Any]:
        return list(self)

    def __reduce__(self) -> Any:
        return list, (list(self),)


def fix(obj: Any, before: Any = None) -> Any:
    """Make an object's maps and lists read-only, in place, and return the object.

    `before` is an earlier version that is already read-only. Parts shared with it are skipped.
    """
    kind = type(obj)
    for name, inner in _PLACES.get(kind) or _map_fields(kind):
        value = getattr(obj, name)
        if value is None or (before is not None and value is getattr(before, name)):
            continue
        if inner is None:
            if type(value) in PLAIN:
                force_setattr(obj, name, _fixed(value))
        elif inner:
            fix(value, None if before is None else getattr(before, name))
        else:
            for each in value:
                fix(each)
    return obj


def _fixed(value: Any) -> Any:
    """Return a read-only version of JSON data, recursively."""
    kind = type(value)
    if kind is dict:
        return FixedMap((name, _fixed(each)) for name, each in value.items())
    return FixedList(map(_fixed, value)) if kind is list else value


#: For each class, the fields that can contain maps.
_PLACES: dict[Any, Places] = {}
_ITSELF: Places = (("", None),)
"""A placeholder for a class's fields during their analysis, because some classes are recursive."""


def _map_fields(kind: Any) -> Places:
    known = _PLACES.get(kind)
    if known is None:
        _PLACES[kind] = _ITSELF
        hints = dict(kind.__annotations__.items())  # This evaluates the annotations faster than `typing` does.
        found = ((name, _inner(hints[name])) for name in kind.__struct_fields__)
        _PLACES[kind] = known = tuple((name, each[0]) for name, each in found if each)
    return known


@cache
def _inner(hint: Any) -> tuple[bool | None] | None:
    """Return the `Places` marker for a field's type, in a tuple, or None if it cannot contain maps."""
    origin = get_origin(hint)
    if origin is Annotated:
        return _inner(get_args(hint)[0])
    if origin in (Union, UnionType):
        given = [each for each in get_args(hint) if each is not NoneType]
        return _inner(given[0]) if len(given) == 1 else None
    if origin is dict or hint is Any:
        return (None,)
    if origin is tuple:
        return (False,) if _inner(get_args(hint)[0]) else None
    is_struct = isinstance(hint, type) and issubclass(hint, Struct) and hint is not ManagedFieldsEntry
    return (True,) if is_struct and _map_fields(hint) else None
