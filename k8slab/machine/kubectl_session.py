"""Rules that `kubectl` on a node shares with the shell session that runs it."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.runtime.outcome import Pipe

if TYPE_CHECKING:
    from k8slab.runtime.context import TerminalContext

HELD = -1
"""In place of the time after which a command is asked again: it goes on until somebody ends it."""
BEFORE_VERB = r"((-n|--namespace) [^-\s]\S* |-\S+ )*"
AWAITS = re.compile(rf"{BEFORE_VERB}(wait|rollout status|exec|attach|debug|run\b.* (-it?|-ti|--stdin|--attach))\b")
"""What speaks when it has waited, or for as long as somebody types."""


def is_followed(shell: TerminalContext) -> bool:
    """Whether what a command in the background prints later can still reach its reader: a terminal's, or a file."""
    return shell.background and shell.attended and not isinstance(shell.outputs.get(1), Pipe)


def speaks_first(argv: list[str]) -> bool:
    """Whether it is kubectl, which says what it has done before anything comes of it."""
    return argv[0] == "kubectl" and AWAITS.match(" ".join(argv[1:])) is None
