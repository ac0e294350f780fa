"""The commands that were run in a lab, with their output and the real files that they read, for its exports.

The journal has only a command's effects. Nothing in the simulation reads this history, and a saved lab omits it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from k8slab.notebook.terminal.host_disk import HOME, collecting_reads, working_directory
from k8slab.programs.kubectl import seen_secrets

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab

#: Older commands are dropped. Their effects stay in the journal.
MAX_COMMANDS = 1000
#: The number of characters that are kept of a command's output.
MAX_OUTPUT = 4000
_PROMPT = re.compile(r"root@[\w.-]+:[^\n#]*# \Z")
#: True while a command runs, because the commands that it calls are a part of it.
_is_running = ContextVar("is_running", default=False)


@dataclass(slots=True)
class TypedCommand:
    """One command.

    Attributes:
        text: the command line or script. For `Lab.install` it is ``install NAME``.
        node: the node whose shell ran it, or "" for a cell's kubectl command.
        time, position: the lab time and the journal's length when it started.
        namespace: the default namespace of cells at that time.
        folder: the real working directory.
        directory: the working directory on the node.
        files: the contents of the real files that it read, by absolute path.
        inputs: the positions of its entries in the journal, without advances of time.
        is_interactive: whether the user answered it, or edited a file in it.
        interrupted_at: the lab time at which the user interrupted it, or None.
        ended: the lab time at which it last ran.
        output: the beginning of what it wrote. In a terminal, the next prompt follows.
        secrets: the Secrets that it handled, which the cluster may never have got.
    """

    text: str
    node: str
    time: int
    position: int
    namespace: str
    folder: str
    stdin: str = ""
    directory: str = HOME
    files: dict[str, str] = field(default_factory=dict)
    inputs: list[int] = field(default_factory=list)
    is_interactive: bool = False
    interrupted_at: int | None = None
    ended: int = 0
    output: str = ""
    secrets: list[Any] = field(default_factory=list)

    def write(self, text: str) -> None:
        """Add to the output. One character beyond the limit shows that it is incomplete."""
        self.output += text[: MAX_OUTPUT + 1 - len(self.output)]

    @property
    def printed(self) -> str:
        """The output without a prompt. A long one ends after a whole line, so that a secret can still be recognized."""
        if len(self.output) > MAX_OUTPUT:
            return self.output.rpartition("\n")[0] + "\n…"
        return _PROMPT.sub("", self.output).rstrip()


def begin(lab: Lab, text: str, node: str = "", stdin: str = "") -> TypedCommand:
    """Return the record of a command that starts now."""
    position = len(lab.cluster.journal)
    return TypedCommand(str(text), node, lab.clock.now, position, lab.namespace, working_directory(), str(stdin))


@contextmanager
def noting_effects(lab: Lab) -> Iterator[TypedCommand]:
    """Collect the inputs and the real files of a block in a record that has no text."""
    journal, effects = lab.cluster.journal, begin(lab, "")
    token = _is_running.set(True)
    try:
        with collecting_reads(effects.files), seen_secrets.collecting() as effects.secrets:
            yield effects
    finally:
        _is_running.reset(token)
        # Hints compare a folder that was copied into the lab with its copy, but the command reads the copy.
        for path in [one for one in effects.files if lab._files_folder and one.startswith(f"{lab._files_folder}/")]:
            del effects.files[path]
        added = enumerate(journal.entries[effects.position :], effects.position)
        effects.inputs += [position for position, entry in added if entry.kind != "advance"]


@contextmanager
def recording(lab: Lab, text: str, node: str = "", stdin: str = "", is_typed: bool = True) -> Iterator[TypedCommand]:
    """Record a block as one command. If k8slab composed the command, it is recorded only if it changed something."""
    if _is_running.get():
        yield begin(lab, text)
        return
    try:
        with noting_effects(lab) as command:
            command.text, command.node, command.stdin = str(text), node, str(stdin)
            yield command
    except KeyboardInterrupt:
        command.interrupted_at = lab.clock.now
        raise
    finally:
        command.ended = lab.clock.now
        if is_typed or command.inputs:
            lab._command_history.append(command)
