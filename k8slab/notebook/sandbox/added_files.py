"""The kernel's side of **Add files**. The page reads the files (``frontend/src/sandbox/add-files.ts``)."""

from __future__ import annotations

import base64

from k8slab.base.i18n import _
from k8slab.notebook.lab.files.adding import add_files
from k8slab.notebook.lab.files.comparison import first_node
from k8slab.notebook.lab.files.folder import FolderContents, listed, too_large
from k8slab.notebook.lab.lab import Lab
from k8slab.notebook.terminal.files.rules import environments, is_excluded
from k8slab.notebook.terminal.host_disk import HOME, MAX_TEXT, file_entry
from k8slab.programs.runtime.image_queries import MAX_BYTES, MAX_FILES

#: The page may send more than the limit, because only a file's content shows whether it is binary and is dropped.
_MAX_SENT = 4 * MAX_BYTES


def select(sizes: dict[str, int]) -> dict[str, int]:
    """Return the number of bytes to read of each file that will be copied. Raises CommandError at a limit."""
    left_out = environments(sizes)
    names = (name for name in sizes if not is_excluded(name) and not name.startswith(left_out))
    wanted = {name: min(sizes[name], MAX_TEXT) for name in names}
    if len(wanted) > MAX_FILES or sum(wanted.values()) > _MAX_SENT:
        raise too_large()
    return wanted


def add(lab: Lab, files: list[tuple[str, int, str | None]]) -> str:
    """Copy files into a lab, and return a notice. Each has a name, a size, and base64 or None if it is unreadable."""
    contents = FolderContents()
    for name, size, encoded in sorted(files):
        data = base64.b64decode(encoded or "")
        # A browser does not tell whether a file is executable.
        mode = 0o755 if data.startswith(b"#!") or name.endswith(".sh") else 0o644
        contents.add(name, None if encoded is None else file_entry(data, size, mode, keeps_archives=True))
    if not contents.entries:
        nothing = _("No files were added. Notebooks, saved labs and folders such as .git are left out.")
        return "\n".join([nothing, *contents.notices()])
    notices = add_files(lab, contents)
    names = sorted({"".join(name.partition("/")[:2]) for name in contents.entries})
    added = _("Added to {directory} on {node}: {names}")
    return "\n".join([added.format(directory=HOME, node=first_node(lab), names=listed(names)), *notices])
