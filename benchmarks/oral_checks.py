"""The questions of the oral check for a class, from the press of the button until the gradebook has stored them."""

from __future__ import annotations

import ctypes
import os
import resource
import tempfile
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from benchmarks.homework import EXERCISES, NAME, hand_in
from benchmarks.measure import Figure, detail, sized
from k8slab.classroom.gradebook.jobs import QuestionRequest
from k8slab.classroom.gradebook.local import open_site
from k8slab.classroom.gradebook.runner import Options
from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.model.quiz import ORAL
from k8slab.classroom.grader.record.database import open_gradebook
from k8slab.classroom.grader.record.values import QUESTIONS

COUNT = sized(200, 2)
_PR_SET_CHILD_SUBREAPER = 36


def figures(count: int = COUNT) -> Iterator[Figure]:
    """Measure the time for three questions about each of some different hand-ins, which are graded already."""
    # A check server that has warmed up is an orphan, whose CPU time counts only if this process adopts it.
    ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    with tempfile.TemporaryDirectory() as folder:
        submissions, grades, rubrics = Path(folder, "submissions"), Path(folder, "grades"), EXERCISES.parent / "grading"
        hand_in(submissions, count)
        grade_folder(submissions, EXERCISES, rubrics, grades, workers=2)
        site = open_site(grades, Options(workers=2), (None, EXERCISES, rubrics))
        before, start = _cpu(), time.perf_counter()
        site.runner.make_questions(NAME, "benchmark", QuestionRequest(ORAL))
        wall, cpu = time.perf_counter() - start, _cpu() - before
        with open_gradebook(grades) as book:
            sets = list(book.all(QUESTIONS).values())
    if len(sets) != count or any(len(one.ideas) != 3 for one in sets):
        raise RuntimeError("a hand-in has not got three questions")
    yield Figure(f"three questions about each of {count} different hand-ins", wall, "s", "the target is 600 s")
    allowed = "200 hand-ins in ten minutes on two cores allow 6 s CPU"
    yield Figure("the questions about one hand-in, with its share of the start-up", cpu / count, "s CPU", allowed)
    detail("hand-ins that needed the reference solution", sum(bool(one.borrowed) for one in sets))


def _cpu() -> float:
    """Return the CPU seconds of this process and of all that it has started, once those have ended."""
    with suppress(ChildProcessError):
        deadline = time.monotonic() + 10
        while time.monotonic() < deadline:
            if not os.waitpid(-1, os.WNOHANG)[0]:
                time.sleep(0.05)
    used = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(one.ru_utime + one.ru_stime for one in used)
