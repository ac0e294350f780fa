"""Shared storage for files that are appended to: all versions of a file share one text."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from k8slab.runtime.filesystem import MARK, Attributes

#: Shorter texts are kept as they are.
LENGTH = 4096
OMITTED = "\ufdd0"
"""Stands around the number of characters that are left out of a value; Unicode keeps it free for such uses."""
HOLE = "\0"
"""The text of a large file that takes no room."""


class Version:
    """The beginning of a text that has grown since: what a file said at some moment.

    Args:
        held: a list with the newest text alone, which all versions share.
        length: how much of it there was, in characters.
    """

    __slots__ = ("held", "length")

    def __init__(self, held: list[str], length: int) -> None:
        self.held, self.length = held, length

    def __str__(self) -> str:
        return self.held[0][: self.length]

    def __len__(self) -> int:
        return self.length

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Version) and (self.length != other.length or self.held is other.held):
            return self.length == other.length
        return isinstance(other, (str, Version)) and len(self) == len(other) and str(self) == str(other)

    def __hash__(self) -> int:
        return hash(str(self))

    def then(self, text: str) -> Version:
        """The version that follows: another one of the same text, where that goes on with it."""
        if not text.startswith(self.held[0]):
            return Version([text], len(text))
        self.held[0] = text
        return Version(self.held, len(text))


def whole(text: Any) -> Any:
    """The text of a version; anything else as it is."""
    return str(text) if type(text) is Version else text


def added(before: Any, after: Any) -> str:
    """What a file has after a change that it had not before; all of it where that does not begin with the old text."""
    if type(before) is Version and type(after) is Version and before.held is after.held:
        return after.held[0][before.length : after.length]
    return str(after).removeprefix(str(before))


def sizes(writes: Iterable[tuple[str, Any]]) -> dict[str, int]:
    """The bytes that files take on a disk after some writes: paths and texts, with those that tell attributes."""
    last = dict(writes)
    found = {path: len(text or "") for path, text in last.items() if path[-1:] != MARK}
    for path, text in last.items():
        if text and path[-1:] == MARK and last.get(path[:-1]) != HOLE and (size := Attributes.parse(text).size):
            found[path[:-1]] = size
    return {path: size for path, size in found.items() if not path.startswith("/dev/")}


def weight(value: str) -> int:
    """The length of a variable's value, with what was left out of it."""
    if OMITTED not in value:
        return len(value)
    parts = value.split(OMITTED)
    return sum(int(part) if place % 2 and part.isdecimal() else len(part) for place, part in enumerate(parts))


def abridged(value: str) -> str:
    """The beginning of a value that is too long to keep, and how much follows: a leak goes on at its own pace.

    >>> weight(abridged("x" * 10_000) * 2 + "y")
    20001
    """
    kept = value[:LENGTH].partition(OMITTED)[0]
    return f"{kept}{OMITTED}{weight(value) - len(kept)}{OMITTED}"
