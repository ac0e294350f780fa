"""A limit on the CPU time of a block of code, which also works on Windows.

The lab's own budget counts the steps of one program. It does not cover the cluster's work during a long `sleep`, or a
script that starts many programs.
"""

from __future__ import annotations

import ctypes
import sys
import threading  # noqa: TID251 (only the command line imports material)
from collections.abc import Callable
from time import process_time  # noqa: TID251 (untrusted material is limited in real time)
from typing import TypeVar

T = TypeVar("T")
_POLL_SECONDS = 0.02


class OutOfTime(BaseException):
    """Raised inside the limited code. It is no `Exception`, so that the simulated programs do not catch it."""


def limited(function: Callable[[], T], seconds: float, is_over: Callable[[], bool] = bool) -> T:
    """Call a function and return its result. Raises OutOfTime after `seconds` of CPU time, or once `is_over()` holds.

    The function can be stopped anywhere, so the caller must then discard what the function was changing.
    """
    deadline, thread = process_time() + seconds, ctypes.c_ulong(threading.get_ident())
    finished: list[bool] = []
    wake = threading.Event()

    def watch() -> None:
        # The exception is sent repeatedly, because finalizers and SQLite's callbacks can swallow it.
        while not wake.wait(_POLL_SECONDS):
            if (process_time() > deadline or is_over()) and not finished:
                ctypes.pythonapi.PyThreadState_SetAsyncExc(thread, ctypes.py_object(OutOfTime))

    def report_unraisable(error: sys.UnraisableHookArgs) -> None:
        if error.exc_type is not OutOfTime:
            earlier_hook(error)

    earlier_hook, sys.unraisablehook = sys.unraisablehook, report_unraisable
    watcher = threading.Thread(target=watch, daemon=True)
    try:
        watcher.start()
        result = function()
    finally:
        finished.append(True)
        sys.unraisablehook = earlier_hook
        wake.set()
        watcher.join()
    if is_over():
        raise OutOfTime
    return result


class Stopwatch:
    """The CPU time that is left of an allowance."""

    def __init__(self, seconds: float) -> None:
        self._end = process_time() + seconds

    @property
    def left(self) -> float:
        """The seconds that are left, which are negative after the end."""
        return self._end - process_time()
