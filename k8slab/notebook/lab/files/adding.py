"""Adding of a folder's contents to a lab. The journal gets each file's text, so a replay needs no folder."""

from __future__ import annotations

from itertools import count
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING

from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.notebook.lab.files.comparison import Comparison, first_node
from k8slab.notebook.lab.files.folder import FolderContents, home_files, listed, read_folder
from k8slab.notebook.terminal.files.record import digest
from k8slab.notebook.terminal.host_disk import HOME
from k8slab.programs.runtime.filesystem import MARK, Attributes, FileSystem

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab


def add_folder(lab: Lab, folder: Path) -> list[str]:
    """Copy a real folder like `add_files`, and remember its files, so that later changes to them are noticed."""
    contents = read_folder(folder)
    notices = add_files(lab, contents, folder.resolve())
    root = lab._files_folder = folder.resolve().as_posix()
    digests = {f"{root}/{name}": digest(entry.text) for name, entry in contents.files.items()}
    lab._file_digests = {**lab._file_digests, **digests}
    return notices


def add_files(lab: Lab, contents: FolderContents, root: Path | None = None) -> list[str]:
    """Write files into the home directory, and return notices. Raises CommandError, and then writes nothing.

    A file that was edited in the lab stays if its original is unchanged, and otherwise gets a backup. `root` is the
    real folder of the contents, if it is known.
    """
    with lab.lock:
        node, comparison = first_node(lab), Comparison(lab, root)
        disk = FileSystem(lab.cluster.kubelets[node].files.everything())
        writes = dict.fromkeys(_new_directories(disk, contents), "")
        only_in_lab = _only_in_lab(disk, contents)
        renamed = {value for name, value in only_in_lab.items() if name not in comparison.known}
        kept, backups, restored = [], [], []
        for name, entry in contents.files.items():
            path = f"{HOME}/{name}"
            present, was_copied = disk.get(path), name in comparison.known
            versions = comparison.versions(name, "" if present is None else digest(present), digest(entry.text))
            common, in_lab, on_disk = versions
            comparison.note_added(name, versions)
            if in_lab == on_disk:
                continue
            if on_disk == common and (in_lab or (was_copied and common in renamed)):
                kept.append(name)
                continue
            if present is None and was_copied:
                restored.append(name)
            elif present is not None and in_lab != common:
                backups.append(_backup_name(name, disk, contents))
                writes[f"{HOME}/{backups[-1]}"] = present
            writes[path] = entry.text
            if disk.attributes.get(path, Attributes()) != entry.attributes:
                writes[path + MARK] = str(entry.attributes)
        for path, text in writes.items():
            lab.cluster.faults.write_file(node, path, text)
        comparison.store(is_copy=True)
    removed = [name for name in only_in_lab if name in comparison.known]
    reports = (
        (_("These files keep the changes that you made in the lab: {names}"), kept),
        (_("The lab's previous versions are kept as: {names}"), backups),
        (_("These files were missing in the lab, and are copied again: {names}"), restored),
        (_("These files are no longer in the folder, but stay in the lab: {names}"), removed),
    )
    return contents.notices() + [message.format(names=listed(names)) for message, names in reports if names]


def _only_in_lab(disk: FileSystem, contents: FolderContents) -> dict[str, str]:
    """Return the digests of the home directory's files that the folder lacks, by name."""
    in_folder = {*contents.entries, *contents.skipped}
    return {name: digest(entry.text) for name, entry in home_files(disk).items() if name not in in_folder}


def _new_directories(disk: FileSystem, contents: FolderContents) -> list[str]:
    """Return the directories to create. Raises CommandError if a file and a directory have the same name."""
    files = contents.files
    parents = {str(parent) for name in files for parent in PurePosixPath(name).parents[:-1]}
    directories = sorted(parents | (contents.entries.keys() - files.keys()))
    clashes = [name for name in directories if f"{HOME}/{name}" in dict.keys(disk) or name in files]
    clashes += [name for name in files if disk.is_directory(f"{HOME}/{name}")]
    if clashes:
        message = _("{path} would be both a file and a directory. Nothing was copied. Rename it in the terminal.")
        raise CommandError(message.format(path=f"{HOME}/{clashes[0]}"))
    return [f"{HOME}/{name}/" for name in directories if not disk.is_directory(f"{HOME}/{name}")]


def _backup_name(name: str, disk: FileSystem, contents: FolderContents) -> str:
    names = (f"{name}.~{number}~" for number in count(1))
    return next(one for one in names if not disk.exists(f"{HOME}/{one}") and one not in contents.entries)
