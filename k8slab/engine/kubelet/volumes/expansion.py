"""Online expansion of mounted volumes' file systems (operation_generator.go, NodeExpandVolume).

The kubelet checks a Pod's claims when it mounts their volumes, and at each sync of the Pod, about once a minute.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.engine.kubelet.config import configuration
from k8slab.engine.kubelet.pod.stages import ACTIVE, STARTING
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker

PENDING = "FileSystemResizePending"
ABOUT_SIZE = ("Resizing", PENDING)


def mounted(worker: Worker, claims: list[str]) -> None:
    """Expand the newly mounted claims that have a pending resize, and start the periodic check."""
    for name in claims:
        _grow(worker, name)
    worker.later(_until_sync(worker), _Look(worker, claims).again)


def _until_sync(worker: Worker) -> int:
    """Return the time until a Pod's next sync: syncFrequency, and up to half as much again."""
    period = configuration.period(worker.kubelet.node, "syncFrequency")
    return period + int(worker.kubelet.rng.random() * (period // 2))


class _Look:
    """The periodic expansion check of a Pod's claims, active while the Pod runs on this node."""

    __slots__ = ("claims", "run", "worker")

    def __init__(self, worker: Worker, claims: list[str]) -> None:
        self.worker = worker
        self.claims = claims
        self.run = worker.kubelet.boots

    def again(self) -> None:
        """Check the claims once, and schedule the next check."""
        worker = self.worker
        if worker.stage not in (ACTIVE, STARTING) or worker.kubelet.boots != self.run:
            return
        if not worker.deaf and worker.stage == ACTIVE:
            for name in self.claims:
                _grow(worker, name)
        worker.later(_until_sync(worker), self.again)


def _grow(worker: Worker, name: str) -> None:
    """Expand the file system of one claim's volume, if its driver has enlarged the volume."""
    client, namespace = worker.kubelet.client, worker.pod.metadata.namespace
    try:
        claim = client.get("persistentvolumeclaims", name, namespace)
        if not any(one.type == PENDING and one.status == "True" for one in claim.status.conditions or ()):
            return
        volume = client.get("persistentvolumes", claim.spec.volumeName)
        client.update_status(claim.replace(status=_grown(claim, volume)))
    except ApiError:
        return  # the next check retries
    worker.sandbox.mounts.grow()
    text = f'MountVolume.NodeExpandVolume succeeded for volume "{volume.metadata.name}" {worker.kubelet.node.name}'
    worker.event("Normal", "FileSystemResizeSuccessful", text)
    worker.kubelet.event(claim, "Normal", "FileSystemResizeSuccessful", text)


def _grown(claim: core.PersistentVolumeClaim, volume: core.PersistentVolume) -> Any:
    status = claim.status
    stages = {key: value for key, value in (status.allocatedResourceStatuses or {}).items() if key != "storage"}
    conditions = tuple(one for one in status.conditions or () if one.type not in ABOUT_SIZE)
    return status.replace(
        capacity={**(status.capacity or {}), "storage": volume.spec.capacity["storage"]},
        allocatedResourceStatuses=stages or None,
        conditions=conditions or None,
    )
