"""The wire format of API objects, including the zero values that Go writes for unset fields.

A zero time or an empty list may be written as `null`, and an empty object as `{}` (`zeros.py` lists the fields).
Clients and `kubectl get -o yaml` show these values (`lastProbeTime: null`).
"""

from __future__ import annotations

from functools import cache
from typing import Any, NamedTuple

from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.decoding import Content, contents
from k8slab.kube.api.zeros import EMPTY, NULLS, OMITTED, POINTERS, ZEROS

_ZERO: dict[str, Any] = {"str": "", "byte": "", "bool": False, "int32": 0, "int64": 0, "float": 0}


def to_wire(obj: Any) -> dict[str, Any]:
    """Convert an object to plain JSON data, adding the zero values that the API server writes."""
    data = to_dict(obj)
    if isinstance(obj, KubeStruct):
        _fill(type(obj), data)
    return data


def listed(table: dict[str, str], cls: Any) -> tuple[str, ...]:
    """Return the field names that a generated table, such as those of `zeros.py`, lists for a class."""
    return tuple(table.get(f"{cls.__module__.rpartition('.')[2]}.{cls.__name__}", "").split())


@cache
def left_out(cls: Any) -> dict[str, Any]:
    """Return the fields of a class that Go omits when they are zero, each with its zero value."""
    kept = {*listed(POINTERS, cls), *listed(ZEROS, cls), *cls.REQUIRED} - set(listed(OMITTED, cls))
    found = {name: content.kind for name, content in contents(cls).items() if name not in kept}
    return {name: _ZERO[kind] for name, kind in found.items() if kind in _ZERO}


class _Plan(NamedTuple):
    """The zero values to add for a class, and the nested fields that need zero values too."""

    nulls: tuple[str, ...]
    empty: tuple[str, ...]
    zeros: tuple[tuple[str, Any], ...]
    parts: tuple[tuple[str, Content], ...]


def _fill(cls: Any, data: dict[str, Any]) -> None:
    plan = _plan(cls)
    for name in plan.nulls:
        data.setdefault(name, None)
    for name in plan.empty:
        data.setdefault(name, {})
    for name, zero in plan.zeros:
        data.setdefault(name, zero)
    for name, content in plan.parts:
        if data.get(name) is not None:
            _fill_value(content, data[name])


def _fill_value(content: Content, value: Any) -> None:
    if content.kind == "struct":
        _fill(content.cls, value)
    else:
        for item in value if content.kind == "list" else value.values():
            _fill_value(content.element, item)


@cache
def _plan(cls: Any) -> _Plan:
    fields = contents(cls)
    zeros = tuple((name, _ZERO[fields[name].kind]) for name in listed(ZEROS, cls))
    parts = tuple((name, content) for name, content in fields.items() if _reaches(content, frozenset({cls})))
    return _Plan(listed(NULLS, cls), listed(EMPTY, cls), zeros, parts)


def _reaches(content: Content, above: frozenset[type]) -> bool:
    if content.element is not None:
        return _reaches(content.element, above)
    if content.cls is None or content.cls in above:
        return False
    says_more = any(listed(table, content.cls) for table in (NULLS, EMPTY, ZEROS))
    return says_more or any(_reaches(field, above | {content.cls}) for field in contents(content.cls).values())
