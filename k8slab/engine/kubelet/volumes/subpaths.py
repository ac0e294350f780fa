"""Checks of subPaths, and the directories that mounts need in a volume (makeMounts, pkg/volume/util/subpath)."""

from __future__ import annotations

from k8slab.engine.kubelet.interfaces import Worker
from k8slab.engine.kubelet.pod.environment import ConfigError
from k8slab.engine.kubelet.volumes.paths import innermost, mount_path, name_in_volume, sub_path
from k8slab.engine.kubelet.volumes.setup import Files, inside_of, mount_points
from k8slab.engine.kubelet.volumes.writes import deliver
from k8slab.kube.api import core_v1 as core
from k8slab.programs.runtime.data_directories import store_of
from k8slab.programs.runtime.filesystem import MARK, Attributes, FileSystem
from k8slab.programs.runtime.mounts import Mount, is_within
from k8slab.programs.runtime.packages import commands_of

VOLUME = "/var/lib/kubelet/volume"
"""A volume's place while its links are resolved. A link that leads elsewhere leaves the volume."""


def prepare(worker: Worker, container: core.Container, packages: tuple[str, ...]) -> None:
    """Create a container's missing subPaths and nested mount points. Raises ConfigError for an unusable subPath."""
    mounts, storage = container.volumeMounts or (), worker.sandbox.mounts
    outer = [innermost(container, mount_path(mount).rpartition("/")[0]) for mount in mounts]
    if not any(outer) and not any(mount.subPath for mount in mounts):
        return
    volumes = storage.current()
    points = storage.backed(container, mount_points(worker.pod, container, volumes))
    # The kubelet rewrites ConfigMap and Secret volumes whole, so nothing is created in them.
    writable = {mount.name for mount, point in zip(mounts, points, strict=True) if point.storage}
    for mount, point, around in zip(mounts, points, outer, strict=True):
        if mount.subPath:
            entries = _sub_path_entries(container, mount, point, volumes.get(mount.name or "", {}))
            if store_of(point.path, commands_of(packages)):  # A database takes ownership of its data directory.
                entries.pop(sub_path(mount)[1:] + MARK, None)
            if mount.name in writable:
                _add(worker, mount.name or "", entries)
        if around is not None and around.name in writable and not around.readOnly:
            name = name_in_volume(around, point.path) or ""
            if not _exists(volumes.get(around.name or "", {}), name):
                _add(worker, around.name or "", {f"{name}/" if point.whole else name: ""})
    storage.save()


def without_links(container: core.Container, volumes: dict[str, Files]) -> core.Container:
    """Return the container with each subPath that passes a symbolic link replaced by the link's target."""
    mounts = []
    for mount in container.volumeMounts or ():
        target = _target(mount, volumes.get(mount.name or "", {})) if mount.subPath else None
        mounts.append(mount if target in (None, sub_path(mount)[1:]) else mount.replace(subPath=target))
    return container.replace(volumeMounts=tuple(mounts))


def _target(mount: core.VolumeMount, files: Files) -> str | None:
    """Return the name in the volume that a subPath leads to, or None if it leaves the volume."""
    path = FileSystem({f"{VOLUME}/{name}": text for name, text in files.items()}).real(VOLUME + sub_path(mount))
    return path[len(VOLUME) + 1 :] if is_within(path, VOLUME) else None


def _sub_path_entries(container: core.Container, mount: core.VolumeMount, point: Mount, files: Files) -> Files:
    """Return the entries that a subPath needs. New directories get the mode of the volume's root."""
    given, where = mount.subPath or "", f'for volumeMount "{mount.name}" of container "{container.name}"'
    if given.startswith("/"):
        raise ConfigError(f"error SubPath `{given}` must not be an absolute path")
    if ".." in given.split("/"):
        raise ConfigError(f"unable to provision SubPath `{given}`: must not contain '..'")
    target = _target(mount, files)
    if target is None or any(target.startswith(name + "/") for name in files):
        raise ConfigError(f"failed to prepare subPath {where}")
    if target in files:  # A running container's file may not have reached the volume yet.
        return {target: files[target]}
    root = Attributes.parse(files[MARK]) if MARK in files else Attributes(point.root_mode, 0, point.gid)
    entries = {target + "/": ""} if target else {}
    while target and not _exists(files, target):
        entries |= {
            target + "/": "",
            target + MARK: str(Attributes(root.mode, 0, root.gid if root.mode & 0o2000 else 0)),
        }
        target = target.rpartition("/")[0]
    return entries


def _exists(files: Files, name: str) -> bool:
    return any(is_within(each, name) for each in files)


def _add(worker: Worker, volume: str, entries: Files) -> None:
    """Add the entries that a volume lacks, and show them to the running containers."""
    before = worker.sandbox.volumes.get(volume, {})
    new = {name: text for name, text in entries.items() if name not in before}
    worker.sandbox.volumes[volume] = before | new
    for container in worker.containers:
        for name, text in new.items():
            for path in inside_of(container.spec, volume, name):
                deliver(worker, container, path, text)
