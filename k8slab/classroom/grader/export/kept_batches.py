"""The copy in ``earlier/`` of a batch's files, which a new batch would displace."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader.export.grade_tables import TABLE
from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.model.replay_recording import page_name
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, Result, lab_file
from k8slab.classroom.grader.model.submission import safe_name, same_id
from k8slab.classroom.grader.record import earlier_batches, table_files
from k8slab.classroom.grader.record.earlier_batches import results_in
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.errors import K8sLabError

_FILES = ("grades.json", TABLE, "handed-in.csv", table_files.LOGINS, earlier_batches.REPORT)


def _pages(results: Iterable[Result]) -> set[str]:
    """Return the paths of the results' feedback pages, and of the labs and replays that those link to."""
    names: list[str] = []
    for one in results:
        names += [one.feedback, *(name_of(one, test) for test in one.tests for name_of in (lab_file, page_name))]
    return {f"feedback/{Path(name).name}" for name in names if name}


def keep(grades: Path, coming: Sequence[Result], rows: Sequence[ManualRow]) -> Path | None:
    """Copy a folder's batch if the ``coming`` results would not replace all of its marks, and return the copy.

    Raises K8sLabError, before anything is written, if points by hand would pass to another exercise.
    """
    results = results_in(grades)
    marks = [one for one in results if one.exercise and not one.parts and one.verdict != NOT_SUBMITTED]
    replaced = {(one.exercise, same_id(one.student or one.learner)) for one in coming}
    if all((one.exercise, same_id(one.student or one.learner)) in replaced for one in marks):
        return None
    names = sorted({one.part_of or one.exercise for one in marks})
    unnamed = [row for row in rows if not row.assignment]
    if unnamed and {one.exercise for one in coming} != {one.exercise for one in marks}:
        raise K8sLabError(
            f"{unnamed[0].place} names no assignment, so it would count for the new exercise too: write "
            f"{' or '.join(names)} into its first column, or choose another folder with --out"
        )
    earlier = earlier_batches.numbered(grades)
    last = max(earlier, default=0)
    if earlier and results_in(earlier[last]) == results:  # An interrupted run has copied it.
        return earlier[last]
    target = grades / earlier_batches.FOLDER / f"{last + 1}-{safe_name('_'.join(names))[:60]}"
    _copy(grades, results, target)
    return target


def _copy(grades: Path, results: Sequence[Result], target: Path) -> None:
    executed = {f"executed/{Path(one.executed).name}" for one in results if one.executed}
    with storage.writing_folder(target) as staged:
        for name in (*_FILES, *_pages(results), *executed):
            if (grades / name).is_file():
                (staged / name).parent.mkdir(exist_ok=True)
                storage.write(staged / name, (grades / name).read_bytes(), sync=False)
        batch_options.copy(grades, target, staged)
    # The cache would take one of these notebooks for that of the same learner in another exercise.
    for name in executed:
        (grades / name).unlink(missing_ok=True)


def remove_pages(grades: Path, kept: Path, current: Sequence[Result]) -> None:
    """Delete the feedback that belongs only to a kept batch, so that nobody sends it with the current one."""
    for name in _pages(results_in(kept)) - _pages(current):
        (grades / name).unlink(missing_ok=True)
