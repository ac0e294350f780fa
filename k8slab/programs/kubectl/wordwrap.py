"""Word wrapping as in kubectl (github.com/mitchellh/go-wordwrap), which preserves spaces within a line."""

from __future__ import annotations

import re

_PIECES = re.compile(r"\n|[^\S\n]+|\S+")


def wrap(text: str, width: int) -> str:
    """Wrap text to `width` characters. A longer word gets a line of its own."""
    out: list[str] = []
    column, blanks = 0, ""
    for piece in _PIECES.findall(text):
        if piece == "\n":
            out.append(blanks if column + len(blanks) <= width and not (out and out[-1].strip()) else "")
            out.append("\n")
            column, blanks = 0, ""
        elif piece.isspace():
            blanks = piece
        else:
            column = _add_word(out, column, blanks, piece, width)
            blanks = ""
    return "".join(out)


def _add_word(out: list[str], column: int, blanks: str, word: str, width: int) -> int:
    """Add a word to the current or the next line, and return the column after it."""
    too_far = column + len(blanks) + min(len(word), width - 1) > width
    if too_far:
        out.append("\n")
        column, blanks = 0, ""
    out.append(blanks + word)
    return column + len(blanks) + len(word)


def indent(text: str, depth: int) -> str:
    """Indent every line, including empty ones, by `depth` spaces."""
    blanks = " " * depth
    return "\n".join(blanks + line for line in text.split("\n"))
