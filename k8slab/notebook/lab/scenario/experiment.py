"""An experiment during a presentation: typed commands, whose changes to the lab are undone afterwards."""

from __future__ import annotations

import copy
from collections.abc import Callable
from difflib import get_close_matches
from typing import Any

from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.notebook.lab.scenario.lines import FIRST_WORDS, NO_PATHS, Line, run_line
from k8slab.notebook.terminal.host_disk import NOT_TYPED


class Experiment:
    """Replaces a lab's cluster with a copy, until `undo` brings the original back.

    Raises:
        CommandError: The lab is being served, or cannot be copied.
    """

    def __init__(self, lab: Any) -> None:
        self._lab, self._original = lab, copy.copy(lab)
        self._background = lab.background
        self._become(lab.fork(), {})

    def run(self, line: str, wait: Callable[[str], object] | None = None) -> Line:
        """Run a line, as a scenario's `do` does. Raises K8sLabError if a line other than a kubectl command fails.

        As in a terminal, the line comes from a web page, so no path in it reaches the real disk.
        """
        first = line.partition(" ")[0]
        if first not in FIRST_WORDS:
            raise CommandError(_unknown(first))
        done = run_line(self._lab, line, wait, typed=NO_PATHS)
        output = done.output.replace(NOT_TYPED, _("this prompt cannot use your files"))
        return Line(line, output, done.exit_code)

    def undo(self) -> None:
        """Restore the lab to its state before the experiment."""
        self._become(self._original, self._background)

    def _become(self, other: Any, background: dict[str, Any]) -> None:
        self._lab.become(other)
        # `kubectl config` and background commands change state that is outside the cluster.
        self._lab.contexts, self._lab.background = other.contexts, background


def _unknown(word: str) -> str:
    if close := get_close_matches(word, FIRST_WORDS, n=1, cutoff=0.75):
        return _("Unknown command {word!r}. Did you mean {command}?").format(word=word, command=close[0])
    text = _("Unknown command {word!r}. Type a kubectl command, wait 30s, traffic, or a fault: fail_node worker-1")
    return text.format(word=word)
