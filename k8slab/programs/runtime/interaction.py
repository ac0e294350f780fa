"""Helpers for interactive clients: prompts, pacing and termination handlers."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

HANDLER = "program-handler"
LUMP = 64
"""Number of client requests whose delays are combined into one sleep.

Each advance of the clock re-evaluates the script, which is slow.
"""


def at_terminal(shell: TerminalContext) -> bool:
    """Return whether standard input and output are a terminal."""
    return shell.input is not None and shell.input.terminal and not shell.captures


def typed(shell: Context, prompt: str, more: str, whole: Callable[[str], bool]) -> str:
    """Read lines at a prompt until the input is complete. Return an empty string at the end of input.

    Args:
        shell: the context of the prompting program.
        prompt: the prompt for the first line.
        more: the prompt for continuation lines.
        whole: returns whether the text so far is complete.
    """
    text = ""
    while True:
        shell.write(more if text else prompt)
        line = str(shell.readline())
        text += line
        if not line or whole(text):
            return text


def pause(shell: Context, count: int, each: int = MILLISECOND) -> None:
    """Advance simulated time for a client's requests, with one sleep per batch of requests.

    Args:
        shell: the client's context.
        count: the number of earlier requests on this connection.
        each: the duration of one request in microseconds.
    """
    if count % LUMP == 0:
        shell.sleep(each * (LUMP if count else 1))


def on_end(shell: JobContext, action: Callable[..., Any], *values: Any) -> None:
    """Register a callback for SIGTERM."""
    shell.functions[HANDLER] = ("callback", action, *values)
    shell.builtins["trap"](shell, ["trap", HANDLER, "TERM"])
