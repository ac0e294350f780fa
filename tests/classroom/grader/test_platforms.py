"""Grading with the limits of Windows and macOS, imitated on Linux. `make windows` uses the real Python for Windows."""

import json
import os
import socket
import sys
import threading
from contextlib import closing

import pytest

from k8slab.classroom.grader.jail import child, frames, isolation
from k8slab.classroom.grader.jail.meter import Allowance
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.session import Session
from tests.classroom.grader.submitting import EXERCISES, grade, lost
from tests.classroom.grader.without_fork import with_prelude


@pytest.fixture
def spawner(monkeypatch):
    monkeypatch.setattr(child, "_START", with_prelude(child._START))
    monkeypatch.delattr(os, "fork")
    monkeypatch.setattr(isolation, "LINUX", False)
    with Template() as template:
        yield template


# The checks of these exercises share a lab, replay the journal, and call the learner's controller.
@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("exercise", ["keep-three", "quota", "open-doors"])
def test_without_fork_the_reference_gets_all_points(spawner, settings, exercise):
    reference = json.loads((EXERCISES / exercise / "exercise.ipynb").read_text(encoding="utf-8"))
    result = grade(spawner, settings._replace(exercise=exercise), reference)
    assert (result.verdict, result.isolation, lost(result)) == ("graded", "process", {})
    assert result.score == result.max_score > 0


def test_without_fork_an_endless_cell_is_killed_and_the_earlier_cells_run_again(spawner):
    with closing(Session(spawner, 600)) as session:
        session.run(1, "answer = 42")
        first = session._fork.pid
        assert session.run(2, "while True: pass", Allowance(0.1))["status"] == "timeout"
        assert session.answers(["answer"]).answers == {"answer": 42}
    with pytest.raises(ProcessLookupError):
        os.kill(first, 0)


def test_on_macos_the_sender_of_a_socket_waits_until_it_has_arrived(monkeypatch):
    monkeypatch.setattr(sys, "platform", "darwin")
    (ours, theirs), (sent, kept) = socket.socketpair(), socket.socketpair()
    with ours, theirs, sent, kept:
        sender = threading.Thread(target=frames.send_sockets, args=(ours, sent))
        sender.start()
        with frames.receive_sockets(theirs, 1)[0] as received:
            sender.join()
            frames.send(received, "hello")
        assert frames.receive(kept) == "hello"
        with pytest.raises(frames.ChannelTimeout):
            frames.send_sockets(ours, sent, deadline=0)
