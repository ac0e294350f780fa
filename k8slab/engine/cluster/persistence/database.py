"""`cluster.db`: a cluster's records in SQLite (format 2).

Tables: `meta` (metadata, with `setup` and `clock` as JSON), `history` (one record with a checksum per revision or
renewal) and `surroundings` (the state outside the API, always rewritten as a whole).
"""

from __future__ import annotations

import contextlib
import json
import sqlite3
import zlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base import storage
from k8slab.engine.cluster.persistence.formats import FORMAT, FormatError, check_format
from k8slab.engine.cluster.persistence.private_files import DataDirectoryError, failure

#: The `PRAGMA application_id` of these files. `user_version` holds the format.
APPLICATION = 0x6B38736C
FILE = "cluster.db"
#: The metadata key that is set while the file is open, when some data may be only in SQLite's write-ahead log.
OPEN = "open"

_TABLES = """
CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE history (revision INTEGER NOT NULL, record TEXT NOT NULL, checksum INTEGER NOT NULL);
CREATE TABLE surroundings (record TEXT NOT NULL, checksum INTEGER NOT NULL);
"""


class Batch(NamedTuple):
    """A cluster's changes since the last save, as JSON records.

    Attributes:
        clock: its clock and revision.
        history: the new writes, each with its revision.
        surroundings: the state outside the API, or None if this batch does not save it.
        floor: the compaction revision and the objects at that revision, if history was compacted since.
    """

    clock: bytes
    history: tuple[tuple[int, bytes], ...] = ()
    surroundings: tuple[bytes, ...] | None = None
    floor: tuple[int, tuple[tuple[int, bytes], ...]] | None = None


class Database:
    """An open `cluster.db`.

    Args:
        path: the file, which is created if it is missing.
        named: the path to show in errors, if the file is a copy.

    Attributes: `path`, `format`. Raises DataDirectoryError if the file is not a cluster database, is damaged, or has a
    newer format.
    """

    def __init__(self, path: Path, named: Path | None = None) -> None:
        self.path = named or path
        if not path.exists():
            with self.failing("write"):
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
        # In WAL mode a commit is one append and one sync. With FULL, the data is on disk when COMMIT returns. On macOS
        # that needs fullfsync.
        for setting in ("journal_mode = WAL", "synchronous = FULL", "fullfsync = ON", "checkpoint_fullfsync = ON"):
            pragma(f"PRAGMA {setting}")

    # -- reading ------------------------------------------------------------------------------------------------

    def meta(self, name: str) -> str:
        """Return a metadata value, or "" if it is not set."""
        with self.failing("read"):
            found = self.connection.execute("SELECT value FROM meta WHERE name = ?", (name,)).fetchone()
        return found[0] if found else ""

    @property
    def setup(self) -> dict[str, Any] | None:
        """The cluster's setup, or None if no cluster is stored yet."""
        text = self.meta("setup")
        return json.loads(text) if text else None

    @property
    def clock(self) -> dict[str, Any]:
        """The saved clock and revision."""
        return json.loads(self.meta("clock"))

    def records(self) -> Iterator[bytes]:
        """Yield all records as JSON, in the order of `dump`. Raises DataDirectoryError at a damaged record."""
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
        """Return the record of the last write up to a revision."""
        query = "SELECT record FROM history WHERE revision <= ? AND record LIKE ? ORDER BY revision DESC LIMIT 1"
        with self.failing("read"):
            found = self.connection.execute(query, (revision, '{"kind":"write"%')).fetchone()
        return found[0].encode() if found else b""

    # -- writing ------------------------------------------------------------------------------------------------

    def note(self, notes: dict[str, str]) -> None:
        """Set metadata values, replacing existing ones."""
        with self.failing("write"):
            self.connection.executemany("INSERT OR REPLACE INTO meta VALUES (?, ?)", list(notes.items()))

    def append(self, batches: Iterable[Batch], notes: dict[str, str] | None = None) -> None:
        """Write batches in one transaction. They are on disk when this returns.

        Raises DiskFullError or DataDirectoryError, in which case nothing is written.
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
        """Checkpoint SQLite's write-ahead log into the database file, and truncate the log."""
        with self.failing("write"):
            self.connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")

    def close(self) -> None:
        """Close the database."""
        self.connection.close()

    def damaged(self, why: str) -> DataDirectoryError:
        """Return the error for a corrupted database file."""
        return DataDirectoryError(f"{self.path} is damaged: {why}")

    @contextlib.contextmanager
    def failing(self, what: str) -> Iterator[None]:
        """Convert SQLite and operating system errors to a one-line error."""
        try:
            yield
        except (sqlite3.Error, OSError, ValueError) as error:
            raise failure(what, self.path, error) from None


def _create(path: Path) -> None:
    """Create the database atomically, so that the file never exists without its tables."""
    with storage.writing_folder(path.parent) as staged:
        storage.write(staged / path.name, b"", private=True, sync=False)
        with contextlib.closing(sqlite3.connect(staged / path.name, isolation_level=None)) as connection:
            connection.executescript(
                f"BEGIN; PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {FORMAT}; {_TABLES} COMMIT;"
            )
