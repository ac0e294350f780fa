"""Helpers for interactive clients: prompts, pacing and termination handlers."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.runtime.context import Context, JobContext, TerminalContext

HANDLER = "program-handler"
LUMP = 64
"""So many questions of a client take their time together, for each new moment means another look at all it has done."""


def at_terminal(shell: TerminalContext) -> bool:
    """Whether standard input and output are a terminal."""
    return shell.input is not None and shell.input.terminal and not shell.captures


def typed(shell: Context, prompt: str, more: str, whole: Callable[[str], bool]) -> str:
    """What somebody types at a prompt, up to the line with which it is whole; "" where there is no more input.

    Args:
        shell: whose program asks.
        prompt: what stands before the first line.
        more: what stands before the others.
        whole: whether a text needs no further line.
    """
    text = ""
    while True:
        shell.write(more if text else prompt)
        line = str(shell.readline())
        text += line
        if not line or whole(text):
            return text


def pause(shell: Context, count: int, each: int = MILLISECOND) -> None:
    """Let the time pass that a client's question takes.

    Args:
        shell: whose client it is.
        count: questions that it has asked before on this connection.
        each: microseconds that one takes.
    """
    if count % LUMP == 0:
        shell.sleep(each * (LUMP if count else 1))


def on_end(shell: JobContext, action: Callable[..., Any], *values: Any) -> None:
    """Call something when the container is asked to end."""
    shell.functions[HANDLER] = ("callback", action, *values)
    shell.builtins["trap"](shell, ["trap", HANDLER, "TERM"])
