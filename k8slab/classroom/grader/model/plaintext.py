"""Sanitizing of text from submissions for output to files and terminals."""

from __future__ import annotations

import re
from typing import Any

_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")


def clean(text: str) -> str:
    """Remove control characters except tab and newline, and replace lone surrogates, which UTF-8 cannot encode.

    >>> clean("a\\x1b[31m\\ud800b")
    'a[31m?b'
    """
    return _CONTROL.sub("", text.encode("utf-8", "replace").decode("utf-8"))


_FORMULA = "=", "+", "-", "@", "\t", "\r"


def as_text(cell: str) -> str:
    """Escape a table cell so that a spreadsheet does not treat it as a formula."""
    return "'" + cell if cell.startswith(_FORMULA) else cell


def from_cell(cell: str) -> str:
    """Undo the escaping of ``as_text``.

    >>> from_cell(as_text("=1+1")), from_cell("'tis")
    ('=1+1', "'tis")
    """
    return cell[1:] if cell.startswith("'") and cell[1:].startswith(_FORMULA) else cell


def clean_all(value: Any) -> Any:
    """Return JSON-like data with `clean` applied to every string."""
    if isinstance(value, str):
        return clean(value)
    if isinstance(value, list):
        return [clean_all(one) for one in value]
    if isinstance(value, dict):
        return {clean(str(key)): clean_all(one) for key, one in value.items()}
    return value
