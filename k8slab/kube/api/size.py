"""Measure a manifest against the API server's request limit, reading no more of it than needed."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from yaml.events import AliasEvent, CollectionEndEvent, CollectionStartEvent, MappingStartEvent, ScalarEvent

BODY_LIMIT = 3 * 1024 * 1024
"""Maximum size of a request body in bytes (`MaxRequestBodyBytes` of the API server)."""
TOO_LARGE = f"Request entity too large: limit is {BODY_LIMIT}"
MAX_ALIASED = 10 * BODY_LIMIT
"""Maximum number of bytes that YAML aliases may add across all items of one List."""


class Remainder:
    """A file-like view of a string from a given position, for a parser to read in chunks."""

    def __init__(self, text: str, position: int = 0) -> None:
        self.text, self.position = text, position

    def read(self, size: int = 4096) -> str:
        """Return the next characters."""
        self.position += size
        return self.text[self.position - size : self.position]


@dataclass(slots=True)
class _Collection:
    """A mapping or a sequence that is being read; `start` is the size of the document before it."""

    is_mapping: bool
    anchor: str | None
    start: int
    count: int = 0
    key: str = ""
    has_metadata: bool = False


def is_too_large(events: Iterable[Any], max_depth: int) -> bool:
    """Check whether the first document of YAML events holds an object whose JSON is over the limit.

    Comments and indentation do not count, and an alias counts as its value. The items of a List are sent one by one, so
    each has the limit to itself. Reading stops without a verdict at more than `max_depth` levels.
    """
    stack: list[_Collection] = []
    anchors: dict[str | None, int] = {}
    size = items = aliased = 0
    for event in events:
        if isinstance(event, CollectionStartEvent):
            stack.append(_Collection(isinstance(event, MappingStartEvent), event.anchor, size))
            size += 1
            if len(stack) > max_depth:
                return False
            continue
        if isinstance(event, ScalarEvent):
            text = event.value
            quotes = 0 if not event.style and (text[:1] in "-0123456789" or text in ("true", "false", "null")) else 2
            anchors[event.anchor] = (len(text) if text.isascii() else len(text.encode())) + quotes
            size += anchors[event.anchor]
        elif isinstance(event, AliasEvent):
            size += anchors.get(event.anchor, 0)
            aliased += anchors.get(event.anchor, 0)
        elif isinstance(event, CollectionEndEvent):
            ended = stack.pop()
            anchors[ended.anchor] = size - ended.start
            if ended.has_metadata and len(stack) == 2 and stack[0].key == "items" and not stack[1].is_mapping:
                items += size - ended.start
        else:
            continue
        if size - items > BODY_LIMIT or aliased > MAX_ALIASED:
            return True
        if not stack:
            return False
        size += 1
        parent = stack[-1]
        if parent.is_mapping and parent.count % 2 == 0:
            parent.key = getattr(event, "value", "")
            parent.has_metadata = parent.has_metadata or parent.key in ("metadata", "<<")
        parent.count += 1
    return False
