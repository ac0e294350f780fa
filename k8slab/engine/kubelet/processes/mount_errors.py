"""The volume mounts that runc refuses when it creates a container, and its error messages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.engine.kubelet.pod.container import RUNC, StartError
from k8slab.engine.kubelet.volumes.paths import innermost, mount_path, name_in_volume
from k8slab.engine.kubelet.volumes.setup import mount_points
from k8slab.programs.runtime.mounts import is_within

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker
    from k8slab.kube.api import core_v1 as core

REPLACEABLE = frozenset(
    "cpuinfo diskstats meminfo stat swaps uptime loadavg slabinfo net/dev sys/kernel/ns_last_pid "
    "sys/crypto/fips_enabled".split()
)
"""The files in /proc over which runc lets a container mount another file."""


def check_mount_points(worker: Worker, spec: core.Container, links_run: bool) -> None:
    """Raise StartError if runc cannot create a mount point. `links_run` says whether /var/run is a link to /run."""
    for mount in spec.volumeMounts or ():
        if not mount_path(mount):
            raise _mount_error(worker.pod, mount, "mountpoint is on the top of rootfs")
        target = mount_path(mount)
        if is_within(target, "/proc"):
            _check_proc_mount(worker.pod, mount, target)
        if links_run and target.startswith("/var/run/") and innermost(spec, target.rpartition("/")[0]) is None:
            target = target.removeprefix("/var")
        if (outer := innermost(spec, target.rpartition("/")[0])) is not None:
            _check_nested_mount(worker, spec, mount, outer, target)


def _check_proc_mount(pod: core.Pod, mount: core.VolumeMount, target: str) -> None:
    """Raise StartError for a mount at or inside /proc that runc does not allow (checkProcMount)."""
    volumes = (pod.spec.volumes if pod.spec else None) or ()
    source = next((each.hostPath.path or "" for each in volumes if each.name == mount.name and each.hostPath), "")
    if target == "/proc" and not is_within(source, "/proc"):
        raise _mount_error(pod, mount, '"/proc" cannot be mounted because it is not of type proc')
    if target != "/proc" and target.removeprefix("/proc/") not in REPLACEABLE:
        raise _mount_error(pod, mount, f'"{target}" cannot be mounted because it is inside /proc')


def _check_nested_mount(
    worker: Worker, spec: core.Container, mount: core.VolumeMount, outer: core.VolumeMount, target: str
) -> None:
    """Raise StartError if the volume of `outer` cannot have the mount point `target` for another mount."""
    volumes = worker.sandbox.mounts.current()
    points = {each.path: each for each in mount_points(worker.pod, spec, volumes)}
    around = points.get(mount_path(outer))
    declared = (worker.pod.spec.volumes if worker.pod.spec else None) or ()
    is_empty_dir = any(each.name == outer.name and each.emptyDir for each in declared)
    # Other volumes may have files that the lab does not know, so it assumes that they have the mount point.
    if around is None or not around.read_only or not (around.written or is_empty_dir):
        return
    if around.written and target == mount_path(mount):
        # The kubelet creates the mount points in a ConfigMap's or Secret's volume, but always as directories.
        if not points[target].whole:
            raise not_a_directory(worker.pod, mount)
        return
    name = name_in_volume(outer, target) or ""
    if not any(is_within(each, name) for each in volumes.get(outer.name or "", {})):
        first = target.removeprefix(around.path).split("/")[1]
        reason = f"mkdirat {around.path}/{first}: read-only file system"
        raise _mount_error(worker.pod, mount, f"create mountpoint for {mount_path(mount)} mount: {reason}")


def not_a_directory(pod: core.Pod, mount: core.VolumeMount) -> StartError:
    """Return the error for a directory that is mounted onto a file, or a file onto a directory."""
    return _mount_error(
        pod,
        mount,
        f"mount src={_source(pod, mount)}, dst={mount_path(mount)}, flags=0x5000: not a directory: Are you trying to "
        "mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected "
        "type",
    )


def _mount_error(pod: core.Pod, mount: core.VolumeMount, reason: str) -> StartError:
    return StartError(
        f'{RUNC}error mounting "{_source(pod, mount)}" to rootfs at "{mount_path(mount) or "/"}": {reason}'
    )


def _source(pod: core.Pod, mount: core.VolumeMount) -> str:
    return f"/var/lib/kubelet/pods/{pod.metadata.uid}/volume{'-subpath' * bool(mount.subPath)}s/{mount.name}"
