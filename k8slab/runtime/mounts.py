"""Volume mounts of a container, and write permissions on them."""

from __future__ import annotations

from typing import NamedTuple

SHARED = "/dev/shm/"
"""Where a container's shared memory is, 64 MiB unless a volume stands there."""


class Mount(NamedTuple):
    """Something that is mounted into a container.

    Attributes:
        path: where, without a slash at the end; one file where `whole` is false.
        kind: the type of its file system, as `mount` prints it.
        device: what is mounted, as `mount` prints it.
        read_only: nobody may write there.
        gid: the group of what is in it (fsGroup).
        mode: who may do what in its directory.
        size: bytes that it holds, 0 where it shares the node's disk.
        whole: a directory, not a file of a volume (subPath).
        written: when the kubelet wrote its files, each time anew, in microseconds since 1970; none where it did not.
        source: the directory of the machine that it is; "" for others.
    """

    path: str
    kind: str = "ext4"
    device: str = "/dev/sda1"
    read_only: bool = False
    gid: int = 0
    mode: int = 0o777
    size: int = 0
    whole: bool = True
    written: tuple[int, ...] = ()
    source: str = ""

    def holds(self, path: str) -> bool:
        """Whether a path is in it."""
        return path == self.path or path.startswith(self.path + "/")


def mount_of(mounts: tuple[Mount, ...], path: str) -> Mount | None:
    """The mount in which a path is: the innermost."""
    found = [mount for mount in mounts if mount.holds(path)]
    return max(found, key=_depth) if found else None


def twin(path: str) -> str:
    """The other name of a path where /var/run is a link to /run, as in images; "" where it has none.

    >>> twin("/run/nginx.pid"), twin("/var/run"), twin("/runner")
    ('/var/run/nginx.pid', '/run', '')
    """
    if (path + "/").startswith("/run/"):
        return f"/var{path}"
    return path.removeprefix("/var") if (path + "/").startswith("/var/run/") else ""


def room(mounts: tuple[Mount, ...], path: str) -> bool:
    """Whether a path is in a volume that takes writes."""
    found = mount_of(mounts, path) or mount_of(mounts, twin(path) or path)
    return found is not None and not found.read_only


def on_disks(mounts: tuple[Mount, ...], disks: dict[str, tuple[str, int]]) -> tuple[Mount, ...]:
    """The mounts where some are disks of their own: device and bytes, by path."""
    return tuple(_on_disk(mount, *disks[mount.path]) if mount.path in disks else mount for mount in mounts)


def _on_disk(mount: Mount, device: str, size: int) -> Mount:
    """fsGroup opens a disk to that group, not to everybody."""
    return mount._replace(device=device, size=size, mode=0o2775 if mount.gid else mount.mode)


def written_anew(mounts: tuple[Mount, ...], path: str, wall: int) -> tuple[Mount, ...]:
    """The mounts after the kubelet has written the files of the one at a path again, at a time as in `written`."""
    return tuple(
        each._replace(written=(*each.written, wall)) if each.path == path and each.written else each for each in mounts
    )


def _depth(mount: Mount) -> int:
    return len(mount.path)
