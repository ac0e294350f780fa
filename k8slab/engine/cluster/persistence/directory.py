"""The data directory of a persistent cluster: its records, its keys and a lock.

It stores what etcd and the nodes' disks would hold. Every write to the store is saved with its actor and causes before
it is acknowledged. The nodes' state is saved every few seconds, as from a page cache. A restarted cluster has all of
this data, but its components start fresh.

Layout: `cluster.db` (with SQLite's `-wal` and `-shm`), `reserve`, `lock`, `pki/` and `kubeconfig`. Only the owner can
access them.
"""

from __future__ import annotations

import contextlib
import json
import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from k8slab.base import storage
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.persistence.database import FILE, OPEN, Batch, Database
from k8slab.engine.cluster.persistence.private_files import (
    DataDirectoryError,
    check_owner,
    failure,
    lock,
    own_directory,
    reason,
)
from k8slab.engine.cluster.persistence.repair import repair
from k8slab.engine.cluster.persistence.upgrade import upgrade

RESERVE = "reserve"
#: The bytes reserved so that pending writes can still complete when the disk is full.
RESERVED = 4 << 20


class DataDirectory:
    """An open data directory, locked against other processes until `close`.

    Args:
        path: the directory, which is created if it is missing.
        library: learners' code, which a cluster from an earlier release may need.

    Attributes: `path`, `database` and `setup` (the stored cluster's setup, or None in a new directory). Raises
    DataDirectoryError if the directory is unusable.
    """

    def __init__(self, path: str | Path, library: Library | None = None) -> None:
        self.path = own_directory(Path(path).expanduser())
        self._lock = lock(self.path)
        try:
            self.database = self._open()
            if self.database.format == 1:
                self.database.close()
                upgrade(self.path, library or Library())
                self.database = self._open()
            repair(self.database)
        except BaseException:
            os.close(self._lock)
            raise
        self.setup = self.database.setup

    def _open(self) -> Database:
        file = self.path / FILE
        if file.is_symlink():
            raise DataDirectoryError(f"cannot open {file}: it is a symbolic link")
        if file.exists():
            check_owner(file, file.stat())
        database = Database(file)
        if not database.meta("setup") and (self.path / "pki").exists():
            database.close()
            raise database.damaged("its cluster is missing, and only keys are left")
        return database

    def begin(self, setup: dict[str, Any], first: Batch, notes: dict[str, str]) -> None:
        """Store a new cluster: its setup, its history so far, and metadata such as the k8slab version."""
        self.database.append([first], {"setup": json.dumps(setup), **notes})
        self.setup = setup
        self.mark()

    def mark(self) -> None:
        """Mark the database as open, so that a copy without SQLite's write-ahead log is detected."""
        self.database.note({OPEN: "yes"})
        self.database.settle()

    def append(self, batches: Iterable[Batch]) -> None:
        """Write batches of changes. They are on disk when this returns.

        Raises DiskFullError or DataDirectoryError, in which case nothing is written.
        """
        self.database.append(batches)

    def close(self) -> None:
        """Close the directory and release its lock. Closing twice is harmless."""
        if self._lock >= 0:
            # If the disk is full, the write-ahead log stays beside the file.
            with contextlib.suppress(DataDirectoryError):
                self.database.note({OPEN: ""})
            self.database.close()
            os.close(self._lock)
            self._lock = -1

    # -- room ---------------------------------------------------------------------------------------------------

    def release(self) -> bool:
        """Free the reserved disk space. Returns whether there was a reserve."""
        try:
            (self.path / RESERVE).unlink()
        except OSError:
            return False
        return True

    def reserve(self) -> bool:
        """Reserve some disk space. Returns whether that succeeded."""
        path = self.path / RESERVE
        if path.exists():
            return True
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
        try:
            # Write real data, because a sparse file would reserve nothing.
            left = RESERVED
            while left > 0:
                left -= os.write(descriptor, bytes(min(left, 1 << 20)))
        except OSError:
            path.unlink()
            return False
        finally:
            os.close(descriptor)
        return True

    # -- files --------------------------------------------------------------------------------------------------

    def read_file(self, name: str) -> bytes | None:
        """Return a file's content, or None if it is missing. Raises DataDirectoryError if others can write to it."""
        path = self.path / name
        try:
            descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_CLOEXEC)
        except FileNotFoundError:
            return None
        except OSError as error:
            raise DataDirectoryError(f"cannot read {path}: {reason(error)}") from None
        with os.fdopen(descriptor, "rb") as file:
            check_owner(path, os.fstat(descriptor))
            return file.read()

    def write_file(self, name: str, content: bytes) -> None:
        """Write a file atomically, readable only by its owner. Raises DiskFullError or DataDirectoryError."""
        path = self.path / name
        try:
            path.parent.mkdir(mode=0o700, exist_ok=True)
            storage.write(path, content, private=True)
        except OSError as error:
            raise failure("write", path, error) from None
