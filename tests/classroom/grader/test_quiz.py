"""Questions about hand-ins, from the real jail."""

import json

import msgspec
import pytest

from k8slab.classroom.grader.checks.rubric import load_rubrics
from k8slab.classroom.grader.model.quiz import ORAL, SUPERVISED, Scene, read_item, read_scene
from k8slab.classroom.grader.run import quiz
from k8slab.classroom.grader.run.grade import Settings
from k8slab.classroom.grader.run.parallel import Workers
from k8slab.classroom.grader.run.quiz import HandIn, QuizBatch, make_quizzes
from k8slab.course.structure.release import read_exercise
from k8slab.explain.quiz.model import Item, Key, Prompt
from tests.classroom.grader.submitting import EXERCISES, GOOD, RUBRICS, grade, notebook

NAME = "self-healing"
OWN = GOOD.replace("web", "own-name")


def item(kind, text):
    return Item(Prompt(kind, "number", (text,), ("a: 1",)), Key(1, "An idea", ()))


def made(template, folder, *hand_ins, count=1, **options):
    settings = Settings(EXERCISES, load_rubrics(RUBRICS, EXERCISES))
    batch = QuizBatch(ORAL, count, list(hand_ins), 1, trust=True, **options)
    return make_quizzes(batch, folder, settings, Workers(1, template), lambda *_: None).of_hand_ins


def test_questions_are_about_the_graded_work_and_their_scenes_come_later(template, settings, tmp_path):
    result = grade(template, settings, notebook(f"from k8slab import Lab\nlab = Lab()\nlab.apply({OWN!r})"))
    (tmp_path / "own").write_text(result.evidence)
    (first,) = made(template, tmp_path, HandIn(NAME, "a", 7, "own"))
    assert "own-name" in "\n".join(first.items[0].prompt.listing)
    assert (first.borrowed, first.scenes) == ([], [Scene()])

    (later,) = made(template, tmp_path, HandIn(NAME, "a", 7, "own", items=first.items), with_scenes=True)
    assert later.items == first.items and later.scenes[0].steps[-1].dark.startswith("<svg")


@pytest.mark.thorough
def test_work_that_cannot_be_replayed_gets_the_reference_solutions_questions(template, tmp_path):
    (tmp_path / "broken").write_text(json.dumps({"answers": {}, "files": {}, "journal": "not a journal"}))
    for one in made(template, tmp_path, HandIn(NAME, "a", 7, "broken"), HandIn(NAME, "b", 8), count=2):
        assert len(one.items) == 2 and one.borrowed == [0, 1]


@pytest.mark.thorough
@pytest.mark.parametrize("name", ["each-by-name", "slow-starter", "canary-release", "project-expose"])
def test_each_form_of_answer_gives_questions(template, tmp_path, name):
    result = grade(template, Settings(EXERCISES, load_rubrics(RUBRICS, EXERCISES)), read_exercise(EXERCISES / name))
    (tmp_path / "own").write_text(result.evidence)
    (one,) = made(template, tmp_path, HandIn(name, "a", 7, "own"))
    assert len(one.items) == 1 and one.borrowed == []


@pytest.mark.parametrize(
    ("purpose", "own", "expected"),
    [
        (ORAL, "predict predict change", "own-predict own-predict own-change"),
        (ORAL, "change", "own-change reference-predict reference-change"),
        (SUPERVISED, "predict predict change", "own-predict own-change reference-find"),
        (SUPERVISED, "find change predict", "own-predict own-change own-find"),
    ],
)
def test_the_reference_solution_supplies_only_what_a_hand_in_lacks(monkeypatch, tmp_path, purpose, own, expected):
    def ask(_self, _one, evidence, learn=False):
        kinds = own.split() if evidence == "own" else ["predict", "change", "find"]
        return [(item(kind, f"{evidence}-{kind} {at}"), Scene()) for at, kind in enumerate(kinds)]

    monkeypatch.setattr(quiz._Maker, "_ask", ask)
    monkeypatch.setattr(quiz._Maker, "_evidence", lambda *_: "own")
    monkeypatch.setattr(quiz._Maker, "_reference", lambda *_: "reference")
    batch = QuizBatch(purpose, 3, [HandIn(NAME, "a", 7, "file")], 1)
    (one,) = make_quizzes(batch, tmp_path, None, Workers(1, "no template"), lambda *_: None).of_hand_ins
    assert [each.prompt.sentences[0].split()[0] for each in one.items] == expected.split()
    assert one.borrowed == [at for at, name in enumerate(expected.split()) if name.startswith("reference")]


@pytest.mark.parametrize(
    ("part", "fields"),
    [
        ("prompt", {"kind": "essay"}),
        ("prompt", {"most": 10**9}),
        ("prompt", {"listing": ["x" * 2**18]}),
        ("prompt", {"edit": {"line": 2, "removed": 1, "added": []}}),
        ("prompt", {"form": "choice", "choices": ["a"]}),
        ("prompt", {"form": "line", "listing": []}),
        ("key", {"answer": "one"}),
        ("key", {"idea": "x" * 101}),
        ("key", {"course": [[float("nan"), 1]]}),
    ],
)
def test_only_a_question_that_a_page_can_show_leaves_the_jail(part, fields):
    data = json.loads(msgspec.json.encode(item("predict", "How many\x1b?")))
    assert read_item(data).prompt.sentences == ("How many?",)
    data[part] |= fields
    assert read_item(data) is None


def test_a_scene_is_bounded():
    step = {"text": "", "reason": "", "light": "", "dark": ""}
    assert read_scene({"steps": [step] * 40}) and read_scene({"steps": [step] * 41}) is read_scene("a text") is None
