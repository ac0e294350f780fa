"""A regular expression matcher in pure Python.

It backtracks as Perl does, but never visits the same instruction twice at the same text position. Its running time is
therefore bounded by the pattern length times the text length, as in RE2's `bitstate.cc`.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any

from k8slab.base.patterns.character_sets import ESCAPES
from k8slab.base.patterns.program import END, JUMP, LETTER, PLACE, SAVE, SPLIT, program
from k8slab.base.patterns.syntax import PatternError, Reader

MOST_STEPS = 20_000_000
"""The limit on instructions times characters. A larger search would block a browser for minutes."""

_TEMPLATE = re.compile(r"\\(?:g<(\w+)>|([1-9]\d?)|(.))", re.DOTALL)
_CONTROL = {**ESCAPES, "\\": "\\"}


class Match:
    """A match result, with the interface of `re.Match`."""

    __slots__ = ("_spans", "re", "string")

    def __init__(self, pattern: Pattern, string: str, spans: list[int | None]) -> None:
        self.re, self.string, self._spans = pattern, string, spans

    def span(self, group: int | str = 0) -> tuple[int, int]:
        """Return a group's start and end, or (-1, -1) if it did not participate in the match."""
        number = self.re.groupindex.get(group, -1) if isinstance(group, str) else group
        if not 0 <= number <= self.re.groups:
            raise IndexError("no such group")
        start, end = self._spans[2 * number : 2 * number + 2]
        return (-1, -1) if start is None or end is None else (start, end)

    def start(self, group: int | str = 0) -> int:
        """Return a group's start position."""
        return self.span(group)[0]

    def end(self, group: int | str = 0) -> int:
        """Return a group's end position."""
        return self.span(group)[1]

    def __getitem__(self, group: int | str) -> str | None:
        start, end = self.span(group)
        return None if start < 0 else self.string[start:end]

    def group(self, *groups: int | str) -> Any:
        """Return the text of one group, or a tuple for several."""
        found = tuple(self[group] for group in groups or (0,))
        return found if len(found) > 1 else found[0]

    def groups(self, default: str | None = None) -> tuple[str | None, ...]:
        """Return the texts of all groups."""
        found = (self[number] for number in range(1, self.re.groups + 1))
        return tuple(default if text is None else text for text in found)

    def groupdict(self, default: str | None = None) -> dict[str, str | None]:
        """Return the texts of the named groups, by name."""
        texts = self.groups(default)
        return {name: texts[number - 1] for name, number in self.re.groupindex.items()}

    def expand(self, template: str) -> str:
        r"""Return a template with `\1` and `\g<name>` replaced by this match's groups."""

        def filled(found: re.Match[str]) -> str:
            if found[3] is not None:
                return _CONTROL.get(found[3], found[0])
            name = found[1] or found[2]
            return self[int(name) if name.isdecimal() else name] or ""

        return _TEMPLATE.sub(filled, template)


class Pattern:
    """A compiled regular expression, with the interface of `re.Pattern`."""

    def __init__(self, pattern: str, ignore_case: bool = False, longest: bool = False) -> None:
        """Compile a pattern. Raises PatternError if it is invalid."""
        reader = Reader(pattern, ignore_case)
        self._program = program(reader.read())
        self.pattern, self.groups, self.groupindex = pattern, reader.groups, reader.names
        self._longest = longest

    def search(self, text: str, pos: int = 0) -> Match | None:
        """Return the first match at or after `pos`, or None."""
        return self._find(text, pos, len(text))

    def match(self, text: str, pos: int = 0) -> Match | None:
        """Return the match that starts at `pos`, or None."""
        return self._find(text, pos, pos)

    def fullmatch(self, text: str, pos: int = 0) -> Match | None:
        """Return the match that spans from `pos` to the end of the text, or None."""
        return self._find(text, pos, pos, whole=True)

    def finditer(self, text: str) -> Iterator[Match]:
        """Yield all matches in order."""
        at = 0
        while at <= len(text):
            found = self.search(text, at)
            if found is None:
                return
            yield found
            at = at + 1 if found.end() == at else found.end()

    def findall(self, text: str) -> list[Any]:
        """Return the text of every match, or the texts of its groups if the pattern has any."""
        if not self.groups:
            return [found[0] for found in self.finditer(text)]
        texts = [found.groups("") for found in self.finditer(text)]
        return [groups[0] for groups in texts] if self.groups == 1 else texts

    def split(self, text: str, maxsplit: int = 0) -> list[str | None]:
        """Split the text at the matches, and include the matches' groups in the result."""
        pieces, at = [], 0
        for number, found in enumerate(self.finditer(text), 1):
            pieces += [text[at : found.start()], *found.groups()]
            at = found.end()
            if number == maxsplit:
                break
        return [*pieces, text[at:]]

    def sub(self, repl: str | Callable[[Match], str], text: str, count: int = 0) -> str:
        """Return the text with its matches replaced."""
        return self.subn(repl, text, count)[0]

    def subn(self, repl: str | Callable[[Match], str], text: str, count: int = 0) -> tuple[str, int]:
        """Return the text with its matches replaced, and the number of replacements."""
        pieces, at, number = [], 0, 0
        for found in self.finditer(text):
            pieces += [text[at : found.start()], repl(found) if callable(repl) else found.expand(repl)]
            at = found.end()
            number += 1
            if number == count:
                break
        return "".join([*pieces, text[at:]]), number

    def _find(self, text: str, start: int, last: int, whole: bool = False) -> Match | None:
        """Return the leftmost match that starts between positions `start` and `last`."""
        if len(self._program) * (len(text) - start) > MOST_STEPS:
            raise PatternError(f"an input of {len(text):,} characters is too long to search with this pattern")
        code, letters, _ = self._program[1]
        seen: set[int] = set()
        for at in range(start, last + 1):
            if code == LETTER and (at == len(text) or not letters[text[at]]):
                continue
            spans = self._run(text, at, whole, seen)
            if spans is not None:
                return Match(self, text, spans)
        return None

    def _run(self, text: str, start: int, whole: bool, seen: set[int]) -> list[int | None] | None:
        """Run the program from one text position. `seen` holds the splits that have already failed."""
        made, end = self._program, len(text)
        spans: list[int | None] = [None] * (2 * self.groups + 2)
        found: list[int | None] | None = None
        ways: list[tuple[int, int, int | None]] = [(0, start, None)]
        while ways:
            here, at, saved = ways.pop()
            if here < 0:  # backtracking restores a group's earlier position
                spans[at] = saved
                continue
            while True:
                code, first, second = made[here]
                if code == LETTER:
                    if at == end or not first[text[at]]:
                        break
                    at += 1
                elif code == SPLIT:
                    key = here * (end + 1) + at
                    if key in seen:
                        break
                    seen.add(key)
                    ways.append((second, at, None))
                    here = first
                    continue
                elif code == JUMP:
                    here = first
                    continue
                elif code == SAVE:
                    ways.append((-1, first, spans[first]))
                    spans[first] = at
                elif code == PLACE:
                    if not _holds(first, text, at):
                        break
                elif code == END:
                    if whole and at < end:
                        break
                    if not self._longest or at == end:
                        return spans
                    if found is None or at > (found[1] or 0):
                        found = spans.copy()
                    break
                here += 1
        return found


def _holds(place: str, text: str, at: int) -> bool:
    if place == "A":
        return at == 0
    if place == "z":
        return at == len(text)
    if place == "^":
        return at == 0 or text[at - 1] == "\n"
    if place == "$":
        return at == len(text) or text[at] == "\n"
    edge = (at > 0 and _in_word(text[at - 1])) != (at < len(text) and _in_word(text[at]))
    return edge == (place == "b")


def _in_word(letter: str) -> bool:
    return letter == "_" or (letter.isascii() and letter.isalnum())
