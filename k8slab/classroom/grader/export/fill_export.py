"""Entry of grades and feedback into a learning system's export. What a person has entered there is kept."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec

from k8slab.classroom.grader.export.import_file import GRADEBOOKS, feedback_column, import_file
from k8slab.classroom.grader.export.list_comments import comment, plain_text, short_comment
from k8slab.classroom.grader.export.present_grades import Present, authorship, rounding_of, scaled
from k8slab.classroom.grader.export.result_rows import FoundRow, ResultRows
from k8slab.classroom.grader.export.returned_marks import ReturnedMarks
from k8slab.classroom.grader.intake.assignments import majority
from k8slab.classroom.grader.lms.columns import has_title, is_titled, titled_columns
from k8slab.classroom.grader.lms.exports import Column, points
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.result import UNDECIDED, WRONG_EXERCISE, Result, best, named, who
from k8slab.classroom.grader.model.warning import Cause, GradingError, GradingWarning, about
from k8slab.errors import K8sLabError

#: The grades of a column that takes no points. Canvas counts any points above zero as a pass there.
_PASS_FAIL = {"complete", "incomplete", "pass", "fail"}


class ListedMark(NamedTuple):
    """A learner's mark as a ``grade`` on the list's scale, beside what the list had.

    ``is_theirs`` means that a person wrote the comment, or a grade that differs from ours. No choice can replace the
    cells if ``is_fixed``. The returned list has our grade if ``is_entered``. ``choice`` is from `ReturnedMarks.choice`.
    """

    result: Result
    grade: str
    present: Present
    choice: str
    is_theirs: bool
    is_replaced: bool
    is_fixed: bool
    is_entered: bool

    @property
    def is_open(self) -> bool:
        """Whether a person's grade or comment is kept, and the instructor could replace it."""
        return self.is_theirs and not (self.is_replaced or self.is_fixed)

    @property
    def is_contradicted(self) -> bool:
        """Whether the system keeps a person's grade, which our feedback would contradict."""
        return self.is_theirs and bool(self.present.grade) and not self.is_entered


class Filled(NamedTuple):
    """A filled-in export: its content, the number of grades entered, notes for the instructor, and the marks.

    ``grades`` has what the export had in the filled-in column, by learner, also for those without a mark.
    ``withheld`` has a warning for each mark that the list itself has put in doubt.
    """

    data: bytes
    entered: int
    notes: list[str]
    system: str
    entries: list[ListedMark]
    grades: Mapping[str, str] = {}
    withheld: Sequence[GradingWarning] = ()


def give_back(
    results: Sequence[Result],
    path: Path,
    column: str = "",
    returned: ReturnedMarks | None = None,
    accepted: Collection[str] = (),
) -> Filled:
    """Return the export at ``path`` with grades filled in, as `Export.fill` does it."""
    export = Export(Roster(path), returned or ReturnedMarks(), accepted)
    entries, notes = export.fill(results, column)
    entered = sum(one.is_entered for one in entries)
    return Filled(export.data(), entered, notes, export.roster.layout.system, entries, export.grades, export.withheld)


class Export:
    """A learning system's list while marks are entered into it.

    A mark goes into a row that only resembles its learner if a person has ``accepted`` that learner's ID.
    """

    def __init__(self, roster: Roster, returned: ReturnedMarks, accepted: Collection[str] = ()) -> None:
        self.roster, self._returned, self._accepted = roster, returned, accepted
        self.rows = ResultRows(roster, returned.people(roster))
        self.grades: dict[str, str] = {}
        self.withheld: list[GradingWarning] = []
        #: The rows that the upload must have, by grade column.
        self._changed: dict[int, set[int]] = {}

    def fill(self, results: Sequence[Result], column: str = "") -> tuple[list[ListedMark], list[str]]:
        """Enter the grades of each exercise that has a column. Return the entries, and notes for the instructor.

        ``column`` selects the column if the titles do not identify it. Points are scaled if the export has a different
        maximum. Raises K8sLabError if no column or several columns match.
        """
        roster, path = self.roster, self.roster.path
        if not roster.layout.grades:
            raise K8sLabError(f"{path} has no column for grades: export the gradebook or the grading worksheet")
        exercises: dict[str, list[Result]] = defaultdict(list)
        for one in results:
            exercises[one.exercise].append(one)
        notes = [warning] if (warning := roster.sheet.encoding_warning()) else []
        targets: dict[Column, list[Result]] = defaultdict(list)
        titled = any(titled_columns(roster, exercise) for exercise in exercises)
        for exercise, each in exercises.items():
            if target := _column(roster, exercise, column, len(exercises) == 1, titled):
                targets[target] += each
                has_others = roster.layout.grades[1:] or roster.layout.system in GRADEBOOKS
                if not column and has_others and not is_titled(target, exercise):
                    notes.append(f"{exercise}: entered under {target.title!r}, because no column has exactly its name")
            else:
                notes.append(f"{exercise or 'unreadable notebooks'}: no column for it")
        if not targets:
            text = f"{path} has no column for {', '.join(filter(None, exercises))}: name one"
            raise GradingError(GradingWarning(Cause.COLUMN, text, file=str(path)))
        entries: list[ListedMark] = []
        row_of = self.rows.find(results)
        for target, each in targets.items():
            each = _of_one_exercise(roster, target, each, row_of, notes)
            chosen = best(each)
            if len(chosen) < len(each):
                names = ", ".join(name for name, often in Counter(map(who, each)).items() if often > 1)
                notes.append(f"{each[0].exercise}: some learners have several results; the best counts for {names}")
            rounding = rounding_of(roster, target)
            self._changed.setdefault(target.number, set())
            for learner, own in self.rows.known.items():
                self.grades[learner] = Present.of(roster.sheet.value(own[0], target.number), "").grade
            is_pass_fail = any(roster.sheet.value(row, target.number).casefold() in _PASS_FAIL for row in roster.rows)
            for one in (one for one in chosen if not one.withheld):
                row, guess = row_of(one)
                if row is None:
                    notes.append(f"{who(one)} is not in the list")
                elif doubt := self._doubt(one, row, guess, is_pass_fail):
                    self.withheld.append(doubt)
                else:
                    if problem := _problem(roster, row):
                        notes.append(f"{who(one)} {problem}")
                    entries.append(self._enter(row, target, one, rounding, bool(problem), notes))
                    if self.rows.known.get(one.student, [])[1:]:
                        notes.append(f"{who(one)} has several rows in the list; only row {row + 1} is filled in")
        self._returned.save()
        return entries, notes

    def _doubt(self, result: Result, row: int, guess: str, is_pass_fail: bool) -> GradingWarning | None:
        """Return why a person must decide before a mark can go into a row, or None."""
        start = f"The mark of {who(result)} was not entered, because"
        if guess and result.student not in self._accepted:
            listed = named(self.roster.name(row), self.roster.person(row))
            return about(result, Cause.GUESSED_ROW, f"{start} it is only a guess that they are {listed}: {guess}.")
        if is_pass_fail and 0 < result.score < result.max_score:
            text = (
                f"{start} the column has only pass or fail, and {result.points} of {result.max_score:g} could count "
                "as a pass. Enter that grade in the learning system."
            )
            return about(result, Cause.PASS_FAIL, text)
        return None

    def data(self) -> bytes:
        """Return the file for upload."""
        columns = [number for number, rows in self._changed.items() if rows] or list(self._changed)
        return import_file(self.roster, columns, {row for rows in self._changed.values() for row in rows})

    def _enter(
        self, row: int, column: Column, result: Result, rounding: float, is_locked: bool, notes: list[str]
    ) -> ListedMark:
        """Write a learner's grade and comment, but not over those of a person. A kept grade gets no comment."""
        sheet, layout = self.roster.sheet, self.roster.layout
        feedback, maximum = feedback_column(layout, column), sheet.value(row, layout.maximum)
        present = Present.of(sheet.value(row, column.number), sheet.value(row, feedback))
        most = points(maximum) or column.maximum
        grade = scaled(result, most)
        author = authorship(present, result, column.title, most, rounding, self._returned)
        if author.is_their_grade:
            self._returned.remember_theirs(result, column.title, present.value)
        elif author.mark:
            self._returned.remember_ours(result, column.title, author.mark)
        is_theirs, is_fixed = author.is_other_grade or author.is_their_comment, is_locked or present.is_excused
        choice = self._returned.choice(present.digest)
        is_replaced = is_theirs and not is_fixed and self._returned.may_replace(result, choice)
        is_entered = (is_replaced or not author.is_other_grade) and not is_fixed
        shown = _number(grade, maximum)
        entry = ListedMark(result, shown, present, choice, is_theirs, is_replaced, is_fixed, is_entered)
        if present.is_excused and not is_locked:
            notes.append(f"{who(result)} has {present.grade!r} there, which was kept")
        if not is_entered:
            return entry
        # A mark that was uploaded after the download makes the list's cell stale, even if it has the right grade.
        is_stale = any(scaled(mark, most) != grade for mark in self._returned.later(result))
        # Beside a grade, Blackboard's cell may say that another attempt needs grading.
        if is_stale or not author.is_up_to_date or present.grade != sheet.value(row, column.number):
            self._put(row, column, column.number, entry.grade)
        if not 0 <= grade <= (limit := most or result.max_score):
            notes.append(
                f"{who(result)} gets {grade:.4g} of {limit:g}; some systems, such as Moodle, skip such a grade"
            )
        if feedback is not None and (is_replaced or not author.is_their_comment):
            text = comment(result)
            if not sheet.can_hold(text):
                text, advice = short_comment(result), 'save the file as "CSV UTF-8"'
                notes.append(f"{who(result)} gets no comment: the encoding lacks its characters; {advice}")
            if plain_text(text) != present.comment:
                self._put(row, column, feedback, text)
        return entry

    def _put(self, row: int, column: Column, number: int, value: str) -> None:
        self.roster.sheet.put(row, number, value)
        self._changed[column.number].add(row)


def _column(roster: Roster, exercise: str, wanted: str, only: bool, titled: bool) -> Column | None:
    """Return the column for an exercise: the ``wanted`` one, the one with its name, or the only one.

    ``only`` means that there is no other exercise, ``titled`` that a column has the name of some exercise.
    """
    columns = titled_columns(roster, wanted or exercise)
    if not wanted and not titled and len(roster.layout.grades) == 1:
        columns = list(roster.layout.grades)
    if len(columns) == 1:
        return columns[0]
    if only or columns:
        titles = ", ".join(repr(one.title) for one in columns or roster.layout.grades)
        text = f"{roster.path}: which column is for {exercise}? Name one of {titles}"
        raise GradingError(GradingWarning(Cause.COLUMN, text, file=str(roster.path)))
    return None


def _of_one_exercise(
    roster: Roster, column: Column, results: list[Result], row_of: Callable[[Result], FoundRow], notes: list[str]
) -> list[Result]:
    """Return the results for a column. Only another exercise than the one in its title gets no points."""
    if len({one.exercise for one in results}) == 1:
        return results
    rows = [(row_of(one).row, one) for one in results]
    listed = [(row, one) for row, one in rows if row is not None]
    names = sorted({one.exercise for _, one in listed if one.exercise})
    titled = [name for name in names if has_title(column, name)]
    expected = titled or majority((row, one.exercise) for row, one in listed if one.exercise)
    if len(expected) != 1:
        raise K8sLabError(
            f"{roster.path}: the column {column.title!r} takes one exercise, but the learners in it have grades for "
            f"{', '.join(names) or 'none'}: grade again with --exercise NAME"
        )
    right = [one for one in results if one.exercise == expected[0]]
    served = {row for row, one in listed if one.exercise == expected[0]}
    for row, one in listed:
        if row not in served and (not titled or one.verdict == UNDECIDED):
            notes.append(
                f"{who(one)} submitted {one.exercise or 'no known exercise'}, and most others {expected[0]}; the cell "
                "is unchanged. To give no points for another exercise, regrade with --exercise NAME"
            )
        elif row not in served:
            message = f"the notebook is for {one.exercise or 'no known exercise'}, but the assignment is {expected[0]}"
            notes.append(f"{who(one)} gets no points: {message}")
            nothing = {"score": 0.0, "penalty": 0.0, "tests": [], "max_score": right[0].max_score}
            changed = {"exercise": expected[0], "verdict": WRONG_EXERCISE, "message": message}
            right.append(msgspec.structs.replace(one, **nothing, **changed))
    return right


def _problem(roster: Roster, row: int) -> str:
    """Return why the learning system takes no grade in a row, or ""."""
    maximum = roster.sheet.value(row, roster.layout.maximum)
    if roster.is_locked(row):
        return "has a locked grade"
    if roster.layout.maximum is not None and not points(maximum):
        return f"has {maximum!r} as maximum, which is not a number of points"
    return ""


def _number(grade: float, like: str) -> str:
    """Format a grade with the file's decimal separator and no thousands separator."""
    text = f"{grade:.2f}".rstrip("0").rstrip(".")
    return text.replace(".", ",") if like.rfind(",") > like.rfind(".") else text
