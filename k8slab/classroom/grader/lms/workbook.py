"""Excel workbooks (.xlsx), read and filled in through the interface of a CSV file."""

from __future__ import annotations

import io
import re
import warnings
import zipfile
from collections.abc import Collection
from datetime import datetime
from typing import Any

from k8slab.classroom.grader.lms.sheet import MAX_BYTES, Cell, Sheet
from k8slab.errors import K8sLabError


class Worksheet(Sheet):
    """One worksheet of a workbook. Formulas are read as the values that Excel last calculated."""

    def __init__(self, data: bytes, name: str, sheet: Any) -> None:
        self.name, self._data, self._title = name, data, sheet.title
        self._changed = {}
        # Some programs declare a wrong size, which would cut rows off.
        sheet.reset_dimensions()
        texts = [[_text(cell) for cell in row] for row in sheet.iter_rows(min_row=1, min_col=1)]
        width = max(map(len, texts), default=0)
        self.rows = [[Cell(text, 0, 0, False) for text in row + [""] * (width - len(row))] for row in texts] or [[]]

    def can_hold(self, value: str) -> bool:
        """Return True, because a workbook can hold any string."""
        return True

    def data(self, without_rows: Collection[int] = (), without_columns: Collection[int] = ()) -> bytes:
        """Return the workbook with the changed cells, less some rows and columns."""
        # openpyxl does not adjust formulas to removed cells, so their values take their place.
        book = _load(self._data, data_only=bool(without_rows or without_columns))
        for (row, column), value in self._changed.items():
            is_number = re.fullmatch(r"-?\d+([.,]\d+)?", value)
            cell = book[self._title].cell(row + 1, column + 1, float(value.replace(",", ".")) if is_number else value)
            cell.data_type = "n" if is_number else "s"
        _remove(book[self._title], without_rows, without_columns)
        written = io.BytesIO()
        book.save(written)
        return written.getvalue()


def worksheets(data: bytes, name: str) -> list[Sheet]:
    """Return the visible worksheets of a workbook. Raises K8sLabError."""
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            if sum(member.file_size for member in archive.infolist()) > 4 * MAX_BYTES:
                raise ValueError("it is too large")
        book = _load(data, read_only=True, data_only=True)
        return [Worksheet(data, name, sheet) for sheet in book.worksheets if sheet.sheet_state == "visible"]
    except ModuleNotFoundError:
        raise
    except Exception as error:  # openpyxl passes on the errors of zipfile and of its XML parser.
        raise K8sLabError(f"cannot read {name} as an .xlsx workbook ({error}): export it as CSV") from None


def _remove(sheet: Any, rows: Collection[int], columns: Collection[int]) -> None:
    """Remove rows and columns. Each other row moves once, because `delete_rows` would move it for each removed row."""
    for column in sorted(columns, reverse=True):
        sheet.delete_cols(column + 1)
    if rows:
        height, last = sheet.max_row, sheet.cell(1, sheet.max_column).coordinate.removesuffix("1")
        kept = [row for row in range(height) if row not in rows]
        for target, row in enumerate(kept):
            sheet.move_range(f"A{row + 1}:{last}{row + 1}", rows=target - row)
        sheet.delete_rows(len(kept) + 1, height - len(kept))


def _load(data: bytes, **options: bool) -> Any:
    import openpyxl

    # openpyxl warns about styles and extensions that do not affect the values.
    with warnings.catch_warnings(action="ignore"):
        return openpyxl.load_workbook(io.BytesIO(data), **options)


def _text(cell: Any) -> str:
    value = cell.value
    if isinstance(value, datetime):
        has_time = re.search(r"[hH]", cell.number_format) or value.time() != datetime.min.time()
        return value.isoformat(" ", "seconds") if has_time else value.date().isoformat()
    if isinstance(value, (int, float)) and value == int(value):
        # A format such as 000000 is how Excel keeps the leading zeros of a student number.
        return str(int(value)).zfill(len(cell.number_format) if re.fullmatch("0+", cell.number_format) else 0)
    return "" if value is None else str(value)
