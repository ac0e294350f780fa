"""Tests for the tests: the reference solution must get full marks, the untouched exercise none."""

from __future__ import annotations

import contextlib
import json
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from k8slab.course.release import release_notebook
from k8slab.errors import K8sLabError
from k8slab.grader.authoring.wrong_solutions import WrongSolution, load_wrong
from k8slab.grader.checks.rubric import load_rubrics
from k8slab.grader.grade import Settings, grade_one
from k8slab.grader.reports.result import Result
from k8slab.grader.sandbox.session import Template
from k8slab.grader.submission import Submission


def check_exercise(
    exercise: Path, rubrics: Path, say: Callable[[str], object], template: Template | None = None
) -> int:
    """Grade the reference, the released notebook and the typical wrong solutions of an exercise.

    ``template`` is one that runs already: who checks several exercises need not warm up for each.

    Returns 0 where the reference has all points, the untouched notebook none, and each wrong solution the points and
    the words that its file promises. Raises K8sLabError where one of the files cannot be read.
    """
    source = exercise.resolve() / "exercise.ipynb"
    try:
        notebook = json.loads(source.read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        raise K8sLabError(f"cannot read {source}: {error}") from None
    name = exercise.resolve().name
    wrong = load_wrong(rubrics / name)
    notebooks = {"reference": notebook, "untouched": release_notebook(notebook)}
    notebooks |= {one.name: one.notebook(notebook) for one in wrong}
    with contextlib.nullcontext(template) if template else Template() as running:
        results = _grade(notebooks, exercise.resolve().parent, rubrics, name, running)
    problems = _problems(results, wrong)
    for result in results.values():
        _report(result, say)
    say("as it should be" if not problems else "NOT as it should be: " + "; ".join(problems))
    return 1 if problems else 0


def _grade(
    notebooks: dict[str, Any], exercises: Path, rubrics: Path, name: str, template: Template
) -> dict[str, Result]:
    with tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
        out = Path(folder)
        for part in ("feedback", "executed"):
            (out / part).mkdir()
        settings = Settings(exercises, out, load_rubrics(rubrics, exercises), name, many=True)
        results = {}
        for learner, content in notebooks.items():
            path = out / f"{learner}.ipynb"
            path.write_text(json.dumps(content), encoding="utf-8")
            results[learner] = grade_one(Submission(learner, path), settings, template)
    return results


def _problems(results: dict[str, Result], wrong: list[WrongSolution]) -> list[str]:
    reference, untouched = results["reference"], results["untouched"]
    problems = []
    if not reference.score == reference.max_score > 0:
        problems.append("the reference must get all points")
    if untouched.score:
        problems.append("the untouched notebook must get none")
    for one in wrong:
        result = results[one.name]
        if result.score != one.points:
            problems.append(f"{one.name} gets {result.score:g} points, not {one.points:g}")
        said = " ".join(f"{test['output']} {test['hint']}" for test in result.tests if test["status"] != "passed")
        if one.told not in said:
            problems.append(f"{one.name} is not told {one.told!r}")
    return problems


def _report(result: Result, say: Callable[[str], object]) -> None:
    say(f"{result.learner}: {result.score:g} of {result.max_score:g} ({result.verdict}) {result.message}".rstrip())
    for flag in result.flags:
        say(f"    note    {flag}")
    for test in result.tests:
        points = f"{test['score']:g}/{test['max_score']:g}"
        say(f"    {test['status']:6}  {points}  {test['title']}  {test['output']}".rstrip())
