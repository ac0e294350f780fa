"""The files of a batch in a grades folder: its tables, its feedback, and the class report."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

from msgspec.structs import replace

from k8slab.base import storage
from k8slab.classroom.grader.export import overview
from k8slab.classroom.grader.export.feedback_pages import Page, exercise_page, total_html, write_linked
from k8slab.classroom.grader.export.grade_tables import write_all
from k8slab.classroom.grader.intake.file_list import write_rows
from k8slab.classroom.grader.model.result import Result, named
from k8slab.classroom.grader.model.warning import GradingWarning
from k8slab.classroom.grader.record import earlier_batches
from k8slab.classroom.grader.record.batch_marks import BatchMarks
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.grader.run.graded_batch import GradedBatch

_ON_DECISIONS = (
    "They are not in the averages, and `k8slab return` withholds them.\n"
    "To choose what is graded, write `yes` beside its path in `decisions.csv`, and run\n`k8slab regrade`."
)


def write_batch(
    book: Gradebook, batch: GradedBatch, marks: BatchMarks, warnings: Sequence[GradingWarning], folder: Path
) -> None:
    """Write the files of a stored batch into an empty folder."""
    (folder / "feedback").mkdir()
    pages: dict[str, Page] = {}
    for mark in marks.marks:
        if mark.parts:
            html = total_html(mark, marks.rules, [pages[part] for part in mark.parts])
        else:
            page = exercise_page(book, marks.rules, mark, marks.details.get(mark.learner, ""))
            write_linked(book, page, folder / "feedback")
            html = page.html()
            pages |= {mark.learner: page} if mark.part_of else {}
        storage.write(folder / _feedback_path(mark), html, sync=False)
    listed = with_feedback(marks.listed)
    write_all(listed, folder)
    write_rows(batch.file_table, folder / "handed-in.csv")
    missing = [named(name, student) for student, name in batch.missing.items()]
    report = overview.page(listed, marks.rules.titles, batch.report, missing, list(map(str, warnings)), _ON_DECISIONS)
    storage.write(folder / earlier_batches.REPORT, report, sync=False)


def _feedback_path(mark: Result) -> str:
    return f"feedback/{mark.learner}.html"


def with_feedback(marks: Iterable[Result]) -> list[Result]:
    """Return marks with the paths of their feedback pages."""
    return [replace(one, feedback=_feedback_path(one)) for one in marks]
