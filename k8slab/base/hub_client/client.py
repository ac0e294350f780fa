"""The service's client for kernels, which authenticate with the token of the learner's server."""

from __future__ import annotations

import hashlib
import os
import queue
import threading
import time
from contextlib import closing, suppress
from functools import cache
from http.client import HTTPConnection, HTTPException
from typing import TypeVar
from urllib.parse import quote, urlsplit

import msgspec

from k8slab.base.hub_client.protocol import (
    MAX_NOTEBOOK_BYTES,
    URL_VARIABLE,
    AnswerReport,
    Deadline,
    ExamRequest,
    Receipt,
    Refused,
)
from k8slab.errors import K8sLabError

#: The pauses in seconds before further attempts to hand in.
RETRY_SECONDS = (0.5, 2.0)
_SUBMISSION_SECONDS, _REPORT_SECONDS, _DEADLINE_SECONDS = 15, 3, 2
T = TypeVar("T")


class Unavailable(K8sLabError):
    """The service gave no usable answer. It may still have received the request."""


class _Failure(msgspec.Struct):
    message: str


class _LiveSetting(msgspec.Struct, rename="camel"):
    is_live: bool


class Client:
    """A learner's access to the service at ``url``."""

    def __init__(self, url: str, token: str) -> None:
        self._address, self._token = urlsplit(url).netloc, token

    def hand_in(self, exercise: str, notebook: bytes) -> Receipt:
        """Send a notebook, and return its receipt. Raises Refused, or Unavailable after several attempts."""
        if len(notebook) > MAX_NOTEBOOK_BYTES:
            raise Refused(413, f"the file is larger than {MAX_NOTEBOOK_BYTES >> 20} MiB")
        for pause in RETRY_SECONDS:
            with suppress(Unavailable):
                return self._send_notebook(exercise, notebook)
            time.sleep(pause)
        return self._send_notebook(exercise, notebook)

    def deadline(self, exercise: str) -> Deadline:
        """Return the learner's deadline. It is empty if the service does not tell it quickly."""
        try:
            return self._request(f"deadlines/{quote(exercise, safe='')}", None, Deadline, _DEADLINE_SECONDS)
        except (Refused, Unavailable):
            return Deadline()

    def exam_files(self, assignment: str, code: str) -> dict[str, bytes]:
        """Return an exam's files by their paths in the learner's copy of the course. Raises Refused or Unavailable."""
        body = msgspec.json.encode(ExamRequest(code))
        return self._request(f"exams/{quote(assignment, safe='')}", body, dict[str, bytes], _SUBMISSION_SECONDS)

    def report(self, answer: AnswerReport) -> None:
        """Send an answer to a prediction, if the live view is on. Raises Refused or Unavailable."""
        if self._request("live", None, _LiveSetting, _REPORT_SECONDS).is_live:
            self._request("answers", msgspec.json.encode(answer), dict, _REPORT_SECONDS)

    def _send_notebook(self, exercise: str, notebook: bytes) -> Receipt:
        receipt = self._request(f"submissions/{quote(exercise, safe='')}", notebook, Receipt, _SUBMISSION_SECONDS)
        if receipt.sha256 != hashlib.sha256(notebook).hexdigest():
            raise Unavailable("the receipt is for another file")
        return receipt

    def _request(self, path: str, body: bytes | None, kind: type[T], seconds: float) -> T:
        # Unlike the usual HTTP libraries, `http.client` never sends the token to a proxy that the environment names.
        headers = {"Authorization": f"token {self._token}", "Content-Type": "application/json"}
        try:
            with closing(HTTPConnection(self._address, timeout=seconds)) as connection:
                connection.request("GET" if body is None else "POST", f"/api/{path}", body, headers)
                response = connection.getresponse()
                if response.status == 200:
                    return msgspec.json.decode(response.read(), type=kind)
                message = msgspec.json.decode(response.read(), type=_Failure).message
        except (OSError, HTTPException, ValueError) as error:
            raise Unavailable(str(error)) from None
        raise (
            Refused(response.status, message)
            if response.status < 500 or response.status == 507
            else Unavailable(message)
        )


def client_here() -> Client | None:
    """Return the client of the learner in whose server this process runs, or None away from a hub with the service."""
    url, token = os.environ.get(URL_VARIABLE), os.environ.get("JUPYTERHUB_API_TOKEN")
    return Client(url, token) if url and token else None


def report_later(answer: AnswerReport) -> None:
    """Send an answer in the background, so that a lesson never waits. It is lost if the service is down."""
    if (client := client_here()) is not None:
        with suppress(queue.Full):
            _outbox().put_nowait((client, answer))


@cache
def _outbox() -> queue.Queue[tuple[Client, AnswerReport]]:
    """Start the thread that sends reports in order, and return its queue."""
    outbox: queue.Queue[tuple[Client, AnswerReport]] = queue.Queue(maxsize=20)

    def send() -> None:
        while True:
            client, answer = outbox.get()
            with suppress(K8sLabError):
                client.report(answer)

    threading.Thread(target=send, name="k8slab-reports", daemon=True).start()
    return outbox
