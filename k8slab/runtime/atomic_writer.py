"""The links in volumes whose files the kubelet writes (`pkg/volume/util/atomic_writer.go`).

The files are in a directory named after the time, `..data` is a link to it, and each key one to `..data/key`: so all
change at once. Here the files are in the volume itself; only who looks closely gets to see the links.
"""

from __future__ import annotations

import posixpath
import re
from zlib import crc32

from k8slab.runtime.date_format import strftime
from k8slab.runtime.mounts import Mount

DATA = "..data"
_MADE = re.compile(r"\.\.(data|\d{4}(_\d\d){5}\.\d+)(?=/|$)")


def _volume(mounts: tuple[Mount, ...], path: str) -> Mount | None:
    return next((mount for mount in mounts if mount.path == path and mount.written), None)


def directory(mounts: tuple[Mount, ...], path: str, wall: int) -> str:
    """The name of the directory with the files of the volume at a path, as of a time; "" where there is none."""
    mount = _volume(mounts, path)
    if mount is None:
        return ""
    at = max((each for each in mount.written if each <= wall), default=mount.written[0])
    return strftime("..%Y_%m_%d_%H_%M_%S.", at) + str(crc32(f"{path} {at}".encode()))


def target(mounts: tuple[Mount, ...], path: str, wall: int) -> str:
    """Where the link at a path leads; "" for what is none."""
    folder, name = posixpath.split(path)
    made = directory(mounts, folder, wall)
    if not made or name == made or not name:
        return ""
    return made if name == DATA else f"{DATA}/{name}"


def behind(mounts: tuple[Mount, ...], path: str) -> str:
    """Where the files are that are found at a path through these directories."""
    for mount in mounts:
        if mount.written and path.startswith(mount.path + "/..") and (made := _MADE.match(path, len(mount.path) + 1)):
            return mount.path + path[made.end() :]
    return path
