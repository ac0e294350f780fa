"""CEL types of the built-in Kubernetes kinds, derived from their Python classes."""

from __future__ import annotations

from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Union, get_args, get_origin, get_type_hints

from msgspec import Struct

from k8slab.kube.rules.cel.kinds import BOOL, DOUBLE, DYN, INT, STRING, TIMESTAMP, Kind, list_of, map_of, object_of

PLAIN = {str: STRING, bool: BOOL, int: INT, float: DOUBLE}
RECURSIVE = frozenset({"JSONSchemaProps"})
"""Recursive classes, which get the dynamic CEL type."""


@cache
def kind_of(cls: type[Any]) -> Kind:
    """Return the CEL object type of an API class, based on its field annotations."""
    if cls.__name__ in RECURSIVE:
        return DYN
    formats = getattr(cls, "FORMAT", {})
    hints = get_type_hints(cls, include_extras=True)
    names = [name for name in getattr(cls, "__struct_fields__", ()) if name in hints]
    return object_of(
        cls.__name__, {name: TIMESTAMP if formats.get(name) == "time" else _read(hints[name]) for name in names}
    )


def _read(hint: Any) -> Kind:
    origin = get_origin(hint)
    if origin is Annotated:
        return _read(get_args(hint)[0])
    if origin in (Union, UnionType):
        given = [each for each in get_args(hint) if each is not NoneType]
        return _read(given[0]) if len(given) == 1 else DYN
    if origin is tuple:
        return list_of(_read(get_args(hint)[0]))
    if origin is dict:
        key, value = get_args(hint)
        return map_of(_read(key), _read(value))
    if isinstance(hint, type) and issubclass(hint, Struct):
        return kind_of(hint)
    return PLAIN.get(hint, DYN)
