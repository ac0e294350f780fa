"""The step from the checks' result to the grade: criteria, the late penalty and manual points."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from k8slab.classroom.grader.checks.rubric import Item
from k8slab.classroom.grader.model.late_penalty import Rule, charge
from k8slab.classroom.grader.model.result import UNDECIDED, Result
from k8slab.classroom.grader.record.manual_points import ByHand


def complete(result: Result, criteria: Sequence[Item], late: Rule | None, by_hand: ByHand) -> None:
    """Change a result into the learner's grade. It needs a decision until each criterion is marked."""
    result.tests += [one.without_points() | {"is_criterion": True} for one in criteria]
    result.max_score += sum(one.points for one in criteria)
    by_hand.apply(result, partial(charge, result, late))
    if criteria and result.executed and result.verdict not in (UNDECIDED, "error") and (titles := unmarked(result)):
        result.verdict, result.message = UNDECIDED, f"a person has to mark: {'; '.join(titles)}"


def unmarked(result: Result) -> list[str]:
    """Return the titles of the criteria that have no points yet."""
    return [test["title"] for test in result.tests if test.get("is_criterion") and not test.get("by_hand")]
