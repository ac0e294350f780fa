"""A Pod's mounts of persistent storage, whose writes all other mounts see."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.volumes.backing_store import FOLDER, ROOT, Storage, User, updated
from k8slab.engine.kubelet.volumes.flushing import Flusher
from k8slab.engine.kubelet.volumes.hostpath import HostPaths
from k8slab.engine.kubelet.volumes.paths import mount_path, sub_path
from k8slab.engine.kubelet.volumes.setup import ITSELF, Files, MountError, inside_of, is_used, mounted, written_back
from k8slab.engine.kubelet.volumes.writes import deliver
from k8slab.errors import ApiError
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.volumes import PROVISIONED_BY
from k8slab.programs.containers.execution import SHARED_WRITE
from k8slab.programs.containers.process import Process
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.filesystem import MARK, OPEN, Attributes
from k8slab.programs.runtime.mounts import Mount, on_disks
from k8slab.programs.shell.endless import may_read_files

with lazy_imports(globals()):
    from k8slab.engine.kubelet.host.log_files import logs
    from k8slab.engine.kubelet.host.runtime_files import live_files
    from k8slab.engine.kubelet.volumes.concurrent_writes import Edit, edits
    from k8slab.engine.kubelet.volumes.mounted_logs import MountedLogs

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker


KEYS = ("/etc/kubernetes/", "/var/lib/kubelet/")
"""The directories in which a node keeps certificates."""
SECRET = re.compile(
    r"/etc/kubernetes/([^/]+\.conf|manifests/[^/]+\.yaml|pki/.+\.key)|/root/\.kube/config"
    r"|/var/lib/kubelet/pki/[^/]+\.(key|pem)"
)
"""The files that kubeadm makes readable only by root."""
DISKS = re.compile(r"\b(ebs|pd|disk|cinder)\b")
"""Matches the names of CSI drivers whose volumes are block devices."""
LATE = "k8slab: this script now sees {} late. Each new kubectl exec shows the current files"
OVERHEAD = 40
"""A file system's overhead is about the disk size divided by this number."""


class Mounts:
    """One Pod's mounts of storage that outlives the Pod.

    Attributes:
        places: the storage and key that hold each volume's files.
        saved: each volume's files as of the last sync with its storage.
        disks: the usable bytes of each volume that is a separate disk.
        bound: the directories of `local` PersistentVolumes by name, which the kubelet bind-mounts for the Pod.
    """

    __slots__ = ("bound", "disks", "flusher", "mounted_logs", "places", "saved", "worker")

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.places: dict[str, tuple[Storage, str]] = {}
        self.saved: dict[str, Files] = {}
        self.disks: dict[str, int] = {}
        self.bound: dict[str, str] = {}
        self.flusher = Flusher(worker)
        self.mounted_logs: tuple[MountedLogs, ...] = ()

    def unsaved(self, storage: Storage, key: str) -> dict[str, str | None]:
        """Return what this Pod's scripts have written to a place since the last flush. Changes nothing."""
        writes = any(each.sessions or each.process.script is not None for each in self._running())
        return self.changed(storage, key) if writes else {}

    def foreign(self, process: Process) -> dict[str, str | None]:
        """Return what other Pods have written to a process's volumes and not flushed yet, by its own paths."""
        container = next((each for each in self.worker.containers if each.process is process), None)
        return {
            path: text
            for name, (storage, key) in (self.places.items() if container is not None else ())
            for inside, text in (storage.unsaved(key, self) | self._new_logs(storage, key)).items()
            for path in inside_of(container.spec, name, inside)
        }

    def _new_logs(self, storage: Storage, key: str) -> dict[str, str | None]:
        found = (each for each in self.mounted_logs if each.directory == key)
        return next((each.changes() for each in found), {}) if storage is self.worker.kubelet.directories else {}

    def _running(self) -> list[Container]:
        """List the running containers that mount a volume."""
        running = (each for each in self.worker.containers if each.state == RUNNING)
        return [each for each in running if each.process is not None and each.spec.volumeMounts]

    def current(self) -> dict[str, Files]:
        """Return the files of all the Pod's volumes, with the writes of its running containers. Changes nothing."""
        volumes = dict(self.worker.sandbox.volumes)
        for container in self._running():
            written_back(container.spec, volumes, _files_now(container.process), container.process.mounts)
        return volumes

    def edits(self, storage: Storage, key: str, path: str, text: str | None) -> tuple[str | None, list[Edit]]:
        """Return a file's content at the last flush, and the writes with which this Pod has changed it to `text`."""
        names = [name for name, place in self.places.items() if place[0] is storage and place[1] == key]
        before = self.saved[names[0]].get(path)
        # Each container knows the writes of the others. One that has exited matters only if none runs.
        views = [
            (container.process, own)
            for container in sorted(self.worker.containers, key=lambda each: each.state == RUNNING)
            for name in (names if container.process is not None else ())
            for own in inside_of(container.spec, name, path)
        ]
        process, own = views[-1] if views else (None, "")
        return before, edits(process, own, before, text, self.worker.clock.now)

    def changed(self, storage: Storage, key: str) -> dict[str, str | None]:
        """Return the files of a place that the running containers have changed since the last flush."""
        volumes = self.current()
        changed: dict[str, str | None] = {}
        for name, place in self.places.items():
            if place[0] is storage and place[1] == key and name in self.saved:
                changed |= _changes(self.saved[name], volumes.get(name) or {})
        return changed

    def set_up(self, volumes: dict[str, Files]) -> None:
        """Mount the volumes and load their files. Raises MountError if a path on the node does not fit."""
        worker = self.worker
        self.drop()
        # A file comes last, because another of the Pod's volumes may create its directory.
        for volume in sorted(worker.pod.spec.volumes or (), key=_creates_file):
            try:
                place = self._place(volume)
            except MountError:
                if is_used(worker.pod, volume):
                    raise
                continue
            if place is not None:
                storage, key = place
                for other in list(storage.users.get(key, {}).values()):
                    other.flush()
                volumes[volume.name] = self.saved[volume.name] = self._stored_files(storage, key)
                self.places[volume.name] = place
                storage.users.setdefault(key, {})[worker.uid] = self
                for _, other in storage.others(key, self):
                    other.plan_flush()
                if f"{key}/".startswith("/var/log/"):
                    self.mounted_logs += (MountedLogs(worker, key),)

    def apply_fs_group(self) -> None:
        """Give the Pod's fsGroup access to the existing files of its disks and local volumes (SetVolumeOwnership)."""
        spec, volumes = self.worker.pod.spec, self.worker.sandbox.volumes
        if not self.places or not spec.securityContext or not (group := spec.securityContext.fsGroup):
            return
        is_lazy = spec.securityContext.fsGroupChangePolicy == "OnRootMismatch"
        for volume in spec.volumes:
            persistent, claim = self._persistent(volume), volume.persistentVolumeClaim
            if persistent and (volume.name in self.disks or persistent.spec.local) and not (claim and claim.readOnly):
                volumes[volume.name] = _with_group(volumes[volume.name], group, is_lazy)
        self.save()

    def drop(self) -> None:
        """Unmount everything."""
        self.flusher.stop()
        for each in self.mounted_logs:
            each.stop()
        self.mounted_logs = ()
        for storage, key in self.places.values():
            users = storage.users.get(key, {})
            users.pop(self.worker.uid, None)
            if not users:
                storage.users.pop(key, None)
        self.places.clear()
        self.saved.clear()
        self.disks.clear()
        self.bound.clear()

    def show_disks(self, container: Container, process: Process) -> None:
        """Let a container's process see the devices and the sizes of the disks that it has mounted."""
        if self.places:
            process.mounts = self.backed(container.spec, process.mounts)

    def backed(self, container: core.Container, points: tuple[Mount, ...]) -> tuple[Mount, ...]:
        """Return a container's mount points, with the properties of the storage behind them."""
        mounts = {mount_path(each): each for each in container.volumeMounts or () if each.name in self.places}
        points = tuple(self._backed(each, mounts[each.path]) if each.path in mounts else each for each in points)
        devices = {name: f"/dev/sd{chr(ord('b') + number % 25)}" for number, name in enumerate(self.disks)}
        names = {path: mount.name for path, mount in mounts.items() if mount.name in devices}
        return on_disks(points, {path: (devices[name], self.disks[name]) for path, name in names.items()})

    def _backed(self, point: Mount, mount: core.VolumeMount) -> Mount:
        key = self.places[mount.name][1]
        if self._is_bare(mount.name):
            point = point._replace(mode=0o755, gid=0)
        elif mount.name in self.disks:  # Only root and the fsGroup may write to a new file system.
            point = point._replace(mode=0o2775 if point.gid else 0o755)
        if not key.startswith(ROOT):
            return point._replace(storage=key)
        mode = 0o1777 if key in OPEN - {"/dev"} else point.mode
        return point._replace(mode=mode, source=key, storage=ROOT, root=key.rstrip("/") + sub_path(mount))

    def _is_bare(self, name: str) -> bool:
        """Return whether a claim has a non-provisioned hostPath, which root owns regardless of `fsGroup`."""
        volume = next(each for each in self.worker.pod.spec.volumes if each.name == name)
        found = self._persistent(volume) if name in self.places else None
        if found is None or found.spec.hostPath is None:
            return False
        return (
            PROVISIONED_BY not in (found.metadata.annotations or {}) and found.spec.hostPath.path.rstrip("/") != "/tmp"
        )

    def plan_flush(self) -> None:
        """Schedule a flush if other Pods mount one of this Pod's volumes."""
        others = self.neighbours()
        if others:
            self.flusher.wake()
        if any(other.flusher.is_late for _, other in others) and self.tell_late_writes():
            for _, other in others:
                other.flusher.wake()

    def neighbours(self) -> list[tuple[str, User]]:
        """Return the other Pods that mount the storage of one of this Pod's volumes, each with that volume's name."""
        return [(name, other) for name, (storage, key) in self.places.items() for _, other in storage.others(key, self)]

    def late_writes(self, container: Container) -> list[str]:
        """Return a notice for each Pod whose writes, or each directory whose logs, reach a container's scripts late."""
        paths = {mount.name: mount.mountPath for mount in container.spec.volumeMounts or ()}
        found = [
            LATE.format(f"the writes of Pod {other.worker.pod.metadata.name} to {paths[name]}")
            for name, other in self.neighbours()
            if name in paths and other.flusher.is_late
        ]
        late = {each.directory for each in self.mounted_logs if each.is_late}
        places = ((name, key) for name, (_, key) in self.places.items() if name in paths)
        return found + [LATE.format(f"new log lines in {paths[name]}") for name, key in places if key in late]

    def tell_late_writes(self) -> bool:
        """Add the new notices of `late_writes` to the log of each script that may read files. Return whether any is."""
        is_new = False
        for container in self._running():
            process = container.process
            if process.script is not None and may_read_files(process.script):
                for notice in self.late_writes(container):
                    if notice not in process.kept:
                        process.kept[notice] = is_new = True
                        process.said.append((self.worker.clock.now, notice))
        return is_new

    def has_reader(self) -> bool:
        """Return whether a script or a probe's command may read files, and so needs the flushes of other Pods."""
        for container in self._running():
            spec, script = container.spec, container.process.script
            probes = (spec.startupProbe, spec.readinessProbe, spec.livenessProbe)
            if (script is not None and may_read_files(script)) or any(probe and probe.exec for probe in probes):
                return True
        return False

    def grow(self) -> None:
        """Expand the mounted file systems to the size of their disks."""
        for volume in self.worker.pod.spec.volumes or ():
            if volume.name in self.disks and (persistent := self._persistent(volume)) is not None:
                self.disks[volume.name] = _room_on(persistent.spec)
        for container in self.worker.containers:
            if container.process is not None:
                self.show_disks(container, container.process)

    def flush(self) -> None:
        """Copy the running containers' writes to their volumes."""
        if self.places:
            for container in self._running():
                take(self.worker, container)
            self.save()

    def save(self) -> None:
        """Save the volumes' changes to their storage, and deliver them to the other Pods that mount it."""
        for name, (storage, key) in self.places.items():
            before, now = self.saved[name], self.worker.sandbox.volumes.get(name) or {}
            if own := _changes(before, now):
                changed = storage.with_others(key, self, own)
                self.saved[name] = now
                self._keep(storage, key, changed)
                for other in list(storage.users[key].values()):
                    other.hear(storage, key, changed, name if other is self else "")
                self._hear_in(name, {path: text for path, text in changed.items() if text != own[path]})
                if key != ROOT:  # Writes to the root reach the node's directories through the node's files.
                    storage.spread(key, changed)

    def of_machine(self) -> Files:
        """Return the files on the node's disk, by full path."""
        return {f"/{path}": text for path, text in self._stored_files(self.worker.kubelet.directories, ROOT).items()}

    def _stored_files(self, storage: Storage, key: str) -> Files:
        """Return a stored volume's files. For a node directory, these include the node's own files."""
        if storage is not self.worker.kubelet.directories:
            return dict(storage.kept.get(key) or {})
        root = key.rstrip("/") + "/"
        kubelet = self.worker.kubelet
        found = kubelet.files.everything()
        secret = self._credentials(root)
        if key in secret and key not in found:
            return {ITSELF: secret[key]}
        own = {MARK: found[key + MARK]} if key + MARK in found else {}
        if key in found or kubelet.host.kinds.get(key) == "file":
            return storage.kept.setdefault(key, {ITSELF: found.get(key, ""), **own})
        if key == ROOT:
            made = {**logs(kubelet), **live_files(kubelet)}
            found = {**{path: str(text) for path, text in made.items() if not path.startswith("/proc/")}, **found}
        files = {path[len(root) :]: text for path, text in found.items() if path.startswith(root) and path != root}
        if key != ROOT:
            files |= own
            storage.kept[key] = dict(files)
            storage.spread(key, {FOLDER: ""})
        if key != ROOT and root.startswith("/var/log/"):
            secret = {path: str(text) for path, text in logs(kubelet).items() if path.startswith(root)}
        # These files are not stored, because certificates are renewed and generated on read.
        shown = {**{path[len(root) :]: text for path, text in secret.items() if path.startswith(root)}, **files}
        hidden = [path for path in shown if SECRET.fullmatch(root + path)]
        return {**{path + MARK: str(Attributes(0o600)) for path in hidden}, **shown}

    def _credentials(self, root: str) -> dict[str, Any]:
        """Return the node's certificates and keys if any may be under `root`, which ends with a slash."""
        kubelet = self.worker.kubelet
        near = root.startswith(KEYS) or any(each.startswith(root) for each in KEYS)
        return kubelet.control_plane.credentials(kubelet) if near and kubelet.control_plane is not None else {}

    def _is_file(self, path: str) -> bool:
        return path in self.worker.kubelet.files or path in self._credentials(path + "/")

    def _has_files(self, directory: str) -> bool:
        return any(path.startswith(directory + "/") for path in self.worker.kubelet.files.everything())

    def _keep(self, storage: Storage, key: str, changed: dict[str, str | None]) -> None:
        files = self.worker.kubelet.files
        if key != ROOT:
            storage.kept[key] = updated(storage.kept.get(key) or {}, changed)
            return
        for path, text in changed.items():
            if text is None:
                files.pop("/" + path, None)
            else:
                files["/" + path] = text

    def hear(self, storage: Storage, key: str, changed: dict[str, str | None], through: str = "") -> None:
        """Apply file changes (None for removal) made by another Pod, or `through` one of this Pod's volumes."""
        for name, place in self.places.items():
            if place[0] is storage and place[1] == key and name != through:
                self._hear_in(name, changed)

    def _hear_in(self, name: str, changed: dict[str, str | None]) -> None:
        worker = self.worker
        self.saved[name] = updated(self.saved[name], changed)
        worker.sandbox.volumes[name] = updated(worker.sandbox.volumes[name], changed)
        for container in worker.containers:
            for inside, text in changed.items():
                for path in inside_of(container.spec, name, inside):
                    if container.process is not None:
                        container.process.kept[SHARED_WRITE] = worker.clock.now
                    deliver(worker, container, path, text)

    def _place(self, volume: core.Volume) -> tuple[Storage, str] | None:
        """Return the storage and key of a volume, or None if the volume is deleted with the Pod."""
        kubelet = self.worker.kubelet
        if volume.hostPath is not None:
            return kubelet.directories, kubelet.host.mount(volume, self._is_file, self._has_files)
        if volume.nfs is not None:
            return kubelet.storage, f"nfs:{volume.nfs.server}:{volume.nfs.path}"
        persistent = self._persistent(volume)
        if persistent is None:
            return None
        spec = persistent.spec
        if room := _room_on(spec):
            self.disks[volume.name] = room
        # As in minikube, a provisioned directory without node affinity is accessible from all nodes.
        is_everywhere = PROVISIONED_BY in (persistent.metadata.annotations or {}) and not spec.nodeAffinity
        if spec.hostPath is not None and not is_everywhere:
            path = core.Volume(name=volume.name, hostPath=spec.hostPath)
            return kubelet.directories, kubelet.host.mount(path, self._is_file, self._has_files)
        if spec.local is not None:
            return kubelet.directories, self._local_path(persistent.metadata.name, spec.local.path)
        if spec.csi is not None:
            key = f"csi:{spec.csi.driver}^{spec.csi.volumeHandle}"
        else:
            key = f"nfs:{spec.nfs.server}:{spec.nfs.path}" if spec.nfs is not None else f"pv:{persistent.metadata.uid}"
        if room and _is_ext(spec):
            kubelet.storage.kept.setdefault(key, {"lost+found/": ""})  # The first mount formats the disk.
        return kubelet.storage, key

    def _local_path(self, volume: str, given: str) -> str:
        """Return the path of a local PersistentVolume. Raises MountError if the node does not have it."""
        path = HostPaths.clean(given)
        # The lab does not model a node's block devices, so it assumes that the volume's device exists.
        if not (path in self.worker.kubelet.host.kinds or self._has_files(path) or path.startswith("/dev/")):
            reason = f'path "{given}" does not exist'
            raise MountError(f'MountVolume.NewMounter initialization failed for volume "{volume}" : {reason}')
        self.bound[volume] = path
        return path

    def _persistent(self, volume: core.Volume) -> core.PersistentVolume | None:
        pod, client = self.worker.pod, self.worker.kubelet.client
        name = f"{pod.metadata.name}-{volume.name}" if volume.ephemeral is not None else ""
        if volume.persistentVolumeClaim is not None:
            name = volume.persistentVolumeClaim.claimName
        if not name:
            return None
        try:
            claim = client.get("persistentvolumeclaims", name, pod.metadata.namespace)
            return client.get("persistentvolumes", claim.spec.volumeName) if claim.spec.volumeName else None
        except ApiError:
            return None


def _creates_file(volume: core.Volume) -> bool:
    return volume.hostPath is not None and volume.hostPath.type == "FileOrCreate"


def _with_group(files: Files, group: int, is_lazy: bool) -> Files:
    """Return a volume's files, writable for a group. With `is_lazy`, a root that the group owns prevents any change."""
    recorded = {name[:-1]: Attributes.parse(text) for name, text in files.items() if name.endswith(MARK)}
    if is_lazy:
        root = recorded.setdefault(ITSELF, Attributes(0o755))
        if root.gid == group and root.mode & 0o2770 == 0o2770:
            return files
    folders = {ITSELF, *(name.rpartition("/")[0] for name in files)}
    return files | {
        name + MARK: str(each._replace(gid=group, mode=each.mode | (0o2770 if name in folders else 0o660)))
        for name, each in recorded.items()
    }


def _room_on(spec: core.PersistentVolumeSpec) -> int:
    """Return a disk's usable bytes, or 0 for directories and shares, which have no size of their own."""
    built_in = spec.gcePersistentDisk or spec.awsElasticBlockStore or spec.azureDisk or spec.cinder
    if not (built_in or (spec.csi is not None and DISKS.search(spec.csi.driver))):
        return 0
    size = quantity.value((spec.capacity or {}).get("storage", "0"))
    return size - size // OVERHEAD


def _is_ext(spec: core.PersistentVolumeSpec) -> bool:
    """Return whether a disk has an ext2, ext3 or ext4 file system. The default is ext4."""
    source = spec.csi or spec.gcePersistentDisk or spec.awsElasticBlockStore or spec.azureDisk or spec.cinder
    return spec.volumeMode != "Block" and (source.fsType or "ext4").startswith("ext")


def take(worker: Worker, container: Container) -> None:
    """Copy a container's writes to the Pod's volumes."""
    files = container.process.files_at(worker.clock.now)
    if files != mounted(container.spec, worker.sandbox.volumes):
        written_back(container.spec, worker.sandbox.volumes, files, container.process.mounts)


def _files_now(process: Process) -> Files:
    """Return a process's files. A script that waits for a response must not be run again, so its shell is read."""
    if process.running is None:
        return process.files_at(process.clock.now)
    return {path: whole(text) for path, text in process.running.files.plain().items()}


def _changes(before: Files, now: Files) -> dict[str, str | None]:
    return {path: now.get(path) for path in {**before, **now} if before.get(path) != now.get(path)}
