"""Export formats for results. Each format has a function that writes a file and returns its path."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from k8slab.classroom.grader.export.formats import gradescope, junit, nbgrader
from k8slab.classroom.grader.model.result import Result

FORMATS: dict[str, Callable[[Sequence[Result], Path], Path]] = {
    "gradescope": gradescope.write,
    "junit": junit.write,
    "nbgrader": nbgrader.write_table,
    "nbgrader-db": nbgrader.write_gradebook,
}
