"""Volume mounts of a container, and write permissions on them."""

from __future__ import annotations

from typing import NamedTuple

MARK = "\0"
"""The suffix of the entry that holds a path's attributes."""
SHARED = "/dev/shm/"
"""The path of a container's shared memory, which has 64 MiB unless a volume is mounted there."""


class Mount(NamedTuple):
    """A mount in a container.

    Attributes:
        path: the mount path, without a trailing slash; a single file if `whole` is false.
        kind: the type of its file system, as `mount` prints it.
        device: the mounted device, as `mount` prints it.
        read_only: true if the mount is read-only.
        gid: the group that owns its files (fsGroup).
        mode: the permission bits of its directory.
        size: its capacity in bytes, or 0 if it shares the node's disk.
        whole: true for a directory, false for a single file of a volume (subPath).
        written: the times at which the kubelet wrote its files, in Unix microseconds; empty if it never did.
        source: the host directory behind it, or "" for other mounts.
        storage: the name of what is mounted, which is equal for mounts that can show the same files; "" if none can.
        root: the mounted path within that storage, with a leading slash; "" for all of it.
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
    storage: str = ""
    root: str = ""

    @property
    def root_mode(self) -> int:
        """The initial mode of its directory. The kernel sets the sticky bit on a tmpfs root."""
        return self.mode | (0o1000 if self.kind == "tmpfs" else 0)

    def holds(self, path: str) -> bool:
        """Return whether a path is inside the mount."""
        return path == self.path or path.startswith(self.path + "/")


def mount_of(mounts: tuple[Mount, ...], path: str) -> Mount | None:
    """Return the innermost mount that contains a path, or None."""
    found = [mount for mount in mounts if mount.holds(path)]
    return max(found, key=_depth) if found else None


def is_within(path: str, root: str) -> bool:
    """Return whether an entry of a file system belongs to `root` itself, or to anything below it."""
    return path.startswith(root) and path[len(root) : len(root) + 1] in ("", "/", MARK)


def aliases(mounts: tuple[Mount, ...], path: str) -> list[str]:
    """Return the other paths at which a container sees an entry, because it mounts the same storage again."""
    own = mount_of(mounts, path.removesuffix(MARK))
    if own is None or not own.storage:
        return []
    place, found = own.root + path[len(own.path) :], []
    for other in mounts:
        if other is not own and other.storage == own.storage and is_within(place, other.root):
            alias = other.path + place[len(other.root) :]
            if mount_of(mounts, alias.removesuffix(MARK)) is other:
                found.append(alias)
    return found


def uncovered(files: dict[str, str], mounts: tuple[Mount, ...]) -> dict[str, str]:
    """Return the files that no mounted directory hides."""
    roots = tuple([mount.path + "/" for mount in mounts])
    return {path: text for path, text in files.items() if not path.startswith(roots)}


def twin(path: str) -> str:
    """Return a path's alias through the /var/run link to /run, or an empty string if it has none.

    >>> twin("/run/nginx.pid"), twin("/var/run"), twin("/runner")
    ('/var/run/nginx.pid', '/run', '')
    """
    if (path + "/").startswith("/run/"):
        return f"/var{path}"
    return path.removeprefix("/var") if (path + "/").startswith("/var/run/") else ""


def room(mounts: tuple[Mount, ...], path: str) -> bool:
    """Return whether a path is in a writable volume."""
    found = mount_of(mounts, path) or mount_of(mounts, twin(path) or path)
    return found is not None and not found.read_only


def on_disks(mounts: tuple[Mount, ...], disks: dict[str, tuple[str, int]]) -> tuple[Mount, ...]:
    """Return the mounts, with device and size set for each mount path that is listed in `disks`."""
    return tuple(_on_disk(mount, *disks[mount.path]) if mount.path in disks else mount for mount in mounts)


def _on_disk(mount: Mount, device: str, size: int) -> Mount:
    """Return a mount as a separate disk. With fsGroup, only that group may write to it."""
    return mount._replace(device=device, size=size, mode=0o2775 if mount.gid else mount.mode)


def written_anew(mounts: tuple[Mount, ...], path: str, wall: int) -> tuple[Mount, ...]:
    """Return the mounts with a new kubelet write time added to the mount at `path`.

    `wall` is the time in Unix microseconds.
    """
    return tuple(
        each._replace(written=(*each.written, wall)) if each.path == path and each.written else each for each in mounts
    )


def _depth(mount: Mount) -> int:
    return len(mount.path)
