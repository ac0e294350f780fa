"""The batches whose files are in a grades folder, which are read as imports.

A grades folder shows its newest batch. If that lacks a learner or an exercise of the one before, the one before is kept
in ``earlier/NUMBER-EXERCISE/``, on which ``regrade`` and ``return`` work too. All batches share one ``by-hand.csv``.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from pathlib import Path

import msgspec

from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, Result
from k8slab.classroom.grader.record.manual_points import ManualRow
from k8slab.errors import K8sLabError

FOLDER, REPORT = "earlier", "class.html"
_NAME = re.compile(r"([0-9]+)-.*")


def main_folder(grades: Path) -> Path:
    """Return the grades folder that a batch belongs to, which has the points by hand."""
    parent = grades.resolve().parent
    return parent.parent if parent.name == FOLDER and (parent.parent / batch_options.FILE).is_file() else grades


def numbered(grades: Path) -> dict[int, Path]:
    """Return the folders of the earlier batches by their numbers, oldest first."""
    names = ((_NAME.fullmatch(path.name), path) for path in grades.glob(f"{FOLDER}/*"))
    return dict(sorted((int(found[1]), path) for found, path in names if found))


def batches(grades: Path) -> list[Path]:
    """Return the folders of all batches of a grades folder, oldest first."""
    return [one for one in (*numbered(grades).values(), grades) if (one / "grades.json").is_file()]


def replaced_in(batch: Path) -> set[tuple[str, str]]:
    """Return the exercises and learners that have a submission in a newer batch than this one."""
    folders = [one.resolve() for one in batches(main_folder(batch))]
    newer = folders[folders.index(batch.resolve()) + 1 :] if batch.resolve() in folders else []
    results = (one for folder in newer for one in results_in(folder) if one.verdict != NOT_SUBMITTED)
    return {(one.exercise, one.student or one.learner) for one in results}


def read_all(folder: Path) -> list[Result]:
    """Read the results in a folder that ``k8slab grade`` wrote. Raises K8sLabError."""
    path = folder / "grades.json"
    try:
        return msgspec.convert(json.loads(path.read_text(encoding="utf-8"))["results"], list[Result])
    except OSError:
        raise K8sLabError(f"there is no {path}: give the folder that `k8slab grade --out` wrote") from None
    except (ValueError, KeyError, TypeError) as error:
        raise K8sLabError(f"{path} does not hold results of `k8slab grade`: {error}") from None


def results_in(batch: Path) -> list[Result]:
    """Return the results of a batch, or none if they cannot be read."""
    with suppress(K8sLabError):
        return read_all(batch)
    return []


def _exercises(results: Iterable[Result]) -> set[str]:
    return {name.casefold() for one in results for name in (one.exercise, one.part_of) if name}


def rows_of_others(batch: Path, coming: Sequence[Result], rows: Collection[ManualRow]) -> dict[ManualRow, Path]:
    """Return the rows of ``by-hand.csv`` that are for other batches of the same folder, each with that batch."""
    grades, own = main_folder(batch), _exercises(coming)
    unmatched = [row for row in rows if not any(map(row.is_for, coming))]
    found = {}
    for other in (*numbered(grades).values(), grades):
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
