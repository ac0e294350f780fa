"""`cluster.db`: a cluster's records in SQLite (format 2).

Tables: `meta` (notes; `setup` and `clock` as JSON), `history` (a record a revision or renewal, with its checksum),
`surroundings` (what is not in the API, written anew as a whole).
"""

from __future__ import annotations

import contextlib
import json
import sqlite3
import zlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.cluster.persistence.formats import FORMAT, FormatError, check_format
from k8slab.cluster.persistence.private_files import DataDirectoryError, failure

#: What `PRAGMA application_id` says of our files; `user_version` is the format.
APPLICATION = 0x6B38736C
FILE = "cluster.db"
#: The note that is there while a process has the file open: part of the cluster may be in SQLite's log beside it.
OPEN = "open"

_TABLES = """
CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE history (revision INTEGER NOT NULL, record TEXT NOT NULL, checksum INTEGER NOT NULL);
CREATE TABLE surroundings (record TEXT NOT NULL, checksum INTEGER NOT NULL);
"""


class Batch(NamedTuple):
    """What has come of a cluster since the last time: records as JSON.

    Attributes:
        clock: its clock and revision.
        history: the new writes, each with its revision.
        surroundings: all that is not in the API; None where that is not written this time.
        floor: what is known of the time before a revision, where more than that was forgotten since.
    """

    clock: bytes
    history: tuple[tuple[int, bytes], ...] = ()
    surroundings: tuple[bytes, ...] | None = None
    floor: tuple[int, tuple[tuple[int, bytes], ...]] | None = None


class Database:
    """An open `cluster.db`.

    Args:
        path: the file; made if it is not there.
        named: what errors call it, where it is a copy.

    Attributes: `path`, `format`.
    Raises DataDirectoryError where it is no such file, is damaged, or is of a later format.
    """

    def __init__(self, path: Path, named: Path | None = None) -> None:
        self.path = named or path
        if not path.exists():
            _create(path)
        if path.stat().st_size == 0:
            raise self.damaged("it is empty")
        with self.failing("open"):
            self.connection = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
        try:
            with self.failing("open"):
                self._open(path.with_name(f"{path.name}-wal").exists())
        except BaseException:
            self.connection.close()
            raise

    def _open(self, has_log: bool) -> None:
        pragma = self.connection.execute
        application, self.format = (
            pragma(f"PRAGMA {name}").fetchone()[0] for name in ("application_id", "user_version")
        )
        if application != APPLICATION:
            if application == 0 and not has_log:
                raise self.damaged(f"it is empty: its log, {FILE}-wal, is missing")
            raise DataDirectoryError(f"{self.path} is not a k8slab file")
        try:
            check_format(self.format, str(self.path))
        except FormatError as error:
            raise DataDirectoryError(str(error)) from None
        found = pragma("PRAGMA quick_check(1)").fetchone()[0]
        if found != "ok":
            raise self.damaged(" ".join(str(found).split()))
        if self.meta(OPEN) and not has_log:
            raise self.damaged(f"the last server did not shut down cleanly, and its log, {FILE}-wal, is missing")
        # In WAL mode a commit is one append and one sync; FULL: it is on the disk when COMMIT returns. On macOS that
        # takes more than fsync.
        for setting in ("journal_mode = WAL", "synchronous = FULL", "fullfsync = ON", "checkpoint_fullfsync = ON"):
            pragma(f"PRAGMA {setting}")

    # -- reading ------------------------------------------------------------------------------------------------

    def meta(self, name: str) -> str:
        """A note; empty where there is none."""
        with self.failing("read"):
            found = self.connection.execute("SELECT value FROM meta WHERE name = ?", (name,)).fetchone()
        return found[0] if found else ""

    @property
    def setup(self) -> dict[str, Any] | None:
        """What the cluster is made of; None where none is kept yet."""
        text = self.meta("setup")
        return json.loads(text) if text else None

    @property
    def clock(self) -> dict[str, Any]:
        """The clock and revision that the records led to."""
        return json.loads(self.meta("clock"))

    def records(self) -> Iterator[bytes]:
        """All records, as JSON, in the order of `dump`. Raises DataDirectoryError at the first that is damaged."""
        yield json.dumps({"kind": "cluster", "setup": self.setup, **self.clock}).encode()
        for table in ("history", "surroundings"):
            with self.failing("read"):
                found = self.connection.execute(f"SELECT record, checksum FROM {table} ORDER BY rowid")
                for number, (record, checksum) in enumerate(found, 1):
                    content = record.encode()
                    if zlib.crc32(content) != checksum:
                        raise self.damaged(f"record {number} of its {table} does not match its checksum")
                    yield content

    def write_at(self, revision: int) -> bytes:
        """The record of the last write up to a revision."""
        query = "SELECT record FROM history WHERE revision <= ? AND record LIKE ? ORDER BY revision DESC LIMIT 1"
        with self.failing("read"):
            found = self.connection.execute(query, (revision, '{"kind":"write"%')).fetchone()
        return found[0].encode() if found else b""

    # -- writing ------------------------------------------------------------------------------------------------

    def note(self, notes: dict[str, str]) -> None:
        """Write notes in place of earlier ones."""
        with self.failing("write"):
            self.connection.executemany("INSERT OR REPLACE INTO meta VALUES (?, ?)", list(notes.items()))

    def append(self, batches: Iterable[Batch], notes: dict[str, str] | None = None) -> None:
        """Write what has come; it is on the disk when this returns.

        Raises DiskFullError, DataDirectoryError: nothing of it is.
        """
        with self.failing("write"), self.connection as connection:
            connection.execute("BEGIN IMMEDIATE")
            for batch in batches:
                if batch.floor is not None:
                    revision, there = batch.floor
                    connection.execute("DELETE FROM history WHERE revision <= ?", (revision,))
                    rows = [(number, record.decode(), zlib.crc32(record)) for number, record in there]
                    connection.executemany("INSERT INTO history VALUES (?, ?, ?)", rows)
                rows = [(revision, record.decode(), zlib.crc32(record)) for revision, record in batch.history]
                connection.executemany("INSERT INTO history VALUES (?, ?, ?)", rows)
                if batch.surroundings is not None:
                    connection.execute("DELETE FROM surroundings")
                    around = [(record.decode(), zlib.crc32(record)) for record in batch.surroundings]
                    connection.executemany("INSERT INTO surroundings VALUES (?, ?)", around)
                notes = {**(notes or {}), "clock": batch.clock.decode()}
            connection.executemany("INSERT OR REPLACE INTO meta VALUES (?, ?)", list((notes or {}).items()))

    def settle(self) -> None:
        """Have everything in the file itself, and SQLite's log empty."""
        with self.failing("write"):
            self.connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")

    def close(self) -> None:
        """Close it."""
        self.connection.close()

    def damaged(self, why: str) -> DataDirectoryError:
        """The error for a file that does not hold what was written to it."""
        return DataDirectoryError(f"{self.path} is damaged: {why}")

    @contextlib.contextmanager
    def failing(self, what: str) -> Iterator[None]:
        """Turn what SQLite and the system say into one line."""
        try:
            yield
        except (sqlite3.Error, OSError, ValueError) as error:
            raise failure(what, self.path, error) from None


def _create(path: Path) -> None:
    """Make the file in one step: it is never there without its tables."""
    import os

    from k8slab.cluster.persistence.private_files import sync_directory

    temporary = path.with_name(f".{path.name}.new")
    temporary.unlink(missing_ok=True)
    os.close(os.open(temporary, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600))
    connection = sqlite3.connect(temporary, isolation_level=None)
    connection.executescript(
        f"BEGIN; PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {FORMAT}; {_TABLES} COMMIT;"
    )
    connection.close()
    os.replace(temporary, path)
    sync_directory(path.parent)
