"""A node's disk usage: images, writable layers, logs and emptyDirs on one file system (nodefs and imagefs).

Follows pkg/kubelet/images/image_gc_manager.go: when the disk is 85% full, unused images are deleted, least recently
used first, until it is 80% full.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Protocol

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet import rules
from k8slab.engine.kubelet.interfaces import Host, Worker
from k8slab.engine.kubelet.pod.container import RUNNING, WAITING, Container
from k8slab.engine.kubelet.pod.stages import TERMINATED
from k8slab.kube.api import quantity
from k8slab.kube.api.resources import pod_limits
from k8slab.programs.containers.images import image_id, parse_reference
from k8slab.programs.runtime.filesystem import MARK, Attributes

SYSTEM_SHARE = 20
"""The operating system, kubelet and runtime use 4 GiB, but at most the disk capacity divided by this number."""
SYSTEM = 4 * 2**30
UNPACKED = 3
"""The ratio of an image's size on disk (compressed plus unpacked layers) to its compressed size."""
GC_PERIOD, MINIMUM_AGE = 300 * SECOND, 120 * SECOND


class Stocked(Host, Protocol):
    """A kubelet with pinned images, which are never garbage collected."""

    pinned: tuple[str, ...]
    runtime: Any


class Disk:
    """The disk usage of a node.

    Attributes:
        used_at: when an image was last in use, by its canonical name.
        fillers: the IDs of containers whose writes could fill the disk or exceed a limit.
        ballast: the bytes in large files that users have written directly on the node.
    """

    __slots__ = ("ballast", "capacity", "collected_at", "fillers", "kubelet", "used_at")

    def __init__(self, kubelet: Stocked) -> None:
        self.kubelet = kubelet
        self.capacity = quantity.value(kubelet.node.ephemeral_storage)
        self.used_at: dict[str, int] = {}
        self.fillers: dict[str, None] = {}
        self.collected_at = 0
        self.ballast = 0

    def weigh(self, files: Mapping[str, str | None]) -> int:
        """Recount the node's large files (from `fallocate` or `dd`) and return their total bytes."""
        self.ballast = sum(Attributes.parse(text).size for path, text in files.items() if text and path.endswith(MARK))
        return self.ballast

    @property
    def needed(self) -> bool:
        """Whether the disk could fill up enough for image garbage collection or eviction."""
        share = self.kubelet.node.image_gc_high
        return bool(self.fillers) or 100 * self._fixed() > min(share, 84) * self.capacity

    def available(self, now: int) -> int:
        """Return the free bytes."""
        pods = sum(self.of_pod(worker, now) for worker in self.kubelet.workers.values())
        return max(0, self.capacity - self._fixed() - pods)

    def _fixed(self) -> int:
        images = sum(image.size for image in self.kubelet.images.images.values())
        return min(SYSTEM, self.capacity // SYSTEM_SHARE) + images * UNPACKED + self.ballast

    def of_pod(self, worker: Worker, now: int) -> int:
        """Return the bytes used by a Pod's writable layers, logs and emptyDirs. A terminated Pod uses none."""
        if worker.stage == TERMINATED:
            return 0
        containers = sum(self.of_container(worker, each, now) for each in worker.containers)
        return containers + sum(self.of_volumes(worker, now).values())

    def of_container(self, worker: Worker, container: Container, now: int) -> int:
        """Return the bytes used by a container's writable layer and log."""
        if container.process is None or container.state == WAITING:
            return 0
        until = now if container.state == RUNNING else container.finished_at
        roots = tuple(mount.mountPath.rstrip("/") + "/" for mount in container.spec.volumeMounts or ())
        written = container.process.written(until)
        return container.process.log_bytes(until) + sum(
            size for path, size in written.items() if not roots or not path.startswith(roots)
        )

    def of_volumes(self, worker: Worker, now: int) -> dict[str, int]:
        """Return the bytes used by each of a Pod's disk-backed emptyDirs."""
        found: dict[str, int] = {}
        for volume in worker.pod.spec.volumes or ():
            if volume.emptyDir is not None and volume.emptyDir.medium != "Memory":
                files = dict(worker.sandbox.weights.get(volume.name) or {})
                for container in worker.containers:
                    if container.state == RUNNING:
                        files |= written_into(container, volume.name, now)
                found[volume.name] = sum(files.values())
        return found

    # -- images -----------------------------------------------------------------------------------------------------

    def in_use(self) -> set[str]:
        """Return the canonical names of the images that are pinned or used by containers."""
        found = {parse_reference(name).canonical for name in self.kubelet.pinned}
        gone = self.kubelet.runtime.removed
        for worker in self.kubelet.workers.values():
            found.update(c.image_name for c in worker.containers if c.starts and c.id not in gone)
        return found

    def collect(self, now: int) -> None:
        """Track image use, and run image garbage collection if five minutes have passed."""
        used = self.in_use()
        for name in self.kubelet.images.images:
            if name in used or name not in self.used_at:
                self.used_at[name] = now
        if now - self.collected_at < GC_PERIOD:
            return
        self.collected_at = now
        node, available = self.kubelet.node, self.available(now)
        if (self.capacity - available) * 100 < node.image_gc_high * self.capacity:
            return
        wanted = self.capacity * (100 - node.image_gc_low) // 100 - available
        freed = self.free(wanted, now, MINIMUM_AGE)
        if freed < wanted:
            text = (
                f"Failed to garbage collect required amount of images. Attempted to free {wanted} bytes, "
                f"but only found {freed} bytes eligible to free."
            )
            self.kubelet.node_event("Warning", "FreeDiskSpaceFailed", text)
            self.kubelet.node_event("Warning", "ImageGCFailed", text)
            because = rules.IMAGE_GC_FAILED.on(None, high=node.image_gc_high, low=node.image_gc_low)
            with self.kubelet.acting():
                self.kubelet.trace.step(("Node", "", node.name), because)

    def free(self, wanted: int, now: int, age: int = 0) -> int:
        """Delete unused images until `wanted` bytes are freed, and return the bytes freed."""
        used, freed = self.in_use(), 0
        images = self.kubelet.images.images
        unused = sorted((self.used_at.get(name, 0), name) for name in images if name not in used)
        for last, name in unused:
            if freed >= wanted:
                break
            if now - last >= age:
                freed += images.pop(name).size * UNPACKED
                self.used_at.pop(name, None)
                self.kubelet.heartbeat.dirty = True
                self.kubelet.log("Removing image to free bytes", f'imageID="{image_id(name)}" image="{name}"')
        return freed


def written_into(container: Container, volume: str, now: int) -> dict[str, int]:
    """Return the size of each file that a container wrote to a volume, by path within the volume."""
    found: dict[str, int] = {}
    for mount in container.spec.volumeMounts or ():
        if mount.name == volume and container.process is not None:
            root = mount.mountPath.rstrip("/") + "/"
            inside = f"{mount.subPath.strip('/')}/" if mount.subPath else ""
            for path, size in container.process.written(now).items():
                if path.startswith(root):
                    found[inside + path[len(root) :]] = size
    return found


def may_fill(worker: Worker, container: Container) -> bool:
    """Return whether a container's writes could fill the node's disk or exceed one of its Pod's limits."""
    process: Any = container.process
    limited = any(v.emptyDir is not None and v.emptyDir.sizeLimit for v in worker.pod.spec.volumes or ())
    limited = limited or "ephemeral-storage" in pod_limits(worker.pod)
    return process.may_fill(limited)
