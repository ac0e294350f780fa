"""Saving of the terminal's files into a real folder. It deletes nothing, and replaces no other writer's changes."""

from __future__ import annotations

import os
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import TYPE_CHECKING

from k8slab.base import storage
from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.notebook.lab.files.comparison import Comparison, exact_digest, first_node
from k8slab.notebook.lab.files.folder import home_files, listed
from k8slab.notebook.terminal.files.record import digest
from k8slab.notebook.terminal.files.rules import digest_on_disk, is_excluded_in, is_valid
from k8slab.programs.runtime.filesystem import FileSystem
from k8slab.programs.runtime.image_queries import Entry, is_omitted

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab


def save_files(lab: Lab, folder: Path) -> list[str]:
    """Write the home directory's new and changed files into a folder, and return notices. Raises CommandError."""
    root = Path(os.path.realpath(folder))
    with lab.lock:
        files = home_files(FileSystem(lab.cluster.kubelets[first_node(lab)].files.everything()))
        saver = _Saver(root, Comparison(lab, root))
        try:
            for name, entry in files.items():
                saver.save(name, entry)
        finally:
            saver.comparison.store(is_copy=False)
            digests = {(root / name).as_posix(): digest_on_disk(str(root), name) for name in saver.saved}
            lab._file_digests = {**lab._file_digests, **digests}
    reports = (
        (_("Saved in {folder}: {names}"), saver.saved),
        (_("{folder} has other versions of some files, so the lab's are saved as: {names}"), saver.conflicts),
        (_("Not saved (deleted or renamed in {folder}, and unchanged in the lab): {names}"), saver.removed),
        (_("Not saved (a link, an invalid name, or a large file without its contents): {names}"), saver.skipped),
    )
    notices = [message.format(folder=folder, names=listed(names)) for message, names in reports if names]
    return notices or [_("There are no changes to save in {folder}.").format(folder=folder)]


class _Saver:
    """A writer of files into one folder, which lists their names by outcome."""

    def __init__(self, root: Path, comparison: Comparison) -> None:
        self._root, self.comparison = root, comparison
        self.saved: list[str] = []
        self.conflicts: list[str] = []
        self.removed: list[str] = []
        self.skipped: list[str] = []

    def save(self, name: str, entry: Entry) -> None:
        """Write a file if the lab has changed it. Raises CommandError."""
        root, comparison = self._root, self.comparison
        if not _may_write(root, name):
            self.skipped.append(name if name.isprintable() else ascii(name))
            return
        versions = comparison.versions(name, digest(entry.text), digest_on_disk(str(root), name))
        common, in_lab, on_disk = versions
        exists = os.path.lexists(root / name)
        is_new_here = not exists and name not in comparison.known
        if in_lab == on_disk:
            comparison.note_saved(name, versions)
        elif in_lab == common and not is_new_here:
            if not exists:
                self.removed.append(name)
        elif entry.attributes.is_link or entry.attributes.size or is_omitted(entry.text):
            self.skipped.append(name)
        elif is_new_here or (on_disk and on_disk == common):
            _write(root / name, entry)
            comparison.note_saved(name, versions)
            self.saved.append(name)
        else:
            self._save_conflict(name, entry, in_lab)

    def _save_conflict(self, name: str, entry: Entry, in_lab: str) -> None:
        other = _conflict_name(self._root, name, in_lab)
        if not os.path.lexists(self._root / other):
            if self.comparison.conflicts.get(name) == in_lab:
                self.removed.append(other)
                return
            _write(self._root / other, entry)
        self.comparison.conflicts[name] = in_lab
        self.conflicts.append(other)


def _may_write(root: Path, name: str) -> bool:
    """Return whether a name stays in the folder. The names of a loaded lab are untrusted."""
    if not is_valid(name) or (os.name == "nt" and ":" in name):
        return False
    real = Path(os.path.realpath(root / name))
    return real.is_relative_to(root) and not is_excluded_in(str(root), real.relative_to(root).as_posix())


def _conflict_name(root: Path, name: str, in_lab: str) -> str:
    """Return a name for the lab's version. It has another extension, so that `kubectl apply -f .` ignores it."""
    names = (f"{name}.lab{number if number > 1 else ''}" for number in count(1))
    return next(one for one in names if not os.path.lexists(root / one) or exact_digest(root, one) == in_lab)


def _write(path: Path, entry: Entry) -> None:
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        storage.write(path, entry.text.encode("utf-8", "surrogateescape"))
    except (OSError, UnicodeError) as error:
        message = _("{path} cannot be written: {reason}. The lab still has all files. Save them in another folder.")
        raise CommandError(message.format(path=path, reason=getattr(error, "strerror", None) or error)) from None
    if entry.attributes.mode & 0o100:
        with suppress(OSError):  # Some file systems have no modes.
            path.chmod(path.stat().st_mode | 0o100)
