"""The quiz after a passed check, and the return of its missed ideas in the review."""

import json
import re

import pytest

from k8slab import Lab
from k8slab.course.project import files
from k8slab.course.publishing.folder import prepare
from k8slab.course.records import missed_questions
from k8slab.course.records.missed_questions import MissedQuestions, Solution
from k8slab.course.records.results import Records
from tests.course.lessons.checkpoints.conftest import page  # noqa: F401
from tests.course.review.test_review import parts
from tests.notebooks.conftest import run_cell, shell  # noqa: F401

pytest.importorskip("anywidget")

CHECKS = """
from k8slab.course import check
@check("A manifest", answers=("manifest",), task=1)
def written(case):
    case.expect("shop" in case.manifest(), "no shop")
@check("A number", answers=("number",), task=2)
def counted(case):
    case.answer("number", int)
"""
SETUP = """
from k8slab.course import Exercise, Review
exercise, lab, number = Exercise("mine"), Lab(workers=2), 1
lab.kubectl("create deployment given --image=nginx:1.29 --replicas=2", echo=False)
"""
MANIFEST = """apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: nginx:1.29
"""
OTHER_DAMAGE = [{"lab": "99.AAAA"}, {"lab": 7}, {"start": -1}, {"missed": {"Idea": {"kind": "new"}}}]
ROUND = "review = Review(days_ahead={})\nreview._open()\nreview.panel"


@pytest.fixture
def notebook(shell):  # noqa: F811
    """The shell, as a notebook in which a person runs the cells."""
    shell.kernel, shell.k8slab_quiz_offer = object(), None
    return shell


@pytest.fixture
def copy(tmp_path, notebook, monkeypatch):
    """A learner's copy of a course, whose exercise has the checks above."""
    (tmp_path / "source").mkdir()
    (tmp_path / "source/course.yaml").write_text(
        "title: One\nlessons: [{name: first-cluster, exercises: [keep-three]}]"
    )
    prepare(tmp_path / "copy", tmp_path / "source")
    folder = tmp_path / "copy/exercises/keep-three"
    (folder / "checks.py").write_text(CHECKS)
    for name in ("checks.yaml", "scenario.py"):
        (folder / name).unlink(missing_ok=True)
    monkeypatch.chdir(folder)
    notebook.run_cell(SETUP.replace("mine", "keep-three")).raise_error()
    return tmp_path / "copy"


def opened(notebook):
    """Press the offer, and return its quiz at the first question."""
    notebook.k8slab_quiz_offer.act("open")
    quiz = notebook.k8slab_quiz_offer.children[1]
    quiz.act("start")
    return quiz


def answer(quiz, is_right):
    """Answer the first question, which is no repair, and return it."""
    question = quiz[0]
    prompt, key = question.item.prompt, question.item.key
    replies = prompt.choices or (key.answer, *range(1, 1000))
    quiz.act("answer", str(next(one for one in replies if key.accepts(one) == is_right)))
    return question


def deployments(lab):
    return {one.metadata.name for one in lab.list("deployments", namespace="default")}


def text(panel):
    return " ".join(getattr(one, "value", "") or getattr(one, "page", "") for one in parts(panel))


def press(panel, label):
    next(one for one in parts(panel) if getattr(one, "description", "") == label).click()


def test_a_missed_question_returns_in_the_review_with_other_values(copy, notebook, run_cell):  # noqa: F811
    run_cell(MANIFEST)
    run_cell("exercise.check()")
    run_cell("kubectl delete deployment shop")
    missed = answer(opened(notebook), is_right=False)
    assert "shop" in missed.text and "given" not in missed.text, "the quiz is about the solution as it passed"
    assert "will ask again" in notebook.k8slab_quiz_offer.buttons.status

    panel = run_cell(ROUND.format(1))[0]
    assert "Item 1 of 1, about your solution" in text(panel)
    quiz = panel.children[1]
    quiz.act("start")
    again = answer(quiz, is_right=True)
    assert again.item.key.idea == missed.item.key.idea and again.text != missed.text and "shop" in again.text
    press(panel, "Next item")
    assert "1 of 1 correct" in text(panel)
    assert int(re.search(r"next review is in (\d+)", text(panel))[1]) > 1


def test_only_finished_work_without_limits_on_help_gets_the_offer(copy, notebook, run_cell, monkeypatch):  # noqa: F811
    def is_offered(cell):
        notebook.k8slab_quiz_offer = None
        run_cell(cell)
        return notebook.k8slab_quiz_offer is not None

    monkeypatch.setattr(Lab, "settle", lambda *_arguments: pytest.fail("nothing runs before the press"))
    assert not is_offered("exercise.check()")
    run_cell(MANIFEST)
    run_cell("number = None\nexercise.check(task=2)\nnumber = 1")
    assert not is_offered("exercise.check(task=1)"), "the second task is open"
    assert is_offered("exercise.check(task=2)")
    assert not is_offered("feedback = exercise.check()")
    assert not is_offered("lab.hints_enabled = False\nexercise.check()")
    assert is_offered("lab.hints_enabled = True\nexercise.check()")
    for name, value in (("exercise.REHEARSING", True), ("solution_quiz.is_headless", lambda: True)):
        with monkeypatch.context() as patch:
            patch.setattr(f"k8slab.course.exercises.{name}", value)
            assert not is_offered("exercise.check()"), name
    (copy / "exercises/keep-three/assessment.json").write_text("{}")
    run_cell("exercise = Exercise('keep-three')\nlab = Lab(workers=1)")
    assert not is_offered(
        f"feedback = exercise.check(manifest={MANIFEST!r}, number=1)\nassert feedback.passed\nfeedback"
    )


def test_a_challenge_without_objects_of_the_learner_gets_no_offer(page, notebook, tmp_path):  # noqa: F811
    (tmp_path / "support/mine/checks.py").write_text(CHECKS.replace('"manifest",), task=1', '"journal",)').replace(
        'case.expect("shop" in case.manifest(), "no shop")', "pass"))  # fmt: skip
    page.play("challenge")
    page.run("challenge", "number = 1")
    assert "Correct" in page.run("check") and "first" in page.names()
    assert notebook.k8slab_quiz_offer is None, "the lesson's own objects are no solution"
    page.type("kubectl create deployment shop --image=nginx:1.29")
    page.run("check")
    assert notebook.k8slab_quiz_offer is not None


@pytest.mark.parametrize(
    "damage", [{"lab": "1.AAAA"}, *(pytest.param(one, marks=pytest.mark.thorough) for one in OTHER_DAMAGE)]
)
def test_a_damaged_solution_does_not_break_the_review(copy, run_cell, damage):  # noqa: F811
    record = {"lab": "", "start": 0, "missed": {name: {"kind": "find", "text": ""} for name in ("One", "Two")}}
    for step in ("keep-three", "not-in-the-course"):
        Records(copy).write(f"own-solution/{step}", record | damage)
    panel = run_cell(ROUND.format(0))[0]
    for _item in range(2 if isinstance(damage.get("lab"), str) else 0):
        panel.children[1].act("start")
        assert "has left the review" in text(panel)
        press(panel, "Next item")
    assert "nothing to review" in text(panel)
    assert "nothing to review" in text(run_cell(ROUND.format(0))[0])


@pytest.mark.thorough
@pytest.mark.parametrize("before", ["", "del lab\n"])
def test_a_manifest_that_is_not_on_the_lab_gets_other_questions_at_each_press(copy, notebook, run_cell, before):  # noqa: F811
    run_cell(f"{before}exercise.check(manifest={MANIFEST!r}, number=1)")
    first = answer(opened(notebook), is_right=True)
    assert "shop" in deployments(first.lab) and opened(notebook)[0].text != first.text
    assert before or deployments(notebook.user_ns["lab"]) == {"given"}
    assert MissedQuestions(copy).read() == {}, "a right answer is not reviewed"


@pytest.mark.thorough
def test_the_stored_solutions_are_bounded(copy, notebook, run_cell, monkeypatch):  # noqa: F811
    run_cell(MANIFEST)
    run_cell("exercise.check()")
    question, stored = opened(notebook)[0], MissedQuestions(copy)
    solution = Solution(notebook.user_ns["lab"], 0)
    assert stored.add("first", solution, question)
    size = len(json.dumps(Records(copy).read("own-solution")))
    monkeypatch.setattr(missed_questions, "MAX_TOTAL", int(2.5 * size))
    assert stored.add("second", solution, question) and stored.add("third", solution, question)
    assert list(stored.read()) == ["second", "third"]
    assert Records(copy).read("own-solution")["first"]["lab"] == ""
    monkeypatch.setattr(missed_questions, "MAX_LAB", 100)
    answer(notebook.k8slab_quiz_offer.children[1], is_right=False)
    assert "cannot be stored" in notebook.k8slab_quiz_offer.buttons.status and "keep-three" not in stored.read()


@pytest.mark.thorough
def test_a_milestone_gets_questions_about_the_files_that_passed(notebook, run_cell, tmp_path):  # noqa: F811
    files.write_folder(tmp_path / "shop", files.reference(1))
    assert run_cell("from k8slab.course import ProjectExercise\nProjectExercise('project-run').check()")[0].passed
    (tmp_path / "shop/api.yaml").unlink()
    assert deployments(opened(notebook)[0].lab) >= {"web", "api"}
