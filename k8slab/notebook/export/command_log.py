"""The commands, their output and the faults that a lab's replay lists beside the board."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import _, ngettext
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.notebook.export.commands import output_within, public_command, public_output
from k8slab.notebook.export.moment import Moment, inputs_of
from k8slab.notebook.export.secret_scan import SecretScan
from k8slab.widgets.marks import input_mark

if TYPE_CHECKING:
    from k8slab.notebook.export.masking import ReplayMask
    from k8slab.notebook.export.parts import Lab
    from k8slab.notebook.terminal.command_history import TypedCommand

#: The values of the option `commands`.
NONE, PUBLIC, ALL = "none", "public", "all"
_NAVIGATION = re.compile(r"clear|reset|history")


class LogEntry(NamedTuple):
    """A command with its output, or else a ``sentence`` about a fault. A slow command's output is its own entry."""

    time: int
    command: str = ""
    output: str = ""
    sentence: str = ""


class CommandLog:
    """The log of a range of a lab's history.

    Attributes:
        entries: what the file holds, in the order of time.
        secrets: a line for each thing that looks secret in the commands and their output.
        remarks: a sentence if something is left out.
        scan: the scan that knows the secret values.
    """

    def __init__(self, lab: Lab, start: Moment, end: Moment, mask: ReplayMask, level: str, is_masked: bool) -> None:
        self._lab, self._mask, self._end = lab, mask, end
        # A value may look secret only in a command outside the range.
        self.scan = SecretScan(mask, (text for one in lab._command_history for text in (one.text, one.output)))
        self._is_masked, self._is_whole, self._shortened = is_masked, level == ALL, 0
        self._places: list[tuple[str, str]] = []
        # The commands of an incident or an exam include the cause.
        is_listed = level != NONE and lab._help.shows_causes
        placed = [*self._faults(start), *self._commands(start)] if is_listed else []
        self.entries = [entry for _position, entry in sorted(placed, key=lambda one: (one[1].time, one[0]))]
        self.secrets = self.scan.findings(self._places)
        remark = ngettext(
            "{n} command is shortened, because it may show logs, manifests or the values of variables. "
            'To keep it whole, export with commands="all".',
            "{n} commands are shortened, because they may show logs, manifests or the values of variables. "
            'To keep them whole, export with commands="all".',
            self._shortened,
        )
        self.remarks = [remark.format(n=self._shortened)] if self._shortened else []

    def _faults(self, start: Moment) -> Iterator[tuple[float, LogEntry]]:
        """Yield the inputs that belong to no command, each with its position in the journal."""
        cluster = self._lab.cluster
        owned = {position for command in self._lab._command_history for position in command.inputs}
        for position, entry in enumerate(inputs_of(cluster), -len(cluster.told)):
            if position in owned or not start.time <= entry.time <= self._end.time:
                continue
            if (mark := input_mark(entry)) and self._mask.scope.includes_input(entry):
                yield position, LogEntry(entry.time, sentence=self._mask.text(mark.text))

    def _commands(self, start: Moment) -> Iterator[tuple[float, LogEntry]]:
        for one in self._lab._command_history:
            if start.time <= one.time <= self._end.time and not _NAVIGATION.fullmatch(one.text):
                # A command that changed nothing has the position of the input after it.
                yield from ((one.position - 0.5, entry) for entry in self._entries_of(one))

    def _entries_of(self, typed: TypedCommand) -> Iterator[LogEntry]:
        cluster, text = self._lab.cluster, typed.text.strip()
        text = re.sub(r"^k ", "kubectl ", text if typed.node else text.removesuffix(" --namespace=default"))
        is_slow = typed.ended - typed.time > SECOND
        printed = typed.printed if typed.ended <= self._end.time or not is_slow else ""
        output = output_within(self._mask.scope, cluster.server.scheme, text, printed, [typed.namespace])
        if output is None:
            return
        place = _("the command at {time}").format(time=format_duration(typed.time) if typed.time else "0s")
        self._places += [(place, text), (place, output)]
        if self._is_masked:
            text, output = self.scan.masked(text), self.scan.masked(output)
        if not self._is_whole:
            shown = public_command(text), public_output(text, output)
            self._shortened += shown != (text, output)
            text, output = shown[0], _("(output left out)") if shown[1] == MASK else shown[1]
        is_elsewhere = typed.node not in ("", next(iter(cluster.kubelets), ""))
        yield LogEntry(typed.time, f"[{typed.node}] {text}" if is_elsewhere else text, "" if is_slow else output)
        if is_slow and output:
            yield LogEntry(typed.ended, output=output)
