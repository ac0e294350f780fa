"""The Pod-level memory limit (`spec.resources`) of a Pod whose containers share it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.kube.api import quantity

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker


def shared_memory_limit(worker: Worker) -> int | None:
    """Return the bytes that a Pod's containers may use together, or None if it has no limit or only one container."""
    resources = worker.containers[0].pod_resources
    limit = (resources.limits or {}).get("memory") if resources is not None else None
    return quantity.value(limit) if limit is not None and len(worker.containers) > 1 else None


def enforce_shared_memory_limit(worker: Worker) -> None:
    """End the container that uses most memory as OOMKilled, if all together exceed the Pod's limit."""
    limit = shared_memory_limit(worker)
    if limit is None:
        return
    running = [each for each in worker.containers if each.state == RUNNING]
    usage = [(each.process.memory(worker.clock.now), each) for each in running if each.process is not None]
    if sum(used for used, _ in usage) > limit:
        worker.stopper.exhaust(max(usage, key=lambda pair: pair[0])[1])
