"""Locks that keep other processes from writing a file or a folder at the same time."""

from __future__ import annotations

import os
import sys
import time  # noqa: TID251 - other processes hold files and locks in real time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from k8slab.base.storage.files import (
    PAUSE,
    RETRIES,
)
from k8slab.errors import K8sLabError

#: A lock that is this many seconds old was left by a process that was killed.
STALE_LOCK = 3.0


class ConflictError(K8sLabError):
    """Another writer has changed a file since it was read or written, or is using a folder."""


@contextmanager
def locked(path: Path) -> Iterator[None]:
    """Keep other writers of a file waiting for a moment. The lock is a folder, because browsers have no file locks."""
    # The name is cut, because the file's own name may have the greatest length that the system allows.
    lock = path.with_name(f".{path.name[:50]}.lock")
    # The attempts are limited, because a lock never looks stale if a file server's clock is ahead.
    for attempt in range(int(2 * STALE_LOCK / PAUSE)):
        try:
            lock.mkdir()
            break
        except FileExistsError:
            with suppress(OSError):
                if time.time() - lock.stat().st_mtime > STALE_LOCK:
                    lock.rmdir()
        except PermissionError:  # Windows refuses the name while another process is removing the lock.
            if attempt >= RETRIES:
                raise
        time.sleep(PAUSE)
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
