"""Backing stores of volumes whose data outlives Pods."""

from __future__ import annotations

from typing import Any, NamedTuple, Protocol

from k8slab.base.lazy import lazy_imports
from k8slab.engine.kubelet.volumes.setup import ITSELF, Files
from k8slab.programs.runtime.filesystem import MARK

with lazy_imports(globals()):
    from k8slab.engine.kubelet.volumes.concurrent_writes import Edit, merged

ROOT = "/"
FOLDER = "/"
"""The path key that represents a location's directory itself, as seen from an enclosing directory."""


class User(Protocol):
    """One Pod's mounts: the location of each volume, and its files as last synchronized."""

    worker: Any
    places: dict[str, tuple[Storage, str]]
    saved: dict[str, Files]
    flusher: Any

    def changed(self, storage: Storage, key: str) -> dict[str, str | None]:
        """Return the files of a location that this Pod's running containers have changed since the last flush."""

    def edits(self, storage: Storage, key: str, path: str, text: str | None) -> tuple[str | None, list[Edit]]:
        """Return a file's content at the last flush, and the writes with which this Pod has changed it to `text`."""

    def unsaved(self, storage: Storage, key: str) -> dict[str, str | None]:
        """Return the writes of this Pod's scripts to a location since the last flush."""

    def tell_late_writes(self) -> bool:
        """Say in the log of each script that may read files which writes it sees late."""

    def has_reader(self) -> bool:
        """Return whether a script or a probe's command may read files."""

    def plan_flush(self) -> None:
        """Set a timer for the next write of this Pod's scripts."""

    def flush(self) -> None:
        """Copy the containers' writes to the backing store."""

    def hear(self, storage: Storage, key: str, changed: dict[str, str | None], through: str = "") -> None:
        """Apply changes to a location's files; None means that a file was removed."""


class Change(NamedTuple):
    """A file that one Pod has changed since the last flush, with its location and path as that Pod mounts it."""

    writer: User
    key: str
    path: str
    text: str | None


class Storage:
    """Backing store of network disks and shares, or of one node's directories.

    Attributes:
        kept: the files of each location, by its key.
        users: for each location, the Pods that mount it, by UID.
    """

    __slots__ = ("kept", "users")

    def __init__(self) -> None:
        self.kept: dict[str, Files] = {}
        self.users: dict[str, dict[str, User]] = {}

    def present(self, key: str) -> Files:
        """Return a location's current files, including the writes of running Pods."""
        changes: dict[str, list[Change]] = {}
        for user in self.users.get(key, {}).values():
            for path, text in user.changed(self, key).items():
                changes.setdefault(path, []).append(Change(user, key, path, text))
        return updated(self.kept.get(key) or {}, {path: self.result(each) for path, each in changes.items()})

    def others(self, key: str, user: User | None) -> list[tuple[str, User]]:
        """Return the other Pods that mount a location or an overlapping directory, each with its location."""
        places = (key, *self.around(key))
        return [(each, other) for each in places for other in self.users.get(each, {}).values() if other is not user]

    def unsaved(self, key: str, reader: User) -> dict[str, str | None]:
        """Return the files of a location that other Pods have changed since the last flush, without flushing them."""
        changes = self._changes_of_others(key, reader)
        for path, text in reader.changed(self, key).items() if changes else ():
            if path in changes:
                changes[path].append(Change(reader, key, path, text))
        return {path: self.result(each) for path, each in changes.items()}

    def with_others(self, key: str, writer: User, changed: dict[str, str | None]) -> dict[str, str | None]:
        """Return the files that a Pod has changed, with what other Pods have written to them since the last flush."""
        theirs = self._changes_of_others(key, writer)
        return {
            path: self.result([*theirs.get(path, ()), Change(writer, key, path, text)])
            for path, text in changed.items()
        }

    def _changes_of_others(self, key: str, user: User) -> dict[str, list[Change]]:
        changes: dict[str, list[Change]] = {}
        for theirs, writer in self.others(key, user):
            for path, text in writer.unsaved(self, theirs).items():
                if (inside := path if theirs == key else _moved(path, theirs, key)) is not None:
                    changes.setdefault(inside, []).append(Change(writer, theirs, path, text))
        return changes

    def result(self, changes: list[Change]) -> str | None:
        """Return a file's content after the changes of one or more Pods."""
        if len(changes) == 1:
            return changes[0].text
        # Every Pod must get the same result for writes of the same instant.
        ordered = sorted(changes, key=lambda change: (change.writer.worker.pod.metadata.name, change.writer.worker.uid))
        found = [change.writer.edits(self, change.key, change.path, change.text) for change in ordered]
        return merged(found[0][0], (edit for _, edits in found for edit in edits))

    def write(self, key: str, path: str, text: str | None) -> None:
        """Write or remove (None) a file from the node, and notify the Pods that mount it."""
        self.kept[key] = updated(self.kept.get(key) or {}, {path: text})
        for mounts in list(self.users.get(key, {}).values()):
            mounts.hear(self, key, {path: text})
        self.spread(key, {path: text})

    def around(self, key: str) -> list[str]:
        """Return the node's other known directories that are inside this one or contain it."""
        known = {**self.kept, **self.users} if key.startswith(ROOT) else {}
        own = _folder(key)
        return [each for each in known if each != key and (own.startswith(_folder(each)) or each.startswith(own))]

    def spread(self, key: str, changed: dict[str, str | None]) -> None:
        """Propagate a directory's changes to the directories that overlap it."""
        for other in self.around(key):
            theirs = {
                inside: text for path, text in changed.items() if (inside := _moved(path, key, other)) is not None
            }
            if other != ROOT:
                self.kept[other] = updated(self.kept.get(other) or {}, theirs)
            self.tell(other, theirs)

    def tell(self, key: str, changed: dict[str, str | None]) -> None:
        """Notify the Pods that mount a location of the changes that they did not make themselves."""
        for mounts in list(self.users.get(key, {}).values()):
            own = next(mounts.saved[name] for name, place in mounts.places.items() if place == (self, key))
            if news := {path: text for path, text in changed.items() if own.get(path) != text}:
                mounts.hear(self, key, news)


def _folder(path: str) -> str:
    return path.rstrip("/") + "/"


def _moved(path: str, key: str, other: str) -> str | None:
    """Translate a path from one directory of a node to another. Return None if it is outside that directory.

    >>> _moved("a", "/mnt/data", "/"), _moved("data/a", "/mnt", "/mnt/data"), _moved("b", "/mnt", "/mnt/data")
    ('mnt/data/a', 'a', None)
    """
    full = key + path if path in (ITSELF, FOLDER, MARK) else _folder(key) + path
    if full in (other, other + MARK):
        return full[len(other) :]
    return full.removeprefix(_folder(other)) or None if full.startswith(_folder(other)) else None


def updated(files: Files, changed: dict[str, str | None]) -> Files:
    """Return the files with these changes applied; None removes a file."""
    found = {**files, **changed}
    return {path: text for path, text in found.items() if text is not None}
