"""`kubectl attach` sessions, and the base class that they share with `kubectl exec`."""

from __future__ import annotations

from collections.abc import Callable
from itertools import groupby
from operator import itemgetter
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.console import INTERRUPT, first_at

LOOK_AHEAD = 10 * SECOND
LEAST_WAIT = 5 * MILLISECOND
"""Output within this many microseconds is delivered in one batch."""
MAX_INPUT = 16 << 20
"""Maximum total number of characters that a session accepts from its client."""
PATIENCE = 3 * SECOND
"""A client that attaches within this many microseconds of a container's start still gets its first lines."""


class Session:
    """A client's streaming connection to a process in a container.

    Attributes:
        number: the session's ID in the journal, set by the caller.
        inlet: the bound method `(session, action, *values)` that receives the client's input, set by the caller.
        process: the process whose output is delivered.
        status: the final Status, or None while the session is open.
    """

    has_screen = False
    """True if the client is the lab's terminal, which can show an editor."""
    has_changed = False
    """True once the session has changed its container, or has sent data or load to an application."""
    on_change: Callable[[int], None] | None = None
    """The function that gets the session's number after each such change, set by the caller."""
    _has_server = False

    def __init__(self, worker: Worker, container: Container, options: dict[str, Any], sink: Any) -> None:
        self.worker, self.container = worker, container
        self.kubelet, self.clock = worker.kubelet, worker.clock
        self.number = 0
        self.inlet: Any = None
        self.tty = bool(options.get("tty"))
        self.wanted = {name for name in ("stdin", "stdout", "stderr") if options.get(name)}
        if self.tty:
            self.wanted.discard("stderr")
        self.sink = sink
        self.status: dict[str, Any] | None = None
        self.process: Process = container.process
        self.position = 0
        self._received = 0
        self._timer: Any = None
        self._story: Any = None
        self._events: list[tuple[int, str, Any]] = []

    # -- from the client --------------------------------------------------------------------------------------------

    def type(self, text: str) -> None:
        """Send the client's text to standard input. With a TTY, it is treated as keystrokes."""
        self._received += len(text)
        if "stdin" in self.wanted and self.status is None and self._received <= MAX_INPUT:
            self.process.type(text, self.clock.now)
            self.replan()

    def end_input(self) -> None:
        """Close the process's standard input."""
        if "stdin" in self.wanted and self.status is None and not self.tty:
            self.process.end_input(self.clock.now)
            self.replan()

    def resize(self, rows: int, columns: int) -> None:
        """Change the terminal's size."""
        if self.tty and self.status is None:
            self.process.resize(rows, columns, self.clock.now)
            self.replan()

    def tell_screen(self, kind: str, text: str) -> None:
        """Forward an editor message from the lab's terminal to the process."""
        self._received += len(text)
        if self.tty and self.status is None and self._received <= MAX_INPUT:
            self.has_screen = True
            self.process.tell_screen(kind, text, self.clock.now)
            self.replan()

    def detach(self) -> None:
        """Disconnect the client. The process keeps running unless its terminal hangs up."""
        self.sink = None

    def replan(self) -> None:
        """Recompute every session of the container, after input may have changed the process's behavior."""
        for session in self.container.sessions:
            session.think_again()

    def think_again(self) -> None:
        """Discard this session's precomputed output, and plan again."""
        if self.process is not self.container.process:
            self.process.forget(self.clock.now)
        self.plan()

    # -- to the client ----------------------------------------------------------------------------------------------

    def send(self, channel: str, value: Any) -> None:
        """Send a message to the client."""
        if self.sink is not None:
            self.sink((channel, value))

    @property
    def waiting(self) -> bool:
        """True if nothing more will happen without input from the client."""
        return self.status is None and self._timer is None

    def deliver(self) -> None:
        """Deliver everything that has happened up to now, and schedule the next delivery."""
        if self.status is not None:
            return
        now = self.clock.now
        texts: list[tuple[str, str]] = []
        # Apply the known writes before running the script further, because it may query a server in its container.
        self._pass_on(self._events, now, texts)
        self._pass_on(self._known(now), now, texts)
        self._show(texts)
        self.look()
        self.plan()

    def _pass_on(self, events: list[tuple[int, str, Any]], now: int, texts: list[tuple[str, str]]) -> None:
        """Apply the process's side effects up to now, and collect its output."""
        for at, kind, value in events[self.position :]:
            if at > now:
                break
            self.position += 1
            if kind in ("out", "err"):
                texts.append(("stderr" if kind == "err" and not self.tty else "stdout", value))
            elif kind != "screen":
                self.act(kind, value)
            elif self.has_screen:
                self.send(kind, value)

    def _show(self, texts: list[tuple[str, str]]) -> None:
        for channel, chunks in groupby(texts, itemgetter(0)):
            text = "".join(value for _, value in chunks)
            if text and channel in self.wanted:
                self.send(channel, text.replace("\n", "\r\n") if self.tty else text)

    def _known(self, now: int) -> list[tuple[int, str, Any]]:
        story = self.process.story(now + LOOK_AHEAD)
        if story is None or story is not self._story:
            # A terminal keeps its delivered events. A server's log lines follow from its start, so they need all.
            is_kept = self.has_screen and not self._has_server and 0 < self.position <= len(self._events)
            since = self._events[self.position - 1][0] if is_kept else 0
            events = self.process.events(now + LOOK_AHEAD, since)
            self._has_server |= any(kind == "serve" for _, kind, _ in events)
            self._story, self._events = story, self._events if is_kept else []
            self._events[first_at(self._events, since) :] = events[first_at(events, since) :] if is_kept else events
        return self._events

    def plan(self) -> None:
        """Set the timer for the process's next event."""
        self.clock.cancel(self._timer)
        self._timer = None
        if self.status is not None:
            return
        now = self.clock.now
        events = self._known(now)
        when = self.next_look(now)
        if self.position < len(events):
            when = min(events[self.position][0], when or events[self.position][0])
        if when is not None:
            self._timer = self.worker.at(max(when, now + 1), self._fire)

    def _fire(self) -> None:
        # Wait a moment to batch output, because busy scripts write every millisecond.
        self._timer = self.worker.later(self.delay(), self.deliver)

    def delay(self) -> int:
        """Return how long to collect what the process does before it is delivered."""
        return LEAST_WAIT

    def note_change(self) -> None:
        """Report a change for the record of the user's actions."""
        self.has_changed = True
        if self.on_change is not None:
            self.on_change(self.number)

    def act(self, kind: str, value: Any) -> None:
        """Apply a side effect of the session's process. Subclasses override this."""

    def look(self) -> None:
        """Finish the session if its process has exited. Subclasses override this."""

    def next_look(self, now: int) -> int | None:
        """Return the lab time of the next check, regardless of any output before then."""
        story = self.process.story(now + LOOK_AHEAD)
        if story is None:
            return now + LOOK_AHEAD
        started = self.process.started
        # The input may have made the process exit at this very instant.
        times = [started + story.exit_at] if story.exit_at is not None else []
        if story.again_at is not None and started + story.again_at > now:
            times.append(started + story.again_at)
        return min(times, default=None)

    def finish(self, status: dict[str, Any]) -> None:
        """End the session with a Status."""
        if self.status is not None:
            return
        self.status = status
        self.clock.cancel(self._timer)
        self._timer = None
        if self in self.container.sessions:
            self.container.sessions.remove(self)
        self.send("end", status)
        self.sink = None

    def cut(self) -> None:
        """Break the connection without a final Status, because the node or kubelet is gone."""
        if self.status is None:
            self.send("cut", None)
            self.sink = None
            self.finish(internal_error("unexpected EOF"))

    def container_ended(self) -> None:
        """Handle the exit of the container's main process, which ends everything in the container."""


class Attach(Session):
    """A session attached to a container's main process, which reads its output and may send input."""

    def __init__(self, worker: Worker, container: Container, options: dict[str, Any], sink: Any) -> None:
        super().__init__(worker, container, options, sink)
        self.tty = container.process.terminal is not None
        if not container.spec.stdin:
            self.wanted.discard("stdin")
        now = self.clock.now
        # A client that started the container (`kubectl run -i`) has waited for it, and sees its output from the start.
        since = now if now - self.process.started > PATIENCE else -1
        self.position = sum(at <= since for at, _, _ in self._known(now))
        container.sessions.append(self)
        self.plan()

    def act(self, kind: str, value: Any) -> None:
        """Do nothing, because the main process's side effects are already applied elsewhere."""

    def type(self, text: str) -> None:
        """Send the client's input. Ctrl-C stops a server as SIGTERM does, whereas a script handles the key itself."""
        can_stop = self.tty and self.process.script is None and not self._is_interrupted()
        super().type(text)
        self.note_change()
        if can_stop and self._is_interrupted() and not self.container.stopping:
            self.worker.stopper.strike(self.container)

    def _is_interrupted(self) -> bool:
        return any(each.kind == INTERRUPT for each in self.process.arrivals or ())

    def replan(self) -> None:
        """Recompute the container's exit and probes, after input may have changed its behavior."""
        worker, container = self.worker, self.container
        # A server reads no input, and planning its exit again would cancel the shutdown after Ctrl-C.
        if container.state == RUNNING and not container.stopping and self.process.script is not None:
            worker.watch_end(container)
            container.probe_again()
        super().replan()

    def detach(self) -> None:
        """Disconnect the client. With stdinOnce, this closes the process's standard input."""
        if self.container.spec.stdinOnce and self.status is None:
            self.end_input()
        if self.status is None:
            self.finish(success())
        super().detach()

    def container_ended(self) -> None:
        """Deliver the remaining output, and end the session."""
        self.deliver()
        self.finish(success())


def success() -> dict[str, Any]:
    """Return the Status of a successful session."""
    return {"metadata": {}, "status": "Success"}


def exited(command: list[str], code: int) -> dict[str, Any]:
    """Return the Status for a command's exit code (`remotecommand/exec.go`)."""
    if code == 0:
        return success()
    said = f"error executing command [{' '.join(command)}], exit code {code}"
    return {
        "metadata": {},
        "status": "Failure",
        "message": f"command terminated with non-zero exit code: {said}",
        "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": str(code)}]},
    }


def internal_error(message: str) -> dict[str, Any]:
    """Return the Status of a session that failed internally (`apierrors.NewInternalError`)."""
    return {
        "metadata": {},
        "status": "Failure",
        "message": f"Internal error occurred: {message}",
        "reason": "InternalError",
        "details": {"causes": [{"message": message}]},
        "code": 500,
    }
