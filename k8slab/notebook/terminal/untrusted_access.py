"""The limits on the real computer for commands that the user has not typed, such as those of a scenario file.

`HostDisk` grants the paths that a command names, which is safe only if the user wrote that command. Within
`UntrustedAccess.enforced`, it also asks this module before each read and write, and `HostNetwork` before each request.
"""

from __future__ import annotations

import os
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.notebook.terminal.host_paths import INVALID, is_remote, real_path

_current: ContextVar[UntrustedAccess | None] = ContextVar("untrusted_access", default=None)


class AccessError(K8sLabError):
    """An untrusted command has tried to use a file, URL or program that it may not use."""


def current_access() -> UntrustedAccess | None:
    """Return the limits for the running command, or None if the user has typed it or trusts it."""
    return _current.get()


class UntrustedAccess(ABC):
    """Lets commands read some files of one real folder, and reach nothing else on the computer.

    A subclass chooses the files. All paths are absolute and have no links. A refusal is recorded instead of raised,
    because kubectl and the shell turn an exception into a failed command and go on.

    Args:
        folder: The folder that contains every file that may be read.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._refusal = ""

    @abstractmethod
    def _file_refusal(self, path: Path) -> str:
        """Return why a regular file in the folder may not be read, or "". Raises OSError."""

    @abstractmethod
    def _directory_refusal(self, path: Path, reason: str) -> str:
        """Return why a directory may not be read, given the reason for one of its files.

        An audience may see the error, so it must not name a file that is not the scenario's.
        """

    def is_hidden(self, path: Path) -> bool:
        """Return whether a path in the folder is neither read nor listed, whatever it holds."""
        return any(part.startswith(".") for part in path.relative_to(self.folder).parts)

    @contextmanager
    def enforced(self) -> Iterator[None]:
        """Apply the limits to the commands of a block. Raises AccessError at its end if anything was refused."""
        token = _current.set(self)
        try:
            yield
        except K8sLabError:
            # After a refusal, such an error only says that a file is missing.
            if not self._refusal:
                raise
        finally:
            _current.reset(token)
            refusal, self._refusal = self._refusal, ""
        if refusal:
            raise AccessError(refusal)

    def refuse(self, reason: str) -> bool:
        """Record why the running block must stop, unless it has a reason already. Always return False."""
        self._refusal = self._refusal or reason
        return False

    def refusal(self, path: Path) -> str:
        """Return why a path may not be read, or "", without recording it.

        A directory may be read only if all its files may, so that a listing names no other file, and a command never
        silently uses a part of a directory.
        """
        if not path.is_relative_to(self.folder):
            return self._outside(path)
        if self.is_hidden(path):
            return _("{path} is hidden. Use a file or folder whose name does not start with a dot.").format(path=path)
        try:
            if path.is_dir():
                reason = next(filter(None, map(self._entry_refusal, self._entries(path))), "")
                return reason and self._directory_refusal(path, reason)
            if path.is_file():
                return self._file_refusal(path)
        except OSError as error:
            return _("{path} cannot be read: {reason}.").format(path=path, reason=error.strerror)
        return _("{path} is not a regular file.").format(path=path) if os.path.lexists(path) else ""

    def _outside(self, path: Path) -> str:
        reason = _("{path} is outside the folder {folder}. Copy it into that folder.")
        return reason.format(path=path, folder=self.folder)

    def _entries(self, directory: Path) -> list[Path]:
        return [path for path in sorted(directory.iterdir()) if not self.is_hidden(path)]

    def _entry_refusal(self, entry: Path) -> str:
        target = real_path(str(entry))
        # A link to a directory may form a loop. Its target is checked when a command enters it.
        if target != entry and target.is_relative_to(self.folder) and os.path.isdir(target):
            return ""
        return self.refusal(target)

    def listing(self, directory: Path) -> list[str]:
        """Return the sorted names in a directory, or none if it may not be read. Raises OSError."""
        return [] if self.refusal(directory) else [path.name for path in self._entries(directory)]

    def may_read(self, path: Path) -> bool:
        """Return whether a path may be read, and record a refusal if not."""
        reason = self.refusal(path)
        return self.refuse(reason) if reason else True

    def may_look_for(self, path: Path) -> bool:
        """Like `may_read`, but record no refusal for a missing path, because a command may mean the node's."""
        is_missing = not is_remote(path) and not os.path.lexists(path)
        return path.is_relative_to(self.folder) if is_missing else self.may_read(path)

    def check_folder(self, folder: str) -> None:
        """Record a refusal if a folder, as a file names it, exists and is outside this one."""
        path = real_path(folder) if folder else INVALID
        if path != INVALID and not path.is_relative_to(self.folder):
            self.may_look_for(path)

    def may_create(self, path: Path, data: bytes) -> bool:
        """Return whether a command may create a file on the node, and record a refusal if not.

        The real disk is never written, because another program might act on the file, as `make` does on a Makefile. A
        real file with that path and other content is refused, because later commands would read it instead.
        """
        if not is_remote(path) and (not os.path.lexists(path) or _has_content(path, data)):
            return True
        reason = _("{path} exists, and would be replaced. Delete or rename it, or use another name.")
        return self.refuse(reason.format(path=path))


def _has_content(path: Path, data: bytes) -> bool:
    """Return whether a path is a regular file with this content. Raises OSError."""
    return path.is_file() and path.stat().st_size == len(data) and path.read_bytes() == data
