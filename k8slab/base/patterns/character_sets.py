"""Character sets for the bracket expressions and character classes of patterns."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable

LAST = 0x10FFFF
ESCAPES = {"a": "\a", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}
_PERL = {"d": "09", "s": "\t\n\f\r  ", "w": "09AZ__az"}
_POSIX = {
    "alnum": "09AZaz", "alpha": "AZaz", "ascii": "\x00\x7f", "blank": "\t\t  ", "cntrl": "\x00\x1f\x7f\x7f",
    "digit": "09", "graph": "!~", "lower": "az", "print": " ~", "punct": "!/:@[`{~", "space": "\t\r  ", "upper": "AZ",
    "word": "09AZ__az", "xdigit": "09AFaf",
}  # fmt: skip
_CATEGORIES = frozenset(
    "Cc Cf Co Cs Ll Lm Lo Lt Lu Mc Me Mn Nd Nl No Pc Pd Pe Pf Pi Po Ps Sc Sk Sm So Zl Zp Zs".split()
)
_NAMED = re.compile(r"\[:(\^?)(\w+):\]")
_UNICODE = re.compile(r"\\([pP])(?:(\w)|\{(\^?)(\w+)\})")
_NUMBER = re.compile(r"\\(?:x([0-9A-Fa-f]{2})|x\{([0-9A-Fa-f]+)\}|(0[0-7]{0,2}|[1-7][0-7]{1,2}))")
_HEXADECIMAL = re.compile(r"\\x(?:\{([0-9A-Fa-f]{0,6})|[0-9A-Fa-f]?)")

Complaint = Callable[[str], Exception]


class Letters(dict[str, bool]):
    """A character set, as a cached mapping from each character to whether it is a member."""

    def __init__(self, ranges: Iterable[tuple[int, int]] = (), categories: Iterable[str] = ()) -> None:
        self.ranges, self.categories = tuple(ranges), tuple(categories)
        self.parts: tuple[Letters, ...] = ()
        self.negated = self.any_case = False

    @classmethod
    def of(cls, pairs: str) -> Letters:
        """Create a set from one character, or from consecutive pairs that give the ends of ranges."""
        pairs = pairs * 2 if len(pairs) == 1 else pairs
        return cls((ord(first), ord(last)) for first, last in zip(pairs[::2], pairs[1::2], strict=True))

    @classmethod
    def all(cls) -> Letters:
        """Return the set of all characters."""
        return cls([(0, LAST)])

    @classmethod
    def union(cls, parts: Iterable[Letters]) -> Letters:
        """Return the union of several sets."""
        made = cls()
        made.parts = tuple(parts)
        return made

    def others(self) -> Letters:
        """Return the complement of this set."""
        made = Letters.union([self])
        made.negated = True
        return made

    def folded(self) -> Letters:
        """Return a case-insensitive version of this set."""
        if self.negated:
            return Letters.union(part.folded() for part in self.parts).others()
        made = Letters.union([self])
        made.any_case = True
        return made

    def __missing__(self, letter: str) -> bool:
        found = self._has(letter) or (
            self.any_case and any(self._has(other) for other in (letter.lower(), letter.upper()) if len(other) == 1)
        )
        self[letter] = found != self.negated
        return self[letter]

    def _has(self, letter: str) -> bool:
        code = ord(letter)
        return (
            any(first <= code <= last for first, last in self.ranges)
            or any(part[letter] for part in self.parts)
            or bool(self.categories and unicodedata.category(letter).startswith(self.categories))
        )


def bracket(text: str, start: int, complain: Complaint) -> tuple[Letters, int]:
    """Parse the bracket expression at `start`. Return its set and the position after it."""
    at = start + 1
    negated = text.startswith("^", at)
    at += negated
    parts: list[Letters] = []
    first = at
    while at == first or not text.startswith("]", at):
        if at >= len(text):
            raise complain(f"missing ]: {text[start:]}")
        named = _NAMED.match(text, at)
        if named:
            if named[2] not in _POSIX:
                raise complain(f"invalid character class range: {named[0]}")
            found = Letters.of(_POSIX[named[2]])
            parts.append(found.others() if named[1] else found)
            at = named.end()
        elif re.match(r"\\[dswDSWpP]", text[at : at + 2]):
            found, at = class_escape(text, at, complain)
            parts.append(found)
        else:
            found, at = _range(text, at, start, complain)
            parts.append(found)
    found = Letters.union(parts)
    return (found.others() if negated else found), at + 1


def _range(text: str, start: int, opened: int, complain: Complaint) -> tuple[Letters, int]:
    low, at = _one(text, start, complain)
    high = low
    if text.startswith("-", at) and at + 1 < len(text) and text[at + 1] != "]":
        high, at = _one(text, at + 1, complain)
    if at > len(text):
        raise complain(f"missing ]: {text[opened:]}")
    if high < low:
        raise complain(f"invalid character class range: {text[start:at]}")
    return Letters([(ord(low), ord(high))]), at


def _one(text: str, at: int, complain: Complaint) -> tuple[str, int]:
    """Parse a single character, which may be escaped."""
    return (text[at], at + 1) if text[at] != "\\" else _escaped(text, at, complain)


def _escaped(text: str, at: int, complain: Complaint) -> tuple[str, int]:
    following = text[at + 1 : at + 2]
    if not following:
        raise complain("trailing \\")
    if following in ESCAPES:
        return ESCAPES[following], at + 2
    if following.isascii() and not following.isalnum():
        return following, at + 2
    number = _NUMBER.match(text, at)
    code = int(number[1] or number[2] or "0", 16) + int(number[3] or "0", 8) if number else LAST + 1
    if not number or code > LAST:
        raise complain(f"invalid escape sequence: {_as_far_as_read(text, at)}")
    return chr(code), number.end()


def _as_far_as_read(text: str, at: int) -> str:
    """Return the part of an invalid escape that RE2 has read when it reports the error."""
    digits = _HEXADECIMAL.match(text, at)
    if not digits:
        return text[at : at + 2]
    too_large = int(digits[1] or "0", 16) > LAST
    return text[at : digits.end() + (not too_large)]


def class_escape(text: str, at: int, complain: Complaint) -> tuple[Letters, int]:
    r"""Parse an escape such as `\d` or `\pL`, or an escaped character. Return its set and the position after it."""
    following = text[at + 1 : at + 2]
    if following.lower() in _PERL:
        found = Letters.of(_PERL[following.lower()])
        return (found.others() if following.isupper() else found), at + 2
    category = _UNICODE.match(text, at)
    if category:
        return _category(category, complain), category.end()
    letter, at = _escaped(text, at, complain)
    return Letters.of(letter), at


def _category(found: re.Match[str], complain: Complaint) -> Letters:
    """Return the set for a Unicode general category. Scripts (`\\p{Greek}`) would need tables that Python lacks."""
    name = found[2] or found[4]
    if name == "Any":
        letters = Letters.all()
    elif name in _CATEGORIES or (len(name) == 1 and name in "CLMNPSZ"):
        letters = Letters(categories=[name])
    else:
        raise complain(f"invalid character class range: {found[0]}")
    return letters.others() if (found[1] == "P") != bool(found[3]) else letters
