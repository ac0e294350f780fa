"""Brace expansion as in bash: `{a,b{c,d}}`, `{1..10..2}`."""

from __future__ import annotations

import re
from itertools import pairwise

from k8slab.programs.runtime.budget import Budget

WORD_STEPS = 8
_RANGE = re.compile(r"(-?\d+|[a-zA-Z])\.\.(-?\d+|[a-zA-Z])(?:\.\.(-?\d+))?")


def braces(text: str, budget: Budget) -> tuple[str, list[str], str] | None:
    """Split a word at its first brace expression into prefix, alternatives and suffix. Return None if it has none.

    >>> [braces(text, Budget()) for text in ("a{b,c{d,e}}f", "x{1..3}", "{}")]
    [('a', ['b', 'c{d,e}'], 'f'), ('x', ['1', '2', '3'], ''), None]
    """
    start = text.find("{")
    while start >= 0:
        end, commas = _end(text, start)
        inner = text[start + 1 : end]
        if end and commas:
            cuts = [start, *commas, end]
            parts = [text[one + 1 : other] for one, other in pairwise(cuts)]
            return text[:start], parts, text[end + 1 :]
        if end and (found := _RANGE.fullmatch(inner)) and found[1].isalpha() == found[2].isalpha():
            return text[:start], _walk(found[1], found[2], found[3], budget), text[end + 1 :]
        start = text.find("{", start + 1)
    return None


def alternatives(text: str, budget: Budget) -> list[str]:
    """Return all words that a word with braces expands to.

    >>> alternatives("{a,b}{1..2}", Budget())
    ['a1', 'a2', 'b1', 'b2']
    """
    found, left = list[str](), [text]
    while left:
        text = left.pop()
        if parts := braces(text, budget):
            budget.spend(len(parts[1]) * (WORD_STEPS + len(text) // 16))
            left += [parts[0] + middle + parts[2] for middle in reversed(parts[1])]
        else:
            found.append(text)
    return found


def _end(text: str, start: int) -> tuple[int, list[int]]:
    """Return the position of the brace that closes the one at `start` (0 if none), and the positions of the commas
    between them.
    """
    depth, commas = 0, list[int]()
    for at in range(start, len(text)):
        if text[at] == "{":
            depth += 1
        elif text[at] == "}":
            depth -= 1
            if not depth:
                return at, commas
        elif text[at] == "," and depth == 1:
            commas.append(at)
    return 0, []


def _walk(first: str, last: str, step: str | None, budget: Budget) -> list[str]:
    numbers = not first.isalpha()
    start, end = (int(first), int(last)) if numbers else (ord(first), ord(last))
    by = max(1, abs(int(step or 1)))
    walk = range(start, end + 1, by) if start <= end else range(start, end - 1, -by)
    budget.spend(abs(end - start) // by)
    padded = any(re.match(r"-?0\d", each) for each in (first, last))
    width = max(len(first), len(last)) if numbers and padded else 0
    return [str(number).zfill(width) if numbers else chr(number) for number in walk]
