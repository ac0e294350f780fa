"""Points and comments that a person gives. They have a table of their own, so no regrade loses them.

``by-hand.csv`` lies beside ``grades.csv`` and names learners and exercises as that does. A row with a check's title (or
name) says how many points that check gets; one without adds its points to the grade, or takes them off.
"""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.grader.gradebook.sheet import Sheet
from k8slab.grader.reports.result import Result

FILE = "by-hand.csv"
COLUMNS = ("assignment", "student_id", "check", "points", "comment")


class Entry(NamedTuple):
    """A row: its number, whom and which check it is about, and what it gives."""

    row: int
    assignment: str
    student: str
    check: str
    points: float | None
    comment: str


class ByHand:
    """What a person has given, and which rows of it found nobody."""

    def __init__(self, entries: list[Entry]) -> None:
        self._entries = entries
        self._used: set[int] = set()

    @classmethod
    def read(cls, grades: Path) -> ByHand:
        """The table in a folder of grades; an empty one is put there to be filled in. Raises K8sLabError."""
        path = grades / FILE
        if not path.is_file():
            path.write_text(",".join(COLUMNS) + "\n", encoding="utf-8")
        sheet = Sheet.read(path)
        header = [sheet.value(0, column).casefold() for column in range(len(sheet.rows[0]))]
        missing = [name for name in COLUMNS if name not in header]
        if missing:
            raise K8sLabError(f"{path} has no column {', '.join(missing)}: its first row should be {','.join(COLUMNS)}")
        places = [header.index(name) for name in COLUMNS]
        entries = []
        for row in range(1, len(sheet.rows)):
            assignment, student, check, points, comment = (sheet.value(row, place) for place in places)
            if student:
                given = _number(points, f"{path}, row {row + 1}")
                entries.append(Entry(row + 1, assignment, student, check, given, comment))
        return cls(entries)

    def apply(self, result: Result) -> None:
        """Give a result what its learner was given by hand."""
        for one in self._entries:
            if one.student != (result.student or result.learner) or one.assignment not in ("", result.exercise):
                continue
            found = [test for test in result.tests if one.check in (test["name"], test["title"])]
            if one.check and not found:
                continue
            self._used.add(one.row)
            if one.comment:
                result.comments.append(one.comment)
            if one.points is None:
                continue
            gained = one.points
            for test in found:
                gained -= test["score"]
                test["score"], test["by_hand"] = one.points, True
                test["status"] = "passed" if one.points >= test["max_score"] else "failed"
            result.score = round(result.score + gained, 2)
            if not found:
                result.comments.append(f"{one.points:+g} points by hand.")

    def unused(self) -> list[str]:
        """A line for each row that found no learner, exercise or check."""
        return [
            f"{FILE}, row {one.row}: there is no {one.check or 'result'} of {one.student} {one.assignment}".rstrip()
            for one in self._entries
            if one.row not in self._used
        ]


def _number(text: str, place: str) -> float | None:
    try:
        return float(text.replace(",", ".")) if text else None
    except ValueError:
        raise K8sLabError(f"{place}: {text!r} is no number of points") from None
