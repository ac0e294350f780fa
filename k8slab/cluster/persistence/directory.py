"""The directory in which a cluster is kept: its records, its keys, and a lock.

What is kept is what etcd and the machines' disks would have: every write to the store, with who made it and why, before
anybody is told of it, and what is on machines every few seconds, as from a page cache. A cluster that is started again
has all of that; its components start anew.

Layout: `cluster.db` (+ SQLite's `-wal`, `-shm`), `reserve`, `lock`, `pki/`, `kubeconfig`; all of it is
the user's alone.
"""

from __future__ import annotations

import contextlib
import json
import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from k8slab.cluster.extensions.components import Library
from k8slab.cluster.persistence.database import FILE, OPEN, Batch, Database
from k8slab.cluster.persistence.private_files import (
    DataDirectoryError,
    check_owner,
    failure,
    lock,
    own_directory,
    reason,
    sync_directory,
)
from k8slab.cluster.persistence.repair import repair
from k8slab.cluster.persistence.upgrade import upgrade

RESERVE = "reserve"
#: Bytes held back, so that what is under way can still be written when the disk is full.
RESERVED = 4 << 20


class DataDirectory:
    """An open data directory; nobody else can open it until `close`.

    Args:
        path: made if it is not there.
        library: learners' code, where a cluster of an earlier release may need it.

    Attributes: `path`, `database`, `setup` (of the cluster that is kept here; None in a new directory).
    Raises DataDirectoryError where it cannot be used.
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
        """Keep a new cluster here: its set-up, all of its past, and notes such as the program's version."""
        self.database.append([first], {"setup": json.dumps(setup), **notes})
        self.setup = setup
        self.mark()

    def mark(self) -> None:
        """Note in the file itself that it is in use, so that a copy without SQLite's log is found out."""
        self.database.note({OPEN: "yes"})
        self.database.settle()

    def append(self, batches: Iterable[Batch]) -> None:
        """Write what has come of the cluster; it is on the disk when this returns.

        Raises DiskFullError, DataDirectoryError: nothing is.
        """
        self.database.append(batches)

    def close(self) -> None:
        """Let others have it; closing twice is harmless."""
        if self._lock >= 0:
            with contextlib.suppress(DataDirectoryError):  # a full disk: the log stays beside the file
                self.database.note({OPEN: ""})
            self.database.close()
            os.close(self._lock)
            self._lock = -1

    # -- room ---------------------------------------------------------------------------------------------------

    def release(self) -> bool:
        """Give the reserve back to the disk; returns whether there was one."""
        try:
            (self.path / RESERVE).unlink()
        except OSError:
            return False
        return True

    def reserve(self) -> bool:
        """Hold some room back; returns whether the disk has it."""
        path = self.path / RESERVE
        if path.exists():
            return True
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
        try:
            # Written, not only allocated: a file with holes would reserve nothing.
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
        """A file's content, None where there is none. Raises DataDirectoryError where others could have written it."""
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
        """Write a file that its owner alone may read, in one step. Raises DiskFullError, DataDirectoryError."""
        path = self.path / name
        temporary = path.with_name(f".{path.name}.new")
        try:
            path.parent.mkdir(mode=0o700, exist_ok=True)
            descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
            with os.fdopen(descriptor, "wb") as file:
                file.write(content)
                file.flush()
                os.fsync(descriptor)
            os.replace(temporary, path)
            sync_directory(path.parent)
        except OSError as error:
            with contextlib.suppress(OSError):
                temporary.unlink()
            raise failure("write", path, error) from None
