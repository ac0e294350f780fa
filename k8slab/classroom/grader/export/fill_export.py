"""Entry of grades and feedback into a learning system's export; everything else in the file stays the same."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import msgspec

from k8slab.classroom.grader.intake.assignments import majority
from k8slab.classroom.grader.intake.repository_ids import named_in, other_ids
from k8slab.classroom.grader.lms.exports import Column, points
from k8slab.classroom.grader.lms.roster import Roster
from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, WRONG_EXERCISE, Result, best, who
from k8slab.classroom.grader.model.submission import HUB_SYSTEM, is_lookalike, same_id
from k8slab.classroom.grader.model.warning import Cause, GradingError, GradingWarning
from k8slab.errors import K8sLabError

#: Some systems read comments as HTML, in which `<name>` would vanish.
_BRACKETS = str.maketrans("<>", "‹›")


class Filled(NamedTuple):
    """A filled-in export: its content, the number of grades entered, and notes for the instructor."""

    data: bytes
    entered: int
    notes: list[str]
    system: str = ""


def give_back(results: Sequence[Result], path: Path, column: str = "") -> Filled:
    """Return the export at ``path`` with grades filled in for each exercise that has a column in it.

    ``column`` selects the column if the titles do not identify it. Points are scaled if the export has a different
    maximum. Raises K8sLabError if no column or several columns match.
    """
    roster = Roster(path)
    if not roster.layout.grades:
        raise K8sLabError(f"{path} has no column for grades: export the gradebook or the grading worksheet")
    exercises: dict[str, list[Result]] = defaultdict(list)
    for one in _with_listed_ids(results, roster):
        exercises[one.exercise].append(one)
    notes = [warning] if (warning := roster.sheet.encoding_warning()) else []
    targets: dict[Column, list[Result]] = defaultdict(list)
    titled = any(titled_columns(roster, exercise) for exercise in exercises)
    for exercise, each in exercises.items():
        if target := _column(roster, exercise, column, len(exercises) == 1, titled):
            targets[target] += each
        else:
            notes.append(f"{exercise or 'unreadable notebooks'}: no column for it")
    if not targets:
        text = f"{path} has no column for {', '.join(filter(None, exercises))}: name one"
        raise GradingError(GradingWarning(Cause.COLUMN, text, file=str(path)))
    count = 0
    for target, each in targets.items():
        each = _of_one_exercise(roster, target, each, notes)
        chosen = best(each)
        if len(chosen) < len(each):
            names = ", ".join(name for name, often in Counter(map(who, each)).items() if often > 1)
            notes.append(f"{each[0].exercise}: some learners have several results; the best counts for {names}")
        count += sum(_enter(roster, target, one, notes) for one in chosen)
    return Filled(roster.sheet.data(), count, notes, roster.layout.system)


def _with_listed_ids(results: Sequence[Result], roster: Roster) -> list[Result]:
    """Return the results, with the ID that another release gives a repository if the list has only that one."""
    own = {same_id(one.student) for one in results}
    others = (pair for pair in other_ids(named_in(results)).items() if pair[0] not in own)
    listed = {student: other for other, student in others if roster.find("", other) is not None}
    return [
        msgspec.structs.replace(one, student=listed[one.student], origin=Origin(name=one.origin.name))
        if one.student in listed and _row(roster, one) is None
        else one
        for one in results
    ]


def titled_columns(roster: Roster, title: str) -> list[Column]:
    """Return the columns that have this title, or else those that have it in their title."""
    found = [one for one in roster.layout.grades if title and _plain(title) in _plain(one.title)]
    return [one for one in found if _plain(re.sub(r"\(\d+\)$", "", one.title)) == _plain(title)] or found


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


def _of_one_exercise(roster: Roster, column: Column, results: list[Result], notes: list[str]) -> list[Result]:
    """Return the results for a column. Only another exercise than the one in its title gets no points."""
    if len({one.exercise for one in results}) == 1:
        return results
    rows = [(_row(roster, one), one) for one in results]
    listed = [(row, one) for row, one in rows if row is not None]
    names = sorted({one.exercise for _, one in listed if one.exercise})
    titled = [name for name in names if _plain(name) in _plain(column.title)]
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


def _row(roster: Roster, result: Result) -> int | None:
    row = roster.find(result.origin.key, result.student or result.learner, result.origin.name)
    if row is not None and result.origin.system == HUB_SYSTEM and is_lookalike(result.student, roster.ids(row)):
        return None
    return row


def _plain(title: str) -> str:
    return re.sub(r"[\W_]+", "", title).casefold()


def _enter(roster: Roster, column: Column, result: Result, notes: list[str]) -> bool:
    """Write one grade. If that is impossible, add a note and return False."""
    sheet, layout = roster.sheet, roster.layout
    row, learner = _row(roster, result), who(result)
    old = sheet.value(row, column.number) if row is not None else ""
    if row is None:
        problem = "is not in the list"
    elif result.verdict == "error":
        problem = "was not graded because the grader failed; the cell is unchanged"
    elif result.verdict == UNDECIDED:
        problem = "needs a decision; the cell is unchanged"
    elif result.doubt:
        problem = "has a doubtful login; the cell is unchanged"
    elif roster.is_locked(row):
        problem = "has a locked grade"
    elif old and not points(old) and not re.fullmatch(r"[0.,-]+", old):
        problem = f"has {old!r} there, which was kept"
    elif layout.maximum is not None and not points(sheet.value(row, layout.maximum)):
        problem = f"has {sheet.value(row, layout.maximum)!r} as maximum, which is not a number of points"
    else:
        most = points(sheet.value(row, layout.maximum)) or column.maximum or result.max_score
        grade = result.score * most / result.max_score if result.max_score else 0.0
        if points(old) != grade or not old:
            sheet.put(row, column.number, _number(grade, sheet.value(row, layout.maximum)))
        if not 0 <= round(grade, 2) <= most:
            notes.append(f"{learner} gets {grade:.4g} of {most:g}; some systems, such as Moodle, skip such a grade")
        if layout.feedback is not None:
            text = comment(result)
            if not sheet.can_hold(text):
                text = f"{round(result.score, 2):g} of {round(result.max_score, 2):g} points. See the feedback page."
                advice = 'save the file as "CSV UTF-8"'
                notes.append(f"{learner} gets no comment: the encoding lacks its characters; {advice}")
            sheet.put(row, layout.feedback, text)
        return True
    notes.append(f"{learner} {problem}")
    return False


def _number(grade: float, like: str) -> str:
    """Format a grade with the file's decimal separator and no thousands separator."""
    text = f"{grade:.2f}".rstrip("0").rstrip(".")
    return text.replace(".", ",") if "," in like else text


def comment(result: Result) -> str:
    """Return a short comment with the points and failed checks.

    It starts with a number, so a spreadsheet does not read it as a formula.
    """
    lines = [f"{round(result.score, 2):g} of {round(result.max_score, 2):g} points."]
    if result.penalty:
        points_were = "point was" if result.penalty == 1 else "points were"
        lines.append(f"{result.penalty:g} {points_were} deducted for late submission.")
    lines += [f"{text}." if text[-1:].isalnum() else text for text in result.comments]
    for test in result.tests:
        if result.parts:
            lines.append(f"{test['title']}: {test['score']:g} of {test['max_score']:g}.")
        elif test["status"] != "passed" and result.verdict != NOT_SUBMITTED:
            lines.append(f"Not passed: {test['title']}. {test.get('hint') or ''}".strip())
    if result.verdict not in ("graded", NOT_SUBMITTED) and (not result.tests or result.verdict == WRONG_EXERCISE):
        lines.append(f"The submission could not be graded: {result.message or result.verdict}.")
    return " ".join(lines).translate(_BRACKETS)
