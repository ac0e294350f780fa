"""Gradescope's `results.json`, which an autograder writes for a single submission."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.classroom.grader.model.result import Result


def write(results: Sequence[Result], out: Path) -> Path:
    """Write `results.json`, or a folder with one file per result if there are several."""
    if len(results) == 1:
        return _write(results[0], out / "results.json")
    folder = out / "gradescope"
    folder.mkdir(exist_ok=True)
    for one in results:
        _write(one, folder / f"{one.learner}.json")
    return folder


def _write(result: Result, path: Path) -> Path:
    storage.write(path, json.dumps(record(result), indent=1, ensure_ascii=False) + "\n", sync=False)
    return path


def record(result: Result, visibility: str = "visible") -> dict[str, Any]:
    """Return the content of `results.json`. ``visibility`` says when the learner sees the checks and the score."""
    refused = [f"{one} (This may be a limit of k8slab and not your mistake.)" for one in result.refused]
    notes = "\n".join(filter(None, [result.message, *result.flags, *result.supplied, *refused]))
    tests = [_test(number, test) for number, test in enumerate(result.tests, 1)]
    if visibility != "visible":
        # The learner must hear of a wrong file or login before the deadline.
        done = f"Graded files: {', '.join(result.files)}" if result.files else "The notebook was run."
        received = {"name": "Your submission", "output": notes or done, "visibility": "visible"}
        tests = [
            {**received, "number": "0", "score": 0, "max_score": 0},
            *({**one, "visibility": visibility} for one in tests),
        ]
        notes = ""
    return {"score": result.score, "output": notes, "output_format": "text", "visibility": visibility, "tests": tests}


def _test(number: int, test: dict[str, Any]) -> dict[str, Any]:
    told = [test.get("output"), *test.get("places", ()), test.get("hint")] if test["status"] != "passed" else []
    return {
        "number": str(number),
        "name": test["title"],
        "score": test["score"],
        "max_score": test["max_score"],
        "status": "passed" if test["status"] == "passed" else "failed",
        "output": "\n".join(filter(None, told)),
        "output_format": "text",
    }
