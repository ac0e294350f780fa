"""The earlier batches of a grades folder.

A grades folder shows its newest batch. If that lacks a learner or an exercise of the one before, the one before is kept
in ``earlier/NUMBER-EXERCISE/``, on which ``regrade`` and ``return`` work too. All batches share one ``by-hand.csv``.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader.export import overview
from k8slab.classroom.grader.export.replays import page_name
from k8slab.classroom.grader.intake import batch_options, identities
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, TABLE, Result, lab_file, read_all
from k8slab.classroom.grader.model.submission import safe_name, same_id
from k8slab.classroom.grader.record.manual_points import ByHand, Entry
from k8slab.errors import K8sLabError

FOLDER = "earlier"
_NAME = re.compile(r"([0-9]+)-.*")
_FILES = ("grades.json", TABLE, "handed-in.csv", identities.FILE, overview.FILE)


def main_folder(grades: Path) -> Path:
    """Return the grades folder that a batch belongs to, which has the points by hand."""
    parent = grades.resolve().parent
    return parent.parent if parent.name == FOLDER and (parent.parent / batch_options.FILE).is_file() else grades


def _numbered(grades: Path) -> dict[int, Path]:
    names = ((_NAME.fullmatch(path.name), path) for path in grades.glob(f"{FOLDER}/*"))
    return dict(sorted((int(found[1]), path) for found, path in names if found))


def batches(grades: Path) -> list[Path]:
    """Return the folders of all batches of a grades folder, oldest first."""
    return [one for one in (*_numbered(grades).values(), grades) if (one / "grades.json").is_file()]


def replaced_in(batch: Path) -> set[tuple[str, str]]:
    """Return the exercises and learners that have a submission in a newer batch than this one."""
    folders = [one.resolve() for one in batches(main_folder(batch))]
    newer = folders[folders.index(batch.resolve()) + 1 :] if batch.resolve() in folders else []
    results = (one for folder in newer for one in results_in(folder) if one.verdict != NOT_SUBMITTED)
    return {(one.exercise, one.student or one.learner) for one in results}


def results_in(batch: Path) -> list[Result]:
    """Return the results of a batch, or none if they cannot be read."""
    with suppress(K8sLabError):
        return read_all(batch)
    return []


def _exercises(results: Iterable[Result]) -> set[str]:
    return {name.casefold() for one in results for name in (one.exercise, one.part_of) if name}


def _pages(results: Iterable[Result]) -> set[str]:
    """Return the paths of the results' feedback pages, and of the labs and replays that those link to."""
    names: list[str] = []
    for one in results:
        names += [one.feedback, *(name_of(one, test) for test in one.tests for name_of in (lab_file, page_name))]
    return {f"feedback/{Path(name).name}" for name in names if name}


def keep(grades: Path, coming: Sequence[Result], by_hand: ByHand) -> Path | None:
    """Copy a folder's batch if the ``coming`` results would not replace all of its marks, and return the copy.

    Raises K8sLabError, before anything is written, if points by hand would pass to another exercise.
    """
    results = results_in(grades)
    marks = [one for one in results if one.exercise and not one.parts and one.verdict != NOT_SUBMITTED]
    replaced = {(one.exercise, same_id(one.student or one.learner)) for one in coming}
    if all((one.exercise, same_id(one.student or one.learner)) in replaced for one in marks):
        return None
    names = sorted({one.part_of or one.exercise for one in marks})
    unnamed = [row for row in by_hand.entries if not row.assignment]
    if unnamed and {one.exercise for one in coming} != {one.exercise for one in marks}:
        raise K8sLabError(
            f"{unnamed[0].place} names no assignment, so it would count for the new exercise too: write "
            f"{' or '.join(names)} into its first column, or choose another folder with --out"
        )
    earlier = _numbered(grades)
    last = max(earlier, default=0)
    if earlier and results_in(earlier[last]) == results:  # An interrupted run has copied it.
        return earlier[last]
    target = grades / FOLDER / f"{last + 1}-{safe_name('_'.join(names))[:60]}"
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


def rows_of_others(batch: Path, coming: Sequence[Result], rows: Collection[Entry]) -> dict[Entry, Path]:
    """Return the rows of ``by-hand.csv`` that are for other batches of the same folder, each with that batch."""
    grades, own = main_folder(batch), _exercises(coming)
    unmatched = [row for row in rows if not any(map(row.is_for, coming))]
    found = {}
    for other in (*_numbered(grades).values(), grades):
        if unmatched and other.resolve() != batch.resolve():
            results = results_in(other)
            exercises = _exercises(results) - own
            submitted = [one for one in results if one.verdict != NOT_SUBMITTED]
            for row in unmatched:
                is_same_exercise = row.assignment or not exercises
                if row.assignment.casefold() in exercises or (is_same_exercise and any(map(row.is_for, submitted))):
                    found[row] = other
    # A row that names no assignment is for the exercises of the newest batch.
    if grades != batch and not own & _exercises(results_in(grades)):
        found |= {row: grades for row in rows if not row.assignment}
    return found
