"""Signals for scripts. Unlike a shell, Python runs a handler immediately, even during a sleep."""

from __future__ import annotations

import signal
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.common.cpu_bound import CORE
from k8slab.programs.plugins.apps.python.allowlist import from_host
from k8slab.programs.plugins.apps.python.server_state import Heap
from k8slab.programs.plugins.apps.python.values import Module, ScriptInterrupt
from k8slab.programs.runtime.outcome import FOREVER, Interrupted, Leave
from k8slab.programs.runtime.signals import NAMES, PENDING, SIGNALS, is_fatal

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

INT, ALRM = SIGNALS["INT"], SIGNALS["ALRM"]


class Signals:
    """The signal handlers and pending signals of one script.

    Attributes:
        heard: the number of signals handled so far.
        first: whether signals sent to the container reach the script, rather than a parent shell.
    """

    def __init__(self, session: Session) -> None:
        self.session, self.shell = session, (shell := session.shell)
        self.actions: dict[int, Any] = {}
        self.heard, self.rings = 0, FOREVER
        self.first = not shell.background and (not shell.scripted or shell.replaced or bool(shell.successor))
        self.ends: tuple[int, int] = (FOREVER, 0)
        """The time at which a thread exits the whole process, and the exit code."""
        self.heap: Heap | None = None
        self._trapped: set[str] = set()
        self._waited = False

    def handle(self, number: int, action: Any) -> Any:
        """Implement `signal.signal`. Raises OSError for a signal that cannot be caught."""
        name = NAMES.get(number, "")
        if name in ("", "KILL", "STOP"):
            raise OSError(22, "Invalid argument")
        before, self.actions[int(number)] = self.actions.get(number, signal.SIG_DFL), action
        if callable(action):
            self._trap(name)
        return before

    def _trap(self, name: str) -> None:
        shell = self.shell
        if self.first and name not in self._trapped:
            self._trapped.add(name)
            held = shell.traps.get(name)
            self.session.undo.append(lambda: shell.traps.update({name: held}) if held else shell.traps.pop(name, None))
            shell.traps[name] = ("callback", self.deliver, SIGNALS[name])
            shell.effects.append((shell.now, "trap" if name == "TERM" else "handler", name, None))

    def deliver(self, number: int) -> None:
        """Deliver a signal. A container's PID 1 ignores signals for which it has no handler."""
        action = self.actions.get(number)
        if callable(action):
            self.heard += 1
            # the handler shares its variables with the request handlers
            if self.session.servers and not self.session.answers:
                self.heap = self.heap or Heap(self.session)
                self.heap.load()
            action(int(number), None)
            self.share()
        elif action is None and number == INT:
            raise ScriptInterrupt
        elif action != signal.SIG_IGN and is_fatal(number) and not (self.first and self.shell.pid == 1):
            raise Leave(128 + number)

    def share(self) -> None:
        """Save the variables that a handler changed, so that requests see them."""
        if self.heap is not None:
            self.heap.save()

    def alarm(self, seconds: int) -> int:
        """Implement `signal.alarm`."""
        left = 0 if self.rings == FOREVER else round((self.rings - self.shell.now) / SECOND)
        self.rings = self.shell.now + seconds * SECOND if seconds else FOREVER
        return left

    def pass_quietly(self, end: int) -> bool:
        """Sleep on the fast path, which loops take thousands of times. Return False if a signal may arrive."""
        shell = self.shell
        coming = shell.interrupts or shell.term_at is not None or shell.seen < len(shell.coming)
        if coming or self.rings <= end or self.ends[0] <= end or self.heap or not self._waited:
            return False
        shell.sleep(end - shell.now)
        return True

    def wait(self, until: Callable[[], int]) -> None:
        """Sleep until the time that `until` returns, which may be FOREVER and which a handler may change."""
        shell = self.shell
        self._waited = True
        if shell.pid == 1:
            self._trap("INT")
        self.share()
        while (end := until()) > shell.now:
            end = min(end, self._next())
            try:
                if end >= FOREVER:
                    shell.block()
                shell.sleep(max(0, end - shell.now))
            except Interrupted:
                self.deliver(INT)
            if self.ends[0] <= shell.now and not self.session.beside:
                raise Leave(self.ends[1])
            if self.rings <= shell.now and not self.session.beside:
                self.rings = FOREVER
                shell.tick()
                self.deliver(ALRM)

    def _next(self) -> int:
        """Return the time of the next known signal."""
        shell = self.shell
        times = [FOREVER if self.session.beside else min(self.rings, self.ends[0])]
        if self._trapped and not shell.background:
            times += [at for at, path, _ in shell.coming[shell.seen :] if path == PENDING][:1]
            times += [shell.term_at] if shell.term_at is not None and "TERM" in self._trapped else []
        return min(times)

    def spin(self) -> bool:
        """Use a CPU core until a signal handler has run. Return False if none can run."""
        if "TERM" not in self._trapped or self.session.beside or self.session.answers:
            return False
        self.shell.emit("cpu", CORE, self._next())
        self.pause()
        return True

    def pause(self) -> None:
        """Implement `signal.pause`."""
        heard = self.heard
        self.session.pause(lambda: 0 if self.heard > heard else FOREVER)


def module(session: Session) -> Module:
    """Return the `signal` module."""
    own = session.signals
    return Module(
        "signal", **from_host(signal), signal=own.handle,
        pause=own.pause, alarm=own.alarm, raise_signal=own.deliver,
        getsignal=lambda number: own.actions.get(number, signal.SIG_DFL),
        # The host operating system may lack some of Linux's signals.
        **{f"SIG{name}": getattr(signal, f"SIG{name}", number) for name, number in SIGNALS.items()},
    )  # fmt: skip
