"""Interrupt handling: Ctrl-C is delivered between callbacks, never in the middle of one.

A `KeyboardInterrupt` inside a reconcile or a request would leave it half done. A work queue would wait forever for the
key in progress, and no replay could stop at that point.
"""

from __future__ import annotations

# Every request sets the handler twice. The wrappers in `signal` try to convert each handler to an enum member, which
# took a fifth of a request's time.
import _signal as signal  # type: ignore[import-not-found]
import contextlib
from typing import Any

from k8slab.base.sim.clock import Clock


class Patience:
    """A context manager that defers Ctrl-C to the end of the instant or block. A second Ctrl-C acts at once.

    It does nothing outside the main thread, or if the program has its own SIGINT handler.
    """

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._before: Any = None
        self._noted = False
        self._halt_timer: Any = None

    def __enter__(self) -> Patience:
        if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
            # Only the main thread can install signal handlers and receive signals.
            with contextlib.suppress(ValueError):
                self._before = signal.signal(signal.SIGINT, self._interrupted)
        return self

    def __exit__(self, kind: Any, *_: object) -> None:
        if self._before is None:
            return
        signal.signal(signal.SIGINT, self._before)
        self._clock.cancel(self._halt_timer)
        if self._noted and kind is None:
            raise KeyboardInterrupt

    def _interrupted(self, signum: int, frame: Any) -> None:
        if self._noted:
            raise KeyboardInterrupt
        self._noted = True
        self._halt_timer = self._clock.call_soon(self._halt)

    def _halt(self) -> None:
        """Raise KeyboardInterrupt once nothing more is due at this instant, where a replay can also stop."""
        if self._clock.next_time() == self._clock.now:
            self._halt_timer = self._clock.call_soon(self._halt)
        else:
            raise KeyboardInterrupt
