"""The three-way comparison of a file: its last common version, the lab's version, and the one in a real folder.

The common versions are recorded on the first node, so forks, saved labs and earlier states each have their own.
"""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.notebook.terminal.files.record import copied_digests, digest, formatted, record_text
from k8slab.notebook.terminal.host_disk import HostDisk
from k8slab.programs.runtime.filesystem import ADDED_FILES, FOLDER_FILES

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab

#: The entry of a file that was copied from the folder. Its digest is in the record of copied files.
_COPIED = "-"
#: No file of a node is larger, so a larger real file cannot be one that the lab has saved.
_MAX_SAVED = 32 << 20


class Versions(NamedTuple):
    """The digests of a file's three versions. A version that does not exist has ""."""

    common: str
    in_lab: str
    on_disk: str


def first_node(lab: Lab) -> str:
    """Return the name of the node that has the terminal's files. Raises CommandError if there is none."""
    if not lab.cluster.kubelets:
        raise CommandError(_('this lab has no nodes, so it has no shell: add "kubelet" to Lab(components=...)'))
    return next(iter(lab.cluster.kubelets))


def exact_digest(root: Path, name: str) -> str:
    """Return the digest of a real file's unconverted bytes, or "" if it is too large or cannot be read."""
    with suppress(OSError):
        if (root / name).is_file() and (root / name).stat().st_size <= _MAX_SAVED:
            return digest(HostDisk([str(root)]).read_bytes(str(root / name)).decode("utf-8", "surrogateescape"))
    return ""


class Comparison:
    """The comparison of a lab with one folder. Create it, and call `store`, while holding the lab's lock.

    Args:
        lab: The lab.
        root: The folder's real path, or None for files that a browser has sent.

    Attributes:
        copied: The digest of each file when it was last copied into the lab, from any folder.
        known: The files that the folder is known to have had, each with the saved version's digest or `_COPIED`.
        conflicts: The digest of each file that was saved in the folder as `NAME.lab`.
    """

    def __init__(self, lab: Lab, root: Path | None) -> None:
        self._lab, self._root = lab, root
        self.copied = copied_digests(lab)
        self._folders: dict[str, dict[str, str]] = {}
        for line in (record_text(lab, FOLDER_FILES) or "").split("\n"):
            with suppress(ValueError):  # The user can edit the record.
                folder, value, name = line.split(" ", 2)
                self._folders.setdefault(folder, {})[name] = value
        self.known: dict[str, str] = {}
        self.conflicts: dict[str, str] = {}
        if root is not None:
            # Labs are shared, so the record has only a digest of the folder's path.
            folder = digest(os.path.normcase(root))
            if not root.exists():
                self._folders |= {folder: {}, f"{folder}.lab": {}}
            self.known = self._folders.setdefault(folder, {})
            self.conflicts = self._folders.setdefault(f"{folder}.lab", {})

    def versions(self, name: str, in_lab: str, on_disk: str) -> Versions:
        """Return the three versions of a file, given the digests of the two current ones."""
        entry = self.known.get(name, _COPIED)
        common = self.copied.get(name, "") if entry == _COPIED else entry
        # The user may have renamed `NAME.lab` to `NAME`, or moved the whole folder.
        records = [self.conflicts] if name in self.known else self._folders.values()
        saved = [record[name] for record in records if name in record]
        if self._root is not None and on_disk not in ("", common, in_lab):
            # Reading converts a script's line endings and omits a large file's contents, which is not the user's edit.
            exact = exact_digest(self._root, name)
            on_disk = exact if exact and exact in (common, in_lab, *saved) else on_disk
        return Versions(on_disk if on_disk in saved else common, in_lab, on_disk)

    def note_added(self, name: str, versions: Versions) -> None:
        """Record that the folder's version of a file is now the common one."""
        if self.known.get(name) != versions.on_disk:
            self.copied[name], self.known[name] = versions.on_disk, _COPIED
        self.conflicts.pop(name, None)

    def note_saved(self, name: str, versions: Versions) -> None:
        """Record that the lab's version of a file is now the common one."""
        if self.known.get(name) != _COPIED or self.copied.get(name) != versions.in_lab:
            self.known[name] = versions.in_lab
        self.conflicts.pop(name, None)

    def store(self, is_copy: bool) -> None:
        """Write the changed records to the node. With `is_copy`, relative paths mean the node's files from now on."""
        folders = sorted(self._folders.items())
        lines = (f"{folder} {value} {name}\n" for folder, files in folders for name, value in sorted(files.items()))
        node, text = first_node(self._lab), "".join(lines)
        if is_copy:
            self._lab.cluster.faults.write_file(node, ADDED_FILES, formatted(self.copied))
        if text != (record_text(self._lab, FOLDER_FILES) or ""):
            self._lab.cluster.faults.write_file(node, FOLDER_FILES, text)
