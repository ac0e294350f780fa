"""A CSV file in which the grader asks questions, and the instructor answers yes or no under ``accept``."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Iterator, Sequence

from k8slab.base import storage
from k8slab.classroom.grader.lms.exports.layout import header_with
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.errors import K8sLabError

ANSWERS = {"": None, "yes": True, "y": True, "true": True, "no": False, "n": False, "false": False}
EDITED = "{file} was edited during grading, so these grades do not include the edit. Run `k8slab regrade`."


def read_rows(sheet: Sheet, columns: Sequence[str], optional: Sequence[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield the place and the cells of each row. Raises K8sLabError for a missing column or an unknown answer."""
    found = header_with(sheet, *(f"{name}|{name.replace('_', ' ')}" for name in columns if name not in optional))
    if found is None:
        raise K8sLabError(f"{sheet.name} lacks a column: its first row should be {','.join(columns)}")
    header, titles = found[0], {title.replace(" ", "_"): number for title, number in found[1].items()}
    for row in range(header + 1, len(sheet.rows)):
        place, answer = f"{sheet.name}, row {row + 1}", sheet.value(row, titles["accept"])
        if answer.casefold() not in ANSWERS:
            raise K8sLabError(f"{place}: accept is {answer!r}: write yes or no")
        yield place, [sheet.value(row, titles.get(name)) for name in columns]


def write_rows(file: storage.WorkFile, columns: Sequence[str], rows: Iterable[Sequence[str]]) -> list[str]:
    """Write a table. If it was edited since it was read, it stays as it is, and a warning is returned."""
    csv.writer(text := io.StringIO()).writerows([columns, *(map(as_text, row) for row in rows)])
    try:
        # The byte order mark makes Excel open and save the file as UTF-8.
        file.write(text.getvalue().encode("utf-8-sig"))
    except storage.ConflictError:
        return [EDITED.format(file=file.path.name)]
    return []
