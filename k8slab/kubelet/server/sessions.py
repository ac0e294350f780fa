"""Sessions of `kubectl attach`, and what they share with `kubectl exec`."""

from __future__ import annotations

from typing import Any

from k8slab.containers.process import Process
from k8slab.kubelet.parts import Worker
from k8slab.kubelet.pod.container import RUNNING, Container
from k8slab.sim.clock import MILLISECOND, SECOND

LOOK_AHEAD = 10 * SECOND
LEAST_WAIT = 5 * MILLISECOND
"""Output that comes faster than this is delivered together."""
MAX_INPUT = 16 << 20
"""Characters that a session takes from its client in all."""
PATIENCE = 3 * SECOND
"""So long after a container's start its first lines still reach a client that attaches to it."""


class Session:
    """What one client sees of a process in a container, and sends to it.

    Attributes:
        number: under which inputs are journalled, set by who opens it.
        inlet: bound method `(session, action, *values)` through which the client's input comes, set likewise.
        process: whose output it delivers.
        status: the Status with which it ended, None while it goes on.
    """

    has_screen = False
    """Whether the client is the lab's terminal, which can show an editor."""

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
        """The client sends text to standard input; at a terminal these are keys."""
        self._received += len(text)
        if "stdin" in self.wanted and self.status is None and self._received <= MAX_INPUT:
            self.process.type(text, self.clock.now)
            self.replan()

    def end_input(self) -> None:
        """The client closes standard input."""
        if "stdin" in self.wanted and self.status is None and not self.tty:
            self.process.end_input(self.clock.now)
            self.replan()

    def resize(self, rows: int, columns: int) -> None:
        """The client's window has another size."""
        if self.tty and self.status is None:
            self.process.resize(rows, columns, self.clock.now)
            self.replan()

    def tell_screen(self, kind: str, text: str) -> None:
        """Pass on a message of the lab's terminal about its editor."""
        self._received += len(text)
        if self.tty and self.status is None and self._received <= MAX_INPUT:
            self.has_screen = True
            self.process.tell_screen(kind, text, self.clock.now)
            self.replan()

    def detach(self) -> None:
        """The client is gone; the process goes on without it, unless it hung up a terminal."""
        self.sink = None

    def replan(self) -> None:
        """The process may do something else than was thought: others that look at it do so again."""
        for session in self.container.sessions:
            session.think_again()

    def think_again(self) -> None:
        """The process may do something else than was worked out."""
        if self.process is not self.container.process:
            self.process.forget(self.clock.now)
        self.plan()

    # -- to the client ----------------------------------------------------------------------------------------------

    def send(self, channel: str, value: Any) -> None:
        """Hand something to the client."""
        if self.sink is not None:
            self.sink((channel, value))

    @property
    def waiting(self) -> bool:
        """Whether nothing more will come by itself: somebody has to type."""
        return self.status is None and self._timer is None

    def deliver(self) -> None:
        """Hand over what has happened up to now, and be here again when more happens."""
        if self.status is not None:
            return
        now = self.clock.now
        texts: list[tuple[str, str]] = []
        # What it has written is there before it asks a server of its container, for which it is run on.
        self._pass_on(self._events, now, texts)
        self._pass_on(self._known(now), now, texts)
        self._show(texts)
        self.look()
        self.plan()

    def _pass_on(self, events: list[tuple[int, str, Any]], now: int, texts: list[tuple[str, str]]) -> None:
        """Let others see what it did up to now, and collect what it wrote to its outputs."""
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
        for channel in ("stdout", "stderr"):
            text = "".join(value for name, value in texts if name == channel)
            if text and channel in self.wanted:
                self.send(channel, text.replace("\n", "\r\n") if self.tty else text)

    def _known(self, now: int) -> list[tuple[int, str, Any]]:
        story = self.process.story(now + LOOK_AHEAD)
        if story is None or story is not self._story:
            self._story, self._events = story, self.process.events(now + LOOK_AHEAD)
        return self._events

    def plan(self) -> None:
        """Set the timer to the next thing that happens."""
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
        # A moment later there may be more: busy scripts write every millisecond.
        self._timer = self.worker.later(self.delay(), self.deliver)

    def delay(self) -> int:
        """Return how long to collect what the process does before it is delivered."""
        return LEAST_WAIT

    def act(self, kind: str, value: Any) -> None:
        """The session's own process did something to others."""

    def look(self) -> None:
        """Is it over?"""

    def next_look(self, now: int) -> int | None:
        """When to look again, whatever is written before that."""
        story = self.process.story(now + LOOK_AHEAD)
        if story is None:
            return now + LOOK_AHEAD
        started = self.process.started
        # It may have ended at this very moment, because of what was typed.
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
        """The node or its kubelet is gone: the connection breaks without a last word."""
        if self.status is None:
            self.send("cut", None)
            self.sink = None
            self.finish(internal_error("unexpected EOF"))

    def container_ended(self) -> None:
        """The container's own process has ended, and with it everything in the container."""


class Attach(Session):
    """A client that looks at a container's own process and may type to it."""

    def __init__(self, worker: Worker, container: Container, options: dict[str, Any], sink: Any) -> None:
        super().__init__(worker, container, options, sink)
        self.tty = container.process.terminal is not None
        if not container.spec.stdin:
            self.wanted.discard("stdin")
        now = self.clock.now
        # Who started the container to look at it (`kubectl run -i`) waited for it, and sees it from its first line.
        since = now if now - self.process.started > PATIENCE else -1
        self.position = sum(at <= since for at, _, _ in self._known(now))
        container.sessions.append(self)
        self.plan()

    def act(self, kind: str, value: Any) -> None:
        """What the container's own process does to its files is known without this."""

    def replan(self) -> None:
        """The container's process goes on otherwise than was thought."""
        worker, container = self.worker, self.container
        if container.state == RUNNING and not container.stopping:
            worker.watch_end(container)
            container.probe_again()
        super().replan()

    def detach(self) -> None:
        """The client is gone; with stdinOnce the process has seen the last of its input."""
        if self.container.spec.stdinOnce and self.status is None:
            self.end_input()
        if self.status is None:
            self.finish(success())
        super().detach()

    def container_ended(self) -> None:
        """Nothing more will come."""
        self.deliver()
        self.finish(success())


def success() -> dict[str, Any]:
    """The Status of a session that ended well."""
    return {"metadata": {}, "status": "Success"}


def exited(command: list[str], code: int) -> dict[str, Any]:
    """The Status of a command's end (`remotecommand/exec.go`)."""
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
    """The Status of a session that could not do its work (`apierrors.NewInternalError`)."""
    return {
        "metadata": {},
        "status": "Failure",
        "message": f"Internal error occurred: {message}",
        "reason": "InternalError",
        "details": {"causes": [{"message": message}]},
        "code": 500,
    }
