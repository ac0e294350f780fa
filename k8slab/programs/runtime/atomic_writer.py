"""Symbolic links in ConfigMap, Secret and projected volumes. Follows `pkg/volume/util/atomic_writer.go`.

The files are in a timestamped directory. `..data` links to it, and each key links to `..data/key`, so all files change
atomically. The simulation stores the files in the volume itself and shows the links only to commands that inspect them.
"""

from __future__ import annotations

import posixpath
import re
from zlib import crc32

from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.mounts import Mount

DATA = "..data"
_MADE = re.compile(r"\.\.(data|\d{4}(_\d\d){5}\.\d+)(?=/|$)")


def _volume(mounts: tuple[Mount, ...], path: str) -> Mount | None:
    return next((mount for mount in mounts if mount.path == path and mount.written), None)


def directory(mounts: tuple[Mount, ...], path: str, wall: int) -> str:
    """Return the name of a volume's timestamped data directory at time `wall`, or "" if it has none."""
    mount = _volume(mounts, path)
    if mount is None:
        return ""
    at = max((each for each in mount.written if each <= wall), default=mount.written[0])
    return strftime("..%Y_%m_%d_%H_%M_%S.", at) + str(crc32(f"{path} {at}".encode()))


def target(mounts: tuple[Mount, ...], path: str, wall: int) -> str:
    """Return the target of the link at a path, or "" if the path is not a link."""
    folder, name = posixpath.split(path)
    made = directory(mounts, folder, wall)
    if not made or name == made or not name:
        return ""
    return made if name == DATA else f"{DATA}/{name}"


def behind(mounts: tuple[Mount, ...], path: str) -> str:
    """Resolve a path under a volume's `..data` or timestamped directory to the stored file's path."""
    for mount in mounts:
        if mount.written and path.startswith(mount.path + "/..") and (made := _MADE.match(path, len(mount.path) + 1)):
            return mount.path + path[made.end() :]
    return path
