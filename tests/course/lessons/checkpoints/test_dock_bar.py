"""The learner's work reaches the notebook, or the learner is told that it does not."""

from unittest.mock import Mock

import pytest

from k8slab.course.lessons.checkpoints import dock_bar, stored_work
from tests.course.lessons.checkpoints.conftest import CELLS, CREATE, LABEL


@pytest.fixture
def bar(page, monkeypatch):
    monkeypatch.setattr(dock_bar, "QUIET", 0)
    page.play("task-make")
    return dock_bar.DockBar(page.shell.k8slab_tasks, Mock(terminal=None))


def test_a_page_that_reconnects_gets_only_what_it_missed(page, bar):
    def resent(work, source):
        messages = {}
        bar.resend({"work": work, "tasks": {"make": source}}, lambda message: messages.update(message["lesson"]))
        bar.refresh()
        return messages

    page.type("echo note > notes.txt", CREATE, LABEL)
    bar.refresh()
    work, answer = resent({}, CELLS["task-make"]).values()
    assert ("control-plane-1", "/root/notes.txt", "note\n") in work["files"]
    assert answer["runs"] and "✓ Correct" in page.run("task-make", answer["source"])
    assert resent(work, answer["source"]) == {}
    assert resent(work, CELLS["task-make"]) == {"answer": answer | {"runs": False}}
    assert resent({"files": [["worker-1", "/root/a", "of another kernel"]]}, "# task: make\nedited") == {}


def test_the_learner_is_told_once_what_is_not_stored(page, bar, monkeypatch):
    monkeypatch.setattr(stored_work, "MAX_SIZE", 100)
    page.run("list")
    for line in (f"echo a > small; seq 99 > large; echo a | gzip > a.gz; {CREATE}1 -n kube-public", "ls"):
        page.type(line)
        bar.refresh()
    (call,) = bar._dock.view._say.call_args_list
    warning = call.args[0]
    assert "/root/a.gz" in warning and "/root/large" in warning and "small" not in warning
    assert "into the challenge's cell" in warning and warning in page.run("check")


def test_an_attempt_is_not_called_an_experiment_while_its_check_is_due(page, bar, monkeypatch):
    def shown():
        bar.refresh()
        state = bar._dock._send.call_args.args[0]["lesson"]["state"]
        return state["changes"], state["progress"]

    monkeypatch.setattr(dock_bar, "QUIET", 1)
    monkeypatch.setattr(dock_bar, "monotonic", lambda: 0)
    page.type(CREATE)
    assert shown() == ("", "")
    monkeypatch.setattr(dock_bar, "monotonic", lambda: 1)
    changes, progress = shown()
    assert changes and progress.startswith("The task is not solved yet")
