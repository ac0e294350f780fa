"""nbgrader's exported table, and its gradebook, in which `nbgrader formgrader` shows the grades."""

from __future__ import annotations

import csv
import io
import warnings
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.base.installer import install_command
from k8slab.classroom.grader.model.plaintext import as_text
from k8slab.classroom.grader.model.result import Result
from k8slab.errors import K8sLabError

_TITLES = (
    *("assignment", "duedate", "timestamp", "student_id", "last_name", "first_name", "email"),
    *("raw_score", "late_submission_penalty", "score", "max_score"),
)


def write_table(results: Sequence[Result], out: Path) -> Path:
    """Write `nbgrader.csv` with the columns of `nbgrader export`."""
    path = out / "nbgrader.csv"
    with io.StringIO() as file:
        table = csv.writer(file)
        table.writerow(_TITLES)
        for one in results:
            first, _, last = one.origin.name.rpartition(" ")
            mail = one.student if "@" in one.student else ""
            row = [one.exercise, "", one.origin.when, one.student or one.learner, last, first, mail]
            points = one.score + one.penalty, one.penalty, one.score, one.max_score
            table.writerow([*map(as_text, row), *(f"{number:g}" for number in points)])
        storage.write(path, file.getvalue())
    return path


def write_gradebook(results: Sequence[Result], out: Path) -> Path:
    """Enter the results in a new or existing `gradebook.db`. Raises K8sLabError if nbgrader is missing."""
    try:
        from nbgrader.api import Gradebook
    except ModuleNotFoundError:
        raise K8sLabError(f"writing nbgrader's gradebook needs nbgrader: {install_command('nbgrader')}") from None
    path = out / "gradebook.db"
    # SQLAlchemy warns about nbgrader's own use of it.
    with warnings.catch_warnings(action="ignore"), Gradebook(f"sqlite:///{path.resolve()}") as book:
        for one in results:
            if one.exercise:
                _enter(book, one)
        book.db.commit()
    return path


def _enter(book: Any, result: Result) -> None:
    student, name = result.student or result.learner, result.exercise
    first, _, last = result.origin.name.rpartition(" ")
    book.update_or_create_assignment(name)
    book.update_or_create_notebook(name, name)
    for test in result.tests:
        book.update_or_create_grade_cell(test["name"], name, name, max_score=test["max_score"], cell_type="code")
    book.update_or_create_student(student, first_name=first, last_name=last)
    when = datetime.fromisoformat(result.origin.when) if result.origin.when else None
    submission = book.update_or_create_submission(name, student, timestamp=when)
    notebook = next(one for one in submission.notebooks if one.name == name)
    notebook.late_submission_penalty = result.penalty
    points = {test["name"]: test["score"] for test in result.tests}
    for grade in notebook.grades:
        grade.auto_score = points.get(grade.name, 0)
        grade.needs_manual_grade = False
