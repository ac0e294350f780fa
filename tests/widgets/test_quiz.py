"""The quiz widget, without a front end."""

from __future__ import annotations

import copy
import json

import pytest

pytest.importorskip("anywidget", reason="the quiz widget needs the extra 'widgets'")

import ipywidgets

from k8slab import K8sLabError
from k8slab.explain.views.quiz.display import Quiz
from k8slab.widgets import QuizView, ShellView
from tests.widgets.quiz_questions import ITEMS, scaled_down, written


@pytest.fixture(scope="module")
def lab():
    return scaled_down()


class Page:
    """A quiz in a box, with the messages that its front end gets."""

    def __init__(self, questions, count=4, **options):
        self.answers, self.sent = [], []
        self.view = QuizView(questions, count, on_answer=lambda *given: self.answers.append(given[1:]), **options)
        ipywidgets.HBox([self.view])
        self.card = self.view.children[0]
        self.card.send = self.sent.append

    def press(self, verb, text="", number=None):
        self.card._handle_custom_msg({"k": "act", "id": "1", "verb": verb, "text": text, "number": number}, [])
        return self.sent[-1]

    def everything(self):
        return json.dumps([self.card.get_state(), self.sent])


def test_questions_are_made_one_at_a_time_once_a_page_asks(lab):
    taken = []
    page = Page(taken.append(one) or one for one in written(lab, "number", "line", "choice", "seconds"))
    assert not taken and page.card.needs_question and "<progress" in page.card.page
    page.press("start")
    assert len(taken) == 1 and "Question 1 of 4, about your own solution" in page.card.page
    page.press("start")
    page.press("start")
    assert len(taken) == 2 and not page.card.needs_question
    assert page.view[2] is taken[2] and len(taken) == 3
    assert len(page.view) == 4 and list(page.view) == taken == page.view[:]


def test_the_page_gets_a_key_only_after_the_reply(lab):
    page = Page(written(lab, "seconds", "number"), 2)
    for verb in ("start", "start", "watch", "next", "check", "give-up"):
        assert page.press(verb) == {"k": "done", "id": "1"}
    assert "walkthrough" not in page.press("watch", number=2)
    for shown in (page.everything(), str(page.view), page.view.html):
        assert "A node fails" in shown and "tolerate" not in shown and "350" not in shown
    page.press("answer", "301")
    assert "tolerate" in page.card.page and "Right." in page.card.page and "rounds" not in page.everything()


def test_a_question_takes_one_valid_reply_and_an_old_button_does_nothing(lab):
    page = Page(written(lab, "seconds", "number", "choice"), 3)
    page.press("start")
    assert page.press("answer", "")["notice"] == "Give an answer first."
    assert "whole number" in page.press("answer", "1.5")["notice"]
    for verb, text in (("answer", "5"), ("answer", "350"), ("next", ""), ("next", ""), ("answer", "3")):
        page.press(verb, text, number=1)
    assert page.answers == [(5, False)] and "Question 2 of 3" in page.card.page


def test_the_summary_has_the_score_and_says_that_there_were_fewer_questions(lab):
    finished = []
    page = Page(written(lab, "choice", "line"), title="Mine <1>", on_finish=lambda: finished.append(True))
    for verb, text in (("start", ""), ("answer", "A new `Pod`"), ("next", ""), ("start", ""), ("answer", "9")):
        page.press(verb, text)
    assert "Mine &lt;1&gt; · Question 2 of 2" in page.card.page and "See the summary" in page.card.page
    for verb in ("next", "next", "start"):
        page.press(verb)
    assert "You answered 1 of 2 right." in page.card.page and "only 2 questions" in page.card.page
    assert finished == [True] and page.view.replies == ["A new `Pod`", 9]


def test_a_single_question_has_no_number_and_no_next_button(lab):
    page = Page(written(lab, "number", "line"), 1)
    page.press("start")
    page.press("answer", "3")
    assert "Question" not in page.card.page and page.card.page.count("<button") == 1 and len(page.view) == 1


@pytest.mark.parametrize("name", ["number", "line"])
def test_watch_sends_the_scene_and_answers_its_requests(lab, name):
    page = Page(written(lab, name))
    page.press("start")
    page.press("answer", "1")
    scene = page.press("watch")["walkthrough"]
    assert scene["steps"] and ("answer" in scene) == (name == "line")
    page.card._handle_custom_msg({"k": "scene", "id": "2", "action": "why", "target": "deployment/default/shop"}, [])
    assert page.sent[-1]["walkthrough"]["steps"]


@pytest.mark.parametrize("gives_up", [False, True])
def test_a_repair_has_a_terminal_on_the_broken_fork_until_it_ends(lab, gives_up):
    page = Page(written(lab, "repair"))
    page.press("start")
    terminal = page.view.children[1]
    assert isinstance(terminal, ShellView) and terminal.lab is page.view[0].lab
    page.press("answer", "5")
    assert "still there" in page.press("check")["notice"] and not page.answers
    if not gives_up:
        terminal.lab.kubectl("scale deployment shop --replicas=5", echo=False)
    page.press("give-up" if gives_up else "check")
    assert page.answers == [(None, False) if gives_up else (5, True)]
    assert ("Line 5 was changed." if gives_up else "Repaired.") in page.card.page
    assert page.view.children == (page.card,) and terminal.comm is None


@pytest.mark.parametrize("error", [K8sLabError("Nothing is due."), RuntimeError("Nothing is due.")])
def test_a_source_that_fails_is_a_message_and_the_wait_ends(error):
    def questions():
        raise error
        yield

    page = Page(questions())
    page.press("start")
    assert "Nothing is due." in page.card.page and "<progress" not in page.card.page


def test_a_copy_is_the_plain_sequence(lab):
    other = copy.copy(QuizView(written(lab, "number")))
    assert type(other) is Quiz and other[-1].item == ITEMS["number"]
    with pytest.raises(IndexError, match="its length is 1"):
        other[1]
