"""A lab clock that follows real time, so that the runners' fake kubelets can serve a real control plane."""

from __future__ import annotations

import queue
import time
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.clock import MILLISECOND, SECOND, Clock
from tests.golden.record import RecordingError

POLL = 20 * MILLISECOND
PATIENCE = 150 * SECOND


class WallClock(Clock):
    """A clock whose timers, and the calls that other threads post, all run in the thread that waits on it."""

    def __init__(self) -> None:
        unix = time.time_ns() // 1000
        super().__init__(start=unix % SECOND, epoch=unix - unix % SECOND)
        self._origin = time.monotonic_ns() // 1000 - self.now
        self._posted: queue.SimpleQueue[tuple[Any, ...]] = queue.SimpleQueue()

    def real(self) -> int:
        """Return the current time. `now` advances only while the clock runs."""
        return time.monotonic_ns() // 1000 - self._origin

    def post(self, callback: Callable[..., object], *args: Any) -> None:
        """Schedule a call from any thread."""
        self._posted.put((callback, *args))

    def run_until(self, when: int, between: Callable[[], None] | None = None) -> None:
        while True:
            super().run_until(self.real(), between)
            if self.now >= when and self._posted.empty():
                return
            wake = min(when, self.next_time() or when)
            try:
                call = self._posted.get(timeout=max(0, wake - self.real()) / SECOND)
            except queue.Empty:
                continue
            self.call_at(self.real(), *call)

    def run_for(self, delay: int) -> None:
        self.run_until(self.real() + delay)

    def becomes_true(self, condition: Callable[[], object], limit: int) -> bool:
        """Run until a condition holds, or for `limit` microseconds. Return whether it holds."""
        end = self.real() + limit
        while not condition():
            if self.now >= end:
                return False
            self.run_for(POLL)
        return True

    def wait_for(self, what: str, condition: Callable[[], object]) -> None:
        """Run until a condition holds. Raise RecordingError if it never does."""
        if not self.becomes_true(condition, PATIENCE):
            raise RecordingError(f"timed out after {PATIENCE // SECOND} s waiting for {what}")
