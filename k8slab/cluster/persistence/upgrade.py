"""A data directory of the first release becomes one of this: its old file stays, under another name."""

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

from k8slab.cluster.extensions.components import Library
from k8slab.cluster.persistence.database import FILE, Batch, Database
from k8slab.cluster.persistence.frozen import format1
from k8slab.cluster.persistence.private_files import failure, sync_directory

LOG = logging.getLogger("k8slab.cluster")
#: What the old file is called afterwards.
OLD = f"{FILE}.format-1"
#: What the old release left besides; it has no meaning any more.
SNAPSHOT = "snapshot"


def upgrade(folder: Path, library: Library) -> None:
    """Put a file of the present format in place of one of format 1, once it is whole.

    Raises DataDirectoryError where it is damaged or the disk is full, JournalError where learners' code is missing.
    """
    file, new = folder / FILE, folder / f".{FILE}.upgraded"
    try:
        notes = _settled(file)
        with tempfile.TemporaryDirectory(prefix="k8slab-") as temporary:
            shutil.copy(file, temporary)
            if (folder / "pki").exists():
                shutil.copytree(folder / "pki", Path(temporary) / "pki")
            records = format1.kept(Path(temporary), library)
        new.unlink(missing_ok=True)
        _write(new, records, notes)
        with contextlib.suppress(FileExistsError):
            os.link(file, folder / OLD)
        os.replace(new, file)
        sync_directory(folder)
        (folder / SNAPSHOT).unlink(missing_ok=True)
    except (OSError, sqlite3.Error) as error:
        raise failure("write", file, error) from None
    LOG.warning(
        "%s was written by an earlier release (format 1) and has been upgraded; the old file is in %s", file, OLD
    )


def _settled(file: Path) -> dict[str, str]:
    """Have all of the old file in itself, without a log beside it; returns its notes."""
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
