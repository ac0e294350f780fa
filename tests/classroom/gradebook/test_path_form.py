"""The form "Choose what to grade" for an assignment of two exercises. Nothing is graded."""

import re

import pytest

from k8slab.classroom.gradebook.pages import marking
from k8slab.classroom.grader.model.result import UNDECIDED, Alternative
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import open_gradebook
from k8slab.classroom.grader.run.graded_batch import Details, Text
from tests.classroom.gradebook.classes import NAME, Instructor, result, write_course

WORK = {"task1/a.yaml": "", "task2/a.yaml": "", ".github/ci.yml": "", "README.md": "apiVersion: v1", "NOTES.md": "None"}


@pytest.fixture
def you(tmp_path, monkeypatch):
    write_course(tmp_path, f'[assignments.hw]\nexercises = ["{NAME}", "quota"]\n')
    made = Instructor.at(tmp_path)
    made.runs = []
    monkeypatch.setattr(made.site.runner, "start", lambda _book, name, _author: made.runs.append(name))
    work = [Text(name, text, False) for name, text in WORK.items()]
    monkeypatch.setattr(marking, "details_of", lambda _book, part: Details(work if part.stored else []))
    made.get("")
    made.store(result("a", 0, verdict=UNDECIDED, alternatives=[Alternative(["x + y"]), Alternative(["task1"])]))
    return made


def decide(you, fields):
    assert you.do("marking", "decide-paths", name="hw", learner="a", exercise=[NAME, "quota"], **fields) == ""
    with open_gradebook(you.site.folder) as book:
        return {key.subject: paths for key, paths in book.all(values.PATHS).items()}


def test_an_exercise_without_a_submission_is_offered_the_same_repository(you):
    page = you.get("marking", name="hw", learner="a")
    assert re.findall(rf'name="paths:{NAME}" value="([^"]*)"', page) == ["x + y", "task1", "README.md"]
    assert re.findall(r'name="paths:quota" value="([^"]*)"', page) == ["task1", "task2", "README.md"]
    assert page.count('<form id="paths"') == 1


def test_one_form_decides_for_all_exercises_and_checks(you):
    fields = {f"paths:{NAME}": "x + y", "own:quota": "task1 + README.md", "path:quota/right": "task2"}
    assert decide(you, fields) == {NAME: ["x + y"], "quota": ["task1", "README.md", "right=task2"]}
    assert you.runs == ["hw"]
    page = you.get("marking", name="hw", learner="a")
    assert 'name="own:quota" value="task1 + README.md"' in page and 'name="path:quota/right" value="task2"' in page

    fields = {f"own:{NAME}": "x + y", "own:quota": "task1 + README.md", "paths:quota": "task2"}
    assert decide(you, fields) == {NAME: ["x + y"], "quota": ["task2"]}
    assert decide(you, {"own:quota": "task2"}) == {"quota": ["task2"]}
