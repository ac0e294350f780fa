"""Reading of a user's folder, within the limits of a build context, and of its copy in the home directory."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.notebook.terminal.files.rules import is_excluded, is_excluded_in, is_valid, text_on_node
from k8slab.notebook.terminal.host_disk import HOME, HostDisk
from k8slab.programs.runtime.filesystem import FileSystem
from k8slab.programs.runtime.image_queries import MAX_BYTES, MAX_DEPTH, MAX_FILES, Entry, is_omitted

_LISTED = 5


def listed(names: Sequence[str]) -> str:
    """Return the first few names, for a message."""
    return ", ".join(names[:_LISTED]) + (f", … (+{len(names) - _LISTED})" if len(names) > _LISTED else "")


def too_large() -> CommandError:
    """Return the error for a folder that exceeds the limits."""
    message = _(
        "A lab can copy at most {count} files and {size} MiB, in {depth} levels of folders. "
        "Nothing was copied. Choose a smaller folder."
    )
    return CommandError(message.format(count=f"{MAX_FILES:,}", size=MAX_BYTES >> 20, depth=MAX_DEPTH))


class FolderContents:
    """The files and directories of a folder, in memory.

    Attributes:
        entries: The entries by relative path.
        skipped: The paths that could not be copied.
    """

    def __init__(self) -> None:
        self.entries: dict[str, Entry] = {}
        self.skipped: list[str] = []
        self._bytes = 0

    @property
    def files(self) -> dict[str, Entry]:
        """The entries that are not directories."""
        return {name: entry for name, entry in self.entries.items() if entry.names is None}

    def add(self, name: str, entry: Entry | None) -> None:
        """Add an entry, or note that it could not be read. Raises CommandError at a limit."""
        if entry is None or not is_valid(name):
            self.skipped.append(name if name.isprintable() else ascii(name))
            return
        self.entries[name] = entry._replace(text=text_on_node(name, entry))
        self._bytes += len(entry.text)
        if len(self.entries) > MAX_FILES or self._bytes > MAX_BYTES or name.count("/") >= MAX_DEPTH:
            raise too_large()

    def notices(self) -> list[str]:
        """Return the messages about what the copy lacks."""
        notices = []
        if self.skipped:
            message = _("Not copied (a link that leaves the folder or loops, or an unreadable file or name): {names}")
            notices.append(message.format(names=listed(self.skipped)))
        if large := [name for name, entry in self.entries.items() if is_omitted(entry.text)]:
            notices.append(_("Too large, so copied without their contents: {names}").format(names=listed(large)))
        return notices


def home_files(disk: FileSystem) -> dict[str, Entry]:
    """Return the user's files in a node's home directory, by relative path."""
    return {
        name: Entry(disk.stat(path), str(text))
        for path, text in sorted(disk.items())
        if (name := path.removeprefix(f"{HOME}/")) != path and not path.endswith("/") and not is_excluded(name)
    }


def read_folder(folder: Path) -> FolderContents:
    """Read a real folder. A link is read as its target if that is in the folder. Raises CommandError."""
    disk, contents = HostDisk([str(folder)]), FolderContents()
    top = disk.entry(str(folder))
    if top is None or top.names is None:
        message = _("{path} is not a folder that can be read. Give a folder's path, relative to {directory}.")
        raise CommandError(message.format(path=folder, directory=os.getcwd()))
    root = folder.resolve()

    def read_below(prefix: str, names: Sequence[str], parents: tuple[Path, ...]) -> None:
        for name in (prefix + one for one in names if not is_excluded_in(str(root), prefix + one)):
            real = Path(os.path.realpath(root / name))
            is_inside = real.is_relative_to(root) and not is_excluded_in(str(root), real.relative_to(root).as_posix())
            entry = disk.entry(str(real), keeps_archives=True) if is_inside and real not in parents else None
            contents.add(name, entry)
            if entry is not None and entry.names:
                read_below(f"{name}/", entry.names, (*parents, real))

    read_below("", top.names, (root,))
    return contents
