"""Storage for append-only files, such as logs: all versions of a file share one string."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from k8slab.programs.runtime.filesystem import MARK, Attributes

#: The length in characters below which a string is stored directly.
LENGTH = 4096
OMITTED = "\ufdd0"
"""A Unicode noncharacter that delimits the count of characters omitted from a value."""
HOLE = "\0"
"""The content of a sparse file, which takes no disk space."""
Appends = dict[tuple[int, str, int], list[int]]
"""The numbers of characters that appends have added, by their time offset, path and the file's new length."""


class Version:
    """A past version of a growing file, stored as a prefix of its newest content.

    Args:
        held: a one-element list with the newest content, which all versions share.
        length: this version's length in characters.
        appended: the number of characters that the write has added, if it is known to be an append.
    """

    __slots__ = ("appended", "held", "length")

    def __init__(self, held: list[str], length: int, appended: int | None = None) -> None:
        self.held, self.length, self.appended = held, length, appended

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
        """Return the file's next version, with the content `text`.

        It shares this version's storage if `text` extends the newest content.
        """
        if not text.startswith(self.held[0]):
            return Version([text], len(text))
        self.held[0] = text
        return Version(self.held, len(text))


def whole(text: Any) -> Any:
    """Return the content of a `Version`, or any other value unchanged."""
    return str(text) if type(text) is Version else text


def as_append(text: str | Version, count: int) -> Version:
    """Return a file's content, marked as the result of appending its last `count` characters."""
    return Version(text.held if isinstance(text, Version) else [text], len(text), count)


def after_write(before: Any, text: Any) -> Any:
    """Return a file's content after another process's write. An append keeps what others have appended.

    >>> after_write("a b ", as_append("a c", 1)), after_write("a b ", "a c")
    ('a b c', 'a c')
    """
    suffix = appended_text(text)
    return whole(text) if suffix is None else str(before) + suffix


def appended_text(text: Any) -> str | None:
    """Return what a write has appended to a file, or None if it is not marked as an append."""
    if type(text) is not Version or text.appended is None:
        return None
    return text.held[0][text.length - text.appended : text.length]


def added(before: Any, after: Any) -> str:
    """Return the text appended to a file, or its whole new content if the change was not an append."""
    if type(before) is Version and type(after) is Version and before.held is after.held:
        return after.held[0][before.length : after.length]
    return str(after).removeprefix(str(before))


def same_writes(some: Sequence[tuple[int, str, Any]], others: Sequence[tuple[int, str, Any]]) -> bool:
    """Return whether two series of (time, path, content) writes are equal.

    The content of a growing file is compared once, because its earlier versions are prefixes of its last one.
    """
    if len(some) != len(others):
        return False
    equal_up_to: dict[tuple[int, int], int] = {}
    for (at, path, text), (other_at, other_path, other) in zip(reversed(some), reversed(others), strict=True):
        if at != other_at or path != other_path or getattr(text, "appended", None) != getattr(other, "appended", None):
            return False
        if type(text) is Version and type(other) is Version and text.length == other.length:
            pair = id(text.held), id(other.held)
            if text.length <= equal_up_to.get(pair, 0):
                continue
            equal_up_to[pair] = text.length
        if text != other:
            return False
    return True


def sizes(writes: Iterable[tuple[str, Any]]) -> dict[str, int]:
    """Return the size on disk of each file after a series of (path, content) writes.

    A size in a file's attribute entry overrides the length of its content.
    """
    last = dict(writes)
    found = {path: len(text or "") for path, text in last.items() if path[-1:] != MARK}
    for path, text in last.items():
        if text and path[-1:] == MARK and last.get(path[:-1]) != HOLE and (size := Attributes.parse(text).size):
            found[path[:-1]] = size
    return {path: size for path, size in found.items() if not path.startswith("/dev/")}


def weight(value: str) -> int:
    """Return the full length of a shell variable's value, counting what `abridged` omitted."""
    if OMITTED not in value:
        return len(value)
    parts = value.split(OMITTED)
    return sum(int(part) if place % 2 and part.isdecimal() else len(part) for place, part in enumerate(parts))


def abridged(value: str) -> str:
    """Shorten a long shell variable to a prefix plus a count of the omitted characters.

    This lets a simulated memory leak grow without using real memory.

    >>> weight(abridged("x" * 10_000) * 2 + "y")
    20001
    """
    kept = value[:LENGTH].partition(OMITTED)[0]
    return f"{kept}{OMITTED}{weight(value) - len(kept)}{OMITTED}"


def thinned(writes: list[tuple[int, str, str | None]]) -> list[tuple[int, str, str | None]]:
    """Thin out external writes by dropping every second version of each file, always keeping the last."""
    last = {path: number for number, (_, path, _) in enumerate(writes)}
    seen: dict[str, int] = {}
    kept = []
    for number, write in enumerate(writes):
        seen[write[1]] = seen.get(write[1], 0) + 1
        if number == last[write[1]] or seen[write[1]] % 2 == 0:
            kept.append(write)
    return kept
