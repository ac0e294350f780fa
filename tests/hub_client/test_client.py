"""`exercise.hand_in()` and the reports of predictions, with a server that loses answers or is down."""

import queue
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import msgspec
import pytest

from k8slab.course import Exercise, Lesson
from k8slab.course.checks.check import Verdict
from k8slab.course.lessons import exercise as exercise_module
from k8slab.course.lessons.exercise import ExerciseError
from k8slab.course.lessons.feedback import Feedback
from k8slab.course.records import results
from k8slab.hub.submissions import Submissions
from k8slab.hub_client import client
from k8slab.hub_client.protocol import URL_VARIABLE, AnswerReport

NOTEBOOK = b'{"cells": []}'


@pytest.fixture
def serving(monkeypatch):
    """Serve `answer(path, body)`, which returns a status and a value, or None to close the connection."""

    @contextmanager
    def serve(answer):
        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                if response := answer(self.path, self.rfile.read(int(self.headers.get("Content-Length", 0)))):
                    self.send_response_only(response[0])
                    self.end_headers()
                    self.wfile.write(msgspec.json.encode(response[1]))

            def do_GET(self):
                self.do_POST()

        with HTTPServer(("127.0.0.1", 0), Handler) as server:
            monkeypatch.setenv(URL_VARIABLE, f"http://127.0.0.1:{server.server_port}")
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            try:
                yield
            finally:
                server.shutdown()

    monkeypatch.setenv("JUPYTERHUB_API_TOKEN", "token")
    monkeypatch.setattr(client, "RETRY_SECONDS", (0, 0))
    return serve


@pytest.fixture
def exercise(tmp_path, monkeypatch):
    """An exercise whose rehearsal fails its first check."""
    monkeypatch.chdir(tmp_path)
    made = Exercise("one-time-task")
    feedback = Feedback([Verdict(one, number > 0) for number, one in enumerate(made._checks)], {}, "")
    feedback.submission = NOTEBOOK
    monkeypatch.setattr(made, "rehearse", lambda: feedback)
    return made


def test_a_lost_answer_stores_one_version_and_failed_checks_are_named(serving, exercise, tmp_path):
    store, is_lost = Submissions(tmp_path / "submissions"), iter([True, False])

    def answer(path, body):
        receipt = store.add("<ann>", path.rpartition("/")[2], body)
        return None if next(is_lost) else (200, receipt)

    with serving(answer):
        result = exercise.hand_in()
    (version,) = store.versions()
    assert (version.folder / "exercise.ipynb").read_bytes() == NOTEBOOK
    assert result.receipt == version.receipt()
    for text in (repr(result), result._repr_html_()):
        assert "Handed in: version 1" in text and "Checks that failed in this version: 1 of" in text
    assert "<ann>" not in result._repr_html_()


@pytest.mark.parametrize(
    ("response", "told"),
    [
        (None, "does not answer"),
        ((500, {"message": "failed"}), "does not answer"),
        (
            (200, {"login": "a", "exercise": "b", "version": 1, "time": "2026-01-01T00:00:00Z", "sha256": "0"}),
            "no receipt",
        ),
        ((429, {"message": ""}), "too often"),
        ((507, {"message": ""}), "disk is full"),
        ((400, {"message": "the {file} is odd"}), "the {file} is odd"),
    ],
)
def test_without_a_receipt_the_download_is_offered(serving, exercise, response, told):
    with serving(lambda _path, _body: response):
        result = exercise.hand_in()
    assert result.receipt is None and repr(result).startswith("Not handed in") and told in repr(result)
    assert "k8slab-download" in result._repr_html_()


@pytest.mark.parametrize("reason", ["not rehearsed", "grading", "restoring"])
def test_nothing_is_sent(serving, exercise, monkeypatch, reason):
    exercise.rehearse().submission = None if reason == "not rehearsed" else NOTEBOOK
    monkeypatch.setattr(exercise_module, "REHEARSING", reason == "grading")
    monkeypatch.setattr(results, "restoring", reason == "restoring")
    requests = []
    with serving(lambda path, _body: requests.append(path)):
        assert "Handed in" not in repr(exercise.hand_in())
    assert requests == []


def test_away_from_a_hub_it_says_what_to_do(exercise, monkeypatch):
    monkeypatch.delenv(URL_VARIABLE, raising=False)
    with pytest.raises(ExerciseError, match="download the notebook"):
        exercise.hand_in()


def test_a_prediction_does_not_wait_for_its_report(serving, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    has_returned, received = threading.Event(), queue.Queue()

    def answer(path, body):
        has_returned.wait()
        if body:
            received.put(msgspec.json.decode(body, type=AnswerReport))
        return 200, {"isLive": True}

    with serving(answer):
        Lesson("pods").predict("done-or-not").on_answer(2, False)
        has_returned.set()
        assert received.get() == AnswerReport("pods", "done-or-not", 2, is_final=True)


def test_no_answer_is_sent_while_the_live_view_is_off(serving):
    requests = []
    with serving(lambda path, _body: requests.append(path) or (200, {"isLive": False})):
        client.client_here().report(AnswerReport("pods", "done-or-not", 2))
    assert requests == ["/api/live"]
