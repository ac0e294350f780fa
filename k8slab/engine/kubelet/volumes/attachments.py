"""Volumes that must be attached to the node before a Pod can mount them (pkg/kubelet/volumemanager).

The kubelet lists the volumes that it is about to use in the Node's volumesInUse, and the attach/detach controller lists
the attached ones in volumesAttached. A volume is mounted once it is in both; until then it is polled with exponential
backoff.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.engine.kubelet.pod.environment import Lookup
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api.volumes import claim_name, claim_names, unique_name

with lazy_imports(globals()):
    from k8slab.engine.kubelet.volumes import expansion

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Host, Worker

MOUNT_TIMEOUT = 123 * SECOND
"""Microseconds that a Pod waits for its volumes before a warning (podAttachAndMountTimeout)."""
FIRST_LOOK, LAST_LOOK = 500 * MILLISECOND, 122 * SECOND


class Attachments:
    """The volumes that one node's Pods need attached.

    Attributes:
        wanted: the UIDs of the Pods that need each volume, by the volume's unique name.
        reported: the volumesInUse last written to the node's status.
    """

    __slots__ = ("kubelet", "reported", "waits", "wanted")

    def __init__(self, kubelet: Host) -> None:
        self.kubelet = kubelet
        self.wanted: dict[str, dict[str, None]] = {}
        self.reported: tuple[str, ...] = ()
        self.waits: dict[str, tuple[int, int]] = {}

    def in_use(self) -> tuple[str, ...] | None:
        """Return volumesInUse for the next node status, and record it as reported."""
        self.reported = tuple(sorted(self.wanted))
        return self.reported or None

    def missing(self, worker: Worker, lookup: Lookup) -> list[str]:
        """Return the names of the Pod's volumes that are not attached yet. Raise ConfigError if a lookup fails."""
        found = self._attachable(worker.pod, lookup)
        if not found:
            return []
        for volume in found.values():
            if volume not in self.wanted:
                self.kubelet.heartbeat.dirty = True
            self.wanted.setdefault(volume, {})[worker.uid] = None
        attached = self._attached()
        return [name for name, volume in found.items() if volume not in attached or volume not in self.reported]

    def mounted(self, worker: Worker) -> None:
        """Record that a Pod's volumes are mounted, and start checking the attached ones for expansion."""
        if any(worker.uid in users for users in self.wanted.values()):
            self.waits.pop(worker.uid, None)
            expansion.mounted(worker, claim_names(worker.pod))

    def drop(self, uid: str) -> None:
        """Release the volumes of a Pod that has unmounted them."""
        self.waits.pop(uid, None)
        for volume, users in list(self.wanted.items()):
            if users.pop(uid, 0) is None and not users:
                del self.wanted[volume]
                self.kubelet.heartbeat.dirty = True

    def wait(self, worker: Worker, missing: list[str]) -> int:
        """Return the delay until the next check, and record a warning if the Pod has waited too long."""
        now = self.kubelet.clock.now
        since, looks = self.waits.get(worker.uid, (now, 0))
        if now - since >= MOUNT_TIMEOUT:
            listed = " ".join(missing)
            text = (
                f"Unable to attach or mount volumes: unmounted volumes=[{listed}], unattached volumes=[{listed}], "
                "failed to process volumes=[]: context deadline exceeded"
            )
            worker.event("Warning", "FailedMount", text)
            since = now
        self.waits[worker.uid] = (since, looks + 1)
        return min(FIRST_LOOK << min(looks, 10), LAST_LOOK, since + MOUNT_TIMEOUT - now)

    def _attachable(self, pod: core.Pod, lookup: Lookup) -> dict[str, str]:
        """Map the names of a Pod's attachable volumes to their unique names."""
        found: dict[str, str] = {}
        for volume in pod.spec.volumes or ():
            name = claim_name(pod, volume)
            claim = lookup.get("persistentvolumeclaims", name) if name is not None else None
            if claim is None or not claim.spec.volumeName:
                continue
            persistent = lookup.get("persistentvolumes", claim.spec.volumeName)
            if persistent is not None and persistent.spec.csi is not None:
                driver = lookup.get("csidrivers", persistent.spec.csi.driver)
                if driver is None or driver.spec.attachRequired is not False:
                    found[volume.name] = unique_name(persistent)
        return found

    def _attached(self) -> set[str]:
        try:
            node = self.kubelet.client.get("nodes", self.kubelet.node.name)
        except ApiError:
            return set()
        return {one.name for one in (node.status.volumesAttached if node.status is not None else None) or ()}
