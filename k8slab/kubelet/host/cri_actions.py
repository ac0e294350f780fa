"""Actions of the container runtime that bypass the kubelet (`crictl stop`, `pull`, `rmi`)."""

from __future__ import annotations

import json
from typing import Any

from k8slab.containers.images import PullError
from k8slab.kubelet.pod.container import RUNNING

VERBS = ("stop", "rm", "stopp", "rmp", "rmi", "pull", "kill", "term", "write")
STOPPED = "stopped-"
"""Before the identity of a sandbox that was stopped, among what was removed."""


def carry_out(kubelet: Any, verb: str, target: str) -> None:
    """Do it; `target` is the identity of a container or (`stopp`, `rmp`) of a sandbox, or the name of an image.

    `kill` and `term` are signals to a container's first process; `write` has container, path and text as JSON.
    """
    if verb == "rmi":
        kubelet.images.images.pop(target, None)
    elif verb == "pull":
        found = kubelet.images.registry.find(target)
        if not isinstance(found, PullError):
            kubelet.images.arrived(target, found)
    elif verb in ("kill", "term", "write"):
        _reach(kubelet, verb, *(json.loads(target) if verb == "write" else (target,)))
    else:
        for worker, container in containers(kubelet):
            if verb == "rm" and container.previous and (container.previous.containerID or "").endswith(f"/{target}"):
                kubelet.runtime.removed.add(target)
            if target not in (container.id.rpartition("/")[2], sandbox_of(worker)):
                continue
            if verb in ("rm", "rmp"):
                kubelet.runtime.removed.add(container.id)
            if container.state == RUNNING:
                worker.stopper.halt(container)
        if verb in ("stopp", "rmp"):
            kubelet.runtime.removed |= {STOPPED + target, *([target] if verb == "rmp" else [])}


def _reach(kubelet: Any, verb: str, identity: str, path: str = "", text: str | None = None) -> None:
    for worker, container in containers(kubelet):
        if container.state != RUNNING or container.id.rpartition("/")[2] != identity:
            continue
        if verb == "write":
            container.process.publish(container.process, path, text)
        elif verb == "kill":
            worker.quit(container, 137)
        else:
            worker.stopper.strike(container)


def refusal(kubelet: Any, target: str) -> str:
    """Why an image cannot be pulled; "" where it can."""
    found = kubelet.images.registry.find(target)
    return str(getattr(found, "message", found)) if isinstance(found, PullError) else ""


def containers(kubelet: Any) -> list[tuple[Any, Any]]:
    """All containers of a machine, each with its Pod's worker."""
    return [(worker, container) for worker in kubelet.workers.values() for container in worker.containers]


def sandboxes(worker: Any) -> list[str]:
    """The identities of the sandboxes that a Pod has had: the kubelet makes another for each that somebody stops."""
    digits, found = worker.uid.replace("-", "") * 4, []
    for attempt in range(32):
        found.append(str(digits[attempt : attempt + 64]))
        if STOPPED + found[-1] not in worker.kubelet.runtime.removed:
            break
    return found


def sandbox_of(worker: Any) -> str:
    """The identity of a Pod's sandbox."""
    return sandboxes(worker)[-1]
