"""``identities.csv``, ``decisions.csv`` and ``by-hand.csv``, which an instructor can fill in without the pages.

The first two get a row for each open question. A row with an answer is never removed.
"""

from __future__ import annotations

import csv
import io
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

from k8slab.base import storage
from k8slab.classroom.grader.intake.decisions import PathRow
from k8slab.classroom.grader.intake.identities import LoginRow
from k8slab.classroom.grader.lms.roster import sheets_in
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.classroom.grader.model.paths import PLUS
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.model.submission import same_id
from k8slab.classroom.grader.model.warning import Cause, GradingWarning
from k8slab.classroom.grader.record import table_files
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.errors import K8sLabError

#: The maximum number of alternatives that ``decisions.csv`` offers for one submission.
OFFERED = 10
Row = TypeVar("Row", LoginRow, PathRow)


def edited(name: str) -> GradingWarning:
    """Return the warning that a table has edits which the marks lack."""
    text = f"{name} was edited during grading, so these grades do not include the edit. Run `k8slab regrade`."
    return GradingWarning(Cause.EDITED, text, file=name)


def create_points(folder: Path) -> None:
    """Create an empty ``by-hand.csv`` if the folder has none."""
    if not (folder / table_files.POINTS).is_file():
        with suppress(storage.ConflictError):
            storage.WorkFile(folder / table_files.POINTS).write(
                f"{','.join(table_files.COLUMNS)}\n".encode("utf-8-sig")
            )


def edits_of_points(folder: Path, used: Sequence[ManualRow]) -> list[GradingWarning]:
    """Return a warning if a folder's manual points are no longer the ``used`` ones."""
    with suppress(K8sLabError):
        if table_files.read_manual_rows(folder)[0] == list(used):
            return []
    return [edited(table_files.POINTS)]


def write_logins(folder: Path, questions: Sequence[LoginRow], used: Sequence[LoginRow]) -> list[GradingWarning]:
    """Write the open questions about logins. ``used`` are the answered rows that grading has read."""

    def updated(rows: list[LoginRow]) -> list[LoginRow]:
        return [*questions, *(row for row in rows if row.accept)]

    return _update(folder / table_files.LOGINS, LoginRow._fields, table_files.login_rows, used, updated, True)


def write_paths(
    folder: Path, marks: Sequence[Result], used: Sequence[PathRow], aliases: Mapping[str, str]
) -> list[GradingWarning]:
    """Offer the alternatives of some marks. ``used`` is as in `write_logins`, and ``aliases`` as in `GradedBatch`."""

    def updated(rows: list[PathRow]) -> list[PathRow]:
        answered = {row.renamed(aliases).subject for row in used}
        outdated = {(same_id(one.exercise), same_id(one.student)) for one in marks} - answered
        rows = [row for row in rows if row.renamed(aliases).subject not in outdated]
        listed = {(row.renamed(aliases).subject, row.path) for row in rows}
        return rows + [row for one in marks for row in _offers(one) if (row.subject, row.path) not in listed]

    is_needed = any(one.files or one.verdict == UNDECIDED for one in marks)
    return _update(folder / table_files.PATHS, PathRow._fields, table_files.path_rows, used, updated, is_needed)


def _offers(result: Result) -> Iterator[PathRow]:
    for one in result.alternatives[:OFFERED]:
        # A spreadsheet would change a folder such as `01` or `1.10` into another number.
        path = PLUS.join(f"./{path}" if path[:1].isdigit() else path for path in one.paths)
        yield PathRow(result.exercise, result.student, "", path, one.outcome)


def _update(
    path: Path,
    columns: Sequence[str],
    read: Callable[[Sheet], list[Row]],
    used: Sequence[Row],
    updated: Callable[[list[Row]], list[Row]],
    is_needed: bool,
) -> list[GradingWarning]:
    """Write a table if its rows change. One whose answers are not the ``used`` ones stays, and gets a warning."""
    file = storage.WorkFile(path)
    content = file.read()
    try:
        rows = [] if content is None else read(sheets_in(content, path.name)[0])
    except K8sLabError:
        return [edited(path.name)]
    if [row.answer for row in rows if row.accept] != [row.answer for row in used]:
        return [edited(path.name)]
    new: list[Row] = updated(rows)
    try:
        if sorted(new) != sorted(rows) or (content is None and is_needed):
            file.write(_as_csv([columns, *new]))
    except storage.ConflictError:
        return [edited(path.name)]
    return []


def _as_csv(rows: Iterable[Iterable[str]]) -> bytes:
    csv.writer(text := io.StringIO()).writerows(map(as_text, row) for row in rows)
    # The byte order mark makes Excel open and save the file as UTF-8.
    return text.getvalue().encode("utf-8-sig")
