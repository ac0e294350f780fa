"""Predictions: the answer stands in a file beside the lesson and is shown only when it is asked for."""

import sys

import pytest

from k8slab.course.lessons.predict import Prediction, predict
from k8slab.course.lessons.questions import QuestionError, load_questions
from k8slab.errors import K8sLabError

FILE = """
ready:
  question: "A Pod is deleted. How many after `30s`?"
  choices:
  - text: "2"
    why: Nobody would count then.
  - text: "3"
    right: true
    why: A controller counts.
"""


@pytest.fixture
def question(tmp_path, monkeypatch):
    monkeypatch.setattr(sys.modules[Prediction.__module__], "_CHOSEN", {})
    (tmp_path / "questions.yaml").write_text(FILE)
    return load_questions(tmp_path / "questions.yaml")["ready"]


def test_the_answer_is_compared_without_being_named(question):
    guess = question.asked()
    guess.choose("2")
    assert repr(guess.reveal()).splitlines() == [
        "✗ Not quite", "Answer: 3", "A controller counts.", "Your prediction: 2", "Nobody would count then.",
    ]  # fmt: skip


def test_a_front_end_learns_the_answer_only_when_it_is_revealed(question):
    pytest.importorskip("anywidget")
    guess = question.asked()
    view = guess._repr_mimebundle_()["application/vnd.jupyter.widget-view+json"]
    card = guess._card
    assert view["model_id"] == card.model_id
    assert (card.right, card.notes) == (0, [])
    card.chosen = 2  # a click
    assert guess.chosen == "3"
    assert repr(guess.reveal()).splitlines() == ["✓ Correct", "Answer: 3", "A controller counts."]
    assert card.right == 2


def test_an_answer_outlives_its_cell_being_run_again(question):
    pytest.importorskip("anywidget")
    first = question.asked()
    first._repr_mimebundle_()
    first._card.chosen = 1
    again = question.asked()
    again._repr_mimebundle_()
    assert (again.chosen, again._card.chosen) == ("2", 1)


def test_a_question_made_in_a_cell_needs_to_be_told_what_happened():
    guess = predict("How many?", ["2", "3"])
    with pytest.raises(ValueError, match=r"reveal\(2\)"):
        guess.reveal()
    assert "Answer: 3" in repr(guess.reveal(2))


@pytest.mark.parametrize("number", [0, 3, -1])
def test_a_number_that_no_choice_has_is_a_line_not_a_traceback(number):
    guess = predict("How many?", ["2", "3"])
    for answer in (guess.reveal, guess.choose):
        with pytest.raises(K8sLabError, match="choose 1 to 2"):
            answer(number)


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("- a", "a mapping of names to questions"),
        ("q: {question: x}", "q needs a question, and choices"),
        ("q: {question: x, choices: [{text: a}, {text: b}]}", "exactly one of them with `right: true`"),
        ("q: [", "is not YAML"),
    ],
)
def test_a_file_that_says_something_else_is_told_with_its_place(tmp_path, text, said):
    (tmp_path / "questions.yaml").write_text(text)
    with pytest.raises(QuestionError, match=r"questions\.yaml") as caught:
        load_questions(tmp_path / "questions.yaml")
    assert said in str(caught.value)


def test_code_between_backticks_is_code_and_all_else_text():
    guess = predict("What does `get <x>` print?", ["`0/4`", "<i>"])
    assert "You did not make a prediction" in guess.reveal(1)._repr_html_()
    guess.choose(2)
    shown = guess.reveal(1)._repr_html_()
    assert "<code>0/4</code>" in shown
    assert "&lt;i&gt;" in shown
