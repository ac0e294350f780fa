"""The model diagnosis of an incident: the commands that reveal each fault, with their output."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from k8slab.course.checks.task import type_lines
from k8slab.course.incidents.plan import ENTRY_NODE, Plan, Planned

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

_NO_CONTAINER = re.compile(r"^(Error from server|error:)", re.MULTILINE)


class Diagnosis(NamedTuple):
    """The diagnosis of one fault: its commands, each with its output."""

    fault: Planned
    commands: list[tuple[str, str]]

    @property
    def has_evidence(self) -> bool:
        """Whether a command's output contains the text that is expected to reveal the fault."""
        return any(self.fault.fill(self.fault.kind.evidence) in output for _, output in self.commands)

    @property
    def is_complete(self) -> bool:
        """Whether the output reveals the fault and every diagnostic command printed something."""
        return self.has_evidence and all(output for _, output in self.commands)


def diagnose(lab: Lab, plan: Plan) -> list[Diagnosis]:
    """Run each fault's diagnostic commands, and return them with their output.

    With two faults, it starts with one that the other does not hide.

    The first fault is repaired on ``lab`` before the second is diagnosed.
    """
    if len(plan.faults) == 1:
        return [_run(lab, plan.faults[0])]
    first = latest = _run(lab, plan.faults[-1], may_be_hidden=True)
    if not latest.is_complete:
        other = _run(lab, plan.faults[0], may_be_hidden=True)
        if other.has_evidence and (other.is_complete or not latest.has_evidence):
            first = other
    type_lines(lab, first.fault.fill(first.fault.kind.repair))
    lab.run("2m")
    leave_logs(lab, plan)
    second = _run(lab, next(fault for fault in plan.faults if fault is not first.fault), may_be_hidden=True)
    # The repair of the earlier fault can remove the evidence of the later one.
    return [first, latest if first is not latest and not second.has_evidence else second]


def _run(lab: Lab, fault: Planned, may_be_hidden: bool = False) -> Diagnosis:
    """Run a fault's diagnostic commands, and return them with their output.

    With ``may_be_hidden``, a command that cannot reach its container gets an empty output.
    """
    shell, evidence, commands = lab.node(ENTRY_NODE), fault.fill(fault.kind.evidence), []
    for command in map(fault.fill, fault.kind.diagnosis):
        if may_be_hidden and command.startswith(("kubectl logs", "kubectl exec")):
            result = shell.run(f"({command})")
            output = result.stderr + result.stdout
            has_failed = not result.stdout and (command.startswith("kubectl logs") or _NO_CONTAINER.search(output))
            output = "" if has_failed and not (evidence and evidence in output) else output
        else:
            output = shell.run(f"({command}) 2>&1").stdout
        commands.append((command, output.rstrip()))
    return Diagnosis(fault, commands)


def leave_logs(lab: Lab, plan: Plan) -> None:
    """Send a few curl requests to the application, so that its logs have lines to inspect.

    The simulated users' requests are not logged.
    """
    lab.node(ENTRY_NODE).run(f"curl -s -m 5 {plan.values['url']}\n" * 4)
