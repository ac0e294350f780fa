"""`FileTree`: a learner's files in memory, without any access to the real disk."""

from __future__ import annotations

import errno
import os
import posixpath
from collections.abc import Mapping


class FileTree:
    """Texts by relative path, with the methods of kubectl's `Disk`. It ignores letter case, as macOS and Windows do."""

    def __init__(self, files: Mapping[str, str]) -> None:
        self._files = files
        self._folded = {name.casefold(): name for name in files}
        self._folders: dict[str, set[str]] = {}
        for name in files:
            while name:
                name, _, child = name.rpartition("/")
                self._folders.setdefault(name.casefold(), set()).add(child)

    def resolve(self, path: str) -> str:
        """Return the absolute path. It may be written with backslashes."""
        return "/" + posixpath.normpath("/" + path.replace("\\", "/")).lstrip("/")

    def find(self, path: str) -> str:
        """Return the name of the file at a path as the learner spelled it, or "" if there is none."""
        name = self.resolve(path)[1:]
        return name if name in self._files else self._folded.get(name.casefold(), "")

    def is_directory(self, path: str) -> bool:
        """Return whether a directory exists."""
        return self.resolve(path)[1:].casefold() in self._folders

    def exists(self, path: str) -> bool:
        """Return whether a file or directory exists."""
        return bool(self.find(path)) or self.is_directory(path)

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return sorted(self._folders.get(self.resolve(path)[1:].casefold(), ()))

    def read(self, path: str) -> str:
        """Return the text of a file. Raises OSError."""
        if name := self.find(path):
            return self._files[name]
        if self.is_directory(path):
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR), path)
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)


def is_below(name: str, folder: str) -> bool:
    """Return whether a relative path is in a folder at any depth, ignoring letter case. The top folder is ""."""
    return not folder or name.casefold().startswith(f"{folder.casefold()}/")


def folder_of(name: str) -> str:
    """Return the folder of a relative path."""
    return posixpath.dirname(name)
