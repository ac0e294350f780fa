"""Incremental decoding of a patched document, reusing the unchanged parts of the old object.

Most patches change one label, taint or condition, and decoding the whole document again would cost ten times as much.
Only valid documents take this fast path. Others go to the full decoder, which reports the errors.
"""

from __future__ import annotations

from functools import cache
from typing import Any

import msgspec

from k8slab.kube.api import gojson
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.decoding import contents, formats_fit
from k8slab.kube.apiserver.pruning import prune

_ENCODE = msgspec.json.Encoder().encode


def grafted(current: Any, before: dict[str, Any], after: Any) -> Any:
    """Decode ``after`` by reusing ``current``, the decoded form of ``before``.

    Returns None if a full decode is needed.
    """
    if not isinstance(current, KubeStruct) or not isinstance(after, dict):
        return None
    try:
        return _grafted(current, before, after)
    except (msgspec.ValidationError, TypeError, KeyError):
        return None


def _grafted(current: Any, before: dict[str, Any], after: dict[str, Any], depth: int = 0) -> Any:
    if isinstance(after, gojson.Repeated):
        return None
    cls: Any = type(current)
    names = attributes(current)
    gone = [name for name in before if name not in after]
    changes: dict[str, Any] = {}
    whole: dict[str, Any] = {}
    for name, value in after.items():
        old = before.get(name)
        if value is old or (name in before and _same(value, old)):
            continue
        inner = getattr(current, names[name])
        # Metadata, spec and status are decoded field by field. Deeper values are decoded whole.
        if not depth and isinstance(inner, KubeStruct) and isinstance(old, dict) and isinstance(value, dict):
            changes[names[name]] = _grafted(inner, old, value, 1)
            if changes[names[name]] is None:
                return None
        else:
            whole[name] = value
    if whole or gone:
        part = msgspec.convert(prune(cls, whole), cls)
        if not formats_fit(part) or any(value is None for value in whole.values()):
            return None
        changes |= {names[name]: getattr(part, names[name]) for name in (*whole, *gone)}
    return current.replace(**changes) if changes else current


def _same(value: Any, old: Any) -> bool:
    # Compare the JSON encodings, because True equals 1 in Python.
    if type(value) is not type(old):
        return False
    return _ENCODE(value) == _ENCODE(old) if isinstance(value, (dict, list)) else value == old


def attributes(obj: KubeStruct) -> dict[str, str]:
    """Return a map from an object's JSON field names to its Python attribute names."""
    cls: Any = type(obj)
    return _attributes(cls)


@cache
def _attributes(cls: Any) -> dict[str, str]:
    found = dict(zip(cls.__struct_encode_fields__, cls.__struct_fields__, strict=True))
    return {name: found[name] for name in contents(cls)}
