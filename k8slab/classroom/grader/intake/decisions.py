"""``decisions.csv``, in which the instructor says which paths of a learner's repository are graded.

The grader writes a row for each of the best alternatives. It never removes a row that has an answer, and all batches
of a grades folder share the file.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from k8slab.base import storage
from k8slab.classroom.grader.export.answer_table import ANSWERS, read_rows, write_rows
from k8slab.classroom.grader.lms.roster import read_sheets
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.model.submission import Submission, same_id
from k8slab.classroom.grader.repository.report import PLUS
from k8slab.errors import K8sLabError

FILE = "decisions.csv"
#: The maximum number of alternatives that the file offers for one submission.
OFFERED = 10


class Row(NamedTuple):
    """A row of the file. ``accept`` is the instructor's answer."""

    assignment: str
    student_id: str
    accept: str
    path: str
    reason: str

    @property
    def subject(self) -> tuple[str, str]:
        """The exercise and the learner, in the form in which they are compared."""
        return same_id(self.assignment), same_id(self.student_id)


class Decisions:
    """The decisions in a grades folder. Raises K8sLabError if the file has a mistake."""

    def __init__(self, grades: Path) -> None:
        self._file = storage.WorkFile(grades / FILE)
        self._exists = self._file.read() is not None
        self._rows = list(rows_in(grades / FILE)) if self._exists else []
        self._unused = [row for row in self._rows if ANSWERS[row.accept.casefold()]]
        self.rename({})

    def rename(self, ids: Mapping[str, str]) -> None:
        """Let the rows with an ID of another release count. ``ids`` has the current ID by `same_id` of that one."""
        self._ids = ids
        self._accepted: dict[tuple[str, str], list[Row]] = defaultdict(list)
        for row in self._unused:
            self._accepted[self._subject(row)].append(row)

    def _subject(self, row: Row) -> tuple[str, str]:
        exercise, student = row.subject
        return exercise, same_id(self._ids.get(student, student))

    def paths(self, exercise: str, team: Sequence[Submission]) -> list[str]:
        """Return the paths that the instructor has accepted for any of the learners who share a submission."""
        students = dict.fromkeys(same_id(name) for one in team for name in (one.student, one.origin.terms.group))
        rows = [row for student in students for row in self._accepted.get((same_id(exercise), student), ())]
        self._unused = [row for row in self._unused if row not in rows]
        return list(dict.fromkeys(path.strip() for row in rows for path in _split(row.path, team[0])))

    def warnings(self, graded: Collection[str], known: Collection[str]) -> list[str]:
        """Return a line for each decision that had no effect, unless it is for another of the ``known`` exercises."""
        return [
            f"{FILE}: {row.student_id} has no submission that is graded as {row.assignment}"
            for row in self._unused
            if row.assignment in graded or row.assignment not in known
        ]

    def write(self, results: Sequence[Result]) -> list[str]:
        """Update the offered rows. A file that was edited meanwhile stays as it is, and a warning is returned."""
        answered = {self._subject(row) for row in self._rows if row.accept}
        outdated = {(same_id(one.exercise), same_id(one.student)) for one in results} - answered
        rows = [row for row in self._rows if self._subject(row) not in outdated]
        listed = {(self._subject(row), row.path) for row in rows}
        rows += [row for one in results for row in _offers(one) if (row.subject, row.path) not in listed]
        is_needed = not self._exists and any(one.files or one.verdict == UNDECIDED for one in results)
        if sorted(rows) == sorted(self._rows) and not is_needed:
            return []
        return write_rows(self._file, Row._fields, rows)


def _split(cell: str, one: Submission) -> list[str]:
    """Return the paths in a cell. The name of a learner's folder may have a plus sign too."""
    return [cell] if any(cell.removeprefix("./") in name for name, _ in one.files) else cell.split(PLUS)


def _offers(result: Result) -> Iterator[Row]:
    for one in result.alternatives[:OFFERED]:
        # A spreadsheet would change a folder such as `01` or `1.10` into another number.
        path = PLUS.join(f"./{path}" if path[:1].isdigit() else path for path in one.paths)
        yield Row(result.exercise, result.student, "", path, one.outcome)


def rows_in(path: Path) -> Iterator[Row]:
    """Yield the rows of the file. Raises K8sLabError."""
    sheet = read_sheets(path)[0]
    if sheet.is_doubtful:
        raise K8sLabError(sheet.encoding_problem())
    for place, cells in read_rows(sheet, Row._fields, optional=["reason"]):
        row = Row(*cells)
        if row.path and not row.reason and not row.accept:
            raise K8sLabError(f"{place}: accept is '': write yes or no")
        if ANSWERS[row.accept.casefold()] and not (row.assignment and row.student_id and row.path):
            raise K8sLabError(f"{place}: fill in assignment, student_id and path")
        if any(row):
            yield row
