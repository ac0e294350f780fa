"""What the bundled exercises end with, for the reference solution and for each answer in `right.yaml`."""

from typing import NamedTuple

from k8slab import Lab
from k8slab.classroom.grader.authoring.wrong_solutions import load_right
from k8slab.classroom.grader.checks.replay import relive
from k8slab.classroom.grader.proposal.solution import _run_cells
from k8slab.course.checks.prepared import scenario_of, since
from k8slab.course.exercises.learner_values import own_values
from k8slab.course.project.files import ANSWER
from k8slab.course.structure.release import read_exercise
from k8slab.notebook.lab.quiz.work import Work
from tests.classroom.grader.submitting import EXERCISES, RUBRICS

NAMES = sorted(one.parent.name for one in EXERCISES.glob("*/exercise.ipynb"))


class Solved(NamedTuple):
    """A solution's lab, the length of its journal before the solution, and the manifests that are not on it."""

    lab: Lab
    start: int
    manifest: str


def notebooks(name):
    """Return the right notebooks of an exercise by their labels."""
    found = {"reference": read_exercise(EXERCISES / name)}
    for one in load_right(RUBRICS / name):
        found[one.name] = one.notebook(read_exercise(EXERCISES / name))
    return found


def solved(name, notebook, template):
    """Run a notebook as the grader does."""
    run = _run_cells(EXERCISES / name, notebook["cells"], [ANSWER, "manifest"], template)
    scenario = scenario_of(EXERCISES / name, own_values(EXERCISES / name, ""))
    lab, done = relive(run.journal, scenario), since(scenario, run.journal) if scenario else None
    start = len(run.journal) - len(done) + 1 if done else 0
    if files := run.answers.get(ANSWER):
        return Solved(lab, len(lab.cluster.journal), "\n---\n".join(files.values()))
    return Solved(lab, start, "" if Work(lab, start).own else run.answers.get("manifest") or "")
