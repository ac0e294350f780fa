"""Rules that `kubectl` on a node shares with the shell session that runs it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.outcome import Pipe

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

HELD = -1
"""A special retry delay: the command keeps running until the user ends it."""


def is_followed(shell: TerminalContext) -> bool:
    """Return whether later output of a background command can still reach a terminal or a file."""
    return shell.background and shell.attended and not isinstance(shell.outputs.get(1), Pipe)
