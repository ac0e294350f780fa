"""Lookup of fields in composed YAML nodes, which have line and column numbers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import yaml

_STEP = re.compile(r"([^.\[\]]+)|\[([^\]]*)\]")


def steps(path: str) -> list[str]:
    """Return the names and indexes of a path such as `spec.containers[0].image`."""
    return [name or index for name, index in _STEP.findall(path)]


def find(node: Any, path: list[str]) -> Any:
    """Return the YAML node of the key or list item at a path, or None if it is missing."""
    found = None
    for step in path:
        if isinstance(node, yaml.MappingNode):
            # If a key is repeated, the last one is the mistake.
            pair = next((pair for pair in reversed(node.value) if pair[0].value == step), None)
            if pair is None:
                return None
            found, node = pair
        elif isinstance(node, yaml.SequenceNode) and step.isdigit() and int(step) < len(node.value):
            found = node = node.value[int(step)]
        else:
            return None
    return found


def values(node: Any, names: list[str], path: str = "") -> Iterator[tuple[str, Any]]:
    """Yield (full path, YAML node) for each value at a field path, descending into every list item."""
    if isinstance(node, yaml.SequenceNode):
        for index, item in enumerate(node.value):
            yield from values(item, names, f"{path}[{index}]")
    elif not names:
        yield path, node
    elif isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if key.value == names[0]:
                yield from values(value, names[1:], f"{path}.{key.value}".lstrip("."))
    if isinstance(node, yaml.SequenceNode) and not names:
        yield path, node


def scalars(node: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    """Yield all scalars below a node, each with its path."""
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from scalars(value, f"{path}.{key.value}".lstrip("."))
    elif isinstance(node, yaml.SequenceNode):
        for index, item in enumerate(node.value):
            yield from scalars(item, f"{path}[{index}]")
    else:
        yield path, node


def scalar(node: Any, name: str) -> str:
    """Return the text of a map's field, or "" if it is missing."""
    if not isinstance(node, yaml.MappingNode):
        return ""
    return next((str(value.value) for key, value in node.value if key.value == name), "")
