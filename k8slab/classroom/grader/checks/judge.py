"""Run hidden checks on a submission, in a jailed process with time and memory limits.

The check server holds the checks of one exercise and is jailed itself. It simulates only the reference solution. For
each submission it forks a process with a stricter jail, which cannot reach the cache or another submission's scratch
directory. A check that times out terminates its process, and the remaining checks run in a new one. The supervisor's
side is in ``server.py``.
"""

from __future__ import annotations

import contextlib
import faulthandler
import functools
import os
import shutil
import signal
import socket
import sys
import tempfile
import traceback
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base.i18n import ENGLISH, using
from k8slab.base.sim.gc_tuning import seldom
from k8slab.base.sim.not_simulated import collecting
from k8slab.classroom.grader.checks.case import PastCase, Together
from k8slab.classroom.grader.checks.limits import limits_of
from k8slab.classroom.grader.checks.messages import PATIENCE, Answer, Question, QuizOrder
from k8slab.classroom.grader.jail import frames, isolation, seccomp, submitted_files, warm
from k8slab.classroom.grader.model import replay_recording
from k8slab.classroom.grader.repository.applying import needs_all_objects
from k8slab.course.checks.check import Case, Check, Failed, Verdict
from k8slab.course.exercises.check_files import graded_checks, public_checks
from k8slab.engine.cluster.cache import booted
from k8slab.errors import K8sLabError

if sys.platform != "win32":
    import resource

MEMORY, FILE_SIZE = 4 * 2**30, 2**28
#: The maximum size in bytes of the saved lab that is attached to a failed check.
MAX_LAB = 2 * 2**20
#: The CPU time for recording a failed check's replay. The largest lab that is recorded needs a small part of it.
REPLAY_SECONDS = 30
#: The modules that draw, save, record and explain a failed check's lab. The reference solution does not import them.
FOR_FAILURES = (
    "k8slab.course.checks.why",
    "k8slab.engine.cluster.persistence.savedlab",
    "k8slab.explain.views.charts",
    "k8slab.explain.views.charts.static",
    "k8slab.notebook.export.reduced",
)


def serve(control: socket.socket) -> None:
    """Run the check server: fork a process for each grading request until the control socket closes."""
    setup = frames.receive(control)
    # The checks are loaded before the jail is applied, because they may import the instructor's own modules.
    checks = _load(setup)
    scratch, access = setup["scratch"], isolation.Access(*setup["access"])
    cache = [str(booted.SHELF.folder)] if booted.SHELF else []
    isolation.close_standard_streams()
    namespaces = isolation.enter_namespaces(processes=False)
    tier = isolation.lock(scratch, namespaces, access._replace(writable=cache), (seccomp.FORK, seccomp.SUPERVISE))
    # Only the reference solution's run decides which labs are cached for later submissions.
    booted.FORESEEING = False
    with contextlib.suppress(frames.ChannelClosed):
        while True:
            request = frames.receive(control)
            if "labs" in request:
                warm.lay_in(request["labs"])
                continue
            leash, *channels = frames.receive_sockets(control, 2 + request["lent"])
            if request["learn"]:
                if _is_successor():
                    booted.FORESEEING = True
                    _answer(checks, tier, *channels)
                    booted.FORESEEING = False
            elif os.fork() == 0:
                try:
                    control.close()
                    _answer_in_jail(checks, scratch, access, leash, channels)
                finally:
                    os._exit(0)
            _close([leash, *channels])


def serve_once(setup: dict[str, Any], channel: socket.socket, lent: socket.socket | None = None) -> None:
    """Handle one grading request in this process, on a platform without ``fork``."""
    checks = _load(setup)
    _converse(checks, isolation.lock(tempfile.mkdtemp(dir=setup["scratch"]), namespaces=False), channel, lent)


def _answer_in_jail(
    checks: list[Check] | str,
    scratch: str,
    access: isolation.Access,
    leash: socket.socket,
    channels: list[socket.socket],
) -> None:
    """Handle one grading request in a child that can write only to a new directory in ``scratch``."""
    home = tempfile.mkdtemp(dir=scratch)

    def run(namespaces: bool) -> None:
        booted.SHELF = None
        isolation.exit_on(signal.SIGPROF, signal.SIGALRM)
        _answer(checks, isolation.lock(home, namespaces, access, (seccomp.FORK,)), *channels)

    isolation.run_on_leash(leash, run, lambda _: _close(channels))
    shutil.rmtree(home, ignore_errors=True)


def _close(sockets: Sequence[socket.socket]) -> None:
    for one in sockets:
        one.close()


def _is_successor() -> bool:
    """Fork a child that takes over as the check server, and return True in that child.

    Later forks inherit whatever it caches.

    The parent waits, and exits when the child succeeds. If the child fails, the parent returns False and keeps serving.
    """
    reap = signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    pid = os.fork()
    if pid and os.waitpid(pid, 0)[1] == 0:
        os._exit(0)
    signal.signal(signal.SIGCHLD, reap)
    return pid == 0


def _load(setup: dict[str, Any]) -> list[Check] | str:
    """Return the checks, loaded with the supervisor's import path, or the reason why they do not load."""
    sys.path[:] = setup["path"]
    try:
        folder, public = Path(setup["folder"]), Path(setup["public"]) if setup["public"] else None
        return public_checks(folder) if setup["is_public"] else graded_checks(folder, public)
    except K8sLabError as error:
        return str(error)


def _answer(checks: list[Check] | str, tier: str, channel: socket.socket, lent: socket.socket | None = None) -> None:
    """Handle one grading request in a forked process, under memory and file size limits.

    ``lent`` is the socket to the process that runs the learner's code, if any.

    Returns only if this process can be reused. Otherwise the process exits.
    """
    reap = signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    code = 1
    try:
        isolation.die_with_parent()
        isolation.limit(resource.RLIMIT_AS, MEMORY)
        isolation.limit(resource.RLIMIT_FSIZE, FILE_SIZE)
        isolation.limit(resource.RLIMIT_CORE, 0)
        code = 0 if _converse(checks, tier, channel, lent) else 1
    finally:
        if code:
            os._exit(code)
        _set_time_limit(0)
        submitted_files.keep_to({}, {})
        signal.signal(signal.SIGCHLD, reap)


def _converse(checks: list[Check] | str, tier: str, channel: socket.socket, lent: socket.socket | None) -> bool:
    """Receive a request, and run its checks or make its questions.

    Return whether this process can be reused. The jail level (``tier``) is sent first.
    """
    frames.send(channel, tier)
    question = msgspec.convert(frames.receive(channel), Question | QuizOrder)
    if isinstance(question, QuizOrder):
        # Grading does not need the quiz's modules.
        from k8slab.classroom.grader.checks.quiz import send_questions

        submitted_files.keep_to(question.evidence.files, question.evidence.answers)
        with seldom():
            send_questions(question, channel, _set_time_limit)
        return True
    if isinstance(checks, str):
        frames.send(channel, checks)
        return True
    asked = [one for name in question.checks for one in checks if one.name == name] if question.checks else checks
    frames.send(channel, [_described(check) for check in asked])
    submitted_files.keep_to(question.evidence.files, question.evidence.answers)
    with seldom():
        return judge(asked, question, channel, lent)


def judge(
    checks: Sequence[Check], question: Question, channel: socket.socket, lent: socket.socket | None = None
) -> bool:
    """Run the checks and send an ``Answer`` for each, or None if a check needs a new process.

    The name of each input is sent before it is first used. The kernel terminates this process if a check times out.
    Returns whether all checks finished, so that this process can be reused.
    """
    announce = functools.cache(functools.partial(frames.send, channel))
    seconds = question.seconds
    together = Together(lambda: _continue_in_fork(seconds), announce)
    process = os.getpid()
    for number, check in enumerate(checks):
        _set_time_limit(seconds := question.seconds * check._parts)
        if isolation.can_fork():
            together.later = checks[number + 1 :]
        elif check._requirement is None:
            together = Together(announce=announce)  # Python checks can share a lab only by forking.
        case = PastCase(question.evidence, question.seed, question.known, together, lent)
        case.needs_all = needs_all_objects(check)
        try:
            with collecting() as notices:
                answer = _run(check, case, question)
        except _Elsewhere as fork:
            if os.waitpid(fork.pid, 0)[1]:
                return False
            booted.asked()
            continue
        if answer is None and number:
            # Earlier checks may have used up the memory, so this check is retried in a new process.
            frames.send(channel, None)
            return False
        answer = answer or Answer(False, "it needs more memory than a grader's cluster has")
        if question.limits:
            answer.limits = limits_of(case.labs, notices)
        if question.evidence.supply is not None:
            answer.applied = together.applied
            # The lines of errors depend on the formatting, which the cache ignores.
            answer.cacheable &= not together.applied.rejected
        answer.measured, answer.labs = case.known, booted.asked()
        frames.send(channel, msgspec.to_builtins(answer))
        if os.getpid() != process:
            os._exit(0)
    return True


class _Elsewhere(BaseException):
    """Raised in the parent process when the running check continues in a forked child."""

    def __init__(self, pid: int) -> None:
        self.pid = pid


def _continue_in_fork(seconds: float) -> None:
    """Continue the running check in a forked child, so that its changes to the lab stay isolated."""
    pid = os.fork()
    if pid:
        raise _Elsewhere(pid)
    isolation.die_with_parent()
    _set_time_limit(seconds)


def _set_time_limit(seconds: float) -> None:
    """Set timers that terminate this process after ``seconds`` more of CPU time.

    The wall-clock limit is ``PATIENCE`` times as long.
    """
    if not isolation.can_fork():
        faulthandler.dump_traceback_later(PATIENCE * seconds, exit=True)
        return
    signal.setitimer(signal.ITIMER_PROF, seconds)
    signal.setitimer(signal.ITIMER_REAL, PATIENCE * seconds)


def _run(check: Check, case: Case, question: Question) -> Answer | None:
    """Run a check and return its result, or None if it exceeded the memory or recursion limit."""
    try:
        check.function(case)
    except (MemoryError, RecursionError):
        return None
    except K8sLabError as error:
        trouble, hint = ("", error.hint) if isinstance(error, Failed) else (str(error), "")
        with using(question.evidence.language):
            picture, lab = (case.picture(), _saved(case)) if question.pictures else ("", b"")
        # A hint must never change the points, so a bug in the diagnosis only loses the hint.
        with contextlib.suppress(Exception), using(ENGLISH):
            if question.diagnoses and (diagnosed := case._hint(error)) != hint:
                hint = diagnosed if hint else f"{diagnosed}\n{check.hint}".strip()
        share = error.share if isinstance(error, Failed) else 0
        answer = Answer(False, str(error), picture, lab, trouble, cacheable=not trouble, hint=hint, share=share)
        with using(question.evidence.language):
            answer.replay = _recorded(case, answer)
            answer.picture = _why(case, answer) + answer.picture
        return answer
    except Exception as error:
        name = type(error).__name__
        reason = f"the check could not be completed on this answer ({name})"
        file = error.__traceback__.tb_next and error.__traceback__.tb_next.tb_frame.f_code.co_filename
        lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == file]
        where = f" ({Path(file).name}, line {lines[-1]})" if file else ""
        return Answer(False, reason, trouble=f"{name}: {error}{where}", stumbled=True)
    return Answer(True, cacheable=True)


def _saved(case: Case) -> bytes:
    """Return a check's last lab as a file for ``Lab.load``, or b"" if it never ran or is too large."""
    if not case.labs or not case.labs[-1].cluster.clock.now:
        return b""
    with tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
        path = Path(folder, "lab.k8slab")
        case.labs[-1].save(path)
        data = path.read_bytes()
    return data if len(data) <= MAX_LAB else b""


def _recorded(case: Case, answer: Answer) -> str:
    """Return the recording for a failed check's replay, or "" if the learner gets none."""
    if not answer.picture:
        return ""
    # A replay must never change the verdict, so it does not use the check's time, and an error only loses the replay.
    _set_time_limit(REPLAY_SECONDS)
    with contextlib.suppress(Exception):
        recording = replay_recording.record(case.labs[-1], answer.picture)
        # A replay shows the past, which the learner otherwise gets only from the saved lab or the picture's charts.
        if answer.lab or replay_recording.has_marks(recording):
            return recording
    return ""


def _why(case: Case, answer: Answer) -> str:
    """Return the folded "Why?" of a failed check, or "" if the learner gets none."""
    # Its steps show the past, so it comes only with the saved lab, which has all of that.
    if not (answer.picture and answer.lab):
        return ""
    _set_time_limit(REPLAY_SECONDS)
    with contextlib.suppress(Exception):
        # A verdict is reused for other learners' manifests, whose lines and comments may differ.
        return case._why(shows_lines=False)
    return ""


def _described(check: Check) -> dict[str, Any]:
    """Return a check's name, title, points and hint, as the dict of a failed verdict."""
    usual = {"picture": "", "trouble": "", "stumbled": False, "asks": list(check.answers)}
    return Verdict(check, False).as_dict() | usual
