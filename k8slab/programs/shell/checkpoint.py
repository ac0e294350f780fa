"""Checkpoints at the start of a loop iteration, from which a script continues instead of running again.

A script that sends requests in a loop (`while true; do wget -qO- web; sleep 10; done`) is simulated only up to its next
request, because the response is not known in advance. It then resumes from its latest iteration.
"""

from __future__ import annotations

from copy import copy
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.runtime.outcome import MAX_STEPS, Outcome
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell
    from k8slab.programs.shell.syntax import Node

ASKING = frozenset("ab curl dig getent hey host iperf3 kubectl nc ncat nslookup telnet wget wrk".split())
"""Network commands that send requests; plug-ins add their own clients."""
LAST_STEPS = 5_000
_TABLES = ("vars", "kinds", "exported", "readonly", "functions", "options", "traps", "partial")
_VALUES = (
    *("pid", "cwd", "arguments", "dialect", "name", "scripted", "status", "now", "steps", "line"),
    *("answered", "made", "started", "captured", "drawn", "debt"),
)
_TYPED = ("aliases", "hashed", "homes", "last_word", "limits", "sources", "umask")
"""Additional attributes to save when checkpoints are taken at interactive prompts."""


class Checkpoint(NamedTuple):
    """The state of a script at the start of a loop iteration.

    Attributes:
        rest: the code that remains to run: the loop and everything after it.
        state: the shell's state, by attribute name.
        files: the file system.
        effects: the number of effects recorded so far.
        before: the latest iteration that had already started while this one was still in the future. `told` is the
            total number of effects by then.
    """

    rest: Node
    state: dict[str, Any]
    files: dict[str, str]
    effects: int
    before: Checkpoint | None = None
    told: int = 0


@cache
def clients() -> frozenset[str]:
    """Return the names of all commands that send requests to other programs."""
    return ASKING | {name for name, spec in plugins().processes.items() if spec.is_client}


def asks(node: Any) -> bool:
    """Return whether a script contains a command that sends requests."""
    return any(map(asks, node)) if isinstance(node, tuple) else node in clients()


def main_loops(node: Node) -> dict[int, tuple[Node, ...]]:
    """Return the commands after each top-level loop of a script, keyed by the `id` of the loop's body.

    These loops have no enclosing state to save.

    >>> from k8slab.programs.shell.syntax import parse
    >>> [[each[0] for each in rest] for rest in main_loops(parse("date; while true; do wget web; done; date")).values()]
    [['cmd']]
    """
    if node[0] == "script":
        return main_loops(node[1])
    nodes = node[1] if node[0] == "seq" else (node,)
    return {
        id(each[2] if each[0] == "while" else each[-1]): nodes[at + 1 :]
        for at, each in enumerate(nodes)
        if each[0] in ("while", "for", "turns", "steps")
    }


def checkpoint(shell: Shell, rest: Node) -> Checkpoint | None:
    """Return a checkpoint of the shell.

    Return None while known responses are being replayed, or if there are background jobs.
    """
    # A replay of known answers needs a checkpoint only when it is about to run out of steps.
    is_known = shell.answered < len(shell.answers) and shell.steps < max(MAX_STEPS, shell.max_steps - LAST_STEPS)
    if is_known or shell.jobs or any(map(callable, shell.outputs.values())):
        return None
    state = {name: getattr(shell, name).copy() for name in _TABLES}
    state |= {name: getattr(shell, name) for name in _VALUES}
    state["arrays"] = {name: array.copy() for name, array in shell.arrays.items()}
    state["read"] = shell.input.place
    state["typed"] = {name: copy(getattr(shell, name)) for name in _TYPED if shell.marks_prompts}
    return Checkpoint(rest, state, shell.files.plain(), len(shell.effects))


def go_on(shell: Shell, point: Checkpoint) -> Outcome:
    """Resume a script from a checkpoint, in a new shell that already has the checkpoint's files."""
    for name in _TABLES:
        if name in point.state:
            setattr(shell, name, point.state[name].copy())
    for name in _VALUES:
        setattr(shell, name, point.state[name])
    shell.arrays = {name: array.copy() for name, array in point.state["arrays"].items()}
    vars(shell).update({name: copy(value) for name, value in point.state.get("typed", {}).items()})
    shell.input.place = point.state["read"]
    shell.interrupts = [at for at in shell.interrupts if at >= shell.now]
    shell.max_steps += shell.steps
    return shell.run(point.rest)
