"""A batch's helper processes: the template, which forks workers for notebooks, and the check server (the bench)."""

from __future__ import annotations

import contextlib
import os
import socket
import threading
import time
import weakref
from collections.abc import Sequence
from types import TracebackType
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.classroom.grader.checks.server import Bench
from k8slab.classroom.grader.jail import frames, isolation
from k8slab.classroom.grader.jail.child import STARTING, Child
from k8slab.classroom.grader.jail.isolation import Limits
from k8slab.engine.cluster.cache import disk

if TYPE_CHECKING:
    from k8slab.classroom.grader.workers.reference import Reference
    from k8slab.classroom.grader.workers.run_cache import Recording

#: Environment variables that Python needs in order to start. The last three are for Windows.
_INHERITED = ("PATH", "LANG", "LD_LIBRARY_PATH", "SYSTEMROOT", "TEMP", "USERPROFILE")


class Fork(NamedTuple):
    """A jailed worker: its socket, a second socket (``leash``) whose closing kills it, its PID and its tier."""

    channel: socket.socket
    leash: socket.socket
    pid: int
    tier: str

    def end(self) -> None:
        """Kill the worker and its child processes, and wait until they have exited."""
        self.channel.close()
        with contextlib.suppress(OSError):
            self.leash.shutdown(socket.SHUT_WR)
            self.leash.settimeout(30)
            self.leash.recv(1)
        self.leash.close()


class Template:
    """The helper processes that one batch worker needs.

    The template process (``template.py``) forks jailed workers, and ``bench`` runs hidden checks. The process starts
    immediately, and a ``with`` statement waits for its warm-up, so do other work before that statement.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self.bench = Bench(self._start_bench)
        # Without a jail, a notebook could write cache entries that a later batch would trust.
        self.shelf = disk.usual() if isolation.shuts_in() else None
        self.references: dict[str, Reference | None] = {}
        """The results of reference solutions, by rubric digest (``reference.py``)."""
        self.runs: dict[str, Recording] = {}
        """Recorded runs, for reuse by notebooks with the same code (``run_cache.py``)."""
        self.tried: set[str] = set()
        """The digests of the rubrics whose checks the check server has run as a warm-up."""
        self.trying = threading.Lock()
        """The lock that is held while a reference solution runs."""
        self._leashes: weakref.WeakSet[socket.socket] = weakref.WeakSet()
        self._closed = False
        self._start()

    def _start(self) -> None:
        environment = {name: os.environ[name] for name in _INHERITED if name in os.environ}
        if self.shelf:
            environment[disk.VARIABLE] = str(self.shelf.folder)
        module = "template" if isolation.can_fork() else "spawner"
        self._child = Child(f"k8slab.classroom.grader.workers.{module}", ("-I",), environment)
        self._control, self._process = self._child.channel, self._child.process

    def fork(self, home: str, limits: Limits, folder: str = "", learner: str = "") -> Fork:
        """Fork a jailed worker that runs in ``folder`` below ``home``, with the login ``learner``."""
        request = {"home": home, "folder": folder, "learner": learner, "limits": list(limits)}
        channel, theirs = socket.socketpair()
        leash, end = socket.socketpair()
        with theirs, end, self._lock:
            try:
                answer = self._ask(request, theirs, end)
            except BaseException:
                channel.close()
                leash.close()
                raise
        self._leashes.add(leash)
        return Fork(channel, leash, answer["pid"], answer["tier"])

    def lay_in(self, labs: dict[str, int], modules: Sequence[str] = ()) -> None:
        """Preload labs (a count for each cache key) and modules for future workers (``warm.py``).

        Pass only labs and modules that the instructor's reference notebook used.
        """
        with self._lock, contextlib.suppress(frames.ChannelClosed):
            frames.send(self._control, {"labs": labs, "modules": list(modules)})

    def _start_bench(self) -> socket.socket:
        ours, theirs = socket.socketpair()
        with theirs, self._lock:
            self._ask({"bench": True}, theirs)
        return ours

    def _ask(self, request: dict[str, Any], *sockets: socket.socket) -> Any:
        """Send a request to the template process and return its reply.

        A dead process is restarted, so that later submissions do not fail.
        """
        for again in (True, False):
            if self._closed:
                raise frames.ChannelClosed("grading was stopped")
            try:
                frames.send(self._control, request)
                frames.send_sockets(self._control, *sockets)
                return frames.receive(self._control, time.monotonic() + STARTING)
            except (frames.ChannelClosed, frames.ChannelTimeout):
                if not again:
                    raise
                self._child.close()
                self._start()
                self._child.wait()

    def close(self) -> None:
        """Stop the template, all workers and the check server. This unblocks any thread that waits for one of them."""
        self._closed = True
        for leash in tuple(self._leashes):
            with contextlib.suppress(OSError):
                leash.shutdown(socket.SHUT_WR)
        self.bench.close()
        self._child.close()

    def __enter__(self) -> Template:
        self._child.wait()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, tb: TracebackType | None) -> None:
        self.close()
