"""The folders and variables that kubectl finds where it runs."""

from __future__ import annotations

import errno
import os
from typing import Any


class Disk:
    """This computer."""

    def resolve(self, path: str) -> str:
        """A path from the root, without links."""
        return os.path.realpath(path)

    def is_directory(self, path: str) -> bool:
        """Whether there is a folder."""
        return os.path.isdir(path)

    def exists(self, path: str) -> bool:
        """Whether there is a file or a folder."""
        return os.path.exists(path)

    def names(self, path: str) -> list[str]:
        """What is in a folder, sorted."""
        return sorted(os.listdir(path))

    def mode(self, path: str) -> int:
        """Who may do what with a file: only whether it can be executed counts, so that all computers are alike."""
        return 0o755 if os.name == "posix" and os.path.exists(path) and os.stat(path).st_mode & 0o100 else 0o644

    def make_folder(self, path: str) -> None:
        """Make a folder, with those above it, unless it is there. Raises OSError."""
        os.makedirs(path, exist_ok=True)

    def variable(self, name: str) -> str:
        """An environment variable; empty where it is not set."""
        return os.environ.get(name, "")


class InShell(Disk):
    """A simulated machine or container, as who types there sees it."""

    def __init__(self, shell: Any) -> None:
        self._shell = shell

    def resolve(self, path: str) -> str:
        """A path from the root, without links."""
        return str(self._shell.files.real(self._shell.path(path).rstrip("/") or "/"))

    def is_directory(self, path: str) -> bool:
        """Whether there is a folder."""
        return bool(self._shell.files.is_directory(self.resolve(path)))

    def exists(self, path: str) -> bool:
        """Whether there is a file or a folder."""
        return bool(self._shell.files.exists(self.resolve(path)))

    def names(self, path: str) -> list[str]:
        """What is in a folder, sorted."""
        return list(self._shell.files.names(self.resolve(path)))

    def make_folder(self, path: str) -> None:
        """Make a folder, with those above it, unless it is there. Raises OSError."""
        if not self.is_directory(path):
            if self.exists(path):
                raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), path)
            self.make_folder(os.path.dirname(self.resolve(path)))
            self.store(self.resolve(path) + "/", "")

    def mode(self, path: str) -> int:
        """Who may do what with a file."""
        return int(self._shell.files.stat(self.resolve(path)).mode) & 0o7777

    def read(self, path: str) -> str:
        """The text of a file. Raises OSError."""
        full = self._shell.path(path)
        if self.is_directory(path):
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR), path)
        if full not in self._shell.files:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        return str(self._shell.files[full])

    def write(self, path: str, data: bytes) -> None:
        """Write a file. Raises OSError."""
        self.store(self._shell.path(path), data.decode("utf-8", "surrogateescape"))

    def store(self, path: str, text: str) -> None:
        """Write to a full path; a folder's ends with a slash. Raises OSError."""
        from k8slab.runtime.outcome import Refused

        try:
            self._shell.store(path, text)
        except Refused as refusal:
            raise OSError(errno.EACCES, refusal.reason, path) from None

    def kubeconfigs(self) -> list[str]:
        """The files that make up the kubeconfig: those that `KUBECONFIG` names, or the usual one."""
        given = [path for path in self.variable("KUBECONFIG").split(":") if path]
        return given or [f"{self.variable('HOME') or '/root'}/.kube/config"]

    def variable(self, name: str) -> str:
        """An environment variable; empty where it is not set."""
        return str(self._shell.vars.get(name, "")) if name in self._shell.exported else ""


HERE = Disk()


def disk_of(session: Any) -> Disk:
    """Where a session's folders are."""
    found: Disk = getattr(session, "disk", HERE)
    return found
