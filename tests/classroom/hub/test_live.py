"""The counts of the live view, and the rate limit."""

import json
from types import SimpleNamespace

import pytest

from k8slab.base.hub_client.protocol import AnswerReport, Refused, StepReport
from k8slab.classroom.hub.catalogue import Catalogue
from k8slab.classroom.hub.live import LiveReports, sections
from k8slab.classroom.hub.rate_limit import RateLimit


@pytest.fixture
def clock():
    return SimpleNamespace(now=0.0)


@pytest.fixture
def live(tmp_path, clock):
    return LiveReports(tmp_path / "switch", lambda: clock.now)


def test_a_learner_counts_once_at_their_latest_step(live):
    live.note_step("ann", StepReport("pods", 1, 3))
    live.note_step("ann", StepReport("pods", 2, 3))
    live.note_step("bob", StepReport("pods", 0, 3))
    live.note_step("cem", StepReport("pods", 150, 200))
    live.note_step("dee", StepReport("pods", 1, 3))
    live.note_step("dee", StepReport("services", 1, 5))
    assert live.counts("pods").steps == [1, 1, 1]
    assert list(live.lessons().items()) == [("pods", 3), ("services", 1)]


def test_an_answer_can_change_until_the_right_one_is_revealed(live):
    for choice, is_final in ((1, False), (2, False), (2, True), (3, False), (3, True)):
        live.note_answer("ann", AnswerReport("pods", "why", choice, is_final))
    assert live.counts("pods").answers == {"why": {2: 1}}


def test_reports_expire(live, clock):
    live.note_step("ann", StepReport("pods", 1, 2))
    live.note_answer("ann", AnswerReport("pods", "why", 1, True))
    clock.now = 16 * 60
    assert live.counts("pods") == ([], {"why": {1: 1}})
    clock.now = 181 * 60
    assert live.lessons() == {}


def test_turning_it_off_forgets_reports_and_survives_a_restart(live, tmp_path):
    live.note_answer("ann", AnswerReport("pods", "why", 1))
    live.turn(False)
    for one in (live, LiveReports(tmp_path / "switch")):
        one.note_step("ann", StepReport("pods", 1, 2))
        one.note_answer("bob", AnswerReport("pods", "why", 1))
        assert one.lessons() == {}


def test_steps_are_grouped_by_title_unless_the_class_has_another_version():
    assert sections(["A", "A", "B"], [1, 0, 2]) == [("A", {1: 1, 2: 0}), ("B", {3: 2})]
    assert sections(["A"], []) == [("A", {1: 0})]
    assert sections(["A"], [1, 2]) == [("", {1: 1, 2: 2})]


def test_titles_and_questions_come_from_the_course(tmp_path):
    cells = [
        ("markdown", "# Own"),
        ("code", "%load_ext k8slab"),
        ("markdown", "## A [Pod](glossary.md)\n```sh\n## a comment\n```"),
        ("code", 'guess = lesson.predict("new")\nguess'),
        ("code", "kubectl get pods"),
        ("code", 'lesson.reveal("new")'),
        ("markdown", "## Challenge"),
        ("code", "# Write your YAML here"),
        ("code", 'lab.run("1m")'),
        ("code", "lesson.check()"),
        ("markdown", "## Summary\n## Next"),
    ]
    notebook = {"cells": [{"cell_type": kind, "source": source} for kind, source in cells], "metadata": {}}
    (support := tmp_path / "lessons/support/own").mkdir(parents=True)
    (tmp_path / "course.yaml").write_text("{title: Course, lessons: [own]}")
    (tmp_path / "lessons/own.ipynb").write_text(json.dumps(notebook))
    question = {"formerly": "old", "question": "Why?", "choices": [{"text": "a", "right": True}, {"text": "b"}]}
    (support / "questions.yaml").write_text(json.dumps({"new": question}))
    catalogue = Catalogue(tmp_path)
    assert catalogue.step_titles("own") == ["A Pod", "A Pod", "Challenge", "Summary"]
    assert list(catalogue.projector_questions("own")) == ["new"]


def test_the_rate_limit_refills_with_time_but_saves_up_no_more_than_a_minute(clock):
    limit = RateLimit(2, lambda: clock.now)
    for clock.now, allowed in ((0, 2), (30, 1), (3600, 2)):
        for _ in range(allowed):
            limit.charge("ann")
        with pytest.raises(Refused):
            limit.charge("ann")
