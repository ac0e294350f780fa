"""`sqlite3` for scripts: Python's real module, with databases stored as files in the container.

A commit writes the database to its file, so that other processes can see it. Their changes are loaded before the next
statement.
"""

from __future__ import annotations

import datetime
import random
import re
import sqlite3
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import islice
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.common.sqlite_guard import MAX_LENGTH, GuardedConnection
from k8slab.programs.plugins.apps.python.allowlist import offer
from k8slab.programs.plugins.apps.python.limits import Busy
from k8slab.programs.plugins.apps.python.values import Module
from k8slab.programs.plugins.apps.sql.engine import MAX_SIZE, MAX_TURNS, PAGE, STEPS

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

offer(sqlite3.Row, "keys")
INSTRUCTIONS_PER_STEP = 32
BLOB_BYTES_PER_STEP = 32
READS = re.compile(r"\s*(select|pragma|explain|values|with\b(?!.*\b(insert|update|delete)\b))", re.I | re.S)
ERRORS = (
    "Error Warning DatabaseError OperationalError IntegrityError ProgrammingError InterfaceError DataError "
    "NotSupportedError InternalError"
)


class Connection:
    """The database connection that `sqlite3.connect(path)` returns."""

    ATTRIBUTES = frozenset(
        "cursor execute executemany executescript commit rollback close row_factory in_transaction total_changes "
        "isolation_level".split()
    )

    def __init__(
        self, session: Session, path: Any, timeout: float = 5.0, isolation_level: Any = "DEFERRED", **more: Any
    ) -> None:
        self.session, self.path, self.isolation_level, self.row_factory = session, str(path), isolation_level, None
        self.text, self.turns, self.stopped = "", 0, False
        self.link = GuardedConnection(isolation_level)
        self.link.limit_size("main", PAGE, MAX_SIZE)
        self.link.limit_size("temp", PAGE, MAX_SIZE)
        self.link.setlimit(sqlite3.SQLITE_LIMIT_EXPR_DEPTH, 200)
        self.link.set_authorizer(self._allowed)
        self.link.set_progress_handler(self._tired, STEPS)
        # SQLite's own random numbers come from the host, and a sort could hold unlimited random blobs in memory.
        source = random.Random(session.shell.chance(f"sqlite/{session.shell.now}"))
        self.link.create_function("random", 0, lambda: source.getrandbits(64) - (1 << 63))
        self.link.create_function("randomblob", 1, lambda size: source.randbytes(max(self._charged(size), 1)))
        self.link.create_function("zeroblob", 1, lambda size: bytes(self._charged(size)))
        if self.kept and not session.exists(self.path):
            self._write("")
        self.refresh()

    @property
    def kept(self) -> bool:
        """True if the database is stored in a file rather than in memory."""
        return self.path not in ("", ":memory:") and "mode=memory" not in self.path

    @property
    def in_transaction(self) -> bool:
        """True if there are uncommitted changes."""
        return self.link.in_transaction

    @property
    def total_changes(self) -> int:
        """The number of rows changed since the connection was opened."""
        return self.link.total_changes

    @staticmethod
    def _allowed(action: int, *_: Any) -> int:
        # An attached database would have no size limit and no file in the container.
        return sqlite3.SQLITE_DENY if action == sqlite3.SQLITE_ATTACH else sqlite3.SQLITE_OK

    def _charged(self, size: Any) -> int:
        """Return the size of a new blob, after charging the budget for it. Raises OverflowError, OutOfSteps."""
        size = max(int(size or 0), 0)
        if size > MAX_LENGTH:
            raise OverflowError  # SQLite reports "string or blob too big"
        self.session.meter.budget.spend(size // BLOB_BYTES_PER_STEP)
        return size

    def _tired(self) -> bool:
        self.turns += 1
        budget = self.session.meter.budget
        budget.steps += STEPS // INSTRUCTIONS_PER_STEP
        self.stopped = self.turns > MAX_TURNS or budget.steps > budget.max_steps
        return self.stopped

    @contextmanager
    def running(self) -> Iterator[None]:
        """Raise the real reason if a statement is interrupted: SQLite swallows the exceptions of callbacks."""
        self.turns, self.stopped = 0, False
        try:
            yield
        except sqlite3.OperationalError as error:
            self.session.meter.budget.spend(0)
            if getattr(error, "sqlite_errorcode", 0) != sqlite3.SQLITE_INTERRUPT:
                raise
            raise (Busy if self.stopped else KeyboardInterrupt) from None

    def _write(self, text: str) -> None:
        try:
            self.session.store(self.path, text)
        except FileNotFoundError:
            raise sqlite3.OperationalError("unable to open database file") from None
        except OSError:
            raise sqlite3.OperationalError("attempt to write a readonly database") from None

    def refresh(self) -> None:
        """Reload the database if another process has changed its file."""
        if not self.kept or self.link.in_transaction:
            return
        text = self.session.read(self.path) if self.session.exists(self.path) else ""
        if text != self.text:
            if not text.startswith("SQLite format 3"):
                raise sqlite3.DatabaseError("file is not a database")
            self.link.deserialize(text.encode("latin-1"))
            self.link.limit_size("main", PAGE, MAX_SIZE)
            self.text = text

    def keep(self) -> None:
        """Write the committed database to its file."""
        if self.kept and not self.link.in_transaction:
            text = self.link.serialize().decode("latin-1")
            self.session.meter.visit(text)
            if text != self.text:
                self._write(text)
                self.text = text

    def cursor(self, *kind: Any) -> Cursor:
        """Return a new cursor."""
        return Cursor(self)

    def execute(self, line: str, values: Any = ()) -> Cursor:
        """Run a statement."""
        return self.cursor().execute(line, values)

    def executemany(self, line: str, rows: Any) -> Cursor:
        """Run a statement once for each row of values."""
        return self.cursor().executemany(line, rows)

    def executescript(self, script: str) -> Cursor:
        """Run several statements."""
        return self.cursor().executescript(script)

    def commit(self) -> None:
        """Commit the current transaction."""
        self.link.commit()
        self.keep()

    def rollback(self) -> None:
        """Roll back the current transaction."""
        self.link.rollback()

    def close(self) -> None:
        """Close the connection, and discard uncommitted changes."""
        self.link.close()

    def __enter__(self) -> Connection:
        return self

    def __exit__(self, kind: Any, *error: object) -> None:
        if kind is None:
            self.commit()
        else:
            self.rollback()


class Cursor:
    """A cursor, which runs statements and returns their rows."""

    ATTRIBUTES = frozenset(
        "execute executemany executescript fetchone fetchall fetchmany rowcount lastrowid description close "
        "connection".split()
    )

    def __init__(self, connection: Connection) -> None:
        self.connection, self.real = connection, connection.link.cursor()

    @property
    def rowcount(self) -> int:
        """The number of rows that the last statement changed."""
        return self.real.rowcount

    @property
    def lastrowid(self) -> int | None:
        """The row ID of the last inserted row."""
        return self.real.lastrowid

    @property
    def description(self) -> Any:
        """The description of the result's columns."""
        return self.real.description

    def _run(self, action: Any, line: str, *given: Any) -> Cursor:
        own = self.connection
        own.refresh()
        with own.running():
            action(line, *given)
        if action == self.real.executescript or not READS.match(line):
            own.keep()
        return self

    def execute(self, line: str, values: Any = ()) -> Cursor:
        """Run a statement."""
        return self._run(self.real.execute, line, _plain(values))

    def executemany(self, line: str, rows: Any) -> Cursor:
        """Run a statement once for each row of values."""
        return self._run(self.real.executemany, line, [_plain(row) for row in rows])

    def executescript(self, script: str) -> Cursor:
        """Run several statements."""
        return self._run(self.real.executescript, script)

    def _row(self, values: Any) -> Any:
        factory: Any = self.connection.row_factory
        if values is None or factory is None:
            return values
        return factory(self.real if factory is sqlite3.Row else self, values)

    def fetchone(self) -> Any:
        """Return the next row, or None."""
        return next(iter(self.fetchmany()), None)

    def fetchall(self) -> list[Any]:
        """Return all remaining rows."""
        return self.fetchmany(sys.maxsize)

    def fetchmany(self, size: int = 1) -> list[Any]:
        """Return up to `size` rows."""
        meter, rows = self.connection.session.meter, []
        with self.connection.running():
            for values in islice(self.real, size if size > 0 else None):
                meter.budget.spend(1 + len(values) // 2)
                rows.append(self._row(tuple(map(meter.made, values))))
        return rows

    def __iter__(self) -> Iterator[Any]:
        return iter(self.fetchall())

    def close(self) -> None:
        """Close the cursor."""
        self.real.close()


def _plain(values: Any) -> Any:
    """Convert parameters for SQLite: dates and times become ISO strings."""
    if isinstance(values, dict):
        return {name: _text(value) for name, value in values.items()}
    return [_text(value) for value in values] if isinstance(values, (list, tuple)) else values


def _text(value: Any) -> Any:
    if isinstance(value, datetime.datetime):
        return value.isoformat(" ")
    return value.isoformat() if isinstance(value, datetime.date) else value


def module(session: Session) -> Module:
    """Return the `sqlite3` module."""
    errors = {name: getattr(sqlite3, name) for name in ERRORS.split()}
    return Module(
        "sqlite3", connect=lambda path, *given, **named: Connection(session, path, *given, **named), Row=sqlite3.Row,
        sqlite_version=sqlite3.sqlite_version, PARSE_DECLTYPES=1, PARSE_COLNAMES=2, **errors,
    )  # fmt: skip
