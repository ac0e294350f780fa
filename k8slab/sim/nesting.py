"""How deep a JSON text is nested, found out before it is decoded.

The decoder calls itself for each level: in a browser a text of thousands ends the whole kernel, where Python elsewhere
raises RecursionError.
"""

from __future__ import annotations

import re

MAX_DEPTH = 100
"""Levels that a text may have. Go allows 10000, which no kind of object comes near."""

#: Brackets, and texts in which others may stand.
_BRACKETS = re.compile(r'[\[\]{}]|"[^"\\]*(?:\\.[^"\\]*)*"', re.DOTALL)


def is_deep(text: str, start: int = 0, limit: int = MAX_DEPTH) -> bool:
    """Whether the JSON value that begins at ``start`` is nested deeper than ``limit``.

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
