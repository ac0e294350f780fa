"""The one way to write users' files: atomic files and folders, conflicts between writers, and backups.

`write` and `writing_folder` leave the old or the new content after a crash or on a full disk. `WorkFile` adds what a
file needs that people change over time: it notices a second writer, and falls back on a backup.
"""

from __future__ import annotations

import glob
import hashlib
import os
import shutil
import time  # noqa: TID251 - other processes hold files and locks in real time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import TypeVar

from k8slab.errors import K8sLabError

T = TypeVar("T")

#: A lock or a temporary file that is this many seconds old was left by a process that was killed.
STALE_LOCK, STALE_TEMPORARY = 3.0, 600.0
_PAUSE = 0.01


class ConflictError(K8sLabError):
    """Another writer has changed a file since it was read or written."""


def write(path: Path, content: bytes | str, *, private: bool = False, sync: bool = True) -> None:
    """Replace a file atomically, or create it. Raises OSError, and then the file is unchanged.

    Args:
        path: the file. A symbolic link is followed, and an existing file keeps its permissions.
        content: bytes, or text that is written as UTF-8 with its line endings unchanged.
        private: make the file readable only by its owner.
        sync: wait until the file is on disk. Turn it off only for a file that can be generated again.
    """
    data = content.encode() if isinstance(content, str) else content
    if _is_special(path):
        path.write_bytes(data)
        return
    target = Path(os.path.realpath(path))
    with _temporary_file(target, data, private, sync) as temporary:
        _rename(temporary, target)
    if sync:
        flush(target.parent)


@contextmanager
def writing_folder(path: Path, *, sync: bool = True) -> Iterator[Path]:
    """Yield an empty folder, whose content moves to ``path`` if the block ends without an error. Raises OSError.

    A new folder appears whole or not at all. In an existing one, nothing changes until every file is written. Each
    then replaces the file of its name atomically, and other files stay.
    """
    path = Path(os.path.realpath(path))
    # A rename is atomic only within one file system, so the files are written close to their place.
    nearest = next(one for one in (path, *path.parents) if one.exists())
    temporary = _temporary_name(nearest / path.name)
    with _naming(path):
        temporary.mkdir()
    try:
        yield temporary
        for one in (*temporary.rglob("*"), temporary) if sync else ():
            flush(one)
        path.parent.mkdir(parents=True, exist_ok=True)
        _move(temporary, path)
        if sync:
            flush(nearest)
    finally:
        shutil.rmtree(temporary, ignore_errors=True)


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Keep other writers of a file waiting for a moment. The lock is a folder, because browsers have no file locks."""
    lock = path.with_name(f".{path.name}.lock")
    for _attempt in range(int(2 * STALE_LOCK / _PAUSE)):
        try:
            lock.mkdir()
            break
        except FileExistsError:
            with suppress(OSError):
                if time.time() - lock.stat().st_mtime > STALE_LOCK:
                    lock.rmdir()
            time.sleep(_PAUSE)
    try:
        yield
    finally:
        with suppress(OSError):
            lock.rmdir()


def free_name(path: Path, label: str) -> Path:
    """Return an unused path beside a file: ``a.LABEL.txt`` for ``a.txt``, or else ``a.LABEL2.txt``, and so on."""
    names = (path.with_suffix(f".{label}{number if number > 1 else ''}{path.suffix}") for number in count(1))
    return next(name for name in names if not os.path.lexists(name))


def flush(path: Path) -> None:
    """Wait until a file or a folder's entries are on disk, where the system offers that."""
    try:
        descriptor = os.open(path, os.O_RDONLY if path.is_dir() or os.name != "nt" else os.O_RDWR)
    except OSError:  # Windows cannot open a folder.
        return
    try:
        with suppress(OSError) if path.is_dir() else _naming(path):
            os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _digest(content: bytes) -> object:
    return hashlib.sha256(content).digest()


class WorkFile:
    """A file of a user's work, with the version that this object last read or wrote.

    Args:
        path: the file.
        backup: keep the version before the last write, as ``a.backup.txt`` for ``a.txt``.
        fingerprint: a function that returns equal values for contents that hold the same work.
    """

    def __init__(self, path: Path, *, backup: bool = False, fingerprint: Callable[[bytes], object] = _digest) -> None:
        self.path = path if _is_special(path) else Path(os.path.realpath(path))
        self.backup = self.path.with_suffix(f".backup{path.suffix}") if backup else None
        self._fingerprint = fingerprint
        #: The fingerprint of the last content that was read or written, or None if there was no file.
        self._known: object = None

    def read(self) -> bytes | None:
        """Return the content, or None if the file is missing. The next write may replace it. Raises OSError."""
        content = _content(self.path)
        self._known = None if content is None else self._fingerprint(content)
        return content

    def recover(self, parse: Callable[[bytes], T], *others: Path) -> tuple[T, Path] | None:
        """Replace a damaged file with the first intact one among its backup and ``others``.

        Returns what ``parse`` made of it and the new name of the damaged file, or None if nothing is intact.
        ``parse`` raises K8sLabError or ValueError for damaged content. Raises OSError.
        """
        for source in filter(None, (self.backup, *others)):
            try:
                content = source.read_bytes()
                parsed = parse(content)
            except (OSError, K8sLabError, ValueError):
                continue
            return parsed, self.set_aside(content)
        return None

    def set_aside(self, content: bytes) -> Path:
        """Replace a damaged file, and return the name under which it is kept. The backup stays. Raises OSError."""
        copy = free_name(self.path, "damaged")
        with _temporary_file(self.path, content) as temporary, locked(self.path):
            _link(self.path, copy)
            self._commit(temporary, content)
        return copy

    def write(self, content: bytes) -> None:
        """Replace the file. Raises ConflictError if another writer has changed it, or OSError. It is then unchanged."""
        self._write(content, may_displace=False)

    def overwrite(self, content: bytes) -> Path | None:
        """Replace the file. If another writer has changed it, keep that version and return its path. Raises OSError."""
        return self._write(content, may_displace=True)

    def _write(self, content: bytes, may_displace: bool) -> Path | None:
        if _is_special(self.path):
            write(self.path, content)
            return None
        self._remove_stale_temporaries()
        copy = None
        with _temporary_file(self.path, content) as temporary, locked(self.path):
            found = _content(self.path)
            if found is not None and found != content:
                if self._fingerprint(found) != self._known:
                    if not may_displace:
                        raise ConflictError(f"another program has changed {self.path}")
                    _link(self.path, copy := free_name(self.path, "conflict"))
                elif self.backup:
                    _link(self.path, self.backup)
            self._commit(temporary, content)
        return copy

    def _commit(self, temporary: Path, content: bytes) -> None:
        _rename(temporary, self.path)
        flush(self.path.parent)
        self._known = self._fingerprint(content)

    def _remove_stale_temporaries(self) -> None:
        for one in self.path.parent.glob(f".{glob.escape(self.path.name[:40])}.{'?' * 8}.tmp"):
            with suppress(OSError):
                if time.time() - one.stat().st_mtime > STALE_TEMPORARY:
                    one.unlink()


def _content(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None


def _is_special(path: Path) -> bool:
    """Return whether a path is something that a rename must not replace, such as a pipe or a device."""
    return path.exists() and not path.is_file()


def _temporary_name(path: Path) -> Path:
    # The name is cut, because the file's own name may have the greatest length that the system allows.
    return path.with_name(f".{path.name[:40]}.{os.urandom(4).hex()}.tmp")


@contextmanager
def _naming(path: Path) -> Iterator[None]:
    """Make an OSError name the user's file instead of a temporary one."""
    try:
        yield
    except OSError as error:
        error.filename = str(path)
        raise


@contextmanager
def _temporary_file(path: Path, content: bytes, private: bool = False, sync: bool = True) -> Iterator[Path]:
    """Yield a complete file beside ``path``, and remove it afterwards unless it has been renamed."""
    temporary = _temporary_name(path)
    try:
        with _naming(path):
            mode = None if private or not path.exists() else path.stat().st_mode & 0o7777
            created = 0o600 if private or mode is not None else 0o666
            with open(temporary, "xb", opener=lambda name, flags: os.open(name, flags, created)) as file:
                file.write(content)
                file.flush()
                if sync:
                    os.fsync(file.fileno())
        if mode is not None:
            with suppress(OSError):  # Some file systems have no permissions.
                temporary.chmod(mode)
        yield temporary
    finally:
        with suppress(OSError):
            temporary.unlink()


def _link(source: Path, target: Path) -> None:
    """Give a file's content a second name, atomically. A hard link needs no space, but not every system has them."""
    temporary = _temporary_name(source)
    try:
        os.link(source, temporary)
    except (OSError, AttributeError):
        write(target, source.read_bytes())
        return
    try:
        _rename(temporary, target)
    finally:
        temporary.unlink(missing_ok=True)


def _rename(source: Path, target: Path) -> None:
    # Windows refuses to replace a file while another process, such as the home page's server, is reading it.
    for _attempt in range(20):
        with suppress(PermissionError):
            return os.replace(source, target)
        time.sleep(_PAUSE)
    return os.replace(source, target)


def _move(source: Path, target: Path) -> None:
    """Rename a file or a folder. A folder is merged into an existing one."""
    if source.is_dir() and target.is_dir():
        for one in sorted(source.iterdir()):
            _move(one, target / one.name)
    else:
        _rename(source, target)
