"""The order of text in glibc's locale en_US.utf8, which PostgreSQL's Debian images use."""

from __future__ import annotations

import unicodedata
from functools import lru_cache

NAME = "en_us_"


def compare(left: str, right: str) -> int:
    """Return -1, 0 or 1 as `left` sorts before, with or after `right`. Only identical strings are equal.

    >>> compare("a", "B"), compare("A", "a"), compare("a-c", "ab"), compare("é", "f")
    (-1, 1, 1, -1)
    """
    first, second = _key(left), _key(right)
    return (first > second) - (first < second)


@lru_cache(maxsize=4096)
def _key(text: str) -> tuple[str, str, list[bool], list[tuple[bool, str]], str]:
    """Return the levels that decide in turn: letters and digits, accents, case, punctuation, and code points."""
    parts = unicodedata.normalize("NFD", text)
    letters = "".join(each for each in parts if each.isalnum() or each == "$")
    accented = "".join(each for each in parts if each.isalnum() or unicodedata.combining(each))
    punctuation = [(each.isalnum(), each) for each in parts]
    return letters.casefold(), accented.casefold(), [each.isupper() for each in letters], punctuation, text
