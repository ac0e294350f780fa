"""The names of the things that a user can choose in a scene. A shape has one as its `target`."""

from __future__ import annotations


def actor_target(actor: str) -> str:
    """Return the target of a component, from its name in `Entry.actor`."""
    return f"actor:{actor}"


def node_target(name: str) -> str:
    """Return the target of a node."""
    return f"node:{name}"


def field_target(name: str, path: str) -> str:
    """Return the target of a field, from the object and the path that `decided_by` lists."""
    return f"field:{name} {path}"
