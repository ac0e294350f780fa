"""Grading of a repository whose tasks are in separate folders: a decision gives single checks their own paths."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from k8slab.classroom.grader.checks.rubric import Item, Rubric
from k8slab.classroom.grader.intake.conversion import CHECK_PATHS, with_files
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.paths import listed
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission, Unreadable

#: A function that runs the named checks on some paths, or on the general ones if there are none.
Run = Callable[[tuple[str, ...], tuple[str, ...]], Result]


def decided_in(one: Submission, notebook: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the paths of single checks, by check. Only a generated notebook is trusted to name them."""
    return dict(notebook["metadata"]["k8slab"].get(CHECK_PATHS, {})) if one.is_repository else {}


def grade(one: Submission, rubric: Rubric, decided: Mapping[str, Sequence[str]], run: Run) -> Result:
    """Run each check on its paths, and return one result. If a run needs a decision, the whole result does.

    Unreadable files fail only the checks that get them. Raises Unreadable if no files can be read.
    """
    checks = rubric.outline().checks
    groups: dict[tuple[str, ...], list[Item]] = {}
    for check in checks:
        groups.setdefault(tuple(decided.get(check.name, ())), []).append(check)
    tests: dict[str, dict[str, Any]] = {}
    results, errors, notes = [], [], []
    for paths, group in groups.items():
        if paths:
            titles = ", ".join(f'"{check.title}"' for check in group)
            notes.append(f"Your instructor chose what to grade for {titles}: {listed(paths)}.")
        try:
            result = run(paths, tuple(check.name for check in group))
        except Unreadable as error:
            errors.append(error)
            tests |= {check.name: check.without_points() | {"output": str(error)} for check in group}
            continue
        if result.verdict != "graded":
            return result
        results.append(result)
        tests |= {test["name"]: test for test in result.tests}
    if not results:
        raise errors[0]
    return _merged(one, results, [tests[check.name] for check in checks], notes)


def _merged(one: Submission, results: list[Result], tests: list[dict[str, Any]], notes: list[str]) -> Result:
    merged = results[0].copy()
    merged.tests = tests
    merged.score, merged.max_score = sum(test["score"] for test in tests), sum(test["max_score"] for test in tests)
    merged.files = list(dict.fromkeys(name for result in results for name in result.files))
    merged.supplied = list(dict.fromkeys(line for result in results for line in result.supplied))
    merged.flags = [*dict.fromkeys(flag for result in results for flag in result.flags), *notes]
    merged.submission = posixpath.commonpath(merged.files) or "."
    merged.isolation = isolation.weakest([result.isolation for result in results])
    merged.notebook = with_files(merged.notebook.encode(), one, merged.files).decode()
    return merged
