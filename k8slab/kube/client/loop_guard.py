"""Detection of endless loops in a learner's code.

The guard counts executed lines instead of measuring time, so it needs no thread or signal and is deterministic.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any

#: An API request and a call of `time.sleep` count as this many lines, so that a polling loop also ends soon.
REQUEST_COST, SLEEP_COST = 1_000, 200_000


class EndlessLoop(BaseException):
    """Raised inside the learner's loop. It is no `Exception`, so that `except Exception` does not catch it."""


class LoopGuard:
    """A context manager that raises `EndlessLoop` after `limit` lines of code outside k8slab.

    It does nothing while a debugger is attached, because both need Python's trace function.
    """

    def __init__(self, limit: int) -> None:
        self.limit = self.left = limit
        self.loop = (sys.maxsize, 0)
        """The outermost loop that ran in the second half of the limit: the number of its frame, and its line."""
        self._frames = 0

    def __enter__(self) -> None:
        self._tracer, self._profiler = sys.gettrace(), sys.getprofile()
        if not any(name in repr(self._tracer) for name in ("pydevd", "Pdb")):
            sys.settrace(self)
        if self._profiler is None:
            sys.setprofile(self.count_sleep)

    def __exit__(self, *_: object) -> None:
        sys.settrace(self._tracer)
        if self._profiler is None:
            sys.setprofile(None)

    def __call__(self, frame: FrameType, event: str, argument: object) -> Any:
        """Return the trace function for a new frame, or None for k8slab's own code."""
        if is_own(frame):
            return None
        self._frames += 1
        return _FrameTracer(self, self._frames)

    def count_sleep(self, frame: FrameType, event: str, function: Any) -> None:
        """Count a call of `time.sleep`. This is the profile function."""
        if event == "c_call" and getattr(function, "__name__", "") == "sleep":
            self.left -= SLEEP_COST


class _FrameTracer:
    """The trace function of one frame."""

    __slots__ = ("_guard", "_line", "_number")

    def __init__(self, guard: LoopGuard, number: int) -> None:
        self._guard, self._number, self._line = guard, number, 0

    def __call__(self, frame: FrameType, event: str, argument: object) -> _FrameTracer:
        guard = self._guard
        guard.left -= 1
        if event == "line" and guard.left * 2 < guard.limit:
            place = (self._number, frame.f_lineno)
            if frame.f_lineno <= self._line:
                guard.loop = min(guard.loop, place)
            self._line = frame.f_lineno
            # The loop's first line is the best one to report, and no `try` in the loop's body covers it.
            if (guard.left < 0 and place == guard.loop) or guard.left < -guard.limit:
                raise EndlessLoop
        return self


@contextmanager
def unguarded(cost: int = 0) -> Iterator[None]:
    """Count a block as `cost` lines, and suspend the guard meanwhile, because tracing slows all code down."""
    guard = sys.gettrace()
    if not isinstance(guard, LoopGuard):
        yield
        return
    guard.left -= cost
    guard.__exit__()
    try:
        yield
    finally:
        guard.__enter__()


def is_own(frame: FrameType) -> bool:
    """Return whether a frame runs k8slab's own code."""
    return str(frame.f_globals.get("__name__")).startswith("k8slab.")
