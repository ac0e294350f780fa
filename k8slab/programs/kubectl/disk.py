"""The files and variables that kubectl finds where it runs. `terminal/host_disk.py` has those of the real computer."""

from __future__ import annotations

import errno
import os
import posixpath
from typing import Any


class Disk:
    """The interface of a disk, and itself a disk without files. Paths use forward slashes."""

    def resolve(self, path: str) -> str:
        """Return the absolute path, with links resolved."""
        return posixpath.normpath(posixpath.join("/", path))

    def basename(self, path: str) -> str:
        """Return the last part of a path."""
        return posixpath.basename(path)

    def is_directory(self, path: str) -> bool:
        """Return whether a directory exists."""
        return False

    def exists(self, path: str) -> bool:
        """Return whether a file or directory exists."""
        return False

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return []

    def siblings(self, path: str) -> list[str]:
        """Return the names in the directory that contains a path."""
        folder = posixpath.dirname(path) or "."
        return self.names(folder) if self.is_directory(folder) else []

    def mode(self, path: str) -> int:
        """Return a file's permissions."""
        return 0o644

    def refusal(self, path: str) -> str:
        """Return why a path may not be read, or ""."""
        return ""

    def owner(self, path: str) -> Disk:
        """Return the disk that has a path, if this one combines several."""
        return self

    def with_manifests(self, path: str, is_recursive: bool) -> Disk:
        """Return the disk on which to list the manifests of a directory, if this one combines several."""
        return self

    def with_bases(self, path: str, is_confined: bool = True) -> Disk:
        """Return the disk on which to build the kustomization in a directory, whose bases may be outside it."""
        return self

    def read(self, path: str) -> str:
        """Return the text of a file. Raises OSError."""
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)

    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file. Raises OSError."""
        return self.read(path).encode("utf-8", "surrogateescape")

    def write(self, path: str, data: bytes) -> None:
        """Write a file. Raises OSError."""
        raise OSError(errno.EROFS, os.strerror(errno.EROFS), path)

    def make_folder(self, path: str) -> None:
        """Create a directory and its parents, unless they exist. Raises OSError."""
        raise OSError(errno.EROFS, os.strerror(errno.EROFS), path)

    def variable(self, name: str) -> str:
        """Return an environment variable, or "" if it is not set."""
        return ""


class InShell(Disk):
    """The disk of a simulated node or container, as one of its shells sees it."""

    def __init__(self, shell: Any) -> None:
        self._shell = shell

    def resolve(self, path: str) -> str:
        """Return the absolute path, with links resolved."""
        return str(self._shell.files.real(self._shell.path(path).rstrip("/") or "/"))

    def is_directory(self, path: str) -> bool:
        """Return whether a directory exists."""
        return bool(self._shell.files.is_directory(self.resolve(path)))

    def exists(self, path: str) -> bool:
        """Return whether a file or directory exists."""
        return bool(self._shell.files.exists(self.resolve(path)))

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return list(self._shell.files.names(self.resolve(path)))

    def make_folder(self, path: str) -> None:
        """Create a directory and its parents, unless they exist. Raises OSError."""
        if not self.is_directory(path):
            if self.exists(path):
                raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), path)
            self.make_folder(posixpath.dirname(self.resolve(path)))
            self.store(self.resolve(path) + "/", "")

    def mode(self, path: str) -> int:
        """Return a file's permissions."""
        return int(self._shell.files.stat(self.resolve(path)).mode) & 0o7777

    def read(self, path: str) -> str:
        """Return the text of a file. Raises OSError."""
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
        """Write to an absolute path. A path that ends with a slash creates a directory. Raises OSError."""
        from k8slab.programs.runtime.outcome import Refused

        try:
            self._shell.store(path, text)
        except Refused as refusal:
            raise OSError(errno.EACCES, refusal.reason, path) from None

    def kubeconfigs(self) -> list[str]:
        """Return the paths of the kubeconfig: those in `KUBECONFIG`, or the default one."""
        given = [path for path in self.variable("KUBECONFIG").split(":") if path]
        return given or [f"{self.variable('HOME') or '/root'}/.kube/config"]

    def variable(self, name: str) -> str:
        """Return an environment variable, or "" if it is not set."""
        return str(self._shell.vars.get(name, "")) if name in self._shell.exported else ""


def disk_of(session: Any) -> Disk:
    """Return a session's disk."""
    found: Disk = getattr(session, "disk", Disk())
    return found
