"""The total of an assignment of several exercises: one weighted mark for each learner."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import msgspec

from k8slab.base.i18n import N_
from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, Result, who
from k8slab.classroom.grader.model.submission import file_stem
from k8slab.classroom.grader.model.warning import Cause, GradingWarning

MISSING = N_("No notebook was submitted for this exercise.")
_SCALED = "You got {earned} of this exercise's {total} points. The details are below."


def total_of(assignment: Assignment, parts: Mapping[str, Result], outlines: Mapping[str, Outline]) -> Result:
    """Return a learner's total, given their results by exercise."""
    tests = [
        _test(name, outlines[name].title, parts.get(name), weight or outlines[name].points)
        for name, weight in assignment.weights.items()
    ]
    total = _total(assignment, [parts[name] for name in assignment.weights if name in parts], tests)
    # A draft's submissions are not graded, so a missing result does not show that the learner has handed in nothing.
    absent = [name for name in assignment.weights if name not in parts or parts[name].verdict == NOT_SUBMITTED]
    if drafts := [outlines[name].draft for name in absent if outlines[name].draft]:
        total.verdict, total.message = UNDECIDED, "; ".join(drafts)
    return total


def _test(name: str, title: str, part: Result | None, weight: float) -> dict[str, Any]:
    score = round(weight * part.score / part.max_score, 2) if part and part.max_score else 0.0
    return {
        "name": name,
        "title": title,
        "status": "passed" if score >= round(weight, 2) else "failed",
        "score": score,
        "max_score": weight,
        "output": _SCALED.format(earned=f"{part.score:g}", total=f"{part.max_score:g}") if part else MISSING,
        "hint": "",
    }


def _total(assignment: Assignment, parts: list[Result], tests: list[dict[str, Any]]) -> Result:
    first = parts[0]
    weights = {test["name"]: test["max_score"] for test in tests}
    failed = next((part for part in parts if part.verdict in ("error", UNDECIDED)), None)
    is_submitted = any(part.verdict != NOT_SUBMITTED for part in parts)
    # Exercises from several Moodle downloads have different keys, so the learner's ID must find the row.
    key = first.origin.key if len({part.origin.key for part in parts}) == 1 else ""
    return Result(
        exercise=assignment.name,
        learner=f"{file_stem(first.student)}-{assignment.name}-total",
        student=first.student,
        origin=msgspec.structs.replace(first.origin, key=key, late=any(part.origin.late for part in parts)),
        doubt=" ".join(part.doubt for part in parts if part.doubt),
        parts=[part.learner for part in parts],
        verdict=failed.verdict if failed else "graded" if is_submitted else NOT_SUBMITTED,
        message=failed.message if failed else "",
        score=round(sum(test["score"] for test in tests), 2),
        penalty=round(sum(weights[one.exercise] * one.penalty / one.max_score for one in parts if one.penalty), 2),
        max_score=sum(weights.values()),
        tests=tests,
    )


def incomplete(marks: Iterable[Result]) -> Iterator[GradingWarning]:
    """Yield a warning for each exercise that is missing from some totals."""
    absent = defaultdict(list)
    for one in marks:
        for test in one.tests if one.parts and one.verdict not in (NOT_SUBMITTED, UNDECIDED) else ():
            if test["output"] == MISSING:
                absent[one.exercise, test["name"]].append(one)
    for (assignment, exercise), some in absent.items():
        names = ", ".join(map(who, some))
        text = f"{exercise} counts as zero in {assignment} for learners who did not submit it: {names}"
        yield GradingWarning(Cause.MISSING_PART, text, tuple(one.student for one in some))
