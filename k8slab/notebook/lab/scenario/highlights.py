"""Finds the parts of a command's output that a slide highlights."""

from __future__ import annotations

import re
from bisect import bisect_right

#: The start and the end of a part of the output, in characters.
Span = tuple[int, int]

ANY = "*"
_TABLE = re.compile(r"[A-Z][A-Z0-9 ()%_-]* {2,}[A-Z]")
_CELL = r"\S+( \S+)*"
#: These characters join the parts of one value, as in `worker-1`, `3/3`, `1,500` and `nginx:1.29`.
_JOINER = r"[-/,.:@]"


def highlights(output: str, text: str) -> tuple[Span, ...]:
    """Return where a text occurs as whole words. If it starts in several columns of a table, return nothing.

    >>> highlights("3 of 13, 3/3 on worker-3", "3")
    ((0, 1),)
    """
    spans = _spans(_whole_words(text), output)
    return spans if len({_column_at(output, start) for start, _end in spans}) == 1 else ()


def named_values(output: str, name: str, value: str) -> tuple[Span, ...]:
    r"""Return where a value occurs in a table's column, or after ``name:`` in other output. ``*`` is any value.

    >>> named_values("NAME   AGE\n1      1", "AGE", "1"), named_values("Sent: 5. Lost: 5", "Lost", "*")
    (((18, 19),), ((9, 16),))
    """
    if not _TABLE.match(output):
        field = rf"(?<!\S){re.escape(name)}: +\S+" if value == ANY else _whole_words(f"{name}: {value}")
        return _spans(field, output)
    spans = _spans(_CELL if value == ANY else _whole_words(value), output)
    return tuple(span for span in spans if "\n" in output[: span[0]] and _column_at(output, span[0]) == name)


def _whole_words(text: str) -> str:
    """Return a pattern for a text as whole words. Any whitespace matches, because the widths of columns vary."""
    words = r"\s+".join(map(re.escape, text.split()))
    return rf"(?<!\w)(?<!\w{_JOINER}){words}(?![\w%]|{_JOINER}\w)"


def _spans(pattern: str, output: str) -> tuple[Span, ...]:
    return tuple(match.span() for match in re.finditer(pattern, output) if match[0])


def _column_at(output: str, position: int) -> str:
    """Return the heading above a position, or "" if the output is not a table."""
    header = output.partition("\n")[0]
    if not _TABLE.match(header):
        return ""
    headings = list(re.finditer(_CELL, header))
    offset = position - output.rfind("\n", 0, position) - 1
    return headings[bisect_right([heading.start() for heading in headings], offset) - 1][0]
