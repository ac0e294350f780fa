"""`exercise.propose()`: the widget's requests go to a real proposal server."""

from __future__ import annotations

import queue

import pytest

from k8slab.classroom.grader.authoring.skeleton import new_authors_notebook
from k8slab.course import Exercise
from k8slab.course.exercises import author_process, rehearsal
from k8slab.course.exercises.author_panel import ProposalPanel
from k8slab.course.exercises.errors import ExerciseError
from k8slab.course.structure import release

CHECKS = "kind: {title: The kind, points: %d, checks: [{answer: kind, is: Pod}]}"


@pytest.fixture
def folder(tmp_path):
    return new_authors_notebook("web", tmp_path / "exercises", tmp_path / "grading").parent


def final_reply(panel):
    """Wait until the panel's request has ended."""
    replies = queue.Queue()
    panel.view.observe(lambda change: replies.put(change["new"]), "reply")
    reply = panel.view.reply
    while reply["type"] == "progress":
        reply = replies.get(timeout=300)
    return reply


def test_only_the_authors_copy_proposes_checks(folder, tmp_path):
    (folder / "checks.yaml").write_text(CHECKS % 1)
    handout = release.release(folder, tmp_path / "out").parent
    with pytest.raises(ExerciseError, match="not the author's copy"):
        Exercise("web", handout).propose()


def test_without_the_grader_the_author_is_told_to_install_it(folder, monkeypatch):
    monkeypatch.setattr(rehearsal, "has_grader", lambda: False)
    message = Exercise("web", folder).propose().reply["message"]
    # The command names the extra's packages, or the extra itself if k8slab runs from source.
    assert "pip install" in message and ("papermill" in message or '".[grading]"' in message)


def test_check_reads_the_authors_checks_anew(folder):
    exercise = Exercise("web", folder)
    for points in (2, 5):
        (folder / "checks.yaml").write_text(CHECKS % points)
        assert [one.points for one in exercise.check(kind="Pod").verdicts] == [points]


def test_a_server_that_ends_by_itself_is_reported(folder, monkeypatch):
    monkeypatch.setattr(author_process, "SERVER", "no_such_server")
    assert "No module named no_such_server" in final_reply(ProposalPanel(folder))["message"]


def test_stop_ends_the_server(folder):
    panel = ProposalPanel(folder)
    server = panel._process._process
    panel.request({"op": "stop"})
    assert panel.view.reply["type"] == "stopped"
    assert server.wait(timeout=300) != 0


@pytest.mark.thorough
def test_checks_are_written_after_a_stopped_trial_and_then_count_as_existing(folder):
    panel = ProposalPanel(folder)
    assert final_reply(panel)["type"] == "proposals"
    assert panel.view.listed["existing"] == []
    choices = [{"name": one["name"]} for one in panel.view.listed["proposals"] if one["ticked"]]
    panel.request({"op": "try", "choices": choices})
    panel.request({"op": "stop"})
    assert final_reply(panel)["type"] == "stopped"
    panel.request({"op": "write", "choices": choices, "replace": False})
    assert "exercises/web/checks.yaml" in final_reply(panel)["written"]
    panel.request({"op": "list"})
    assert final_reply(panel)["type"] == "proposals"
    assert "exercises/web/checks.yaml" in panel.view.listed["existing"]
