"""Tracebacks of an author's callbacks, which run during a later cell or while no cell runs at all."""

from __future__ import annotations

import sys
import traceback
from typing import Any

from k8slab.base.i18n import _


class ErrorOutput:
    """The place where the errors of callbacks are shown: the standard error of the running cell or script."""

    def __init__(self) -> None:
        self._places: set[object] = set()

    def show(self, error: Exception) -> None:
        """Show an error's traceback, unless the same line has raised the same type of error before."""
        # The first frame is k8slab's call of the callback.
        trace = error.__traceback__ and error.__traceback__.tb_next
        place = type(error), *((frame.f_code, line) for frame, line in traceback.walk_tb(trace))
        if place not in self._places:
            self._places.add(place)
            title = _("A callback failed. The lab continues, and this traceback is not shown again.")
            self._write("".join([title, "\n", *traceback.format_exception(type(error), error, trace)]))

    def _write(self, text: str) -> None:
        sys.stderr.write(text)


class CellErrorOutput(ErrorOutput):
    """An `ErrorOutput` that uses the cell in which it was created whenever no cell runs.

    While the lab plays, Jupyter would drop the standard error or put it below an unrelated cell.
    """

    def __init__(self) -> None:
        super().__init__()
        self._shell: Any = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
        self._text = ""
        self._handle: Any = None
        if getattr(self._shell, "kernel", None) is not None:
            from IPython.display import display

            self._handle = display({"text/plain": ""}, raw=True, display_id=True)

    def _write(self, text: str) -> None:
        if self._handle is None or self._is_in_cell():
            super()._write(text)
        else:
            self._text += text
            self._handle.update({"text/plain": self._text}, raw=True)

    def _is_in_cell(self) -> bool:
        frames = (frame for frame, _line in traceback.walk_stack(None))
        return any(frame.f_globals is self._shell.user_ns and frame.f_code.co_name == "<module>" for frame in frames)


def update_trait(widget: Any, name: str, value: Any) -> None:
    """Set a trait to the lab's value. If a function that observes it fails, show the error and continue."""
    try:
        setattr(widget, name, value)
    except Exception as error:
        vars(widget).setdefault("_errors", ErrorOutput()).show(error)
        if name != "value":  # An HTML widget reports an error by setting its value.
            widget.report(error)
