"""Nesting depth check for JSON strings, done before decoding.

The decoder recurses once per level. In a browser, thousands of levels crash the whole kernel, whereas native Python
raises RecursionError.
"""

from __future__ import annotations

import re

MAX_DEPTH = 100
"""Maximum nesting depth of a JSON document. Go allows 10000, far more than any Kubernetes object needs."""

#: Matches brackets, and whole strings so that brackets inside them are skipped.
_BRACKETS = re.compile(r'[\[\]{}]|"[^"\\]*(?:\\.[^"\\]*)*"', re.DOTALL)


def is_deep(text: str, start: int = 0, limit: int = MAX_DEPTH) -> bool:
    """Return whether the JSON value at index ``start`` is nested deeper than ``limit``.

    >>> is_deep("[[1]]"), is_deep("[" * 200)
    (False, True)
    """
    if not start and text.count("[") + text.count("{") <= limit:
        return False
    depth = 0
    for found in _BRACKETS.finditer(text, start):
        if found[0] in "[{":
            depth += 1
            if depth > limit:
                return True
        elif found[0] in "]}":
            depth -= 1
            if depth <= 0:
                return False
    return False
