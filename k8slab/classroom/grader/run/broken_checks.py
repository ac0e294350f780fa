"""Broken hidden checks: those that also fail on the reference solution.

Every learner who gave the answers that such a check needs gets its points, and the batch reports the check.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from pathlib import Path
from typing import Any

from k8slab.base.i18n import N_
from k8slab.classroom.grader.checks.messages import Evidence
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.model.result import Result, who
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.reference import try_reference

#: Exceptions that no answer can cause. They show that a check is broken, even without a reference solution.
_ALWAYS = ("NameError", "UnboundLocalError", "ImportError", "ModuleNotFoundError")
EXCUSED = N_("this check is broken, so you do not lose points for it")


def excuse(
    tests: list[dict[str, Any]], evidence: Evidence, rubric: Rubric, exercise: Path, template: Template
) -> list[dict[str, Any]]:
    """Return the verdicts. If a check is broken, award its points to a learner who gave the answers that it needs."""
    if any(test["trouble"] for test in tests):
        faulty = try_reference(rubric, exercise, template).faulty
        tests = [_excused(test, evidence, faulty) for test in tests]
    # An answer that the cluster rejected is an ordinary failure, so its error details are dropped.
    return [test if test["stumbled"] else _without(test) for test in tests]


def _without(test: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in test.items() if name not in ("trouble", "stumbled", "asks")}


def _excused(test: dict[str, Any], evidence: Evidence, faulty: Collection[str]) -> dict[str, Any]:
    at_fault = test["name"] in faulty or (test["stumbled"] and test["trouble"].startswith(_ALWAYS))
    if not test["trouble"] or not at_fault:
        return test
    test = {**test, "stumbled": True, "output": EXCUSED, "hint": "", "picture": ""}
    return {**test, "status": "passed", "score": test["max_score"]} if _answered(test["asks"], evidence) else test


def _answered(names: Iterable[str], evidence: Evidence) -> bool:
    """Return whether all named answers are non-empty. The journal counts if it has at least one API request."""
    given = {name for name, value in evidence.answers.items() if value not in (None, "", [], {})}
    if evidence.journal is not None and '"kind":"request"' in evidence.journal:
        given.add("journal")
    return bool(given) and given.issuperset(names)


def report(results: Iterable[Result]) -> list[str]:
    """Return one line for each check that raised an error, with what the instructor should do."""
    found: dict[tuple[str, str, bool], list[tuple[str, str]]] = {}
    for result in results:
        for test in result.tests:
            if test.get("stumbled"):
                key = result.exercise, test["name"], test["output"] == EXCUSED
                found.setdefault(key, []).append((who(result), test["trouble"]))
    lines = []
    for (exercise, name, own), cases in found.items():
        learner, trouble = cases[0]
        what = (
            "is broken, so everyone who answered got its points: fix it and grade again"
            if own
            else f"could not be completed on {len(cases)} answers, such as that of {learner}: review them by hand"
        )
        lines.append(f"The check {name} of {exercise} {what} ({trouble})")
    return lines
