"""The check server: a process that holds the hidden checks and forks for each submission.

It is a fork of the template (``template.py``), and so as warm as that.
"""

from __future__ import annotations

import contextlib
import os
import socket
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from k8slab.errors import K8sLabError
from k8slab.grader.checks.messages import PATIENCE, Evidence, Learnt, Question
from k8slab.grader.checks.rubric import Rubric
from k8slab.grader.checks.verdict_cache import Verdicts
from k8slab.grader.sandbox import frames


class Bench:
    """The supervisor's side: ``start`` gives a channel to a new process. Several threads may ask at the same time."""

    def __init__(self, start: Callable[[], socket.socket]) -> None:
        self._start = start
        self._control: socket.socket | None = None
        self._lock = threading.Lock()
        self._known: dict[str, Verdicts] = {}

    def judge(
        self,
        rubric: Rubric,
        evidence: Evidence,
        seconds: float = 30,
        *,
        learn: bool = False,
        lend: Callable[[], socket.socket] | None = None,
    ) -> list[dict[str, Any]]:
        """The verdict of every hidden check (``judge.judge``). Raises K8sLabError where the checks do not load.

        ``learn``: the evidence is the reference solution's, so keep ready for later what these checks had to make.
        ``lend`` gives a channel to the learner's controllers and plugins (``lent.py``).
        """
        folder, known = str(rubric.folder.resolve()), self.known(rubric)
        verdicts = {name: known.find(name, evidence) for name in known.checks}
        question = Question(evidence, rubric.seed, seconds, known=known.measured)
        question.checks = [name for name, verdict in verdicts.items() if verdict is None]
        wanted = Counter[str]()
        for verdict, learnt in self._judged(folder, question, lend, learn) if question.checks or not verdicts else ():
            verdicts[verdict["name"]] = verdict
            wanted.update(learnt.labs)
            if learnt.seen is not None:
                known.keep(verdict["name"], evidence, learnt.seen, verdict)
            if learn:
                known.measured |= learnt.measured
        known.checks = list(verdicts)
        if learn:
            known.labs = dict(wanted)
            self.lay_in(known.labs)
        return [dict(verdict or {}) for verdict in verdicts.values()]

    def known(self, rubric: Rubric) -> Verdicts:
        """What was found out for a rubric's checks."""
        return self._known.setdefault(f"{rubric.folder.resolve()} {rubric.digest()}", Verdicts())

    def lay_in(self, labs: dict[str, int]) -> None:
        """Keep so many labs of each order ready for the checks to come (``warm.py``)."""
        self._tell({"labs": labs})

    def _judged(
        self, folder: str, question: Question, lend: Callable[[], socket.socket] | None, learn: bool
    ) -> Iterator[tuple[dict[str, Any], Learnt]]:
        """Verdicts of the checks in this folder, from as many forks as that takes."""
        while True:
            with self._fork(folder, lend, learn) as channel:
                frames.send(channel, msgspec.to_builtins(question))
                late = frames.receive(channel)
                if isinstance(late, str):
                    raise K8sLabError(late)
                for verdict in late:
                    try:
                        answer = frames.receive(channel, time.monotonic() + 2 * PATIENCE * question.seconds)
                    except (frames.ChannelClosed, frames.ChannelTimeout):
                        yield verdict, Learnt({}, {}, None)
                        late = late[1:]
                        break
                    if answer is None:
                        break
                    yield answer[0], Learnt(*answer[1])
                    late = late[1:]
            if not late:
                return
            question.checks = [verdict["name"] for verdict in late]

    def _fork(self, folder: str, lend: Callable[[], socket.socket] | None, learn: bool) -> socket.socket:
        """A channel to a new fork that holds the checks in this folder."""
        ours, theirs = socket.socketpair()
        with contextlib.ExitStack() as given:
            sockets = [given.enter_context(one) for one in (theirs, *([lend()] if lend else []))]
            self._tell({"folder": folder, "lent": len(sockets) - 1, "learn": learn}, *sockets)
        return ours

    def _tell(self, message: Any, *sockets: socket.socket) -> None:
        with self._lock:
            if self._control is None:
                self._control = self._start()
                # What the instructor's own checks need of this process: the template must not know it.
                path = [os.path.abspath(one) for one in sys.path]
                frames.send(self._control, {"environment": dict(os.environ), "path": path})
            try:
                frames.send(self._control, message)
                if sockets:
                    frames.send_sockets(self._control, *sockets)
            except frames.ChannelClosed:
                # One that died must not fail everybody after it.
                self._control = None
                raise

    def close(self) -> None:
        """Let the process end."""
        with self._lock, contextlib.suppress(OSError):
            if self._control is not None:
                self._control.close()
            self._control = None
