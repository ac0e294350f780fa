"""Why not everything runs: events and logs of what is stuck, as who would look for them has to find them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from k8slab.lab import Lab
from k8slab.sim.clock import SECOND
from k8slab.sim.duration import format_duration

EVENTS, LINES = 6, 3
"""So many of the last ones are told of each Pod."""
FOLDER = "If other files define what is missing, pass their directory: k8slab demo -f FOLDER"


def told(lab: Lab, timeout: float) -> str:
    """What does not run after `timeout` virtual seconds, and what is known of the reasons."""
    lines = [f"not everything is running after {format_duration(round(timeout * SECOND))} of virtual time:"]
    snapshot = lab.cluster.snapshot()
    events = snapshot.list("events")
    for pod in snapshot.list("pods"):
        if _is_well(pod):
            continue
        where = f"{pod.metadata.namespace}/{pod.metadata.name}"
        lines.append(f"pod {where} is {pod.status.phase if pod.status else 'Pending'}")
        lines += _shown([event for event in events if event.involvedObject.uid == pod.metadata.uid][-EVENTS:])
        lines += (f"    {reason}" for reason in _awaited(pod))
        lines += _logs(lab, pod)
    lines += _refused(events)
    if any(event.reason == "FailedMount" and 'configmap "' in event.message for event in events):
        lines.append(FOLDER)
    if len(lines) == 1:
        lines.append("a Deployment has fewer ready Pods than desired; see kubectl get deployments -A")
    return "\n".join(lines)


def _is_well(pod: Any) -> bool:
    if pod.status is None:
        return False
    ready = any(each.type == "Ready" and each.status == "True" for each in pod.status.conditions or ())
    return ready or pod.status.phase == "Succeeded"


def _awaited(pod: Any) -> Iterator[str]:
    """What a Pod waits for of which no event tells."""
    conditions = {each.type: each.status for each in (pod.status and pod.status.conditions) or ()}
    if not pod.spec.nodeName and not conditions:
        yield f"it has not been scheduled: no running scheduler is named {pod.spec.schedulerName}"
    for gate in pod.spec.schedulingGates or ():
        yield f"it still has the scheduling gate {gate.name}"
    for gate in pod.spec.readinessGates or ():
        if conditions.get(gate.conditionType) != "True":
            yield f"no condition is set for its readiness gate {gate.conditionType}"


def _shown(events: Iterable[Any]) -> list[str]:
    return [f"    {event.type:8} {event.reason:18} {event.message}" for event in events]


def _refused(events: Iterable[Any]) -> list[str]:
    """Who could not make Pods, and why: their last words each."""
    last = {
        f"{event.involvedObject.kind.lower()} {event.involvedObject.namespace}/{event.involvedObject.name}": event
        for event in events
        if event.reason == "FailedCreate"
    }
    return [line for name, event in last.items() for line in (f"{name} cannot create Pods", *_shown([event]))]


def _logs(lab: Lab, pod: Any) -> Iterator[str]:
    """The last lines of the containers that others wait for, or that end again and again."""
    status = pod.status
    for each in (*(status.initContainerStatuses or ()), *(status.containerStatuses or ())) if status else ():
        if each.ready or not (each.restartCount or (each.state and each.state.running)):
            continue
        before = "" if each.state and each.state.running else " --previous"
        command = f"logs {pod.metadata.name} -c {each.name} -n {pod.metadata.namespace} --tail={LINES}{before}"
        output = lab.kubectl(command, echo=False)
        if output.exit_code == 0 and output.stdout.strip():
            yield f"    kubectl {command}"
            yield from (f"        {line}" for line in output.stdout.splitlines())
