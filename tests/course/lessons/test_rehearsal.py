"""`exercise.rehearse()`: the saved notebook's answers count, not those of the session."""

import json
import subprocess

import pytest

from k8slab.course.lessons import rehearsal
from k8slab.course.lessons.exercise import Exercise, ExerciseError

CHECKS = """
from k8slab.course import check

@check("It is three", answers=("number",), hint="Count them.")
def three(case):
    case.expect(case.answer("number", int) == 3, "that is not it")

@check("There is a Pod", answers=("journal",))
def pod(case):
    case.expect(case.replay().list("pods", namespace="default"), "there is none")
"""

SCENARIO = """
from k8slab import Lab

def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.kubectl("run lost --image=nginx:1.29", echo=False)
    return lab
"""


class Shell:
    """Stands for the session in which the learner works."""

    def __init__(self, **namespace):
        self.user_ns = namespace


@pytest.fixture
def exercise(tmp_path, monkeypatch):
    """An exercise of one's own, and a function that saves a notebook with these cells in it."""
    monkeypatch.delenv("JPY_SESSION_NAME", raising=False)
    folder = tmp_path / "count"
    folder.mkdir()
    (folder / "checks.py").write_text(CHECKS)
    (folder / "scenario.py").write_text(SCENARIO)

    def save(*cells, name="exercise.ipynb"):
        code = [{"cell_type": "code", "source": cell.splitlines(keepends=True)} for cell in cells]
        (folder / name).write_text(json.dumps({"cells": code}))
        return folder / name

    return Exercise("count", tmp_path), save


SETUP = 'from k8slab.course import Exercise\nexercise = Exercise("count")\nlab = exercise.lab()'


def test_it_runs_the_saved_notebook_from_the_top(exercise):
    count, save = exercise
    save(SETUP, "number = 3", "exercise.check(number=number)", "exercise.rehearse()")
    found = count.rehearse()
    assert found.passed, found
    assert not found.notes


def test_what_only_lives_in_the_session_is_found(exercise, monkeypatch):
    count, save = exercise
    save(SETUP, "number = 4 - nothing", "number = 2")
    monkeypatch.setattr("IPython.get_ipython", lambda: Shell(number=3))
    found = count.rehearse()
    assert [one.passed for one in found.verdicts] == [False, True]
    assert "Code cell 2 ended with NameError" in found.notes[0]
    assert "`number` is different in this session" in found.notes[1]
    assert found.notes[1] in repr(found)
    assert repr(found).startswith("! Save the notebook")
    assert "Hint" not in repr(found)


def test_a_notebook_saved_under_another_name_is_the_one_that_counts(exercise, monkeypatch):
    count, save = exercise
    save(SETUP, "number = 2")
    monkeypatch.setenv("JPY_SESSION_NAME", str(save(SETUP, "number = 3", name="mine.ipynb")))
    assert count.rehearse().passed


def test_without_a_notebook_or_processes_it_says_what_to_do(exercise, monkeypatch):
    count, save = exercise
    assert "Restart Kernel and Run All Cells" in repr(count.rehearse())
    save(SETUP)

    def refused(*args, **options):
        raise OSError("emscripten does not support processes.")

    monkeypatch.setattr(subprocess, "run", refused)
    found = count.rehearse()
    assert "Restart Kernel and Run All Cells" in repr(found)
    assert not found.passed


def test_in_a_browser_it_checks_the_session(exercise, monkeypatch):
    count, _ = exercise
    lab = count.lab()
    monkeypatch.setattr("IPython.get_ipython", lambda: Shell(number=3, lab=lab))
    monkeypatch.setattr("sys.platform", "emscripten")
    found = count.rehearse()
    assert found.passed
    assert "Restart Kernel and Run All Cells" in repr(found)


def test_a_notebook_without_an_end_is_told(exercise, monkeypatch):
    count, save = exercise
    save("while True: pass")
    monkeypatch.setattr(rehearsal, "LIMIT", 3)
    assert "within 3 seconds" in repr(count.rehearse())


def test_an_exercise_without_a_scenario_says_so(exercise):
    count, _ = exercise
    assert [pod.metadata.name for pod in count.lab(seed=2).list("pods", namespace="default")] == ["lost"]
    (count.folder / "scenario.py").unlink()
    with pytest.raises(ExerciseError, match="prepares no lab"):
        count.lab()
