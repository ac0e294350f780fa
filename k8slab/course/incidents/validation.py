"""The validation of an incident: it fails, waiting does not fix it, and its reference repair does."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from k8slab.course.checks.task import type_lines
from k8slab.course.incidents import users
from k8slab.course.incidents.diagnosis import diagnose
from k8slab.course.incidents.plan import plan
from k8slab.explain.analysis.behaviour.requests import stop_loads

if TYPE_CHECKING:
    from k8slab.course.incidents.incident import Incident


def problems(incident: Incident, show: Callable[[str], object] | None = None) -> list[str]:
    """Return the problems that make an incident invalid. This repairs the incident's lab.

    Args:
        incident: A new incident.
        show: A function such as ``print``, which gets the transcripts of the diagnosis and the repair.
    """
    found, planned, lab = [], plan(incident.task.own), incident.lab
    if incident.success_rate() == 1:
        found.append("no request fails at the time of the alert")
    other = lab.fork()
    stop_loads(other)
    diagnoses = diagnose(other, planned)
    for one in diagnoses:
        if show:
            show("\n".join(f"$ {command}\n{output}" for command, output in one.commands))
        if not one.has_evidence:
            found.append(f"the diagnosis of {one.fault.kind.name} does not show its evidence")
        elif not one.is_complete and len(diagnoses) == 1:
            found.append(f"a command in the diagnosis of {one.fault.kind.name} prints nothing")
    other.run("5m")
    if users.eventual_rate(other, planned.values) == 1:
        found.append(f"users are served without the repair of {diagnoses[-1].fault.kind.name}")
    transcript = type_lines(lab, incident.task.solution)
    if show:
        show(transcript)
    return found + [f"after the repair, {one.reason}" for one in incident.check().verdicts if not one.passed][:1]
