"""Backing stores of volumes whose data outlives Pods."""

from __future__ import annotations

from typing import Protocol

from k8slab.kubelet.volumes.setup import ITSELF, Files
from k8slab.runtime.filesystem import MARK

ROOT = "/"
FOLDER = "/"
"""Among the paths of a place: the directory itself, for those around it."""


class User(Protocol):
    """What one Pod has mounted: where the files of its volumes are, and how they were when that last heard of them."""

    places: dict[str, tuple[Storage, str]]
    saved: dict[str, Files]

    def seen(self, storage: Storage, key: str, files: Files) -> Files:
        """The files of a place with what its running containers have written so far."""

    def unsaved(self, storage: Storage, key: str) -> dict[str, str | None]:
        """Return what its scripts have written to a place since the last flush."""

    def plan_flush(self) -> None:
        """Set a timer for the next write of its scripts."""

    def flush(self) -> None:
        """Bring what they have written to where it is kept."""

    def hear(self, storage: Storage, key: str, changed: dict[str, str | None], through: str = "") -> None:
        """Files of a place were written, or removed (None)."""


class Storage:
    """Disks and shares that are reached over the network, or the directories of one machine.

    Attributes:
        kept: the files of each, by what names it.
        users: the Pods that have it mounted, by their UIDs.
    """

    __slots__ = ("kept", "users")

    def __init__(self) -> None:
        self.kept: dict[str, Files] = {}
        self.users: dict[str, dict[str, User]] = {}

    def present(self, key: str) -> Files:
        """The files of a place as they are now, with what running Pods have written."""
        files = self.kept.get(key) or {}
        for mounts in self.users.get(key, {}).values():
            files = mounts.seen(self, key, files)
        return files

    def others(self, key: str, user: User) -> list[tuple[str, User]]:
        """List the other Pods that mount a place or a directory that overlaps it, each with the place it mounts."""
        places = (key, *self.around(key))
        return [(each, other) for each in places for other in self.users.get(each, {}).values() if other is not user]

    def unsaved(self, key: str, reader: User) -> dict[str, str | None]:
        """Return what the scripts of other Pods have written to a place since their last flush. Changes nothing."""
        return {
            inside: text
            for theirs, writer in self.others(key, reader)
            for path, text in writer.unsaved(self, theirs).items()
            if (inside := path if theirs == key else _moved(path, theirs, key)) is not None
        }

    def write(self, key: str, path: str, text: str | None) -> None:
        """Somebody on the machine writes a file of a place, or removes it (None); the Pods that use it see that."""
        self.kept[key] = updated(self.kept.get(key) or {}, {path: text})
        for mounts in list(self.users.get(key, {}).values()):
            mounts.hear(self, key, {path: text})
        self.spread(key, {path: text})

    def around(self, key: str) -> list[str]:
        """The other directories of a machine that lie in one, or in which it lies."""
        known = {**self.kept, **self.users} if key.startswith(ROOT) else {}
        own = _folder(key)
        return [each for each in known if each != key and (own.startswith(_folder(each)) or each.startswith(own))]

    def spread(self, key: str, changed: dict[str, str | None]) -> None:
        """What has changed in a directory has changed in those around and in it, too."""
        for other in self.around(key):
            theirs = {
                inside: text for path, text in changed.items() if (inside := _moved(path, key, other)) is not None
            }
            if other != ROOT:
                self.kept[other] = updated(self.kept.get(other) or {}, theirs)
            self.tell(other, theirs)

    def tell(self, key: str, changed: dict[str, str | None]) -> None:
        """Let the Pods that use a place see what has changed there, unless they have done it themselves."""
        for mounts in list(self.users.get(key, {}).values()):
            own = next(mounts.saved[name] for name, place in mounts.places.items() if place == (self, key))
            if news := {path: text for path, text in changed.items() if own.get(path) != text}:
                mounts.hear(self, key, news)


def _folder(path: str) -> str:
    return path.rstrip("/") + "/"


def _moved(path: str, key: str, other: str) -> str | None:
    """What a path in one place of a machine is called in another; None where it is not in that.

    >>> _moved("a", "/mnt/data", "/"), _moved("data/a", "/mnt", "/mnt/data"), _moved("b", "/mnt", "/mnt/data")
    ('mnt/data/a', 'a', None)
    """
    full = key + path if path in (ITSELF, FOLDER, MARK) else _folder(key) + path
    if full in (other, other + MARK):
        return full[len(other) :]
    return full.removeprefix(_folder(other)) or None if full.startswith(_folder(other)) else None


def updated(files: Files, changed: dict[str, str | None]) -> Files:
    """Files after some were written, or removed (None)."""
    found = {**files, **changed}
    return {path: text for path, text in found.items() if text is not None}
