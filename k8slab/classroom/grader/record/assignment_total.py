"""The total of an assignment of several exercises: one weighted result and one feedback page for each learner."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base import storage
from k8slab.base.i18n import N_
from k8slab.classroom.grader.checks.rubric import Outline, Rubric
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, UNDECIDED, Result, who
from k8slab.classroom.grader.model.submission import file_stem

MISSING = N_("No notebook was submitted for this exercise.")
_SCALED = N_("You got {earned} of this exercise's {total} points. The details are below.")
_BODY = re.compile(r"<body[^>]*>(.*)</body>", re.DOTALL)


def totals(
    results: Sequence[Result], assignments: Mapping[str, Assignment], rubrics: Mapping[str, Rubric]
) -> Iterator[Result]:
    """Yield each learner's total for each assignment. Its ``tests`` are the exercises, with their weighted points."""
    submitted: dict[tuple[str, str], dict[str, Result]] = defaultdict(dict)
    for one in sorted(results, key=lambda one: (one.rank, one.verdict == "graded")):
        if one.part_of:
            submitted[one.part_of, one.student][one.exercise] = one
    outlines: dict[str, Outline] = {}
    for _, parts in sorted(submitted.items()):
        assignment = assignments[next(iter(parts))]
        outlines |= {name: rubrics[name].outline() for name in assignment.weights.keys() - outlines.keys()}
        yield total_of(assignment, parts, outlines)


def total_of(assignment: Assignment, parts: Mapping[str, Result], outlines: Mapping[str, Outline]) -> Result:
    """Return a learner's total, given their results by exercise."""
    tests = [
        _test(name, outlines[name].title, parts.get(name), weight or outlines[name].points)
        for name, weight in assignment.weights.items()
    ]
    return _total(assignment, [parts[name] for name in assignment.weights if name in parts], tests)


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


def incomplete(results: Sequence[Result]) -> list[str]:
    """Return a warning for each exercise that is missing from some totals."""
    absent = defaultdict(list)
    for one in results:
        for test in one.tests if one.parts and one.verdict != NOT_SUBMITTED else ():
            if test["output"] == MISSING:
                absent[one.exercise, test["name"]].append(who(one))
    return [
        f"{exercise} counts as zero in {assignment} for learners who did not submit it: {', '.join(names)}"
        for (assignment, exercise), names in absent.items()
    ]


def append_pages(total: Path, parts: Sequence[Path]) -> None:
    """Append the content of the exercises' feedback pages to the page of their total."""
    pages = [path.read_text(encoding="utf-8") for path in (total, *parts)]
    storage.write(total, joined_pages(pages[0], pages[1:]), sync=False)


def joined_pages(total: str, parts: Sequence[str]) -> str:
    """Return the feedback page of a total with the content of its exercises' pages."""
    style = "margin-top:3rem;padding-top:2rem;border-top:2px solid var(--line)"
    start, _, end = total.rpartition("</body>")
    sections = "".join(f'<section style="{style}">{_BODY.search(page)[1]}</section>\n' for page in parts)
    # Each exercise has a footer with its details, so the total needs none.
    return f"{start.rpartition('<footer>')[0] or start}{sections}</body>{end}"
