"""``grades.json`` and ``grades.csv``."""

from __future__ import annotations

import csv
import io
import json
import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from decimal import Decimal
from pathlib import Path

import msgspec

from k8slab.base import storage
from k8slab.classroom.grader.lms.sheet import SEPARATORS, Sheet
from k8slab.classroom.grader.model.plaintext import as_text, from_cell
from k8slab.classroom.grader.model.result import SCHEMA, UNDECIDED, Result
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.errors import K8sLabError

TABLE = "grades.csv"
#: The title of each column of `grades.csv`, and the function that gives its cell. Do not rename or remove one, because
#: a title that is missing here counts as a column that the instructor has added.
_COLUMNS: dict[str, Callable[[Result], str]] = {
    "assignment": lambda one: one.exercise,
    "student_id": lambda one: one.student or one.learner,
    "verdict": lambda one: one.verdict,
    "score": lambda one: "" if one.verdict == UNDECIDED else f"{one.score:g}",
    "max_score": lambda one: f"{one.max_score:g}",
    "message": lambda one: one.message,
    "submission": lambda one: one.submission,
    "withheld": lambda one: one.withheld or "",
}
#: A file without these columns is no table of grades.
_ESSENTIAL = {"student_id", "score"}
_NUMBER = re.compile(r"-?[0-9]{1,40}([.,][0-9]{1,40})?([eE][-+]?[0-9]{1,3})?")
#: The large parts of a failed check, which go into its feedback and not into `grades.json`.
_ATTACHMENTS = ("picture", "lab", "replay")


def write_all(results: Sequence[Result], out: Path) -> None:
    """Write ``grades.json`` and ``grades.csv``; the same grades give the same files, byte for byte."""
    plain = [msgspec.to_builtins(result) for result in results]
    for record in plain:
        del record["notebook"]
        record["tests"] = [{k: v for k, v in test.items() if k not in _ATTACHMENTS} for test in record["tests"]]
    text = json.dumps({"schema": SCHEMA, "results": plain}, indent=1, ensure_ascii=False)
    storage.write(out / "grades.json", text + "\n")
    storage.write(out / TABLE, _table(results))


def keep_edited_table(results: Sequence[Result], out: Path) -> list[GradingWarning]:
    """Copy ``grades.csv`` if its values match neither the stored results nor the new ones, and return a warning."""
    if not (out / TABLE).is_file():
        return []
    found = (out / TABLE).read_bytes()
    with suppress(K8sLabError):
        if _is_unedited(found, results) or _is_unedited(found, read_all(out)):
            return []
    storage.write(copy := storage.free_name(out / TABLE, "conflict"), found)
    text = f"{TABLE} had been edited, so it was kept as {copy.name}. Only points in by-hand.csv survive a regrade."
    return [GradingWarning(Cause.EDITED, text, file=TABLE)]


def _row(result: Result) -> dict[str, str]:
    return {title: as_text(value_of(result)) for title, value_of in _COLUMNS.items()}


def _table(results: Sequence[Result]) -> bytes:
    table = csv.DictWriter(text := io.StringIO(), list(_COLUMNS))
    table.writeheader()
    table.writerows(map(_row, results))
    return text.getvalue().encode()


def _is_unedited(content: bytes, results: Sequence[Result]) -> bool:
    """Return whether a file has exactly the values of some results, however a spreadsheet has saved or sorted it.

    It may lack columns, because the release that wrote it may have had fewer.
    """
    # Messages can be full of any separator, so the most frequent one need not be the file's.
    for separator in SEPARATORS:
        with suppress(K8sLabError):
            if _has_values(Sheet(content, TABLE, separator), results):
                return True
    return False


def _has_values(sheet: Sheet, results: Sequence[Result]) -> bool:
    rows = [_comparable(cell.value for cell in row) for row in sheet.rows]
    header, *found = [row for row in rows if row] or [()]
    titles = [str(title) for title in header]
    if len(set(titles)) < len(titles) or not _ESSENTIAL <= set(titles) <= _COLUMNS.keys():
        return False
    expected = [_comparable(row[title] for title in titles) for row in map(_row, results)]
    return Counter(found) == Counter(expected)


def _comparable(cells: Iterable[str]) -> tuple[str | Decimal, ...]:
    """Return a row's values without the differences that a spreadsheet makes by itself when it saves a file.

    >>> _comparable(["ada ", "7,50", "'-1", "a\\r\\nb", ""]) == _comparable(["ada", "7.5", "-1", "a\\nb"])
    True
    """
    values: list[str | Decimal] = []
    for cell in cells:
        text = from_cell("\n".join(cell.splitlines())).strip()
        values.append(Decimal(text.replace(",", ".")) if _NUMBER.fullmatch(text) else text)
    while values and values[-1] == "":
        values.pop()
    return tuple(values)
