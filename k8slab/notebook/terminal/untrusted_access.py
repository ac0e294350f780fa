"""The limits on the real computer for commands that the user has not typed, such as those of a scenario file.

`HostDisk` grants the paths that a command names, which is safe only if the user wrote that command. Within
`UntrustedAccess.enforced`, it also asks this module before each read and write, and `HostNetwork` before each request.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path

from k8slab.base import storage
from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.notebook.terminal.host_paths import INVALID, home_directory, is_remote, real_path

#: Python imports modules from a notebook's folder, and Windows starts programs from it, without being asked to.
_PROGRAM_SUFFIXES = (".py", ".pyc", ".pyw", ".pyd", ".pth", ".so", ".dll", ".exe", ".com", ".bat", ".cmd")
_current: ContextVar[UntrustedAccess | None] = ContextVar("untrusted_access", default=None)


class AccessError(K8sLabError):
    """An untrusted command has tried to use a file, URL or program that it may not use."""


def current_access() -> UntrustedAccess | None:
    """Return the limits for the running command, or None if the user has typed it or trusts it."""
    return _current.get()


class UntrustedAccess:
    """Lets commands read one real folder, create files in another, and reach nothing else on the computer.

    All paths are absolute and have no links. A refusal is recorded instead of raised, because kubectl and the shell
    turn an exception into a failed command and go on.

    Args:
        readable: The folder whose files may be read.
        writable: The folder in which files may be created. It is ``readable`` or below it.
    """

    def __init__(self, readable: Path, writable: Path) -> None:
        self.readable, self.writable = readable, writable
        # The hidden files of a home directory are keys and credentials. `resolve` also follows a home on a network.
        self._has_home = home_directory().resolve().is_relative_to(readable)
        self._created: dict[Path, bytes] = {}
        self._refusal = ""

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

    def covers(self, path: Path) -> bool:
        """Return whether a path may be read, without recording a refusal."""
        return path.is_relative_to(self.readable) and not (self._has_home and _is_hidden(path, self.readable))

    def may_read(self, path: Path) -> bool:
        """Return whether a path may be read, and record a refusal if not."""
        if self.covers(path):
            return True
        if path.is_relative_to(self.readable):
            reason = _("{path} is a hidden file of your home directory. Move the scenario into a folder of its own.")
        else:
            reason = _("{path} is outside the folder {folder}. Copy it into that folder.")
        return self.refuse(reason.format(path=path, folder=self.readable))

    def may_look_for(self, path: Path) -> bool:
        """Like `may_read`, but record no refusal for a missing path, because a command may mean the node's."""
        is_missing = not is_remote(path) and not os.path.lexists(path)
        return self.covers(path) if is_missing else self.may_read(path)

    def check_folder(self, folder: str) -> None:
        """Record a refusal if a folder, as a file names it, exists and may not be read."""
        if folder and (path := real_path(folder)) != INVALID:
            self.may_look_for(path)

    def make_folder(self, path: Path) -> bool:
        """Create a directory and its parents, unless they exist. Return False if that is refused. Raises OSError."""
        if not is_remote(path) and path.is_dir():
            return True
        if not self._may_create(path):
            return False
        path.mkdir(parents=True, exist_ok=True)
        return True

    def _may_create(self, path: Path) -> bool:
        if not path.is_relative_to(self.writable):
            reason = _("{path} would be written outside the folder {folder}. Use a path in that folder.")
        elif _is_hidden(path, self.writable) or path.suffix.lower() in _PROGRAM_SUFFIXES:
            reason = _("{path} would be a hidden file or a program. Use another name.")
        else:
            return not self._refusal
        return self.refuse(reason.format(path=path, folder=self.writable))

    def write(self, path: Path, data: bytes) -> bool:
        """Create a file, or replace one that is still as this method wrote it. Return False if that is refused.

        A file that has the content already, as it does after an earlier run, is left alone. Raises OSError.
        """
        if not self._may_create(path):
            return False
        digest = hashlib.sha256(data).digest()
        if os.path.lexists(path):
            present = _digest_of(path)
            if present == digest:
                return True
            if present != self._created.get(path):
                reason = _("{path} exists, and would be replaced. Delete or rename it, or use another name.")
                return self.refuse(reason.format(path=path))
        storage.write(path, data)
        self._created[path] = digest
        return True


def _digest_of(path: Path) -> bytes:
    """Return the SHA-256 digest of a regular file, or b"" for anything else. Raises OSError."""
    if not path.is_file():
        return b""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").digest()


def _is_hidden(path: Path, folder: Path) -> bool:
    return any(part.startswith(".") for part in path.relative_to(folder).parts)
