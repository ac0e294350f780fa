"""Bash's `coproc`: a background command that the script writes to and reads from."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.console import EOF, TEXT, Arrival, Input
from k8slab.programs.runtime.outcome import FOREVER, Blocked, Job, Pipe
from k8slab.programs.runtime.raw_tcp import Conversation
from k8slab.programs.shell.syntax import Node

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

READS, WRITES = 63, 60
"""The file descriptors that bash assigns to the first coprocess."""


class Coprocess(Conversation):
    """A coprocess that is evaluated when the script reads from it.

    Each read reruns the command with all input so far, and keeps only the new output and effects.

    Args:
        shell: the shell that started the coprocess.
        node: the command.
        job: the entry for `jobs` and `wait`.
    """

    __slots__ = ("acts", "given", "job", "node", "said")

    def __init__(self, shell: Shell, node: Node, job: Job) -> None:
        super().__init__(shell)
        self.node, self.job = node, job
        self.given, self.said, self.acts = "", 0, 0

    def following(self) -> Arrival | None:
        """Return the next piece of output."""
        if Input.following(self) is None and not self.ended:
            self._go_on(False)
        return Input.following(self)

    def close(self) -> None:
        """Close the coprocess's standard input."""
        self._go_on(True)

    def _go_on(self, closed: bool) -> None:
        self.given, self.sent = self.given + self.sent, ""
        text, ended = self._run(closed)
        if not ended and len(text) <= self.said:
            text, _ = self._run(True)  # the command prints nothing until its input ends
        if text[self.said :]:
            self.arrivals.append(Arrival(self.shell.now, TEXT, text[self.said :]))
        self.said = max(self.said, len(text))
        if ended:
            self.arrivals.append(Arrival(self.shell.now, EOF))
            self.job.end = min(self.job.end, self.shell.now)

    def _run(self, closed: bool) -> tuple[str, bool]:
        """Rerun the command. Return all its output so far, and whether it has exited."""
        shell, pipe, ended = self.shell, Pipe(), True
        held, shell.effects = shell.effects, []
        now, files = shell.now, shell.files.copy()
        end = [Arrival(0, EOF)] if closed else []
        try:
            with shell.apart():
                shell.inputs[0] = Input([Arrival(0, TEXT, self.given), *end], False)
                shell.outputs[1] = pipe
                self.job.code = shell.leaving(self.node)
        except Blocked:
            ended = False
        finally:
            acts, shell.effects, shell.files, shell.now = shell.effects, held, files, now
        for _, kind, value, detail in acts[self.acts :]:
            if kind == "file":
                shell.change(value, whole(detail))
            else:
                shell.effects.append((now, kind, value, detail))
        self.acts = max(self.acts, len(acts))
        return pipe.text, ended


def begin(shell: Shell, name: str, node: Node, shown: str) -> None:
    """Start a named coprocess. `NAME[0]` reads from it, `NAME[1]` writes to it, and `NAME_PID` is its PID."""
    job = Job(shell.new_pid(), shown, shell.now, len(shell.jobs) + 1)
    job.end = FOREVER
    shell.jobs.append(job)
    partner: Any = Coprocess(shell, node, job)
    below = sum(isinstance(each, Coprocess) for each in shell.outputs.values())
    reads, writes = READS - 5 * below, WRITES - 5 * below
    shell.inputs[reads] = shell.outputs[writes] = partner
    shell.arrays[name] = {0: str(reads), 1: str(writes)}
    shell.vars[f"{name}_PID"] = str(job.pid)
