"""Grading of one submission in a Gradescope autograder, which runs this module with the argument ``/autograder``.

That folder has ``source/`` (from ``authoring/autograder.py``), ``submission/`` and ``submission_metadata.json``. The
grade goes to ``results/results.json``.
"""

from __future__ import annotations

import json
import sys
import tempfile
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.classroom.grader import intake
from k8slab.classroom.grader.checks.rubric import load_rubrics
from k8slab.classroom.grader.export.formats.gradescope import record
from k8slab.classroom.grader.intake.conversion import convert
from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.model.result import UNDECIDED
from k8slab.classroom.grader.run import activity
from k8slab.classroom.grader.run.grade import Settings, grade_one
from k8slab.classroom.grader.workers.forks import Template
from k8slab.errors import K8sLabError

#: The file in the autograder zip with the options of `k8slab exercise release`.
SETTINGS = "autograder.json"


def run(root: Path) -> None:
    """Grade the submission, and write its results.

    Raises K8sLabError if the grader fails or cannot decide what to grade. It then writes no results, so that Gradescope
    shows an error and not a zero.
    """
    source, results = root / "source", root / "results" / "results.json"
    results.unlink(missing_ok=True)
    options = json.loads((source / SETTINGS).read_bytes())
    if not options["trust"] and not isolation.shuts_in():
        raise K8sLabError(f"{isolation.WEAK}. For Gradescope, give --trust to `k8slab exercise release --gradescope`")
    rubrics = load_rubrics(source / "grading", source / "exercises")
    (name,) = rubrics
    users = _users(root / "submission_metadata.json")
    logins = tuple(str(user[key]) for key in ("email", "sid") for user in users if user.get(key))
    with tempfile.TemporaryDirectory(prefix="k8slab-") as temporary, Template() as template:
        out = Path(temporary)
        hand_in = intake.collect_one(root / "submission", out, intake.Expected(rubrics, name))
        one = convert(intake.submissions([hand_in])[0], rubrics[name], out)._replace(logins=logins)
        settings = Settings(source / "exercises", rubrics, name, trust=options["trust"])
        result = grade_one(one, settings, template)
    if result.verdict == "error":
        raise K8sLabError(result.message)
    if result.verdict == UNDECIDED:
        choices = "".join(f"\n  {one}" for one in result.alternatives)
        advice = "Grade it by hand, or let the learner set `path` in k8slab.toml and submit again"
        raise K8sLabError(f"this submission needs a decision: {result.message}. {advice}.{choices}")
    # Only instructors see the standard output.
    print(*activity.warnings([result]), f"Isolation: {result.isolation or 'none needed'}", sep="\n")
    results.parent.mkdir(exist_ok=True)
    storage.write(results, json.dumps(record(result, options["visibility"]), indent=1) + "\n")


def _users(path: Path) -> list[dict[str, Any]]:
    """Return the submitters. A group has several, and an instructor's test of the autograder may have none."""
    return (json.loads(path.read_bytes()).get("users") or []) if path.is_file() else []


if __name__ == "__main__":
    try:
        run(Path(sys.argv[1]))
    except K8sLabError as error:
        sys.exit(f"error: {error}")
