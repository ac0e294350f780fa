"""A progress bar for long runs of the simulation, and the temporary output in which a notebook shows progress."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.base.terminal_escaping import unescaped
from k8slab.widgets.headless_runs import is_headless

PATIENCE = 1.0
"""Seconds until the bar appears."""
PACE = 0.2
"""Approximate seconds between updates."""


def watched(now: int, until: int) -> Iterator[int]:
    """Yield the lab times at which a long run pauses to update its progress bar.

    ``Gate.advance`` uses them to step from ``now`` to ``until``.

    Their spacing adapts to the speed of the simulation. After a second, a progress bar appears in the notebook or
    terminal, and it is removed at the end.
    """
    looked, step = time.monotonic(), SECOND
    with Progress(now, until) as progress:
        while now < until:
            now = min(until, now + step)
            yield now
            at = time.monotonic()
            step = max(SECOND // 10, round(step * min(2.0, PACE / max(at - looked, 0.001))))
            looked = at
            if now < until:
                progress.look(now)


class Progress:
    """A progress bar for lab time from ``start`` to ``until``. With ``is_open``, the run may end earlier.

    For steps other than lab time, ``describe`` formats the steps that are done and their total.
    """

    def __init__(
        self, start: int, until: int, is_open: bool = False, describe: Callable[[int, int], str] | None = None
    ) -> None:
        self._describe = describe
        self._start, self._whole, self._is_open = start, until - start, is_open
        self._due = time.monotonic() + PATIENCE
        self._bar: _Bar | None = None

    def look(self, now: int) -> None:
        """Report that lab time has reached ``now``. The bar appears after a second, and its updates are throttled."""
        at = time.monotonic()
        if at >= self._due:
            self._due = at + PACE
            self._bar = self._bar or _bar()
            self._bar.describe = self._describe
            self._bar.show(now - self._start, self._whole, self._is_open)

    def __enter__(self) -> Progress:
        return self

    def __exit__(self, *_: object) -> None:
        if self._bar is not None:
            self._bar.end()


class TemporaryOutput:
    """An output of the running cell that is replaced in place. As a context manager, it is emptied at the end."""

    def __init__(self) -> None:
        self._handle: Any = None

    def show(self, html: str, text: str) -> None:
        """Display the output, or replace its content."""
        from IPython.display import display

        data = {"text/html": html, "text/plain": text}
        if self._handle is None:
            self._handle = display(data, raw=True, display_id=True)
        else:
            self._handle.update(data, raw=True)

    def clear(self) -> None:
        """Empty the output, so that a saved notebook keeps nothing of it."""
        if self._handle is not None:
            self.show("", "")

    def __enter__(self) -> TemporaryOutput:
        return self

    def __exit__(self, *_: object) -> None:
        self.clear()


def is_watched() -> bool:
    """Return whether a person runs the current code in a notebook, and not a script, papermill or the grader."""
    return _has_kernel() and not is_headless()


def _has_kernel() -> bool:
    shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
    return getattr(shell, "kernel", None) is not None


def _bar() -> _Bar:
    if _has_kernel():
        return _NotebookBar()
    return _TerminalBar() if sys.stderr is not None and sys.stderr.isatty() else _Bar()


class _Bar:
    """The base progress bar, which shows nothing."""

    describe: Callable[[int, int], str] | None = None

    def _words(self, done: int, whole: int, is_open: bool) -> str:
        return self.describe(done, whole) if self.describe else words(done, whole, is_open)

    def show(self, done: int, whole: int, is_open: bool = False) -> None:
        """Show that ``done`` of ``whole`` microseconds have passed. With ``is_open``, ``whole`` is an upper limit."""

    def end(self) -> None:
        """Remove the bar."""


class _NotebookBar(_Bar):
    def __init__(self) -> None:
        self._output = TemporaryOutput()

    def show(self, done: int, whole: int, is_open: bool = False) -> None:
        # A kernel in a browser cannot be interrupted while it runs a cell.
        way = (
            _("restart the kernel to cancel")
            if sys.platform == "emscripten"
            else _("interrupt the kernel to stop here")
        )
        text = f"{self._words(done, whole, is_open)} ({way})"
        value = "" if is_open else f' value="{done}" max="{whole}"'
        html = f'<progress{value} style="width:16em"></progress> {text}'
        self._output.show(html, text)

    def end(self) -> None:
        self._output.clear()


class _TerminalBar(_Bar):
    def show(self, done: int, whole: int, is_open: bool = False) -> None:
        bar = "" if is_open else f"[{'#' * (24 * done // whole):24}] "
        unescaped(sys.stderr).write(f"\r{bar}{self._words(done, whole, is_open)} ({_('Ctrl-C stops here')})\x1b[K")
        sys.stderr.flush()

    def end(self) -> None:
        unescaped(sys.stderr).write("\r\x1b[K")
        sys.stderr.flush()


def words(done: int, whole: int, is_open: bool = False) -> str:
    """Format the progress as text.

    >>> words(90_000_000, 600_000_000), words(90_000_000, 600_000_000, is_open=True)
    ('1m30s of 10m', '1m30s of at most 10m')
    """
    text = _("{done} of at most {whole}") if is_open else _("{done} of {whole}")
    return text.format(done=format_duration(done // SECOND * SECOND), whole=format_duration(whole))
