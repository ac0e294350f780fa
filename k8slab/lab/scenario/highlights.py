"""Finds the parts of a command's output that a slide highlights."""

from __future__ import annotations

import re
from bisect import bisect_right

#: The start and the end of a part of the output, in characters.
Span = tuple[int, int]

_TABLE = re.compile(r"[A-Z][A-Z0-9 ()%_-]*(\([a-z]+\))? {2,}[A-Z]")
_CELL = re.compile(r"\S+( \S+)*")
#: These characters join the parts of one value, as in `worker-1`, `3/3`, `1,500` and `nginx:1.29`.
_JOINER = r"[-/,.:@]"


def highlights(output: str, text: str) -> tuple[Span, ...]:
    """Return where a text occurs as whole words. If it starts in several columns of a table, return nothing.

    >>> highlights("3 of 13, 3/3 on worker-3", "3")
    ((0, 1),)
    """
    spans = _whole_words(output, text)
    return spans if len({_column_at(output, start) for start, _end in spans}) == 1 else ()


def in_column(output: str, column: str, text: str) -> tuple[Span, ...]:
    r"""Return where a text occurs as whole words below a table's heading. The text ``*`` matches every cell.

    >>> in_column("A   B\n1   1", "B", "1")
    ((10, 11),)
    """
    spans = tuple(cell.span() for cell in _CELL.finditer(output)) if text == "*" else _whole_words(output, text)
    return tuple(span for span in spans if "\n" in output[: span[0]] and _column_at(output, span[0]) == column)


def _whole_words(output: str, text: str) -> tuple[Span, ...]:
    # Any whitespace matches, because the widths of columns vary.
    words = r"\s+".join(map(re.escape, text.split()))
    pattern = rf"(?<!\w)(?<!\w{_JOINER}){words}(?![\w%]|{_JOINER}\w)"
    return tuple(match.span() for match in re.finditer(pattern, output)) if words else ()


def _column_at(output: str, position: int) -> str:
    """Return the heading above a position, or "" if the output is not a table."""
    header = output.partition("\n")[0]
    if not _TABLE.match(header):
        return ""
    headings = list(_CELL.finditer(header))
    offset = position - output.rfind("\n", 0, position) - 1
    return headings[bisect_right([heading.start() for heading in headings], offset) - 1][0]
