"""`coproc` of bash: a command beside the script, which writes to it and reads what it says."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.runtime.appended_files import whole
from k8slab.runtime.console import EOF, TEXT, Arrival, Input
from k8slab.runtime.outcome import FOREVER, Blocked, Job, Pipe
from k8slab.runtime.raw_tcp import Conversation
from k8slab.shell.syntax import Node

if TYPE_CHECKING:
    from k8slab.shell.run import Shell

READS, WRITES = 63, 60
"""The descriptors that bash gives to the first one."""


class Coprocess(Conversation):
    """A command that answers when somebody reads. It is run anew then, with all that was written to it so far, and only
    what it says and does beyond the last time counts.

    Args:
        shell: the script beside it.
        node: the command.
        job: as `jobs` and `wait` know it.
    """

    __slots__ = ("acts", "given", "job", "node", "said")

    def __init__(self, shell: Shell, node: Node, job: Job) -> None:
        super().__init__(shell)
        self.node, self.job = node, job
        self.given, self.said, self.acts = "", 0, 0

    def following(self) -> Arrival | None:
        """What it says next."""
        if Input.following(self) is None and not self.ended:
            self._go_on(False)
        return Input.following(self)

    def close(self) -> None:
        """Nobody writes to it any more."""
        self._go_on(True)

    def _go_on(self, closed: bool) -> None:
        self.given, self.sent = self.given + self.sent, ""
        text, ended = self._run(closed)
        if not ended and len(text) <= self.said:
            text, _ = self._run(True)  # it says nothing before it has read everything
        if text[self.said :]:
            self.arrivals.append(Arrival(self.shell.now, TEXT, text[self.said :]))
        self.said = max(self.said, len(text))
        if ended:
            self.arrivals.append(Arrival(self.shell.now, EOF))
            self.job.end = min(self.job.end, self.shell.now)

    def _run(self, closed: bool) -> tuple[str, bool]:
        """All that it has said up to now, and whether it has ended."""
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
    """Start a command under a name: `NAME[0]` reads from it, `NAME[1]` writes to it, `NAME_PID` is its number."""
    job = Job(shell.new_pid(), shown, shell.now, len(shell.jobs) + 1)
    job.end = FOREVER
    shell.jobs.append(job)
    partner: Any = Coprocess(shell, node, job)
    below = sum(isinstance(each, Coprocess) for each in shell.outputs.values())
    reads, writes = READS - 5 * below, WRITES - 5 * below
    shell.inputs[reads] = shell.outputs[writes] = partner
    shell.arrays[name] = {0: str(reads), 1: str(writes)}
    shell.vars[f"{name}_PID"] = str(job.pid)
