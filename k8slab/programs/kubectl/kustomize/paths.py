"""Access to the fields of objects by paths such as `spec/template/metadata/labels`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

Change = Callable[[Any], Any]
"""A function that maps a field's old value (None if unset) to its new value."""

TEMPLATES = {
    "Pod": (),
    "PodTemplate": ("template",),
    "ReplicationController": ("spec/template",),
    "Deployment": ("spec/template",),
    "ReplicaSet": ("spec/template",),
    "DaemonSet": ("spec/template",),
    "StatefulSet": ("spec/template",),
    "Job": ("spec/template",),
    "CronJob": ("spec/jobTemplate/spec/template",),
}
"""The paths of each kind's Pod templates. Missing metadata in a template is created."""


def change(value: Any, path: str, new: Change, create: bool = False) -> None:
    """Change the field at a path, descending into every element of the lists along it.

    With `create`, missing maps are created. A missing list, written `name[]`, is not.
    """
    _walk(value, path.split("/"), new, create)


def _walk(value: Any, path: list[str], new: Change, create: bool) -> None:
    if isinstance(value, list):
        for item in value:
            _walk(item, path, new, create)
    if not isinstance(value, dict):
        return
    name, rest = path[0].removesuffix("[]"), path[1:]
    if not rest:
        if create or value.get(name) is not None:
            value[name] = new(value.get(name))
        return
    if value.get(name) is None and create and not path[0].endswith("[]"):
        value[name] = {}
    _walk(value.get(name), rest, new, create)
