"""Files that the user drops onto a terminal, or saves from it. The browser reads and writes the real files."""

from __future__ import annotations

import posixpath
from itertools import count
from typing import TYPE_CHECKING

from k8slab.base.i18n import _
from k8slab.errors import CommandError
from k8slab.programs.runtime.filesystem import MARK
from k8slab.programs.runtime.image_queries import is_omitted

if TYPE_CHECKING:
    from k8slab.notebook.terminal.node_access import NodeAccess
    from k8slab.programs.shell import Shell

#: Jupyter's WebSocket accepts messages of 10 MiB, and a file is sent in base64.
MAX_BYTES = 5_000_000


def upload(node: NodeAccess, shell: Shell, name: str, data: bytes) -> str:
    """Write a file into a shell's working directory, and return a confirmation. Raises CommandError."""
    _check_size(name, data)
    path, disk = shell.files.real(shell.path(name)), node.read_disk()
    if "/" in name or not name.isprintable() or shell.files.is_directory(path) or shell.denial(path, path not in disk):
        raise CommandError(_("{path} cannot be written. Rename the file, or change the directory.").format(path=path))
    text, message = data.decode("utf-8", "surrogateescape"), _("Uploaded {path}.").format(path=path)
    if is_omitted(str(disk.get(path, ""))):
        node.write(path + MARK, None)  # The attributes have the size of the file whose contents were not copied.
    elif path in disk and str(disk[path]) != text:
        backup = next(each for number in count(1) if (each := f"{path}.~{number}~") not in disk)
        node.write(backup, str(disk[path]))
        message += " " + _("The previous file is now {name}.").format(name=posixpath.basename(backup))
    node.write(path, text)
    return message


def read(node: NodeAccess, shell: Shell, name: str) -> bytes:
    """Return the content of a node's file, whose name is relative to a shell's directory. Raises CommandError."""
    name = shell.vars.get("HOME", "/root") + name[1:] if name.startswith("~/") else name
    path = shell.files.real(shell.path(name))
    if shell.files.is_directory(path):
        raise CommandError(_("{path} is a directory. Pack it with `tar czf`, and save the archive.").format(path=path))
    # The shell's copy of the disk lacks the changes since its prompt appeared.
    if (text := node.read_disk().get(path, shell.files.get(path))) is None:
        raise CommandError(_("{path} does not exist on {node}.").format(path=path, node=node.machine.name))
    data = str(text).encode("utf-8", "surrogateescape")
    _check_size(name, data)
    return data


def _check_size(name: str, data: bytes) -> None:
    if len(data) > MAX_BYTES:
        raise CommandError(_("{name} is larger than {size} MB.").format(name=name, size=MAX_BYTES // 1_000_000))
