"""Restricted access from simulated commands to the files of the user's real computer.

A `HostDisk` is made from the paths that the user typed, before any script runs or any file is read. Scripts and file
contents can therefore name any path, but reach only those. The commands of a scenario file have the further limits of
`untrusted_access`.
"""

from __future__ import annotations

import errno
import hashlib
import os
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from copy import copy
from pathlib import Path

from k8slab.base import storage, textfile
from k8slab.base.lazy import lazy_imports
from k8slab.notebook.terminal.host_paths import INVALID, absolute_path, home_directory, located, real_path
from k8slab.notebook.terminal.untrusted_access import current_access
from k8slab.programs.kubectl.disk import Disk
from k8slab.programs.runtime.filesystem import OMITTED, Attributes

with lazy_imports(globals()):
    from k8slab.programs.runtime.image_queries import Entry

#: The directory of a node that stands for the notebook's directory.
HOME = "/root"
NOT_TYPED = "k8slab uses only the paths that you type in the command, and follows no link out of them"
#: An overlay is usually two levels below its project, as in `overlays/production` with the base `../../base`.
_PROJECT_LEVELS = 2
KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")
#: The sizes up to which a build context keeps the contents of a text file and of a binary file.
MAX_TEXT, _MAX_BINARY = 2 << 20, 64 << 10
_GZIP = b"\x1f\x8b"
_reads: ContextVar[dict[str, str] | None] = ContextVar("reads", default=None)


def working_directory() -> str:
    """Return the real folder in which relative paths are resolved, or "" if it was deleted."""
    try:
        return absolute_path(".").as_posix()
    except OSError:
        return ""


@contextmanager
def collecting_reads(files: dict[str, str]) -> Iterator[None]:
    """Add the contents of the real files that a block's commands read to a dict, by absolute path."""
    token = _reads.set(files)
    try:
        yield
    finally:
        _reads.reset(token)


def _note_read(path: str, text: str) -> None:
    if (files := _reads.get()) is not None and len(text) <= MAX_TEXT:
        files[absolute_path(path).as_posix()] = text


class HostDisk(Disk):
    """The real disk, limited to some files and directories. It has no environment variables.

    Args:
        readable: The paths that may be read, with everything below them.
        writable: The paths that may also be written.
        unrestricted: The kustomizations that may read all files of their project.
    """

    reader: Callable[[str], str] | None = None
    """An optional function that replaces all file reads in this process.

    The grader sets it, because the paths come from learners.
    """

    def __init__(
        self, readable: Iterable[str] = (), writable: Iterable[str] = (), unrestricted: Iterable[str] = ()
    ) -> None:
        self._writable = [real for path in writable if path and (real := real_path(path)) != INVALID]
        self._readable = [real_path(path) for path in readable if path] + self._writable
        self._unrestricted = [real_path(path) for path in unrestricted if path]
        self._project: Path | None = None
        self._home: Path | None = None  # set if the directories directly in it may be bases, too
        self._untrusted = current_access()

    def permits(self, path: str) -> bool:
        """Return whether a path may be read."""
        real = real_path(path)
        if not self._is_named(path, real):
            return False
        return self._untrusted is None or real == INVALID or self._untrusted.may_look_for(real)

    def _is_named(self, path: str, real: Path) -> bool:
        return any(map(real.is_relative_to, self._readable)) or self._is_in_base(absolute_path(path), real)

    def refusal(self, path: str) -> str:
        """Return why a path may not be read, or ""."""
        return "" if self.permits(path) else NOT_TYPED

    def with_bases(self, path: str, is_confined: bool = True) -> HostDisk:
        """Return a copy of this disk that can also read the Kustomize bases in an overlay's project.

        Without ``is_confined`` (``--load-restrictor=LoadRestrictionsNone``), it can read all files of the project, but
        only if the user typed that flag.
        """
        wider, real = copy(self), real_path(path)
        if self.permits(path) and (is_confined or real in self._unrestricted):
            wider._project = _project_of(real)
            # On JupyterHub, notebooks run in the home directory, with `base` and `overlays` beside them.
            if home_directory() == real_path(".") and home_directory() in real.parents[:_PROJECT_LEVELS]:
                wider._home = home_directory()
            if not is_confined:
                wider._readable = [*self._readable, wider._project]
        return wider

    def _is_in_base(self, written: Path, real: Path) -> bool:
        """Return whether a path is in a kustomization directory of the project, which it reaches without a link."""
        if self._project is None:
            return False
        return any(
            written.is_relative_to(folder) and any(os.path.isfile(folder / name) for name in KUSTOMIZATIONS)
            for folder in (real, *real.parents)
            if folder.is_relative_to(self._project) or folder.parent == self._home
        )

    def resolve(self, path: str) -> str:
        """Return the absolute path with forward slashes. Links are resolved only if they lead to a permitted path."""
        return (real_path(path) if self.permits(path) else absolute_path(path)).as_posix()

    def basename(self, path: str) -> str:
        """Return the last part of a path, which on Windows may contain backslashes."""
        return os.path.basename(path)

    def is_directory(self, path: str) -> bool:
        """Return whether a permitted directory exists."""
        return self.permits(path) and os.path.isdir(located(path))

    def exists(self, path: str) -> bool:
        """Return whether a permitted file or directory exists."""
        return self.permits(path) and os.path.exists(located(path))

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a directory. Raises OSError."""
        return self._listing(self.checked(path))

    def siblings(self, path: str) -> list[str]:
        """Return the file names in the same directory as a typed path, for a "did you mean" hint."""
        folder = os.path.dirname(located(path)) or "."
        try:
            return self._listing(folder) if real_path(path) in self._readable else []
        except (OSError, ValueError):
            return []

    def _listing(self, folder: str) -> list[str]:
        """Return the sorted names in a directory, without those that an untrusted command may not know."""
        return sorted(os.listdir(folder)) if self._untrusted is None else self._untrusted.listing(real_path(folder))

    def mode(self, path: str) -> int:
        """Return a file's mode as 0o755 if executable or else 0o644, so that all hosts agree."""
        is_executable = os.name == "posix" and self.exists(path) and os.stat(located(path)).st_mode & 0o100
        return 0o755 if is_executable else 0o644

    def read(self, path: str) -> str:
        """Return the text of a file. Raises OSError and EncodingError."""
        text = (HostDisk.reader or textfile.read)(self.checked(path))
        _note_read(path, text)
        return text

    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file. Raises OSError."""
        data = super().read_bytes(path) if HostDisk.reader else Path(self.checked(path)).read_bytes()
        _note_read(path, data.decode("utf-8", "surrogateescape"))
        return data

    def entry(self, path: str, keeps_archives: bool = False) -> Entry | None:
        """Return a file or directory of a build context, or None if it cannot be read. The grader reads none."""
        try:
            if HostDisk.reader is None and self.is_directory(path):
                return Entry(Attributes(0o755), "", tuple(self.names(path)))
            if HostDisk.reader is not None or not os.path.isfile(self.checked(path)):
                return None
            with open(located(path), "rb") as file:
                data, size = file.read(MAX_TEXT), os.path.getsize(located(path))
        except OSError:
            return None
        # Windows and browsers do not record that a file is executable.
        is_script = data.startswith(b"#!") and sys.platform in ("win32", "emscripten")
        entry = file_entry(data, size, 0o755 if is_script else self.mode(path), keeps_archives)
        _note_read(path, entry.text)
        return entry

    def write(self, path: str, data: bytes) -> None:
        """Write a file. An untrusted command's file goes only to the node, through its session. Raises OSError."""
        real = real_path(path)
        if not any(map(real.is_relative_to, self._writable)):
            raise PermissionError(errno.EACCES, NOT_TYPED, path)
        if self._untrusted is None:
            storage.write(Path(located(path)), data)
        elif not self._untrusted.may_create(real, data):
            raise PermissionError(errno.EACCES, NOT_TYPED, path)

    def make_folder(self, path: str) -> None:
        """Create a directory below or above a writable path, with its parents. Raises OSError."""
        real = real_path(path)
        if not any(real.is_relative_to(root) or root.is_relative_to(real) for root in self._writable):
            raise PermissionError(errno.EACCES, NOT_TYPED, path)
        if self._untrusted is None:
            os.makedirs(located(path), exist_ok=True)

    def checked(self, path: str) -> str:
        """Return a path for the operating system, if it may be read. Raises OSError."""
        real = real_path(path)
        if real == INVALID:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        if not self._is_named(path, real) or (self._untrusted is not None and not self._untrusted.may_read(real)):
            raise PermissionError(errno.EACCES, NOT_TYPED, path)
        return located(path)


def file_entry(data: bytes, size: int, mode: int, keeps_archives: bool = False) -> Entry:
    """Return the entry of a file from its first `MAX_TEXT` bytes. A large file gets a checksum for its contents.

    With `keeps_archives`, a gzip file such as a packaged chart has the limit of a text file.
    """
    attributes = Attributes(mode)
    is_binary = b"\0" in data and not (keeps_archives and data.startswith(_GZIP))
    if size > (_MAX_BINARY if is_binary else MAX_TEXT):
        data = data[:16] + f"{OMITTED}{hashlib.sha256(data).hexdigest()}".encode()
        attributes = attributes._replace(size=size)
    return Entry(attributes, data.decode("utf-8", "surrogateescape"))


def is_absolute(path: str) -> bool:
    """Return whether a path is absolute on the user's computer."""
    return os.path.isabs(path)


def is_beside_notebook(path: str) -> bool:
    """Return whether a path is relative, or in the working directory. In a terminal, other paths mean the node."""
    return not Path(path).anchor or real_path(path).is_relative_to(real_path("."))


def _project_of(folder: Path) -> Path:
    """Return a kustomization's project root: the working directory, or up to two levels above `folder`.

    The result is never the home directory or one above it.
    """
    home, working = home_directory(), real_path(".")
    above = [*folder.parents[:_PROJECT_LEVELS], *(each for each in folder.parents if each == working)]
    allowed = [each for each in above if not home.is_relative_to(each) and each != each.parent]
    return min([folder, *allowed], key=lambda each: len(each.parts))
