"""The checks that distinguish a crash loop from a container restart that the user asked for."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.observer import Observer

if TYPE_CHECKING:
    from k8slab.kube.api.core_v1 import ContainerStateTerminated, ContainerStatus, Event, Pod

#: The kubelet's `Killing` Events end like this if a change to the Pod's spec restarts a container.
_SPEC_CHANGED = ("resize requires restart", "definition changed, will be restarted")
#: The usual exit codes of a program that is stopped with a signal.
_STOPPED = (0, 137, 143)
#: A container that keeps exiting may run this many seconds longer than the last time.
_TOLERANCE = 5


def was_requested(view: Observer, pod: Pod, status: ContainerStatus, ended: ContainerStateTerminated) -> bool:
    """Check whether the kubelet stopped a container to give it new resources or a new image."""
    # Timestamps have whole seconds, and the replacement can start in the second of the Event.
    return any(
        view.age(ended.startedAt) > view.age(event.lastTimestamp) >= view.age(ended.finishedAt)
        for event in _requests(view, pod, status)
    )


def will_repeat(view: Observer, pod: Pod, status: ContainerStatus) -> bool:
    """Check whether a container that is running after a restart is likely to exit again."""
    last = field(status, "lastState.terminated")
    lifetime = view.age(last.startedAt) - view.age(last.finishedAt) if last.startedAt and last.finishedAt else 0
    remaining = lifetime + _TOLERANCE - view.age(field(status, "state.running.startedAt"))
    if remaining < 0:
        return False
    if last.reason == "OOMKilled" or any(not text.endswith(_SPEC_CHANGED) for text in view.warnings(pod, "Killing")):
        return True
    requested = sum(event.count or 1 for event in _requests(view, pod, status))
    if field(status, "restartCount", 0) - requested < 2:
        return False
    # No Event records `kill 1` or `crictl stop`, so only watching the container shows whether it exits by itself.
    return last.exitCode not in _STOPPED or not view.keeps_running(pod, status.name or "", remaining + _TOLERANCE)


def _requests(view: Observer, pod: Pod, status: ContainerStatus) -> list[Event]:
    messages = [f"Container {status.name} {ending}" for ending in _SPEC_CHANGED]
    return [event for event in view.events(pod) if event.message in messages]
