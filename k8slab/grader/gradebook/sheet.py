"""A table in a text file in which single cells are changed, and every other byte stays as it is.

Learning systems refuse files whose header, order, encoding or quoting changed, so none of it is written anew.
"""

from __future__ import annotations

import codecs
import re
from pathlib import Path
from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.grader.reports.plaintext import from_cell

_MARKS = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
MAX_BYTES = 64 * 2**20


class Cell(NamedTuple):
    """A cell's value, and where it stands in the text with its quotes."""

    value: str
    start: int
    end: int
    quoted: bool


class Sheet:
    """The cells of a file of comma, semicolon or tab separated values. Raises K8sLabError for what is none.

    ``is_doubtful`` says that it is in some legacy code page: its ASCII letters are certain, others are not.
    """

    def __init__(self, data: bytes, name: str = "the table") -> None:
        if len(data) > MAX_BYTES or data.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
            raise K8sLabError(f"{name} is no text file with separated values: export it as CSV")
        self._mark = next((mark for mark in _MARKS if data.startswith(mark)), b"")
        self._encoding, self._text = _decoded(data[len(self._mark) :], _MARKS.get(self._mark, ""))
        self.is_doubtful = self._encoding not in ("utf-8", *_MARKS.values())
        self.separator = _separator(self._text)
        self.rows = _cells(self._text, self.separator)
        self._changed: dict[tuple[int, int], str] = {}

    @classmethod
    def read(cls, path: Path) -> Sheet:
        """The table in a file. Raises K8sLabError."""
        try:
            return cls(path.read_bytes(), str(path))
        except OSError as error:
            raise K8sLabError(f"cannot read {path}: {error.strerror}") from None

    def value(self, row: int, column: int | None) -> str:
        """What a cell says; empty where a row is too short."""
        cells = self.rows[row]
        if column is None or column >= len(cells):
            return ""
        return from_cell(self._changed.get((row, column), cells[column].value).strip())

    def put(self, row: int, column: int, value: str) -> None:
        """Give a cell another value. Raises K8sLabError where the row has no such cell."""
        if column >= len(self.rows[row]):
            raise K8sLabError(f"row {row + 1} of the table has no column {column + 1}")
        self._changed[row, column] = value

    def data(self) -> bytes:
        """The file with the changed cells, and all others byte for byte."""
        parts, at = [], 0
        for (row, column), value in sorted(self._changed.items()):
            cell = self.rows[row][column]
            if value == cell.value:
                continue
            parts += [self._text[at : cell.start], self._written(value, cell)]
            at = cell.end
        return self._mark + "".join([*parts, self._text[at:]]).encode(self._encoding, "surrogateescape")

    def _written(self, value: str, cell: Cell) -> str:
        # What a legacy code page lacks becomes a question mark; the rest of the file is not touched for it.
        value = value.encode(self._encoding, "replace").decode(self._encoding)
        if cell.quoted or re.search(rf'["\r\n{self.separator}]', value):
            return '"' + value.replace('"', '""') + '"'
        return value


def _decoded(data: bytes, marked: str) -> tuple[str, str]:
    """Encoding and text, so that encoding the text again gives the same bytes."""
    if not marked and len(data) > 3 and not any(data[1:64:2]):
        marked = "utf-16-le"
    for encoding in (marked or "utf-8", "cp1252"):
        try:
            text = data.decode(encoding)
        except UnicodeDecodeError:
            continue
        if text.encode(encoding) == data:
            return encoding, text
    return "ascii", data.decode("ascii", "surrogateescape")


def _separator(text: str) -> str:
    """The separator that the first lines have most of, outside quotes."""
    start = re.sub(r'"(?:[^"]|"")*"', "", text[:20_000])
    return max(",;\t", key=start.count)


def _cells(text: str, separator: str) -> list[list[Cell]]:
    field = re.compile(rf'("(?:[^"]|"")*"[^{separator}\r\n]*|(?!")[^{separator}\r\n]*)({separator}|\r\n|\n|\r|\Z)')
    rows: list[list[Cell]] = [[]]
    at = 0
    while at < len(text):
        match = field.match(text, at)
        if match is None:
            raise K8sLabError(f"a quote in line {text.count(chr(10), 0, at) + 1} of the table has no end")
        raw, end = match.groups()
        quoted = raw.startswith('"')
        value = raw[1 : raw.rindex('"')].replace('""', '"') if quoted else raw
        rows[-1].append(Cell(value, match.start(1), match.end(1), quoted))
        at = match.end()
        if end == separator and at == len(text):
            rows[-1].append(Cell("", at, at, False))
        elif end != separator and at < len(text):
            rows.append([])
    return rows
