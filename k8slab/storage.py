"""The one way to write users' files: atomic files and folders, conflicts between writers, and backups.

`write` and `writing_folder` leave the old or the new content after a crash or on a full disk. `WorkFile` adds what a
file needs that people change over time: it notices a second writer, and falls back on a backup.
"""

from __future__ import annotations

import errno
import hashlib
import os
import re
import shutil
import sys
import time  # noqa: TID251 - other processes hold files and locks in real time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from itertools import count
from pathlib import Path
from typing import TypeVar

from k8slab.errors import K8sLabError

T = TypeVar("T")

#: A lock or a temporary file that is this many seconds old was left by a process that was killed.
STALE_LOCK, STALE_TEMPORARY = 3.0, 24 * 3600.0
#: The error numbers of a disk or a quota that has no room for a file.
NO_ROOM = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
_PAUSE, _RETRIES = 0.01, 20
_TEMPORARY = re.compile(r"\.~k8slab-[0-9a-f]{12}\.tmp")


class ConflictError(K8sLabError):
    """Another writer has changed a file since it was read or written, or is using a folder."""


def write(path: Path, content: bytes | str, *, private: bool = False, sync: bool = True) -> None:
    """Replace a file atomically, or create it. Raises OSError, and then the file is unchanged.

    Args:
        path: the file. A symbolic link is followed, and an existing file keeps its permissions.
        content: bytes, or text that is written as UTF-8 with its line endings unchanged.
        private: make the file readable only by its owner. A link or a pipe is replaced, as it may be another user's.
        sync: wait until the file is on disk. Turn it off only for a file that can be generated again.
    """
    data = content.encode() if isinstance(content, str) else content
    if path.is_char_device() if private else _is_stream(path):
        path.write_bytes(data)
        return
    target = path if private else _real(path)
    with _temporary_file(target, data, private, sync) as temporary:
        _rename(temporary, target)
    if sync:
        flush(target.parent)


@contextmanager
def writing_folder(path: Path, *, sync: bool = True, replace: bool = False) -> Iterator[Path]:
    """Yield an empty folder, whose content moves to ``path`` if the block ends without an error. Raises OSError.

    A new folder appears whole or not at all, and FileExistsError means that another writer has created it meanwhile.
    In an existing one, nothing changes until every file is written. Each then replaces the file of its name atomically,
    and other files stay. With ``replace``, the new folder takes the place of the existing one instead.
    """
    path = _real(path)
    # A rename is atomic only within one file system, so the files are written close to their place.
    nearest = next(one for one in (path, *path.parents) if one.exists())
    is_new, is_swapped = nearest != path, nearest == path and replace and _is_movable(path)
    with _temporary(path.parent if is_swapped else nearest, path) as temporary:
        temporary.mkdir()
        yield temporary
        for one in (*temporary.rglob("*"), temporary) if sync else ():
            flush(one)
        if is_new:
            _create(temporary, path)
        elif is_swapped:
            _swap(temporary, path)
        else:
            _merge(temporary, path, replace)
    for folder in (path, path.parent) if sync else ():
        flush(folder)


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Keep other writers of a file waiting for a moment. The lock is a folder, because browsers have no file locks."""
    # The name is cut, because the file's own name may have the greatest length that the system allows.
    lock = path.with_name(f".{path.name[:50]}.lock")
    # The attempts are limited, because a lock never looks stale if a file server's clock is ahead.
    for attempt in range(int(2 * STALE_LOCK / _PAUSE)):
        try:
            lock.mkdir()
            break
        except FileExistsError:
            with suppress(OSError):
                if time.time() - lock.stat().st_mtime > STALE_LOCK:
                    lock.rmdir()
        except PermissionError:  # Windows refuses the name while another process is removing the lock.
            if attempt >= _RETRIES:
                raise
        time.sleep(_PAUSE)
    try:
        yield
    finally:
        with suppress(OSError):
            lock.rmdir()


@contextmanager
def exclusive(folder: Path) -> Iterator[None]:
    """Lock a folder until the block ends or the process exits. Raises ConflictError if another process has the lock."""
    busy = ConflictError(f"another k8slab command is writing to {folder}: wait until it ends, or use another folder")
    if sys.platform == "win32":
        try:
            # Windows deletes such a file when its process exits.
            descriptor = os.open(folder / ".~k8slab-000000000000.tmp", os.O_CREAT | os.O_EXCL | os.O_TEMPORARY)
        except FileExistsError:
            raise busy from None
    else:
        import fcntl

        descriptor = os.open(folder, os.O_RDONLY)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as error:
            # Any other error comes from a file system without locks, which must stay usable.
            if isinstance(error, BlockingIOError):
                os.close(descriptor)
                raise busy from None
    try:
        yield
    finally:
        os.close(descriptor)


def free_name(path: Path, label: str) -> Path:
    """Return an unused path beside a file: ``a.LABEL.txt`` for ``a.txt``, or else ``a.LABEL2.txt``, and so on."""
    names = (path.with_suffix(f".{label}{number if number > 1 else ''}{path.suffix}") for number in count(1))
    return next(name for name in names if not os.path.lexists(name))


def is_temporary(path: Path) -> bool:
    """Return whether a relative path belongs to a write that is in progress, or whose process was killed."""
    return any(map(_TEMPORARY.fullmatch, path.parts))


def flush(path: Path) -> None:
    """Wait until a file or a folder's entries are on disk, where the system offers that. Raises OSError."""
    if sys.platform == "emscripten":  # A browser stores a file when it is closed.
        return
    try:
        descriptor = os.open(path, os.O_RDWR if os.name == "nt" else os.O_RDONLY)
    except OSError:  # Windows cannot open a folder.
        return
    try:
        _sync(descriptor)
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
        self.path = path if _is_stream(path) else _real(path)
        self.backup = self.path.with_suffix(f".backup{self.path.suffix}") if backup else None
        self._fingerprint = fingerprint
        #: The fingerprint of the last content that was read or written, or `_NO_FILE`.
        self._known: object = _NO_FILE

    def read(self) -> bytes | None:
        """Return the content, or None if the file is missing. The next write may replace it. Raises OSError."""
        content = _content(self.path)
        self._known = _NO_FILE if content is None else self._fingerprint(content)
        return content

    def recover(self, parse: Callable[[bytes], T], *others: Path) -> tuple[T, Path] | None:
        """Replace a damaged file with the first intact one among its backup and ``others``.

        Returns what ``parse`` made of it and the new name of the damaged file, or None if nothing is intact.
        ``parse`` raises K8sLabError or ValueError for damaged content. Raises the errors of `set_aside`.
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
        """Replace a damaged file, and return the name under which it is kept. The backup stays.

        Raises ConflictError if another writer has replaced the file since it was read, or OSError.
        """
        with self._replacing(content) as found:
            if found is not None and self._known is not _NO_FILE and self._fingerprint(found) != self._known:
                raise self._conflict()
            _link(self.path, copy := free_name(self.path, "damaged"))
        return copy

    def write(self, content: bytes) -> None:
        """Replace the file. Raises ConflictError if another writer has changed it, or OSError. It is then unchanged."""
        self._write(content, may_displace=False)

    def overwrite(self, content: bytes) -> Path | None:
        """Replace the file. If another writer has changed it, keep that version and return its path. Raises OSError."""
        return self._write(content, may_displace=True)

    def _write(self, content: bytes, may_displace: bool) -> Path | None:
        if _is_stream(self.path):
            write(self.path, content)
            return None
        copy = None
        with self._replacing(content) as found:
            if found is not None and found != content:
                if self._fingerprint(found) != self._known:
                    if not may_displace:
                        raise self._conflict()
                    _link(self.path, copy := free_name(self.path, "conflict"))
                elif self.backup:
                    _link(self.path, self.backup)
        return copy

    @contextmanager
    def _replacing(self, content: bytes) -> Iterator[bytes | None]:
        """Yield the current content while other writers wait, and then replace it."""
        with _temporary_file(self.path, content) as temporary, locked(self.path):
            yield _content(self.path)
            _rename(temporary, self.path)
        self._known = self._fingerprint(content)
        flush(self.path.parent)

    def _conflict(self) -> ConflictError:
        return ConflictError(f"another program has changed {self.path}")


_NO_FILE = object()


def _real(path: Path) -> Path:
    return Path(os.path.realpath(path))


def _content(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None


def _is_stream(path: Path) -> bool:
    """Return whether a rename must not replace a path: a pipe, a device, or a file that the shell has opened."""
    return os.path.abspath(path).startswith(("/dev/std", "/dev/fd/")) or (path.exists() and not path.is_file())


def _is_movable(folder: Path) -> bool:
    """Return whether a folder can be renamed without leaving the user's shell in a deleted directory."""
    is_fixed = not folder.is_dir() or os.path.ismount(folder) or not os.access(folder.parent, os.W_OK)
    return not is_fixed and not _real(Path()).is_relative_to(folder)


@contextmanager
def _temporary(folder: Path, target: Path) -> Iterator[Path]:
    """Yield an unused path in a folder, and remove what is there afterwards. Errors name ``target`` instead."""
    _remove_stale_temporaries(folder.absolute())
    temporary = _temporary_name(folder)
    try:
        yield temporary
    except OSError as error:
        if not error.errno or not (str(temporary) in str(error.filename) or error.errno in NO_ROOM):
            raise
        name = str(error.filename or target).replace(str(temporary), str(target))
        raise OSError(error.errno, error.strerror, name) from None
    finally:
        _remove(temporary)


def _temporary_name(folder: Path) -> Path:
    return folder / f".~k8slab-{os.urandom(6).hex()}.tmp"


@lru_cache(maxsize=1000)
def _remove_stale_temporaries(folder: Path) -> None:
    """Remove what killed processes have left in a folder. Listing it is slow in a browser, so this runs only once."""
    with suppress(OSError):
        for name in filter(_TEMPORARY.fullmatch, os.listdir(folder)):
            if time.time() - (folder / name).lstat().st_mtime > STALE_TEMPORARY:
                _remove(folder / name)


def _remove(path: Path) -> None:
    with suppress(OSError):
        shutil.rmtree(path, ignore_errors=True) if path.is_dir() and not path.is_symlink() else path.unlink()


@contextmanager
def _temporary_file(path: Path, content: bytes, private: bool = False, sync: bool = True) -> Iterator[Path]:
    """Yield a complete file beside ``path``, and remove it afterwards unless it has been renamed."""
    is_replacement = not private and path.exists()
    if is_replacement and not os.access(path, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    mode = 0o600 if private or is_replacement else 0o666
    with _temporary(path.parent, path) as temporary:
        with open(temporary, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
            file.write(content)
            if sync:
                file.flush()
                _sync(file.fileno())
        if is_replacement:
            _copy_permissions(path, temporary)
        yield temporary


def _sync(descriptor: int) -> None:
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOTSUP, errno.ENOSYS, errno.EBADF):  # Not every system can do it.
            raise


def _copy_permissions(source: Path, target: Path) -> None:
    """Copy the mode, the group and the owner, as far as the system and the user's permissions allow."""
    with suppress(OSError):
        found = source.stat()
        target.chmod(found.st_mode & 0o7777)
        if sys.platform != "win32" and sys.platform != "emscripten":
            os.chown(target, -1, found.st_gid)
            os.chown(target, found.st_uid, -1)


def _link(source: Path, target: Path) -> None:
    """Give a file's content a second name, atomically. A hard link needs no space, but not every system has them."""
    with _temporary(source.parent, target) as temporary:
        try:
            os.link(source, temporary)
        except (OSError, AttributeError):
            with _temporary_file(source, source.read_bytes()) as copy:
                _rename(copy, target)
        else:
            _rename(temporary, target)


def _rename(source: Path, target: Path) -> None:
    # Windows refuses to replace a file while another process, such as the home page's server, is reading it.
    for _attempt in range(_RETRIES):
        with suppress(PermissionError):
            return os.replace(source, target)
        time.sleep(_PAUSE)
    return os.replace(source, target)


def _create(source: Path, target: Path) -> None:
    """Rename a folder to a name that is not in use."""
    target.parent.mkdir(parents=True, exist_ok=True)
    try:
        # A browser would rename the folder over the other one.
        if not target.exists():
            return _rename(source, target)
    except OSError:
        if not target.exists():
            raise
    raise FileExistsError(errno.EEXIST, os.strerror(errno.EEXIST), str(target))


def _swap(source: Path, target: Path) -> None:
    """Put a folder in the place of another, which is deleted only afterwards."""
    _copy_permissions(target, source)
    old = _temporary_name(target.parent)
    _rename(target, old)
    try:
        _rename(source, target)
    except BaseException:
        _rename(old, target)
        raise
    _remove(old)


def _merge(source: Path, target: Path, prune: bool) -> None:
    """Move the content of a folder into another. With ``prune``, delete everything else there afterwards."""
    names = sorted(os.listdir(source))
    for name in names:
        new, old = source / name, _real(target / name)
        if new.is_dir() and old.is_dir():
            _merge(new, old, prune)
        elif old.parent != target and new.is_file():  # The target of a link may be on another file system.
            write(old, new.read_bytes())
        else:
            if old.is_file():
                _copy_permissions(old, new)
            _rename(new, old)
    for name in os.listdir(target) if prune else ():
        if name not in names:
            _remove(target / name)
