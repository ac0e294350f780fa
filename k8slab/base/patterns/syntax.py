"""The parser for RE2's syntax, with RE2's error messages (github.com/google/re2, `doc/syntax.txt`).

A node is a tuple whose first element is its kind:

    ("letter", Letters)                         one letter
    ("place", "^" | "$" | "A" | "z" | "b" | "B")  a place between letters
    ("row", nodes), ("choice", nodes)           one after the other; the first that fits
    ("repeat", node, least, most, greedy)       most: None without end
    ("group", number, node)
"""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.base.patterns.character_sets import Letters, bracket, class_escape

MOST = 1000
"""The maximum repetition count. The counts of nested repetitions are multiplied."""
DEEPEST = 200
"""The maximum nesting depth of groups."""

_FLAGS = re.compile(r"\(\?([imsU]*)(-[imsU]+)?([:)])")
_UNKNOWN = re.compile(r"\(\?(?:<[=!]|[imsU]*(?:-[imsU]*)?.?)", re.DOTALL)  # the part that RE2 quotes in its error
_NAMED = re.compile(r"\(\?P?<(\w+)>")
_COUNT = re.compile(r"\{(\d+)(,(\d*))?\}")
_PLACES = "AzbB"

Node = tuple[Any, ...]


class PatternError(ValueError):
    """An invalid or unusable regular expression. The message gives the reason."""


class Reader:
    """The parser for one pattern. `names` holds its named groups, and `groups` is the number of groups."""

    def __init__(self, text: str, ignore_case: bool = False) -> None:
        self.text, self.at = text, 0
        self.flags = frozenset("i" if ignore_case else "")
        self.names: dict[str, int] = {}
        self.groups = 0

    def read(self) -> Node:
        """Parse the whole pattern and return its syntax tree. Raises PatternError."""
        node = self._choice(0)
        if self.at < len(self.text):
            raise PatternError(f"unexpected ): {self.text}")
        return node

    def _choice(self, depth: int) -> Node:
        if depth > DEEPEST:
            raise PatternError("expression nests too deeply")
        flags, rows = self.flags, [self._row(depth)]
        while self.text.startswith("|", self.at):
            self.at += 1
            rows.append(self._row(depth))
        self.flags = flags
        return rows[0] if len(rows) == 1 else ("choice", rows)

    def _row(self, depth: int) -> Node:
        found: list[Node] = []
        while self.at < len(self.text) and self.text[self.at] not in "|)":
            if self.text.startswith(r"\Q", self.at):
                found += self._quoted()
                continue
            start = self.at
            bounds = self._repetition()
            if bounds is None:
                node = self._single(depth)
                found += [node] if node else []
            elif not found:
                raise PatternError(f"no argument for repetition operator: {self.text[start : self.at]}")
            else:
                found[-1] = self._repeat(found[-1], start, *bounds)
        return found[0] if len(found) == 1 else ("row", found)

    def _quoted(self) -> list[Node]:
        r"""Parse the text between `\Q` and `\E` as literal characters."""
        end = self.text.find(r"\E", self.at)
        inner = self.text[self.at + 2 : end if end >= 0 else None]
        self.at = end + 2 if end >= 0 else len(self.text)
        return [self._letter(Letters.of(letter)) for letter in inner]

    # -- repetitions ----------------------------------------------------------------------------------------------

    def _repetition(self) -> tuple[int, int | None, bool] | None:
        """Parse a repetition operator into (minimum, maximum, greedy). Return None if there is none."""
        sign = self.text[self.at]
        if sign in "*+?":
            self.at += 1
            least, most = int(sign == "+"), 1 if sign == "?" else None
        else:
            count = _COUNT.match(self.text, self.at)
            if not count:
                return None
            self.at = count.end()
            least = int(count[1])
            most = least if count[2] is None else int(count[3]) if count[3] else None
            if max(least, most or 0) > MOST or (most is not None and most < least):
                raise PatternError(f"invalid repetition size: {count[0]}")
        lazy = self.text.startswith("?", self.at)
        self.at += lazy
        return least, most, lazy == ("U" in self.flags)

    def _repeat(self, node: Node, start: int, least: int, most: int | None, greedy: bool) -> Node:
        sign = self.text[start : self.at]
        if self.at < len(self.text) and self._repetition():
            raise PatternError(f"bad repetition operator: {self.text[start : self.at]}")
        times = max(least, most or 0)
        if times > 1 and _copies(node) * times > MOST:
            raise PatternError(f"invalid repetition size: {sign}")
        return ("repeat", node, least, most, greedy)

    # -- single things ----------------------------------------------------------------------------------------------

    def _single(self, depth: int) -> Node | None:
        """Parse one atom. Return None for flags, which apply to the rest of the group."""
        here = self.text[self.at]
        if here == "(":
            return self._group(depth)
        if here == "[":
            letters, self.at = bracket(self.text, self.at, PatternError)
            return self._letter(letters)
        if here == "\\":
            return self._escape()
        self.at += 1
        if here == ".":
            return ("letter", Letters.all() if "s" in self.flags else Letters.of("\n").others())
        if here in "^$":
            return ("place", here if "m" in self.flags else {"^": "A", "$": "z"}[here])
        return self._letter(Letters.of(here))

    def _letter(self, letters: Letters) -> Node:
        return ("letter", letters.folded() if "i" in self.flags else letters)

    def _escape(self) -> Node:
        following = self.text[self.at + 1 : self.at + 2]
        if not following:
            raise PatternError("trailing \\")
        if following in _PLACES:
            self.at += 2
            return ("place", following)
        if following == "C":
            self.at += 2
            return ("letter", Letters.all())
        letters, self.at = class_escape(self.text, self.at, PatternError)
        return self._letter(letters)

    def _group(self, depth: int) -> Node | None:
        start = self.at
        number = 0
        flags = self.flags
        if self.text.startswith("(?", start):
            named = _NAMED.match(self.text, start)
            if not named:
                if self._flags(start):
                    return None
            else:
                self.at = named.end()
                self.groups += 1
                number = self.groups
                self.names.setdefault(named[1], number)
        else:
            self.at += 1
            self.groups += 1
            number = self.groups
        inner = self._choice(depth + 1)
        if not self.text.startswith(")", self.at):
            raise PatternError(f"missing ): {self.text}")
        self.at += 1
        self.flags = flags
        return ("group", number, inner) if number else ("row", [inner])

    def _flags(self, start: int) -> bool:
        """Parse flags.

        Return True for `(?i)`, which applies to the rest of the enclosing group, and False for `(?i:`, which opens a
        group.
        """
        found = _FLAGS.match(self.text, start)
        if not found or (found[3] == ")" and not found[1] and not found[2]):
            if self.text.startswith(("(?P<", "(?<"), start) and self.text[start + 3 : start + 4] not in ("=", "!"):
                raise PatternError(f"invalid named capture group: {self.text[start:]}")
            unknown = _UNKNOWN.match(self.text, start)
            raise PatternError(f"invalid perl operator: {unknown[0] if unknown else self.text[start:]}")
        self.flags = (self.flags | set(found[1])) - set(found[2] or "")
        self.at = found.end()
        return found[3] == ")"


def _copies(node: Node) -> int:
    """Return how many times repetitions duplicate the innermost part of a node."""
    if node[0] == "repeat":
        return max(1, node[2], node[3] or 0) * _copies(node[1])
    if node[0] in ("row", "choice"):
        return max((_copies(each) for each in node[1]), default=1)
    return _copies(node[2]) if node[0] == "group" else 1
