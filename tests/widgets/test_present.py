"""Presentations without a front end: turns are taken on the player's thread, one at a time."""

from __future__ import annotations

import time

import pytest

from k8slab import Lab
from k8slab.notebook.lab.scenario import Performance, read
from k8slab.notebook.lab.scenario.script import ScenarioError
from k8slab.widgets import present

SCENARIO = """
title: Small
steps:
- say: One
  notes: Slowly.
  do: kubectl create deployment web --image=nginx:1.29
  wait: 10s
  expect: {kubectl get deployment web: 1/1}
- predict:
    question: And then?
    choices: [{text: there}, {text: gone, right: true, why: It was deleted.}]
  say: Two
  do: kubectl delete deployment web
- say: Three
  expect: {kubectl get nodes: worker-9}
"""


@pytest.fixture
def shown(monkeypatch):
    monkeypatch.setattr(present, "LONGEST", 0.1)
    return present.Presentation(Performance(Lab(workers=1), read(SCENARIO)))


def turn(shown, what):
    """What a front end does, until the page is there."""
    shown.slides._handle_custom_msg({"k": what}, [])
    for _ in range(600):
        if not shown.slides.busy:
            return shown.slides.page
        time.sleep(0.05)
    raise TimeoutError(what)


def test_a_step_opens_a_view_which_stays_until_the_next_one():
    steps = "[{say: a, view: map}, {say: b}, {say: c, view: {mode: pod, selected: pod/web}}]"
    lab = Lab(workers=1)
    shown, seen = present.Presentation(Performance(lab, read(f"{{title: t, steps: {steps}}}"))), []
    for turn in ("next", "next", "next", "back", "reset"):
        with lab.lock:
            shown._turn(turn)
        seen.append((shown.board.mode, shown.board.selected))
    assert seen == [("map", ""), ("map", ""), ("pod", "pod/web"), ("map", ""), ("board", "")]
    with pytest.raises(ScenarioError, match="step 1: mode must be"):
        read("{title: t, steps: [{view: mpa}]}")


def test_pages_go_forth_and_back_with_their_questions(shown):
    lab = shown.performance.lab
    first = turn(shown, "next")
    assert (first["number"], first["last"], first["say"], first["notes"]) == (1, 4, "One", "Slowly.")
    assert first["lines"][0] == ["kubectl create deployment web --image=nginx:1.29", "deployment.apps/web created", []]
    _command, output, spans = first["lines"][-1]
    assert [output[start:end] for start, end in spans] == ["1/1"]
    assert lab.now == pytest.approx(10.1)
    question = turn(shown, "next")["question"]
    assert question == {"text": "And then?", "choices": ["there", "gone"], "right": 0, "reasons": []}
    shown.slides.chosen = 1
    answer = turn(shown, "next")
    assert answer["say"] == "Two" and shown.slides.chosen == 1
    assert (answer["question"]["right"], answer["question"]["reasons"]) == (2, ["", "It was deleted."])
    last = turn(shown, "next")
    assert last["missed"] == ["kubectl get nodes: worker-9"] and last["question"] is None
    assert turn(shown, "back")["say"] == "Two"
    assert turn(shown, "reset")["number"] == 0 and lab.now == 0 and lab.list("deployments", namespace="default") == []


def test_the_text_and_the_commands_appear_before_time_passes(shown):
    seen = []
    shown._pass = lambda duration: seen.append(shown.slides.page)
    turn(shown, "next")
    assert [(page["say"], page["lines"][0][1]) for page in seen] == [("One", "deployment.apps/web created")]


def test_the_saved_output_is_a_picture_of_the_slide_without_notes_or_answers(shown, monkeypatch):
    outputs = []
    monkeypatch.setattr("IPython.display.display", lambda data, **options: outputs.append(data))
    for text in (">One<", ">And then?<"):
        turn(shown, "next")
        shown._ipython_display_()
        html = outputs[-2]["text/html"]
        assert text in html and "worker-1" in html and f'data-k8slab-kept="{shown.board.kept}"' in html
        assert "Slowly" not in html and "It was deleted" not in html
        assert list(outputs[-1]) == ["application/vnd.jupyter.widget-view+json"]


def test_other_arguments_are_traits_of_the_container():
    shown = present.Presentation(Performance(Lab(workers=1), read(SCENARIO)), layout={"width": "600px"})
    assert shown.layout.width == "600px"


def test_notes_can_be_kept_from_the_page():
    shown = Lab().present("self-healing", notes=False)
    shown.performance.next()
    shown._show()
    assert shown.performance.page.notes and shown.slides.page["notes"] == ""


def test_a_problem_is_shown_and_the_page_stays(shown):
    shown.performance.lab.fork = lambda: 1 / 0
    assert turn(shown, "next")["number"] == 0
    assert shown.slides.problem == "division by zero"


def test_without_a_front_end_it_is_text(shown):
    data = shown._repr_mimebundle_()
    assert data["text/plain"].splitlines() == ["Small", "1. One", "2. And then?", "3. Three"]


def test_a_board_follows_a_lab_that_becomes_another(shown):
    lab, sent = shown.performance.lab, []
    shown.board.send = lambda content, buffers=None: sent.append(content)
    kept = lab.fork()
    with lab.lock:
        shown.board._welcome()
    lab.run("5s")
    shown.board._player.tell()
    number = max(each["seq"] for each in sent if "seq" in each)
    lab.become(kept)
    sent.clear()
    with lab.lock:
        shown.board.refresh()
    assert sent[0]["k"] == "snap" and sent[0]["seq"] > number and lab.now == 0
    shown.board._leave()
