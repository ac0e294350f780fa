"""Translation between a container's paths and the names of entries in its volumes.

A name is relative to the volume's root. A mount hides what an enclosing mount has at its path.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable
from functools import lru_cache

from k8slab.kube.api import core_v1 as core
from k8slab.programs.runtime.mounts import MARK, is_within

ITSELF = ""
"""The name of the only file in a volume that is a single file (a hostPath of a file)."""


def mount_path(mount: core.VolumeMount) -> str:
    """Return a mount's path in the container, with a leading and without a trailing slash."""
    return _clean(mount.mountPath or "")


def sub_path(mount: core.VolumeMount) -> str:
    """Return a mount's subPath with a leading slash, or "" if the whole volume is mounted."""
    return _clean(mount.subPath) if mount.subPath else ""


@lru_cache(maxsize=1024)
def _clean(path: str) -> str:
    return posixpath.normpath("/" + path.lstrip("/")).rstrip("/")


def innermost(container: core.Container, path: str) -> core.VolumeMount | None:
    """Return the mount through which a container sees a path, or None."""
    found = None
    for mount in container.volumeMounts or ():
        if is_within(path, mount_path(mount)) and (found is None or mount_path(mount) > mount_path(found)):
            found = mount
    return found


def name_in_volume(mount: core.VolumeMount, path: str) -> str | None:
    """Return the volume's name for a path in a mount, or None for the entry of the mounted directory itself."""
    rest = path[len(mount_path(mount)) :]
    return None if rest == "/" else (sub_path(mount) + rest).removeprefix("/")


def visible(container: core.Container, mount: core.VolumeMount, names: Iterable[str]) -> dict[str, str]:
    """Return the container's path for each of a volume's entries that one mount shows, by name."""
    root, part, found = mount_path(mount), sub_path(mount), {}
    inner = [path for path in map(mount_path, container.volumeMounts or ()) if path.startswith(root + "/")]
    for name in names:
        place = name if name in (ITSELF, MARK) else f"/{name}"
        if part and (place == part + "/" or not is_within(place, part)):
            continue
        path = root + place[len(part) :]
        if not inner or not any(is_within(path, each) for each in inner):
            found[name] = path
    return found
