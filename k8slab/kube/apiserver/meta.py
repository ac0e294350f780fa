"""Helpers that copy a typed or unstructured object with changed metadata."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace


def with_meta(obj: Any, **changes: Any) -> Any:
    """Return a copy of the object with some metadata fields changed; everything else is shared."""
    return replace(obj, metadata=replace(obj.metadata, **changes))


def stamp(obj: Any, revision: int, previous: object) -> Any:
    """Return the object with resourceVersion set to `revision`. The store calls this on commit."""
    return replace(obj, metadata=replace(obj.metadata, resourceVersion=str(revision)))


def has_field(obj: Any, name: str) -> bool:
    """Return whether the object's kind has this top-level field."""
    return name in obj.__struct_fields__
