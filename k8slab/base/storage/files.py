"""Atomic replacement of a file: it is written under a temporary name, and then renamed."""

from __future__ import annotations

import errno
import hashlib
import os
import re
import shutil
import sys
import time  # noqa: TID251 - other processes hold files and locks in real time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from itertools import count
from pathlib import Path

#: A temporary file that is this many seconds old was left by a process that was killed.
STALE_TEMPORARY = 24 * 3600.0
#: The error numbers of a disk or a quota that has no room for a file.
NO_ROOM = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
#: The pause in seconds before another attempt at a file that is in use, and the number of attempts.
PAUSE, RETRIES = 0.01, 20
#: The seconds for which a virus scanner or an indexer may keep new files open on Windows.
SCANNING = 10.0
_TEMPORARY = re.compile(r"\.~k8slab-[0-9a-f]{12}\.tmp")


def write(path: Path, content: bytes | str, *, private: bool = False, sync: bool = True) -> None:
    """Replace a file atomically, or create it. Raises OSError, and then the file is unchanged.

    Args:
        path: the file. A symbolic link is followed, and an existing file keeps its permissions.
        content: bytes, or text that is written as UTF-8 with its line endings unchanged.
        private: make the file readable only by its owner. A link or a pipe is replaced, as it may be another user's.
        sync: wait until the file is on disk. Turn it off only for a file that can be generated again.
    """
    data = content.encode() if isinstance(content, str) else content
    if path.is_char_device() if private else is_stream(path):
        path.write_bytes(data)
        return
    target = path if private else real_path(path)
    with temporary_file(target, data, private, sync) as temporary:
        rename(temporary, target)
    if sync:
        flush(target.parent)


def update(path: Path, content: bytes | str) -> None:
    """Write a generated file unless it has this content already, which needs no free space. Raises OSError."""
    data = content.encode() if isinstance(content, str) else content
    if not path.is_file() or path.read_bytes() != data:
        write(path, data, sync=False)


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


def real_path(path: Path) -> Path:
    """Return an absolute path without symbolic links."""
    return Path(os.path.realpath(path))


def is_stream(path: Path) -> bool:
    """Return whether a rename must not replace a path: a pipe, a device, or a file that the shell has opened."""
    return os.path.abspath(path).startswith(("/dev/std", "/dev/fd/")) or (path.exists() and not path.is_file())


@contextmanager
def temporary_path(folder: Path, target: Path) -> Iterator[Path]:
    """Yield an unused path in a folder, and remove what is there afterwards. Errors name ``target`` instead."""
    _remove_stale_temporaries(folder.absolute())
    temporary = temporary_name(folder)
    try:
        yield temporary
    except OSError as error:
        if not error.errno or not (str(temporary) in str(error.filename) or error.errno in NO_ROOM):
            raise
        name = str(error.filename or target).replace(str(temporary), str(target))
        raise OSError(error.errno, error.strerror, name) from None
    finally:
        remove(temporary)


def temporary_name(folder: Path, key: str = "") -> Path:
    """Return an unused hidden path in a folder. With a ``key``, each call gives the same path."""
    unique = hashlib.sha256(os.fsencode(key)).digest() if key else os.urandom(6)
    return folder / f".~k8slab-{unique[:6].hex()}.tmp"


@lru_cache(maxsize=1000)
def _remove_stale_temporaries(folder: Path) -> None:
    """Remove what killed processes have left in a folder. Listing it is slow in a browser, so this runs only once."""
    with suppress(OSError):
        for name in filter(_TEMPORARY.fullmatch, os.listdir(folder)):
            if time.time() - (folder / name).lstat().st_mtime > STALE_TEMPORARY:
                remove(folder / name)


def remove(path: Path) -> None:
    """Delete a file or a folder, if that is possible."""
    with suppress(OSError):
        shutil.rmtree(path, ignore_errors=True) if path.is_dir() and not path.is_symlink() else path.unlink()


@contextmanager
def temporary_file(path: Path, content: bytes, private: bool = False, sync: bool = True) -> Iterator[Path]:
    """Yield a complete file beside ``path``, and remove it afterwards unless it has been renamed."""
    is_replacement = not private and path.exists()
    if is_replacement and not os.access(path, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    mode = 0o600 if private or is_replacement else 0o666
    with temporary_path(path.parent, path) as temporary:
        with open(temporary, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
            file.write(content)
            if sync:
                file.flush()
                _sync(file.fileno())
        if is_replacement:
            copy_permissions(path, temporary)
        yield temporary


def _sync(descriptor: int) -> None:
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOTSUP, errno.ENOSYS, errno.EBADF):  # Not every system can do it.
            raise


def copy_permissions(source: Path, target: Path) -> None:
    """Copy the mode, the group, the owner and the extended attributes, such as ACLs, as far as that is allowed."""
    if sys.platform == "linux":
        with suppress(OSError):
            for name in os.listxattr(source):
                with suppress(OSError):
                    os.setxattr(target, name, os.getxattr(source, name))
    with suppress(OSError):
        found = source.stat()
        target.chmod(found.st_mode & 0o7777)
        if hasattr(os, "chown") and sys.platform != "emscripten":
            os.chown(target, -1, found.st_gid)
            os.chown(target, found.st_uid, -1)


def rename(source: Path, target: Path, patience: float = SCANNING) -> None:
    """Rename a file or a folder atomically. On Windows, wait up to ``patience`` seconds for it. Raises OSError."""
    # Windows refuses while another process, such as a virus scanner, has the file or any file of the folder open.
    for attempt in count():
        try:
            return os.replace(source, target)
        except PermissionError as error:
            if attempt >= (patience / PAUSE if hasattr(error, "winerror") else RETRIES):
                raise
        time.sleep(PAUSE)
