"""Supervision of a learner's controller or scheduler: its printed output, its exceptions and endless loops."""

from __future__ import annotations

import io
import sys
from collections.abc import Callable
from contextlib import redirect_stdout
from typing import Any

from k8slab.base.i18n import _, translate_engine
from k8slab.kube.client.calls import Call, CodeError, Killed
from k8slab.kube.client.loop_guard import LoopGuard, unguarded

MAX_LINES = 10_000_000
"""The number of lines after which one call counts as an endless loop."""
MAX_TRACEBACKS = 10


class Monitor:
    """The runner of one component's calls into a learner's code.

    Attributes:
        limit: The number of lines that one call may execute.
        quiet: Whether printed output and tracebacks are kept out of the notebook.
        bug: The first error other than an API error, with the line that raised it, or "".
        traceback: The traceback of that error.
        endless: The message of an endless loop, or "". After one, every call fails at once.
    """

    def __init__(self, limit: int = MAX_LINES, quiet: bool = False) -> None:
        self.limit, self.quiet = limit, quiet
        self.bug = self.traceback = self.endless = ""
        self._shown: set[str] = set()

    def run(self, call: Call, on_print: Callable[[str], None] | None, **values: Any) -> Any:
        """Call the learner's code, and pass each line that it prints to `on_print`. Raises the call's error."""
        if self.endless:
            raise call.error(self.endless)
        output = _Output(None if self.quiet else sys.stdout)
        try:
            with redirect_stdout(output), LoopGuard(self.limit):
                return call(**values)
        except Killed:
            return None
        except CodeError as error:
            self.note(error)
            raise
        finally:
            for line in output.getvalue().splitlines()[-100:] if on_print else ():
                on_print(line)

    def note(self, error: CodeError) -> None:
        """Record an error, and print it once for each place in the code. API errors are normal, and are ignored."""
        if error.is_api_error or self.endless:
            return
        text = error.detail or str(error)
        if not self.bug or error.is_endless:
            self.bug, self.traceback = text, error.stack
        if error.is_endless:
            self.endless = text
        place = error.stack or text
        if not self.quiet and place not in self._shown and len(self._shown) < MAX_TRACEBACKS:
            self._shown.add(place)
            sys.stderr.write(f"{translate_engine(text)}\n{error.stack}")
            if error.is_endless:
                advice = _("Fix the loop. If it created objects, run the notebook from its first cell for a clean lab.")
                sys.stderr.write(f"{advice}\n")


class _Output(io.StringIO):
    """A buffer that also writes to another stream, if there is one."""

    def __init__(self, stream: Any) -> None:
        super().__init__()
        self._stream = stream

    def write(self, text: str) -> int:
        # An endless loop that prints must not flood the notebook.
        if self.tell() > 100_000:
            return len(text)
        if self._stream is not None:
            with unguarded():
                self._stream.write(text)
        return super().write(text)
