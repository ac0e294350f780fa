"""Points and comments that an instructor gives by hand. They have their own table, so a regrade keeps them.

``by-hand.csv`` is next to ``grades.csv`` and uses the same names for learners and exercises. A row with a check's title
(or name) sets the points of that check. A row without one adds its points to the grade, or subtracts them.
"""

from __future__ import annotations

import math
import unicodedata
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from k8slab.base import storage
from k8slab.classroom.grader.lms.exports.layout import header_with
from k8slab.classroom.grader.lms.roster import read_sheets
from k8slab.classroom.grader.lms.sheet import Sheet
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, Result, who
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, is_lookalike, is_same_login, same_id
from k8slab.errors import K8sLabError

FILE = "by-hand.csv"
WORKBOOK = "by-hand.xlsx"
COLUMNS = ("assignment", "student_id", "check", "points", "comment")
#: The place of a mark that was given on a page.
PLACE = "A mark in the gradebook"


class Entry(NamedTuple):
    """A row of the table: its location, the learner and check that it applies to, and its points and comment."""

    place: str
    assignment: str
    student: str
    check: str
    points: float | None
    comment: str

    def is_for(self, result: Result) -> bool:
        """Return whether the row names this result's learner or group, and its exercise or assignment."""
        has_exact_id = result.origin.system == HUB_SYSTEM or result.verdict == NOT_SUBMITTED
        if has_exact_id and is_lookalike(self.student, [result.student]):
            return False
        students = filter(None, (result.student or result.learner, result.origin.terms.group))
        names = "", result.exercise.casefold(), result.part_of.casefold()
        return same_id(self.student) in map(same_id, students) and self.assignment.casefold() in names

    def is_for_total(self, result: Result) -> bool:
        """Return whether the row changes the total that a result is part of, and not the result itself."""
        return bool(result.part_of) and not self.check and self.assignment.casefold() != result.exercise.casefold()


class ByHand:
    """The rows of the table. Points stay between zero and the maximum unless ``unlimited`` is set.

    They apply after the late penalty, except with ``before_penalty``, which is for grades folders of earlier releases.
    """

    def __init__(
        self, entries: list[Entry], unlimited: bool = False, warnings: Sequence[str] = (), before_penalty: bool = False
    ) -> None:
        self.entries, self._unlimited, self._before_penalty = entries, unlimited, before_penalty
        #: The rows that apply to this batch.
        self._entries = entries
        self._stored = list(entries)
        self._used: set[Entry] = set()
        self._warnings = set(warnings)
        #: The notice on each row whose ID was replaced.
        self._renamed: dict[Entry, str] = {}

    @classmethod
    def read(cls, grades: Path, unlimited: bool = False, before_penalty: bool = False) -> ByHand:
        """Read the table in a grades folder, and create an empty one if there is none. Raises K8sLabError."""
        if not (grades / FILE).is_file():
            # The byte order mark makes Excel open and save the file as UTF-8.
            with suppress(storage.ConflictError):
                storage.WorkFile(grades / FILE).write(f"{','.join(COLUMNS)}\n".encode("utf-8-sig"))
        sheets = [read_sheets(grades / name)[0] for name in (FILE, WORKBOOK) if (grades / name).is_file()]
        tables = [entries_in(sheet) for sheet in sheets]
        if len(tables) > 1 and all(tables):
            raise K8sLabError(f"both {FILE} and {WORKBOOK} in {grades} have rows: move them into one of the files")
        warnings = [warning for sheet in sheets if (warning := sheet.encoding_warning())]
        return cls([entry for table in tables for entry in table], unlimited, warnings, before_penalty)

    def is_current(self, grades: Path) -> bool:
        """Return whether the table in a grades folder still has the rows that were read."""
        with suppress(K8sLabError):
            return self.read(grades).entries == self._stored
        return False

    def rename(self, ids: Mapping[str, str]) -> None:
        """Let the rows with an ID of an earlier release count. ``ids`` has the current ID by `same_id` of that one."""
        for number, row in enumerate(self.entries):
            if new := ids.get(same_id(row.student)):
                self.entries[number] = renamed = row._replace(student=new)
                if not is_same_login(new, row.student):
                    self._renamed[renamed] = f"{row.place}: {row.student} was read as {new}; change the row to that ID"

    def leave_out(self, rows: Collection[Entry]) -> None:
        """Ignore the rows that are for other batches."""
        self._entries = [one for one in self.entries if one not in rows]

    def add(self, rows: Sequence[Entry]) -> None:
        """Add the points that were given on the gradebook's pages. They apply after those of the table."""
        self._entries = [*self._entries, *rows]

    def without_result(self, results: Sequence[Result]) -> list[Entry]:
        """Return the rows for which there is no submission."""
        return [one for one in self._entries if not any(map(one.is_for, results))]

    def checks_named(self, student: str, exercise: str, assignment: str = "") -> set[str]:
        """Return the checks for which a learner has a row."""
        result = Result(exercise=exercise, part_of=assignment, learner=student, verdict="")
        return {one.check for one in self._entries if one.is_for(result)}

    def apply(self, result: Result, charge: Callable[[], None] = lambda: None) -> None:
        """Add the points and comments for this result's learner to it. ``charge`` deducts the late penalty."""
        rows = [row for row in self._entries if row.is_for(result) and not row.is_for_total(result)]
        if not rows:
            charge()
            return
        # The points for a criterion, or for a check that a marker has overruled, are earned by the work. So the late
        # penalty applies to them. The table's other rows apply after it.
        overruled = {row.check for row in rows if row.place == PLACE and row.points is not None}
        tests = [test for test in result.tests if test.get("is_criterion") or test["name"] in overruled]
        earned = {test[key] for test in tests for key in ("name", "title")}
        self._add_points(result, [row for row in rows if row.check in earned])
        if not self._before_penalty:
            charge()
        self._settle(result, self._add_points(result, [row for row in rows if row.check not in earned]))
        if self._before_penalty:
            charge()

    def _add_points(self, result: Result, rows: list[Entry]) -> list[str]:
        """Apply rows to a result, and return the places of those that have points."""
        places = []
        for one in rows:
            found = [test for test in result.tests if one.check in (test["name"], test["title"])]
            if one.check and not found:
                continue
            self._used.add(one)
            if one.comment:
                result.comments.append(one.comment)
            if one.points is None:
                continue
            places.append(one.place)
            for test in found:
                points = self._limited(one.points, test["max_score"], one.place, f"the check {test['name']}")
                result.score += points - test["score"]
                test["score"], test["by_hand"] = points, True
                test["status"] = "passed" if points >= test["max_score"] else "failed"
            if not found:
                result.score += one.points
                result.comments.append(f"Points adjusted by hand: {one.points:+g}.")
        return places

    def _settle(self, result: Result, places: list[str]) -> None:
        """Keep the grade within its limits after manual points, which also decide a result that has no grade."""
        if places and result.verdict == UNDECIDED:
            # A deduction waits for the grade, and a total for its exercises.
            if result.score < 0 or result.parts:
                result.score = 0.0
                return
            self._warnings.add(f"{places[-1]}: no check ran for {who(result)}, so these points are the whole grade")
            result.verdict, result.message, result.alternatives = "graded", "", []
        if places:
            total = round(result.score, 2)
            result.score = self._limited(total, result.max_score, places[-1], who(result))
            if result.score != total:
                result.comments.append(f"The total is limited to {result.score:g}.")

    def _limited(self, points: float, maximum: float, place: str, whose: str) -> float:
        limited = min(max(points, 0.0), maximum)
        if limited != points:
            outcome = "kept" if self._unlimited else f"limited to {limited:g} (--unlimited-points allows it)"
            self._warnings.add(f"{place}: {whose} would get {points:g} of {maximum:g} points; {outcome}")
        return points if self._unlimited else limited

    def warnings(self) -> list[str]:
        """Return a line for each row that had no effect, or not the effect that it asks for."""
        unused = [
            f"{one.place} was not used: {one.student} has no {f'check {one.check!r}' if one.check else 'result'} in "
            f"{one.assignment or 'any assignment'}"
            for one in self._entries
            if one not in self._used
        ]
        renamed = (self._renamed[one] for one in self._entries if one in self._renamed)
        return sorted({*self._warnings, *renamed}) + unused


def entries_in(sheet: Sheet) -> list[Entry]:
    """Return the rows of a table of manual points. Raises K8sLabError."""
    if sheet.is_doubtful:
        raise K8sLabError(sheet.encoding_problem())
    found = header_with(sheet, *(f"{name}|{name.replace('_', ' ')}" for name in COLUMNS))
    if found is None:
        raise K8sLabError(f"{sheet.name} lacks a column: its first row should be {','.join(COLUMNS)}")
    header, titles = found[0], {title.replace(" ", "_"): number for title, number in found[1].items()}
    entries = []
    for row in range(header + 1, len(sheet.rows)):
        place = f"{Path(sheet.name).name}, row {row + 1}"
        assignment, student, check, points, comment = values = [sheet.value(row, titles[name]) for name in COLUMNS]
        if any(cell.value.strip() for cell in sheet.rows[row][len(sheet.rows[header]) :]):
            raise K8sLabError(f"{place} has more cells than the header: put quotes around a cell that has a comma")
        if student:
            entries.append(Entry(place, assignment, student, check, read_points(points, place), comment))
        elif any(values):
            raise K8sLabError(f"{place} has no student_id: copy it from grades.csv")
    return entries


def read_points(text: str, place: str) -> float | None:
    """Return the number that a person typed, or None for no text. Raises K8sLabError."""
    if not text:
        return None
    try:
        number = float(unicodedata.normalize("NFKC", text).replace(",", ".").replace("−", "-"))
    except ValueError:
        number = math.nan
    if not math.isfinite(number):
        raise K8sLabError(f"{place}: {text!r} is not a number of points")
    return number
