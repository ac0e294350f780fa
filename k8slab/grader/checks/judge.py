"""Hidden checks on one submission's answers, in a process of their own with limits on time and memory.

Only data of the learner comes here. A check that takes too long (an absurd manifest) ends its process; those after it
get another one. The supervisor's side is in ``bench.py``.
"""

from __future__ import annotations

import base64
import contextlib
import functools
import os
import resource
import signal
import socket
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import msgspec

from k8slab.cluster.cache import booted
from k8slab.course.check import Case, Check, Failed, Verdict
from k8slab.course.exercise import load_checks
from k8slab.errors import K8sLabError
from k8slab.grader.checks import submitted_files
from k8slab.grader.checks.case import PastCase, Together
from k8slab.grader.checks.messages import PATIENCE, Learnt, Question
from k8slab.grader.sandbox import frames, jail, warm
from k8slab.sim.garbage import seldom

MEMORY = 4 * 2**30
#: Bytes of a lab's file that goes with a failed check.
MAX_LAB = 2 * 2**20
#: What a failed check's picture and lab need, and the reference solution therefore does not.
FOR_FAILURES = ("k8slab.cluster.persistence.savedlab", "k8slab.views.charts", "k8slab.views.charts.still")


def serve(control: socket.socket) -> None:
    """Be the bench: fork for each question until the channel closes."""
    warm.bring_in(FOR_FAILURES)
    supervisor = frames.receive(control)
    os.environ.clear()
    os.environ.update(supervisor["environment"])
    sys.path[:] = supervisor["path"]
    # Only the reference solution shows what others will ask for.
    booted.FORESEEING = False
    with contextlib.suppress(frames.ChannelClosed):
        while True:
            request = frames.receive(control)
            if "labs" in request:
                warm.lay_in(request["labs"])
                continue
            channel, *lent = frames.receive_sockets(control, 1 + request["lent"])
            path = Path(request["folder"], "checks.py")
            checks = _load(path, path.read_bytes() if path.is_file() else b"")
            if request["learn"]:
                if _is_successor():
                    booted.FORESEEING = True
                    _answer(checks, channel, *lent)
                    booted.FORESEEING = False
            elif os.fork() == 0:
                control.close()
                _answer(checks, channel, *lent)
                os._exit(0)
            for one in (channel, *lent):
                one.close()


def _is_successor() -> bool:
    """Let a fork be the bench from now on: what it does and makes first, all forks of its own find done.

    Returns True in the fork. False means that it came to an early end, and this process goes on as before.
    """
    reap = signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    pid = os.fork()
    if pid and os.waitpid(pid, 0)[1] == 0:
        os._exit(0)
    signal.signal(signal.SIGCHLD, reap)
    return pid == 0


@functools.cache
def _load(path: Path, _content: bytes) -> list[Check] | str:
    """The checks, or why they do not load; read anew where the file has changed."""
    try:
        return load_checks(path)
    except K8sLabError as error:
        return str(error)


def _answer(checks: list[Check] | str, channel: socket.socket, lent: socket.socket | None = None) -> None:
    """In a fork: answer one question; ``lent`` leads to the learner's code, where there is any.

    Returns where this process is as good as new. Otherwise this is its end.
    """
    reap = signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    code = 1
    try:
        jail.die_with_parent()
        jail.limit(resource.RLIMIT_AS, MEMORY)
        question = msgspec.convert(frames.receive(channel), Question)
        if isinstance(checks, str):
            frames.send(channel, checks)
            code = 0
            return
        asked = [one for one in checks if one.name in question.checks or not question.checks]
        late = f"it took longer than {question.seconds:g} s on the grader's clusters"
        frames.send(channel, [_failed(check, late) for check in asked])
        submitted_files.keep_to(question.evidence.files, question.evidence.answers)
        with seldom():
            code = 0 if judge(asked, question, channel, lent) else 1
    finally:
        if code:
            os._exit(code)
        _give_time(0)
        signal.signal(signal.SIGCHLD, reap)


def judge(
    checks: Sequence[Check], question: Question, channel: socket.socket, lent: socket.socket | None = None
) -> bool:
    """Send the verdict of each check as plain data with what was learnt; None where the next needs a new process.

    A failed one's picture is under ``picture``. ``trouble`` is what the check met that it did not expect: the cluster
    refused something, or (``stumbled``) Python did. The kernel ends this process with a check that takes too long.
    Returns whether this process has come to the end of all checks, and may do more.
    """
    together = Together(functools.partial(_go_on_elsewhere, question.seconds))
    process = os.getpid()
    for number, check in enumerate(checks):
        _give_time(question.seconds)
        together.later = checks[number + 1 :]
        case = PastCase(question.evidence, question.seed, question.known, together, lent)
        try:
            verdict = _verdict(check, case)
        except _Elsewhere as fork:
            if os.waitpid(fork.pid, 0)[1]:
                return False
            booted.asked()
            continue
        if verdict is None and number:
            # What ran before may have used the memory: alone it has a fair chance.
            frames.send(channel, None)
            return False
        is_by_answers = verdict is not None and not verdict["trouble"] and case.borrowed is None
        seen = sorted(case.seen) if is_by_answers else None
        verdict = verdict or _failed(check, "it needs more memory than a grader's cluster has")
        frames.send(channel, [verdict, Learnt(case.known, booted.asked(), seen)])
        if os.getpid() != process:
            os._exit(0)
    return True


class _Elsewhere(BaseException):
    """The check goes on in a fork of this process."""

    def __init__(self, pid: int) -> None:
        self.pid = pid


def _go_on_elsewhere(seconds: float) -> None:
    """Let a fork go on with the check that runs: what it does to its lab happens there alone."""
    pid = os.fork()
    if pid:
        raise _Elsewhere(pid)
    jail.die_with_parent()
    _give_time(seconds)


def _give_time(seconds: float) -> None:
    """Let the kernel end this process after so many more seconds of CPU time, or ``PATIENCE`` times as many in all."""
    signal.setitimer(signal.ITIMER_PROF, seconds)
    signal.setitimer(signal.ITIMER_REAL, PATIENCE * seconds)


def _verdict(check: Check, case: Case) -> dict[str, Any] | None:
    """The verdict; None where there was too little memory for one."""
    try:
        check.function(case)
    except (MemoryError, RecursionError):
        return None
    except K8sLabError as error:
        trouble = "" if isinstance(error, Failed) else str(error)
        return _failed(check, str(error), trouble, picture=case.picture(), lab=_saved(case))
    except Exception as error:
        name = type(error).__name__
        reason = f"the check could not be completed on this answer ({name})"
        return _failed(check, reason, f"{name}: {error}", stumbled=True)
    return _plain(Verdict(check, True), check)


def _saved(case: Case) -> str:
    """The last lab's file (``Lab.load``) in base64; nothing where no time passed on one, or where it is too large."""
    if not case.labs or not case.labs[-1].cluster.clock.now:
        return ""
    with tempfile.TemporaryDirectory(prefix="k8slab-") as folder:
        path = Path(folder, "lab.k8slab")
        case.labs[-1].save(path)
        data = path.read_bytes()
    return base64.b64encode(data).decode() if len(data) <= MAX_LAB else ""


def _failed(check: Check, reason: str, trouble: str = "", *, picture: str = "", **more: Any) -> dict[str, Any]:
    return _plain(Verdict(check, False, reason, picture), check, trouble=trouble[:500], **more)


def _plain(verdict: Verdict, check: Check, **more: Any) -> dict[str, Any]:
    usual = {"picture": verdict.picture, "trouble": "", "stumbled": False, "asks": list(check.answers)}
    return verdict.as_dict() | usual | more
