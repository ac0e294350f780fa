"""``k8slab regrade``: grade a batch again with its stored options, and list the changes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from k8slab.classroom.grader.commands.batch import grade_all
from k8slab.classroom.grader.intake import batch_options
from k8slab.classroom.grader.model.result import UNDECIDED, Result, who
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.classroom.grader.run.parallel import Progress, Workers


def regrade(
    grades: Path, workers: int = 1, *, diff: bool = False, progress: Progress | None = None, **overrides: Any
) -> Iterator[str]:
    """Grade the submissions of a grades folder again; yield lines that say whose points changed, and why.

    With ``diff`` nothing is saved. ``overrides`` replace fields of the stored ``Order``. Raises K8sLabError.
    """
    before = read_all(grades)
    order, moved = batch_options.load(grades, overrides)
    yield from moved
    after, notes = grade_all(order, grades, Workers(workers, None), is_trial=diff, progress=progress)
    yield from changes(before, after)
    yield from notes


def changes(before: Sequence[Result], after: Sequence[Result]) -> Iterator[str]:
    """Yield lines that list the learners whose points changed, with the checks responsible."""
    old = {(one.exercise, one.learner): one for one in before}
    changed = 0
    for new in after:
        known = old.pop((new.exercise, new.learner), None)
        if known is not None and known.points == new.points:
            continue
        changed += 1
        points = f"{known.points} -> {new.points}" if known else f"new: {new.points}"
        yield f"{who(new)}  {new.exercise}  {points} of {new.max_score:g}"
        yield from _reasons(known, new)
    for gone in old.values():
        changed += 1
        yield f"{who(gone)}  {gone.exercise}  {gone.points} -> no result"
    yield f"{changed} of {len(after)} grades changed" if changed else "no grades changed"


def _reasons(old: Result | None, new: Result) -> Iterator[str]:
    before = {test["name"]: test["score"] for test in old.tests} if old else {}
    for test in new.tests:
        score = before.pop(test["name"], None)
        if old and old.verdict != UNDECIDED and score != test["score"]:
            was = "new" if score is None else f"{score:g}"
            told = f": {test['output']}" if test["output"] and test["status"] != "passed" else ""
            yield f"    {was} -> {test['score']:g}  {test['title']}{told}"
    if new.verdict != "graded" and new.message:
        yield f"    {new.message}"
