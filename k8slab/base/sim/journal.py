"""The journal: every input from outside (API requests, faults, advances of time) with its virtual time.

The same seed, setup and journal give the same history, bit for bit. Session sharing, bug reports and grading rely on
this. Entries are plain JSON, one object per line, so a journal is easy to read, truncate and compare.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from k8slab.base.sim.nesting import MAX_DEPTH, is_deep
from k8slab.errors import K8sLabError

#: The valid kinds of journal entries.
KINDS = (
    *("setup", "state", "request", "fault", "advance", "extension", "stress"),
    *("stream", "trust", "calendar", "note", "image", "metric", "traffic", "reseed"),
)


class JournalError(K8sLabError):
    """Raised for a malformed journal; the message names the line."""


class Entry(NamedTuple):
    """One input: lab time in microseconds, its kind (``KINDS``), and its plain data."""

    time: int
    kind: str
    data: dict[str, Any]

    @property
    def name(self) -> str:
        """The name of the request's target object. A create request has the name only in its body."""
        body = self.data.get("body")
        metadata = body.get("metadata") if isinstance(body, dict) else None
        return str(self.data.get("name") or (metadata.get("name") if isinstance(metadata, dict) else None) or "")


class Journal:
    """A list of journal entries in order of arrival.

    >>> journal = Journal()
    >>> journal.append(0, "fault", {"verb": "fail", "target": "worker-1"})
    >>> Journal.loads(journal.dumps()).entries == journal.entries
    True
    """

    __slots__ = ("entries",)

    def __init__(self, entries: Iterable[Entry] = ()) -> None:
        """Create a journal with the given entries."""
        self.entries: list[Entry] = list(entries)

    def append(self, time: int, kind: str, data: dict[str, Any]) -> None:
        """Add an input that arrived at lab time ``time``."""
        if kind == "advance" and self.entries and self.entries[-1].kind == "advance":
            # Consecutive advances are merged, because only the final time matters.
            self.entries[-1] = Entry(self.entries[-1].time, kind, data)
            return
        self.entries.append(Entry(time, kind, data))

    def __iter__(self) -> Iterator[Entry]:
        return iter(self.entries)

    def __len__(self) -> int:
        return len(self.entries)

    def dumps(self) -> str:
        """Serialize the journal as JSON Lines."""
        lines = (
            json.dumps({"time": time, "kind": kind, **data}, separators=(",", ":")) for time, kind, data in self.entries
        )
        return "".join(line + "\n" for line in lines)

    @classmethod
    def loads(cls, text: str) -> Journal:
        """Parse the output of ``dumps``. Raise JournalError with the number of the first bad line."""
        return cls(_entry(number, line) for number, line in enumerate(text.splitlines(), 1) if line.strip())


def _entry(number: int, line: str) -> Entry:
    try:
        if is_deep(line, limit=2 * MAX_DEPTH):  # an entry wraps a request's object, so it needs extra depth
            raise ValueError("nested too deeply")
        data = json.loads(line)
        time, kind = data.pop("time"), data.pop("kind")
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise JournalError(f"journal line {number}: not an entry with time and kind: {error}") from None
    if not isinstance(time, int) or isinstance(time, bool) or kind not in KINDS:
        raise JournalError(f"journal line {number}: time must be whole microseconds and kind one of {', '.join(KINDS)}")
    return Entry(time, kind, data)
