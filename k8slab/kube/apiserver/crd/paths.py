"""Simple JSON paths in CRDs, such as `.spec.replicas` and `.spec['a.b']`."""

from __future__ import annotations

import re
from typing import Any

from k8slab.kube.rules.patch.failure import go_text, go_type

_STEP = re.compile(r"\.([^.\[\]]+)|\['([^']+)'\]")


def steps(path: str) -> tuple[str, ...]:
    """Split a path into field names."""
    return tuple(plain or quoted for plain, quoted in _STEP.findall(path))


def described(path: str, schema: Any) -> tuple[Any, str]:
    """Return the schema at a path (None if there is no such field), and the path in error format, `.a[key]`."""
    printed, at = "", 0
    while at < len(path):
        step = _STEP.match(path, at)
        if step is None or not isinstance(schema, dict):
            return None, printed
        name, at = step[1] or step[2], step.end()
        properties, others = schema.get("properties"), schema.get("additionalProperties")
        schema = properties.get(name) if properties else others
        printed += f".{name}" if properties else f"[{name}]"
    return schema if isinstance(schema, dict) else None, printed


def value_at(data: Any, path: str) -> Any:
    """Return the value at a path, or None if the path does not exist."""
    for name in steps(path):
        if not isinstance(data, dict):
            return None
        data = data.get(name)
    return data


def number_at(data: Any, path: str) -> int | str | None:
    """Return the integer at a path, None if it is absent, or an error message if it has another type."""
    found = value_at(data, path)
    if found is None or (isinstance(found, int) and not isinstance(found, bool)):
        return found
    return f"{path} accessor error: {go_text(found)} is of the type {go_type(found)}, expected int64"


def with_value(data: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    """Return a copy of the data with the value set at the path."""
    return _with(data, list(steps(path)), value)


def _with(data: dict[str, Any], names: list[str], value: Any) -> dict[str, Any]:
    name, *rest = names
    if not rest:
        return data | {name: value}
    inner = data.get(name)
    return data | {name: _with(inner if isinstance(inner, dict) else {}, rest, value)}
