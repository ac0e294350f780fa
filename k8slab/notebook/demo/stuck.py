"""The demo's report on an application that does not start."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.notebook.lab import Lab

FOLDER = "If other files define what is missing, pass their directory: k8slab demo -f FOLDER"


def told(lab: Lab, timeout: float) -> str:
    """Return the diagnosis of what does not run after ``timeout`` seconds of lab time."""
    diagnosis = lab.diagnose()
    lines = [f"not everything is running after {format_duration(round(timeout * SECOND))} of virtual time:"]
    lines += map(str, diagnosis.findings or diagnosis.notes)
    if any(one.key.kind == "ConfigMap" and not one.field for one in diagnosis.findings):
        lines.append(FOLDER)
    return "\n\n".join(lines)
