"""Upgrade of a format 1 data directory to the current format. The old database is kept under another name."""

from __future__ import annotations

import contextlib
import logging
import os
import shutil
import sqlite3
import tempfile
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base import storage
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.persistence.database import FILE, Batch, Database
from k8slab.engine.cluster.persistence.frozen import format1
from k8slab.engine.cluster.persistence.private_files import failure

LOG = logging.getLogger("k8slab.cluster")
#: The name of the old database file after the upgrade.
OLD = f"{FILE}.format-1"
#: An obsolete file that the old release left in the directory.
SNAPSHOT = "snapshot"


def upgrade(folder: Path, library: Library) -> None:
    """Replace a format 1 database with one in the current format, once the new one is complete.

    Raises DataDirectoryError if the database is damaged or the disk is full, and JournalError if learners' code is
    missing.
    """
    file = folder / FILE
    try:
        notes = _settled(file)
        with tempfile.TemporaryDirectory(prefix="k8slab-") as temporary:
            shutil.copy(file, temporary)
            if (folder / "pki").exists():
                shutil.copytree(folder / "pki", Path(temporary) / "pki")
            records = format1.kept(Path(temporary), library)
        with storage.writing_folder(folder) as staged:
            _write(staged / FILE, records, notes)
            with contextlib.suppress(FileExistsError):
                os.link(file, folder / OLD)
        (folder / SNAPSHOT).unlink(missing_ok=True)
    except (OSError, sqlite3.Error) as error:
        raise failure("write", file, error) from None
    LOG.warning(
        "%s was written by an earlier release (format 1) and has been upgraded; the old file is in %s", file, OLD
    )


def _settled(file: Path) -> dict[str, str]:
    """Merge the old database's write-ahead log into its file, and return its metadata."""
    database = sqlite3.connect(file, isolation_level=None)
    try:
        database.execute("PRAGMA journal_mode = DELETE")
        return dict(database.execute("SELECT name, value FROM meta WHERE name != 'setup'"))
    finally:
        database.close()


def _write(path: Path, records: list[bytes], notes: dict[str, str]) -> None:
    """Write a whole `cluster.db`."""
    head, *others = records
    plain: dict[str, Any] = msgspec.json.decode(head)
    setup = msgspec.json.encode(plain.pop("setup")).decode()
    history, surroundings = [], []
    for record in others:
        if record.startswith((b'{"kind":"write"', b'{"kind":"renewal"')):
            found = msgspec.json.decode(record)
            history.append((found.get("revision") or found["revisions"][-1], record))
        else:
            surroundings.append(record)
    del plain["kind"]
    database = Database(path)
    try:
        batch = Batch(msgspec.json.encode(plain), tuple(history), tuple(surroundings))
        database.append([batch], {**notes, "setup": setup})
        database.settle()
    finally:
        database.close()
