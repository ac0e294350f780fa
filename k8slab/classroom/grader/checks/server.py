"""The check server: a process that holds the hidden checks and forks for each submission.

Each exercise has its own server. It is forked from the template process (``template.py``), so it starts with the same
warm caches.

A process is untrusted once it has simulated a learner's input. The messages that it sends before then are trusted: its
isolation tier, the names and points of the checks, and the input that it is about to use. A verdict is therefore cached
under all inputs that its process had announced so far, and a forged verdict can affect only submissions with the same
input.
"""

from __future__ import annotations

import base64
import contextlib
import functools
import os
import shutil
import socket
import sys
import tempfile
import threading
import time
import weakref
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

import msgspec

from k8slab.classroom.grader.checks.messages import APPLIED, CODE, PATIENCE, Answer, Evidence, Question, QuizOrder
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.checks.verdict_cache import Verdicts
from k8slab.classroom.grader.jail import frames, isolation
from k8slab.classroom.grader.model import replay_recording
from k8slab.classroom.grader.model.quiz import Scene, read_item, read_scene
from k8slab.classroom.grader.model.replay_recording import safe_picture
from k8slab.errors import K8sLabError
from k8slab.explain.quiz.model import Item

#: Maximum number of check servers running at once. The least recently used one is stopped first.
MAX_BENCHES = 4

Lend = Callable[[], socket.socket] | None


class Judged(NamedTuple):
    """A check's verdict, the answer it was built from, and the inputs that its process had announced."""

    verdict: dict[str, Any]
    answer: Answer
    seen: set[str]


class Bench:
    """The supervisor's client for the check servers.

    It is thread-safe. ``start`` starts a new process and returns a channel to it.
    """

    def __init__(self, start: Callable[[], socket.socket]) -> None:
        self._start = start
        self._controls: dict[object, socket.socket] = {}
        self._lock = threading.Lock()
        self._known: dict[str, Verdicts] = {}
        self._leashes: weakref.WeakSet[socket.socket] = weakref.WeakSet()
        self._closed = False
        self._scratch = tempfile.mkdtemp(prefix="k8slab-")
        self._remove_scratch = weakref.finalize(self, shutil.rmtree, self._scratch, ignore_errors=True)

    def judge(
        self,
        rubric: Rubric,
        evidence: Evidence,
        seconds: float = 30,
        *,
        learn: bool = False,
        lend: Lend = None,
        trust: bool = True,
        only: Sequence[str] = (),
    ) -> list[dict[str, Any]]:
        """Return the verdict of every hidden check, with its process's isolation tier under ``isolation``.

        ``learn`` means that the evidence is from the reference solution, so what the checks build is cached for later
        submissions. ``lend`` returns a channel to the learner's controllers and plugins (``extension_host.py``).
        If ``only`` has names, the other checks are left out.

        Raises K8sLabError if the checks do not load, or if they cannot be jailed and ``trust`` is false.
        """
        known = self.known(rubric)
        verdicts = {name: known.find(name, evidence) for name in only or known.checks}
        question = Question(evidence, rubric.seed, seconds, known=known.measured, pictures=rubric.pictures)
        question.diagnoses = not rubric.stops_early
        question.limits = not (rubric.pictures or rubric.stops_early)
        # Checks whose answers recur run first, so that their verdicts are not cached under the other answers.
        missing = [name for name, verdict in verdicts.items() if verdict is None]
        question.checks = sorted(missing, key=lambda name: not known.has_met(name, evidence))
        answers = {*rubric.answers, *evidence.answers}
        inputs = {"journal", *answers, *(APPLIED + name for name in answers)}
        wanted = Counter[str]()
        fork = functools.partial(self._fork, rubric, lend, learn)
        for verdict, answer, seen in self._judged(fork, question, trust) if question.checks or not verdicts else ():
            verdicts[verdict["name"]] = verdict
            if answer.cacheable and CODE not in seen:
                known.keep(verdict["name"], evidence, sorted(seen & inputs), verdict)
            if learn:
                wanted.update(answer.labs)
                known.measured |= answer.measured
            elif rubric.stops_early and not answer.passed:
                return [dict(verdict)]
        if not only:
            known.checks = list(verdicts)
        if learn:
            self.lay_in(rubric, dict(wanted))
        return [dict(verdict or {}) for verdict in verdicts.values()]

    def ask(
        self, rubric: Rubric, order: QuizOrder, *, learn: bool = False, trust: bool = True
    ) -> list[tuple[Item, Scene]]:
        """Return questions about a hand-in with their scenes: those that came before its process ended or was late.

        ``learn`` and ``trust`` are as in `judge`. Raises K8sLabError if the process cannot be jailed.
        """
        found: list[tuple[Item, Scene]] = []
        with self._fork(rubric, None, learn) as channel:
            if frames.receive(channel) == isolation.TIERS[-1] and not trust:
                raise K8sLabError(isolation.WEAK)
            frames.send(channel, msgspec.to_builtins(order))
            with contextlib.suppress(frames.ChannelClosed, frames.ChannelTimeout):
                # The last message is None. A process that is to be reused must be able to send it.
                for _ in range(order.count + 1):
                    match frames.receive(channel, time.monotonic() + 2 * PATIENCE * order.seconds):
                        case [data, scene] if (item := read_item(data)) and item.prompt.kind in order.kinds:
                            found.append((item, read_scene(scene) or Scene()))
                        case None:
                            break
        return found[: order.count]

    def known(self, rubric: Rubric) -> Verdicts:
        """Return the cache of verdicts and measurements for a rubric's checks."""
        return self._known.setdefault(f"{rubric.folder.resolve()} {rubric.digest()}", Verdicts())

    def lay_in(self, rubric: Rubric, labs: dict[str, int]) -> None:
        """Keep prebuilt labs ready for a rubric's checks: ``labs`` gives a count per order (``warm.py``)."""
        self._tell(rubric, {"labs": labs})
        self.known(rubric).labs = labs

    def _judged(
        self, fork: Callable[[], contextlib.AbstractContextManager[socket.socket]], question: Question, trust: bool
    ) -> Iterator[Judged]:
        """Yield the verdicts of a rubric's checks, forking as many processes as needed."""
        late = Answer(False, f"it took longer than {question.seconds:g} s on the grader's clusters")
        while True:
            with fork() as channel:
                tier = frames.receive(channel)
                if tier == isolation.TIERS[-1] and not trust:
                    raise K8sLabError(isolation.WEAK)
                frames.send(channel, msgspec.to_builtins(question))
                checks = frames.receive(channel)
                if isinstance(checks, str):
                    raise K8sLabError(checks)
                seen: set[str] = set()
                for number, check in enumerate(tuple(checks)):
                    try:
                        answer = _receive(channel, time.monotonic() + 2 * PATIENCE * question.seconds, seen)
                    except (frames.ChannelClosed, frames.ChannelTimeout):
                        if self._closed:
                            raise frames.ChannelClosed("grading was stopped") from None
                        answer = late
                    if answer is None and number:
                        break
                    yield Judged(_verdict(check, answer or late, tier), answer or late, set(seen))
                    del checks[0]
                    if answer is None or answer is late:
                        break
            if not checks:
                return
            question.checks = [check["name"] for check in checks]

    @contextlib.contextmanager
    def _fork(self, rubric: Rubric, lend: Lend, learn: bool) -> Iterator[socket.socket]:
        """Yield a channel to a new fork with a rubric's checks. The fork is killed when the block ends."""
        (ours, theirs), (leash, end) = socket.socketpair(), socket.socketpair()
        with self._lock:
            self._leashes.add(leash)
        with ours, leash:
            with contextlib.ExitStack() as given:
                sockets = [given.enter_context(one) for one in (end, theirs, *([lend()] if lend else []))]
                self._tell(rubric, {"lent": len(sockets) - 2, "learn": learn}, *sockets)
            yield ours

    def _tell(self, rubric: Rubric, message: Any, *sockets: socket.socket) -> None:
        access = rubric.access()
        key = rubric.folder.resolve(), rubric.digest(), access
        with self._lock:
            # A dead server is not put back, so that it does not fail later submissions.
            control = self._controls.pop(key, None) or self._started(rubric, access)
            frames.send(control, message)
            if sockets:
                frames.send_sockets(control, *sockets)
            self._controls[key] = control
            if len(self._controls) > MAX_BENCHES:
                self._controls.pop(next(iter(self._controls))).close()

    def _started(self, rubric: Rubric, access: object) -> socket.socket:
        control = self._start()
        path = [os.path.abspath(one) for one in sys.path]
        folders = {"folder": str(rubric.folder.resolve()), "public": rubric.public and str(rubric.public.resolve())}
        setup = {"path": path, **folders, "is_public": rubric.is_public, "access": access, "scratch": self._scratch}
        frames.send(control, setup)
        if labs := self.known(rubric).labs:
            frames.send(control, {"labs": labs})
        return control

    def close(self) -> None:
        """Stop all processes, including those that are running a check."""
        self._closed = True
        with self._lock:
            for leash in self._leashes:
                with contextlib.suppress(OSError):
                    leash.shutdown(socket.SHUT_WR)
            while self._controls:
                self._controls.popitem()[1].close()
        # A jailed process can nest folders deeper than rmtree recurses.
        with contextlib.suppress(RecursionError):
            self._remove_scratch()


def _receive(channel: socket.socket, deadline: float, seen: set[str]) -> Answer | None:
    """Return the next answer, and add the inputs announced before it to ``seen``.

    Raises ChannelClosed (also for a malformed answer) and ChannelTimeout.
    """
    while isinstance(message := frames.receive(channel, deadline), str):
        seen.add(message[:1_000])
        if time.monotonic() > deadline or len(seen) > 1_000:
            raise frames.ChannelTimeout("no answer in time")
    try:
        return None if message is None else msgspec.convert(message, Answer)
    except (ValueError, RecursionError):
        raise frames.ChannelClosed("what came is no answer") from None


def _verdict(check: dict[str, Any], answer: Answer, tier: str) -> dict[str, Any]:
    """Build a check's verdict. Its name, title and points never come from the untrusted answer."""
    if answer.applied:
        check = check | {"applied": answer.applied}
    if answer.limits:
        check = check | {"limits": answer.limits}
    if answer.passed:
        return check | {"status": "passed", "score": check["max_score"], "hint": "", "isolation": tier}
    told = {"output": answer.output, "picture": answer.picture, "trouble": answer.trouble[:500]}
    told["hint"] = answer.hint or check["hint"]
    credit = {"score": round(answer.share * check["max_score"], 2)}
    lab = {"lab": base64.b64encode(answer.lab).decode()} if answer.lab else {}
    if safe_picture(answer.picture) and (replay := replay_recording.validated(answer.replay)):
        told["replay"] = replay
    return check | told | credit | lab | {"stumbled": answer.stumbled and bool(answer.trouble), "isolation": tier}
