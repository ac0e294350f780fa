"""Container records derived from a Pod's status, for Pods that have no record of their own."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import Clock
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.engine.kubelet.pod.container import EXITED, RUNNING, WAITING
from k8slab.engine.kubelet.pod.stages import ACTIVE
from k8slab.kube.api import core_v1 as core

Record = dict[str, Any]


def record_of(pod: core.Pod, clock: Clock) -> Record | None:
    """Return the record of a running Pod, or None for a Pod that has not started or has finished."""
    status = pod.status
    if status is None or status.phase != "Running" or not status.podIP:
        return None
    found = [*(status.initContainerStatuses or ()), *(status.containerStatuses or ())]
    return {
        "uid": pod.metadata.uid,
        "static": False,
        "stage": ACTIVE,
        "accepted": status.startTime,
        "acceptedAt": _lab_time(status.startTime, clock),
        "initialised": True,
        "fate": None,
        "disruption": None,
        "address": status.podIP,
        "sandbox": True,
        "volumes": {},
        "containers": [_container(each, clock) for each in found],
    }


def _container(status: core.ContainerStatus, clock: Clock) -> Record:
    state = status.state or core.ContainerState()
    ended, running = state.terminated, state.running
    last = ended or (status.lastState.terminated if status.lastState is not None else None)
    return {
        "name": status.name,
        "state": RUNNING if running else EXITED if ended else WAITING,
        "starts": status.restartCount + bool(status.containerID),
        "id": (status.containerID or "").removeprefix("containerd://"),
        "image": status.image,
        "imageID": status.imageID,
        "startedAt": _lab_time((running or last or core.ContainerStateRunning()).startedAt, clock),
        "finishedAt": _lab_time(last.finishedAt if last is not None else None, clock),
        "exitCode": ended.exitCode if ended else 0,
        "reason": (ended.reason or "") if ended else "",
        "message": (ended.message or "") if ended else "",
        "trouble": None,
        "started": bool(status.started),
        "ready": status.ready,
        "previous": None,
        "log": [],
    }


def _lab_time(text: str | None, clock: Clock) -> int:
    return min(parse_rfc3339(text) - clock.epoch, clock.now) if text else clock.now
