"""Submissions to the exercise Self-healing, made from its reference solution."""

from __future__ import annotations

import json
from pathlib import Path

from k8slab.base import storage
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.run.grade import grade_one
from k8slab.course.structure.release import with_version

ROOT = Path(__file__).parents[3]
EXERCISES, RUBRICS = ROOT / "exercises", ROOT / "grading"
REFERENCE = json.loads((EXERCISES / "self-healing" / "exercise.ipynb").read_text(encoding="utf-8"))
REFERENCE["metadata"] = with_version(REFERENCE["metadata"])

GOOD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.29"}]}
"""


def notebook(*cells: str, base: dict = REFERENCE) -> dict:
    made = [{"cell_type": "code", "id": f"c{n}", "metadata": {}, "source": source} for n, source in enumerate(cells)]
    return {**base, "cells": made}


def reference_cells() -> list[str]:
    return ["".join(cell["source"]) for cell in REFERENCE["cells"] if cell["cell_type"] == "code"]


def grade(template, settings, content) -> Result:
    with storage.scratch_folder() as folder:
        path = folder / "submission.ipynb"
        path.write_bytes(content if isinstance(content, bytes) else json.dumps(content).encode())
        return grade_one(Submission("someone", path), settings, template)


def lost(result) -> dict[str, str]:
    """The checks that were not passed, with what the learner is told."""
    return {test["name"]: test["output"] for test in result.tests if test["status"] != "passed"}
