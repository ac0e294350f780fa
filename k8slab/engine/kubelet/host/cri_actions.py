"""Actions of the container runtime that bypass the kubelet (`crictl stop`, `pull`, `rmi`)."""

from __future__ import annotations

import json
from typing import Any

from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.programs.containers.images import PullError

VERBS = ("stop", "rm", "stopp", "rmp", "rmi", "pull", "kill", "term", "write")
STOPPED = "stopped-"
"""The prefix that marks a stopped sandbox's ID in the runtime's `removed` set."""


def carry_out(kubelet: Any, verb: str, target: str) -> None:
    """Perform an action. `target` is a container ID, a sandbox ID (`stopp`, `rmp`) or an image name.

    `kill` and `term` send a signal to a container's main process. For `write`, `target` is JSON with the container,
    path and content.
    """
    if verb == "rmi":
        kubelet.image_removed(target)
    elif verb == "pull":
        found = kubelet.images.registry.find(target)
        if not isinstance(found, PullError):
            kubelet.image_arrived(target, found)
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
    """Return why an image cannot be pulled, or "" if it can."""
    found = kubelet.images.registry.find(target)
    return str(getattr(found, "message", found)) if isinstance(found, PullError) else ""


def containers(kubelet: Any) -> list[tuple[Any, Any]]:
    """Return all containers on a node, each with its Pod's worker."""
    return [(worker, container) for worker in kubelet.workers.values() for container in worker.containers]


def sandboxes(worker: Any) -> list[str]:
    """Return the IDs of all of a Pod's sandboxes. The kubelet creates a new one whenever a user stops one."""
    digits, found = worker.uid.replace("-", "") * 4, []
    for attempt in range(32):
        found.append(str(digits[attempt : attempt + 64]))
        if STOPPED + found[-1] not in worker.kubelet.runtime.removed:
            break
    return found


def sandbox_of(worker: Any) -> str:
    """Return the ID of a Pod's current sandbox."""
    return sandboxes(worker)[-1]
