"""The demo's report on an application that does not start, or whose programs were not run."""

from __future__ import annotations

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import format_duration
from k8slab.notebook.lab import Lab

FOLDER = "If other files define what is missing, pass their directory: k8slab demo -f FOLDER"


def placeholders_told(lab: Lab) -> str:
    """Return the sentence that names the workloads whose programs were not run, or "" if there are none."""
    from k8slab.explain.analysis.graph import POD_SPECS
    from k8slab.explain.analysis.observer import Observer
    from k8slab.explain.analysis.unsimulated import headline
    from k8slab.explain.diagnosis.not_simulated import not_simulated

    with lab.lock:
        view = Observer(lab)
        keys = [key for key in view.graph.objects if key.kind in POD_SPECS and key.namespace != "kube-system"]
        return headline(not_simulated(view, keys))


def told(lab: Lab, timeout: float) -> str:
    """Return the diagnosis of what does not run after ``timeout`` seconds of lab time."""
    diagnosis = lab.diagnose()
    lines = [f"not everything is running after {format_duration(round(timeout * SECOND))} of virtual time:"]
    lines += map(str, diagnosis.findings or diagnosis.notes)
    if any(one.key.kind == "ConfigMap" and not one.field for one in diagnosis.findings):
        lines.append(FOLDER)
    return "\n\n".join(lines)
