"""Removal of the zero values that Go omits: for most fields `[]`, `{}`, `""`, `0` and `false` mean absent.

Only such fields are dropped. Meaningful values stay: an empty object (`emptyDir: {}`, `podSelector: {}`), a pointer's
zero (`replicas: 0`), and an empty managedFields list, which resets the managers.
"""

from __future__ import annotations

from functools import cache
from typing import Any

from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.decoding import Content, contents
from k8slab.kube.api.wire import left_out

_NEVER_EMPTY = (("PodSpec", "containers"), ("PodFailurePolicyOnExitCodesRequirement", "values"))
"""The lists that validation refuses if they are empty. Its messages show them as `[]`, so they are not dropped."""


def prune(cls: Any, data: dict[str, Any]) -> dict[str, Any]:
    """Return an object's data without the zero values that Go omits; the same dict if there are none."""
    changed: dict[str, Any] | None = None
    unsaid = left_out(cls) if issubclass(cls, KubeStruct) else {}
    for name, value in data.items():
        if not value and name in unsaid and value == unsaid[name] and type(value) is type(unsaid[name]):
            changed = dict(data) if changed is None else changed
            del changed[name]
    for name, content in _parts(cls):
        value = data.get(name)
        if not isinstance(value, (dict, list)):
            continue
        kept = _pruned(content, value)
        if kept is value or (kept is None and (cls.__name__, name) in _NEVER_EMPTY):
            continue
        changed = dict(data) if changed is None else changed
        if kept is None:
            del changed[name]
        else:
            changed[name] = kept
    return data if changed is None else changed


def _pruned(content: Content, value: Any) -> Any:
    """Return the value without its empty parts, or None if the value itself should be dropped."""
    if content.kind == "struct":
        return prune(content.cls, value) if isinstance(value, dict) else value
    if not value:
        return None
    if content.element is None or content.element.kind != "struct":
        return value
    if isinstance(value, list):
        items = [prune(content.element.cls, item) if isinstance(item, dict) else item for item in value]
        return value if all(new is old for new, old in zip(items, value, strict=True)) else items
    return value


@cache
def _parts(cls: Any) -> tuple[tuple[str, Content], ...]:
    if not issubclass(cls, KubeStruct):
        return ()
    return tuple(
        (name, content)
        for name, content in contents(cls).items()
        if content.kind in ("struct", "list", "map") and name != "managedFields"
    )
