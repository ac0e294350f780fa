"""Grades and feedback written into a learning system's own export, and all else in it left as it is."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.grader.gradebook.exports import Column, points
from k8slab.grader.gradebook.roster import Roster
from k8slab.grader.reports.result import Result, best

_YES = "", "yes", "ja", "oui", "sí", "sì", "sim"
#: Some systems read comments as HTML, in which `<name>` would vanish.
_BRACKETS = str.maketrans("<>", "‹›")


class Filled(NamedTuple):
    """A filled export: its content, how many grades it got, and a line for each thing that a person must look at."""

    data: bytes
    entered: int
    notes: list[str]
    system: str = ""


def give_back(results: Sequence[Result], path: Path, column: str = "") -> Filled:
    """The export in ``path`` with the grades of all exercises that it has a column for, or of the only one.

    ``column`` names the column where titles do not tell. Points are converted where the export has another maximum.
    Raises K8sLabError where no column fits, or more than one.
    """
    roster = Roster(path)
    if not roster.layout.grades:
        raise K8sLabError(f"{path} has no column for grades: export the gradebook or the grading worksheet")
    exercises: dict[str, list[Result]] = defaultdict(list)
    for one in results:
        exercises[one.exercise].append(one)
    notes: list[str] = []
    count = 0
    for exercise, each in exercises.items():
        target = _column(roster, exercise, column, len(exercises) == 1)
        if target:
            chosen = best(each)
            if len(chosen) < len(each):
                notes.append(f"{exercise}: some learners have several results; the best counts")
            count += sum(_enter(roster, target, one, notes) for one in chosen)
        else:
            notes.append(f"{exercise or 'unreadable notebooks'}: no column for it")
    if not count and len(exercises) > 1:
        raise K8sLabError(f"{path} has no column for {', '.join(filter(None, exercises))}: name one with --column")
    return Filled(roster.sheet.data(), count, notes, roster.layout.system)


def _column(roster: Roster, exercise: str, wanted: str, only: bool) -> Column | None:
    """The column for an exercise: the named one, the one with its name, or the only one."""
    columns = roster.layout.grades
    if wanted or not only or len(columns) > 1:
        columns = tuple(one for one in columns if _plain(wanted or exercise) in _plain(one.title))
    if len(columns) == 1:
        return columns[0]
    if only or columns:
        titles = ", ".join(repr(one.title) for one in columns or roster.layout.grades)
        raise K8sLabError(f"{roster.path}: which column is for {exercise}? Name one of {titles} with --column")
    return None


def _plain(title: str) -> str:
    return re.sub(r"[\W_]+", "", title).casefold()


def _enter(roster: Roster, column: Column, result: Result, notes: list[str]) -> bool:
    """Write one grade; false, with a note, where that cannot be."""
    origin, sheet, layout = result.origin, roster.sheet, roster.layout
    row = roster.find(origin.key, result.student or result.learner, origin.name)
    who = origin.name or result.student or result.learner
    old = sheet.value(row, column.number) if row is not None else ""
    if row is None:
        problem = "is not in the list"
    elif result.verdict == "error":
        problem = "was not graded by a fault of the grader's; the cell stays as it is"
    elif layout.open is not None and sheet.value(row, layout.open).casefold() not in _YES:
        problem = "has a grade that is locked"
    elif old and not points(old) and not re.fullmatch(r"[0.,-]+", old):
        problem = f"has {old!r} there, which stays"
    elif layout.maximum is not None and not points(sheet.value(row, layout.maximum)):
        problem = f"has {sheet.value(row, layout.maximum)!r} as maximum, which is no number of points"
    else:
        most = points(sheet.value(row, layout.maximum)) or column.maximum or result.max_score
        grade = result.score * most / result.max_score if result.max_score else 0.0
        if points(old) != grade or not old:
            sheet.put(row, column.number, _number(grade, sheet.value(row, layout.maximum)))
        if layout.feedback is not None:
            sheet.put(row, layout.feedback, comment(result))
        return True
    notes.append(f"{who} {problem}")
    return False


def _number(grade: float, like: str) -> str:
    """A grade with the decimal sign that the file has, and never one for thousands."""
    text = f"{grade:.2f}".rstrip("0").rstrip(".")
    return text.replace(".", ",") if "," in like else text


def comment(result: Result) -> str:
    """A result in a line or two: points, and what to look at. It begins with a number, so it is no formula."""
    lines = [f"{result.score:g} of {result.max_score:g} points."]
    if result.penalty:
        lines.append(f"{result.penalty:g} points were taken off for being late.")
    lines += result.comments
    for test in result.tests:
        if test["status"] != "passed":
            lines.append(f"Not yet: {test['title']}. {test.get('hint') or ''}".strip())
    if result.verdict != "graded" and not result.tests:
        lines.append(f"The notebook could not be graded: {result.message or result.verdict}.")
    return " ".join(lines).translate(_BRACKETS)
