"""A log of the requests that the current thread sends, which short tasks check. It is not part of a lab's state."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, Literal

Kind = Literal["api", "kubectl", "http", "packet"]
Entry = tuple[Kind, tuple[Any, ...]]

_entries: ContextVar[list[Entry] | None] = ContextVar("requests", default=None)


def note(kind: Kind, *details: Any) -> None:
    """Log a request if this thread is recording. `course/checks/sent_requests.py` defines the details of each kind."""
    if (entries := _entries.get()) is not None:
        entries.append((kind, details))


@contextmanager
def recording() -> Iterator[list[Entry]]:
    """Collect the requests that are sent during a `with` block."""
    entries: list[Entry] = []
    outer = _entries.get()
    _entries.set(entries)
    try:
        yield entries
    finally:
        # IPython may end a cell in another context, where `reset` would raise an error.
        _entries.set(outer)
