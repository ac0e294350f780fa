"""Grading a batch again as it was graded before, and whose points that changes."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

import msgspec

from k8slab.errors import K8sLabError
from k8slab.grader.batch import FILE, Order, grade_all
from k8slab.grader.reports.result import Result, read_all


def regrade(grades: Path, workers: int = 1, *, diff: bool = False) -> Iterator[str]:
    """Grade again what the results in ``grades`` came of; yields lines on who has other points now, and why.

    With ``diff`` everything stays as it is. Raises K8sLabError where the folder does not say how it was made.
    """
    before = read_all(grades)
    try:
        order = msgspec.json.decode((grades / FILE).read_bytes(), type=Order)
    except (OSError, msgspec.MsgspecError):
        raise K8sLabError(f"{grades / FILE} does not say how these grades were made: grade once more first") from None
    if diff:
        with tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
            graded = grade_all(order, Path(folder), workers, home=grades)
    else:
        graded = grade_all(order, grades, workers)
    yield from changes(before, graded.results)
    yield from graded.notes


def changes(before: Sequence[Result], after: Sequence[Result]) -> Iterator[str]:
    """Lines on the learners whose points are not the same, with the checks that made the difference."""
    old = {(one.exercise, one.learner): one for one in before}
    changed = 0
    for new in after:
        known = old.pop((new.exercise, new.learner), None)
        if known is not None and known.score == new.score:
            continue
        changed += 1
        points = f"{known.score:g} -> {new.score:g}" if known else f"new: {new.score:g}"
        yield f"{new.learner}  {new.exercise}  {points} of {new.max_score:g}"
        yield from _reasons(known, new)
    for gone in old.values():
        changed += 1
        yield f"{gone.learner}  {gone.exercise}  {gone.score:g} -> no result any more"
    yield f"{changed} of {len(after)} have other points" if changed else "nobody has other points"


def _reasons(old: Result | None, new: Result) -> Iterator[str]:
    before = {test["name"]: test["score"] for test in old.tests} if old else {}
    for test in new.tests:
        score = before.pop(test["name"], None)
        if old and score != test["score"]:
            was = "new" if score is None else f"{score:g}"
            told = f": {test['output']}" if test["output"] and test["status"] != "passed" else ""
            yield f"    {was} -> {test['score']:g}  {test['title']}{told}"
    if new.verdict != "graded" and new.message:
        yield f"    {new.message}"
