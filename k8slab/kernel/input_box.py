"""Interactive input for commands in a cell, through the notebook's input box."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from k8slab.base.i18n import translate_notices
from k8slab.notebook.lab import Lab


class InputBox:
    """A keyboard that reads from the notebook's input box."""

    def show(self, text: str) -> None:
        """Display text immediately."""
        sys.stdout.write(translate_notices(text))
        sys.stdout.flush()

    def read(self, prompt: str) -> str:
        """Return a typed line. Raises EOFError and KeyboardInterrupt."""
        sys.stdout.flush()
        return input(prompt)


def can_type(shell: Any) -> bool:
    """Return whether the front end has an input box. papermill and other notebook runners have none."""
    kernel = getattr(shell, "kernel", None)
    if kernel is None:
        return bool(getattr(sys.stdin, "isatty", bool)())
    try:
        # The browser site's kernel has no `raw_input`, because it cannot wait for a line.
        return hasattr(kernel, "raw_input") and bool(kernel.get_parent()["content"]["allow_stdin"])
    except (AttributeError, KeyError, TypeError):
        return False


@contextmanager
def typing_into(lab: Lab, shell: Any) -> Iterator[None]:
    """Let kubectl read from the input box while the block runs."""
    lab.keyboard = InputBox() if can_type(shell) else None
    try:
        yield
    finally:
        lab.keyboard = None
