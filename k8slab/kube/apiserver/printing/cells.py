"""Formatting helpers for table cells, shared by many kinds."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.selector import selector_text
from k8slab.kube.api.timestamps import human_duration, parse

NONE, UNKNOWN, UNSET = "<none>", "<unknown>", "<unset>"


class Now:
    """The time at which a table is printed, in microseconds since 1970."""

    __slots__ = ("unix_us",)

    def __init__(self, unix_us: int) -> None:
        self.unix_us = unix_us

    def since(self, text: str | None) -> str:
        """Format the time since a timestamp as a kubectl age."""
        return human_duration(self.unix_us - parse(text)) if text else UNKNOWN

    def age(self, obj: Any) -> str:
        """Format an object's age."""
        return self.since(obj.metadata.creationTimestamp)


def between(start: str, end: str) -> str:
    """Format the duration between two timestamps."""
    return human_duration(parse(end) - parse(start))


def labels_text(labels: dict[str, str] | None) -> str:
    """Format labels as sorted `a=b,c=d`, or `<none>` if there are none."""
    return ",".join(f"{key}={labels[key]}" for key in sorted(labels)) if labels else NONE


def selector_cell(selector: Any) -> str:
    """Format a LabelSelector, or return `<none>` if it is absent or empty."""
    return selector_text(selector) or NONE if selector is not None else NONE


def containers_cells(spec: Any) -> list[str]:
    """Return the CONTAINERS and IMAGES cells of a Pod spec."""
    containers = (spec.containers if spec is not None else None) or ()
    return [",".join(each.name or "" for each in containers), ",".join(each.image or "" for each in containers)]


def number(value: Any) -> int:
    """Return the number, or 0 if it is absent."""
    return value or 0


def text(value: Any, default: str = NONE) -> str:
    """Return the value as a string, or `default` if it is absent or empty."""
    return str(value) if value not in (None, "") else default
