"""The SQL engine: runs statements in an in-memory SQLite with work limits, on databases serialized as text.

The current database is SQLite's `main`, and the others are attached under their names.
"""

from __future__ import annotations

import hashlib
import re
import sqlite3
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from itertools import count
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.common.sqlite_guard import GuardedConnection
from k8slab.programs.plugins.apps.sql import collation
from k8slab.programs.plugins.apps.sql.alter_table import ALTER, RULE, Absent, altered
from k8slab.programs.plugins.apps.sql.columns import Kind, of_column
from k8slab.programs.plugins.apps.sql.statements import parts, pieces, placed
from k8slab.programs.plugins.apps.sql.tables import ALONE, NO_COLUMN, bare, prepared
from k8slab.programs.runtime.budget import REQUEST_STEPS, Budget, OutOfSteps
from k8slab.programs.runtime.exchange import Site

MAX_SIZE = 2_000_000
"""The maximum size of one database, in bytes."""
MAX_LENGTH = 700_000
"""The maximum length of a value and of a statement."""
PAGE = 1024
STEPS, MAX_TURNS = 1000, 6000
"""SQLite instructions per progress callback (a turn), and the turns per statement, which also limit sorting."""
TURN, CALL, STATEMENT = 50, 3, 80
"""The budget steps for a turn, for a call of a Python function, and for a statement."""
MAX_ROWS = 100_000
OPERATORS = ("match", "regexp", "glob")
"""The two-argument functions that SQLite calls for the operators of the same name."""
PURE = frozenset("round sqrt ln log length instr cast_ compute_".split())
"""Functions that indexes and generated columns may use."""
FORBIDDEN = frozenset((sqlite3.SQLITE_ATTACH, sqlite3.SQLITE_DETACH, sqlite3.SQLITE_PRAGMA))
RULE_NAME = re.compile(r"constraint\s+(\S+)\s+unique\s*\((.*)\)", re.IGNORECASE | re.DOTALL)
AUTOMATIC = "sqlite_autoindex"
"""The prefix of SQLite's name for the index of an unnamed constraint."""
LIKE = re.compile(
    r"create\s+table\s+(if\s+not\s+exists\s+)?([\w.`\"]+)\s*\(?\s*like\s+([\w.`\"]+)(?:\s+including\s+\w+)*\s*\)?\s*$",
    re.IGNORECASE,
)
"""Matches `CREATE TABLE ... LIKE`, which copies another table's columns."""
NUMBERED = "+ row_number() over ()"
"""Marks an INSERT that numbers its keys itself, because the sequence is behind its table."""
DECLARED = re.compile(r"/\*:(.*?)\*/")
CHANGING = re.compile(r"\s*(insert|update|delete|replace|create|drop|alter|truncate)\b", re.IGNORECASE)


class SqlError(Exception):
    """An error that SQLite reported for a statement."""


class Rejected(SqlError):
    """An error with the real server's message, the word that PostgreSQL points at, and MySQL's number and SQLSTATE."""

    def __init__(self, text: str, word: str = "", code: int = 1235, state: str = "42000") -> None:
        super().__init__(text)
        self.word, self.code, self.state = word, code, state


def unsimulated(what: str) -> Rejected:
    """Return the error for SQL that may be valid but is not simulated."""
    return Rejected(not_simulated(f"k8slab: {what} is not simulated"))


class Column(NamedTuple):
    """A column as it was declared."""

    name: str
    type: str
    required: bool
    default: str | None
    key: int


class Index(NamedTuple):
    """An index. `origin` is `c` for CREATE INDEX, `u` for a unique constraint and `pk` for a primary key."""

    name: str
    columns: tuple[str, ...]
    different: bool
    origin: str
    text: str | None


class Link(NamedTuple):
    """A foreign key: its columns, the referenced table and columns, and the ON UPDATE and ON DELETE actions."""

    own: tuple[str, ...]
    table: str
    theirs: tuple[str, ...]
    updated: str
    deleted: str


class Result(NamedTuple):
    """A statement's result: its columns (None if it is no query), its rows, and the number of changed rows."""

    columns: list[str] | None
    rows: list[tuple[Any, ...]]
    changed: int


def identifier(text: str) -> str:
    """Return a UUID derived from a string."""
    digits = hashlib.md5(text.encode()).hexdigest()
    return f"{digits[:8]}-{digits[8:12]}-4{digits[13:16]}-a{digits[17:20]}-{digits[20:]}"


def identifiers(site: Site, text: str = "") -> Callable[[], str]:
    """Return a deterministic UUID generator for a request, or for one of its statements."""
    numbers = count()
    return lambda: identifier(f"{site.wall} {site.served} {site.hostname} {text} {next(numbers)}")


def _named(text: str) -> str:
    """Rewrite double-quoted names with backticks, because SQLite treats an unknown double-quoted name as a string."""
    if '"' not in text or not re.match(r"\s*(select|insert|update|delete)\b", text, re.IGNORECASE):
        return text
    return "".join(
        f"`{part[1:-1]}`" if kind == "double" and "`" not in part else part for kind, part in pieces(text, True)
    )


class Engine:
    """A SQLite connection with some databases loaded, used for a few statements.

    Args:
        kept: the databases by name, as `dump` returns them. The first is the current one.
        wall: Unix time in microseconds.
        functions: additional SQL functions by name.
        mysql: whether the dialect is MySQL's.
        budget: the request's budget.

    Raises SqlError if the stored data is not a valid database.
    """

    def __init__(
        self,
        kept: Mapping[str, str],
        wall: int,
        functions: Mapping[str, Callable[..., Any]],
        mysql: bool = False,
        budget: Budget | None = None,
    ) -> None:
        self.names, self.mysql = list(kept), mysql
        self.budget, self.size = budget or Budget(REQUEST_STEPS), sum(map(len, kept.values()))
        self.budget.spend(STATEMENT + self.size // PAGE)
        self.last, self.quiet, self.nested, self.max_turns = "", False, False, MAX_TURNS
        """The last statement passed to SQLite, whether triggers are off, and whether another statement is running."""
        self.aliases: dict[str, Kind] = {}
        """The types of the columns that the last statement named."""
        self.types: dict[str, Kind] = {}
        self.routines: dict[str, int | None] = {}
        """The user's functions, each with the scale of its result if it ends in `round`."""
        self.cache: dict[Any, Any] = {}
        """The cached table metadata, which is cleared when a statement changes a table."""
        self.own, self.turns = False, 0
        self.has_locale = False
        """Whether text sorts as in en_US.utf8, instead of by code point."""
        self.link = GuardedConnection()
        self.link.create_collation(collation.NAME, collation.compare)
        try:
            self._attach(kept)
        except (sqlite3.Error, UnicodeError) as error:
            raise SqlError(str(error)) from None
        self._define(wall, functions)
        self._bound()

    def place(self, schema: str) -> str:
        """Return SQLite's name for a database."""
        return "main" if self.names[:1] == [schema] else schema

    def _attach(self, kept: Mapping[str, str]) -> None:
        for name, text in kept.items():
            place = self.place(name)
            if place != "main":
                self.link.execute("attach ':memory:' as ?", (name,))
            if text:
                self.link.deserialize(text.encode("latin-1"), name=place)
            self.link.limit_size(place, PAGE, MAX_SIZE)
        self.link.execute("pragma foreign_keys = on")

    def _define(self, wall: int, functions: Mapping[str, Callable[..., Any]]) -> None:
        now = rfc3339(wall)
        stamp = f"{now[:10]} {now[11:19]}"
        given: dict[str, Callable[..., Any]] = {
            "now": lambda *_: stamp, "current_timestamp": lambda: stamp, "current_date": lambda: stamp[:10],
            "current_time": lambda: stamp[11:], "random": self._random(wall), "rand": self._random(wall),
            "concat": lambda *values: "".join("" if value is None else str(value) for value in values),
            "md5": lambda text: hashlib.md5(str(text).encode()).hexdigest(),
            "if": lambda test, yes, no: yes if test else no, "unix_timestamp": lambda: wall // SECOND, **functions,
        }  # fmt: skip
        for name, function in given.items():
            self.define(name, function)
        if not self.mysql:
            self.link.execute("pragma case_sensitive_like = on")

    def define(self, name: str, function: Callable[..., Any], cost: int = CALL) -> None:
        """Add a function. Each call is charged, with the length of its result."""

        def answer(*values: Any) -> Any:
            self.budget.spend(cost + sum(len(each) for each in values if isinstance(each, str)) // 128)
            if name == "regexp_replace":
                self.budget.spend(3 * len(str(values[0])))  # Python handles each match, and any character may be one.
            value = function(*values)
            self.budget.spend(len(value) // 128 if isinstance(value, str) else 0)
            return value

        self.link.create_function(name, 2 if name in OPERATORS else -1, answer, deterministic=name in PURE)

    @contextmanager
    def _callbacks(self) -> Iterator[None]:
        """Re-raise what SQLite swallows in a callback: Ctrl-C, an exhausted budget, or a server error.

        A `try` in the callback is not enough, because Python may raise KeyboardInterrupt before its first line.
        """
        hook, lost = sys.unraisablehook, list[Any]()
        sys.unraisablehook = lost.append
        sqlite3.enable_callback_tracebacks(True)
        try:
            yield
        finally:
            sys.unraisablehook = hook
            sqlite3.enable_callback_tracebacks(
                isinstance(getattr(hook, "__self__", None), list)
            )  # Keep callback tracebacks enabled if an outer call is still active.
            for error in (each.exc_value for each in lost):
                own = type(error).__module__.startswith("k8slab") and not isinstance(error, ValueError)
                if own or not isinstance(error, Exception):
                    raise error from None

    @contextmanager
    def inner(self) -> Iterator[None]:
        """Save and restore the statement state while a function runs nested statements."""
        held = self.own, self.turns, self.max_turns, self.last, self.aliases, self.nested
        self.nested = True
        try:
            yield
        finally:
            self.own, self.turns, self.max_turns, self.last, self.aliases, self.nested = held

    @staticmethod
    def _random(wall: int) -> Callable[..., float]:
        drawn = [wall]

        def draw(*_: Any) -> float:
            drawn[0] = int(hashlib.md5(str(drawn[0]).encode()).hexdigest()[:13], 16)
            return drawn[0] / 16**13

        return draw

    def _bound(self) -> None:
        """Restrict SQLite to these databases, and limit the work of each statement."""
        self.link.setlimit(sqlite3.SQLITE_LIMIT_LENGTH, MAX_LENGTH)
        self.link.setlimit(sqlite3.SQLITE_LIMIT_SQL_LENGTH, MAX_LENGTH)
        self.link.setlimit(sqlite3.SQLITE_LIMIT_EXPR_DEPTH, 200)
        self.link.setlimit(sqlite3.SQLITE_LIMIT_LIKE_PATTERN_LENGTH, 100)
        self.link.set_authorizer(self._allowed)
        self.link.set_progress_handler(self._progress_handler, STEPS)

    def _allowed(self, action: int, first: Any, second: Any, *more: Any) -> int:
        refused = action in FORBIDDEN or (action == sqlite3.SQLITE_FUNCTION and second == "load_extension")
        return sqlite3.SQLITE_DENY if refused and not self.own else sqlite3.SQLITE_OK

    def _progress_handler(self) -> bool:
        self.turns += 1
        self.budget.spend(TURN)
        if self.turns > self.max_turns:
            raise OutOfSteps
        return False

    def _turns(self, text: str) -> int:
        """Return how many turns a statement may take. A join copies long values many times in few instructions."""
        if self.size < 16 * PAGE or not re.search(r"\bjoin\b|\bfrom\s+\w+(\s+\w+){0,2}\s*,", text, re.IGNORECASE):
            return MAX_TURNS
        longest = 1
        for schema, table in self.catalog.values():
            if table.lower() in text.lower() and table not in self.views(schema):
                sizes = "+".join(f'coalesce(length("{each.name}"), 0)' for each in self.columns(schema, table)) or "0"
                longest += self.look(f'select coalesce(max({sizes}), 0) from "{self.place(schema)}"."{table}"')[0][0]
        return min(MAX_TURNS, self.budget.max_memory // (longest * STEPS // 4))

    def add(self, schema: str, tables: Mapping[str, tuple[str, list[tuple[Any, ...]]]]) -> None:
        """Attach a temporary database, given the columns and rows of each table by name."""
        self.own = True
        self.link.execute("attach ':memory:' as ?", (schema,))
        for name, (columns, rows) in tables.items():
            self.link.execute(f'create table "{schema}"."{name}" ({columns})')
            signs = ", ".join("?" * (columns.count(",") + 1))
            self.link.executemany(f'insert into "{schema}"."{name}" values ({signs})', rows)
        self.names.append(schema)
        self.cache.clear()
        self.own = False

    def run(self, text: str, *values: Any) -> Result:
        """Run one statement. Raises SqlError and OverBudget."""
        self.budget.spend(CALL * 4 if values else STATEMENT + len(text) // 16)
        with self._callbacks():
            self.turns, self.max_turns = 0, MAX_TURNS
            self.turns, self.max_turns = 0, self._turns(text)
            try:
                return self._run(text, values)
            finally:
                if re.match(r"\s*(create|alter|drop)\b", text, re.IGNORECASE):
                    self.cache.clear()

    def _run(self, text: str, values: tuple[Any, ...]) -> Result:
        try:
            if change := ALTER.match(text):
                self.own = True
                altered(self, change)
                self._fill()
                return Result(None, [], 0)
            if like := LIKE.match(text):
                lines = ", ".join(self.definition(self.names[0], like[3].rpartition(".")[2]))
                text = f"create table {like[1] or ''} {like[2]} ({lines})"
            if dropping := not self.mysql and re.match(r"drop\s+table\b", text, re.IGNORECASE) is not None:
                self.look("pragma foreign_keys = off")  # dependent tables were already checked
            first, *more = prepared(text, self.names[0] if self.names else "", self.mysql)
            cursor = self.link.execute(first if self.mysql else _named(first), values)
            rows: list[tuple[Any, ...]] = []
            for row in cursor:
                rows.append(row)
                self.budget.spend(len(row) + sum(len(each) for each in row if isinstance(each, str | bytes)) // 32)
                if len(rows) > MAX_ROWS:
                    raise OverflowError(f"more than {MAX_ROWS} rows in one answer")
            for each in more:
                self.link.execute(each)
            if dropping:
                self.look("pragma foreign_keys = on")
        except (sqlite3.Error, sqlite3.Warning, UnicodeError, OverflowError, Absent) as error:
            raise SqlError(str(error)) from None
        finally:
            self.own = False
        columns = None if cursor.description is None else [each[0] for each in cursor.description]
        if columns == [NO_COLUMN]:
            columns, rows = [], [() for _ in rows]
        return Result(columns, rows, max(cursor.rowcount, 0))

    def _fill(self) -> None:
        """Drop the placeholder column from each table that now has a real column."""
        for schema in self.names:
            query = f"select name from \"{self.place(schema)}\".sqlite_master where type = 'table' and instr(sql, ?)"
            for (table,) in self.look(query, f'("{NO_COLUMN}",'):
                self.look(f'alter table "{self.place(schema)}"."{table}" drop column "{NO_COLUMN}"')

    def look(self, query: str, *values: Any) -> list[tuple[Any, ...]]:
        """Run an internal query, without the restrictions that apply to users' statements."""
        held, self.own = self.own, True
        try:
            with self._callbacks():
                return self.link.execute(query, values).fetchall()
        finally:
            self.own = held

    def tables(self, schema: str) -> list[str]:
        """Return the sorted names of a database's tables and views."""
        query = (
            f"select name from \"{self.place(schema)}\".sqlite_master where type in ('table', 'view') "
            "and name not like 'sqlite_%'"
        )
        return sorted(row[0] for row in self.look(query))

    @property
    def catalog(self) -> dict[str, tuple[str, str]]:
        """The schema and name of each table, by lowercase name. An earlier schema shadows later ones."""
        if "catalog" not in self.cache:
            self.cache["catalog"] = {name.lower(): (own, name) for own in self.names[::-1] for name in self.tables(own)}
        return self.cache["catalog"]

    def described(self, names: list[str]) -> dict[str, list[Column]]:
        """Return the columns of each of these names that is a table."""
        for name in (name for name in names if name in self.catalog and (name,) not in self.cache):
            self.cache[name,] = self.columns(*self.catalog[name])
        return {name: self.cache[name,] for name in names if name in self.catalog}

    def kind(self, declared: str) -> Kind:
        """Return a declared type, which may be one of the database's own."""
        return self.types.get(declared.lower()) or of_column(declared)

    def view_texts(self) -> dict[str, str]:
        """Return the statements of the current database's views, oldest first."""
        if "views" not in self.cache:
            self.cache["views"] = dict(self.look("select name, sql from sqlite_master where type = 'view'"))
        return self.cache["views"]

    def views(self, schema: str) -> set[str]:
        """Return the names of a database's views."""
        return {
            row[0] for row in self.look(f"select name from \"{self.place(schema)}\".sqlite_master where type = 'view'")
        }

    def definition(self, schema: str, table: str) -> list[str]:
        """Return the lines of a table's definition: its columns and constraints."""
        found = self.look(f'select sql from "{self.place(schema)}".sqlite_master where name = ?', bare(table))
        text = str(found[0][0]) if found and found[0][0].lower().startswith("create table") else "()"
        return parts(text[text.index("(") + 1 : text.rindex(")")])

    def every_column(self) -> list[Column]:
        """Return the columns of all tables."""
        return [each for schema in self.names for table in self.tables(schema) for each in self.columns(schema, table)]

    def columns(self, schema: str, table: str) -> list[Column]:
        """Return the columns of a table."""
        try:
            rows = self.look(f'pragma "{self.place(schema)}".table_info("{bare(table)}")')
        except sqlite3.OperationalError:
            rows = []  # a view whose table was dropped
        held = {
            bare(line.split()[0]): found[1]
            for line in self.definition(schema, table)
            if (found := DECLARED.search(line))
        }
        return [
            Column(
                name,
                held.get(name, kind).removesuffix(ALONE),
                bool(must),
                default,
                0 if ALONE in held.get(name, "") else key,
            )
            for _, name, kind, must, default, key in rows
            if name != NO_COLUMN
        ]

    def counts(self, schema: str, table: str) -> bool:
        """Return whether a table has an auto-increment key."""
        return any("autoincrement" in line.lower() for line in self.definition(schema, table))

    def indexes(self, schema: str, table: str) -> list[Index]:
        """Return a table's indexes, except that of an auto-increment key. A constraint's index has no SQL text."""
        found, place = [], self.place(schema)
        named = (RULE_NAME.match(line) for line in self.definition(schema, table))
        rules = {tuple(bare(each) for each in re.findall(r"[\w`\"]+", hit[2])): bare(hit[1]) for hit in named if hit}
        for _, name, different, origin, *_ in self.look(f'pragma "{place}".index_list("{bare(table)}")'):
            inside = tuple(row[2] for row in self.look(f'pragma "{place}".index_info("{name}")'))
            made = self.look(f'select sql from "{place}".sqlite_master where name = ?', name)
            name = rules.get(inside, name) if origin == "u" else name
            found.append(Index(name, inside, bool(different), origin, made[0][0] if made else None))
        return found[::-1]

    def links(self, schema: str, table: str) -> list[Link]:
        """Return the foreign keys of a table."""
        found: dict[int, Link] = {}
        for number, _, other, own, theirs, updated, deleted, _ in self.look(
            f'pragma "{self.place(schema)}".foreign_key_list("{bare(table)}")'
        ):
            keys = [each.name for each in self.columns(schema, other) if each.key]
            before = found.get(number, Link((), other, (), "", ""))
            target = theirs or (keys[0] if keys else "")
            found[number] = Link((*before.own, own), other, (*before.theirs, target), updated, deleted)
        return [found[number] for number in sorted(found, reverse=True)]

    def unique(self, schema: str, table: str) -> set[str]:
        """Return the columns that have a single-column unique index."""
        return {each.columns[0] for each in self.indexes(schema, table) if each.different and len(each.columns) == 1}

    def scales(self) -> dict[str, tuple[str, int]]:
        """Return the type and scale of each column, by column name."""
        found: dict[str, tuple[str, int]] = {}
        for schema in self.names:
            for table in self.tables(schema):
                for column in self.columns(schema, table):
                    digits = re.search(r",\s*(\d+)\)", column.type)
                    found[column.name] = (column.type.lower(), int(digits[1]) if digits else 0)
        return found

    def _skip(self, table: str) -> None:
        """Skip the next auto-increment value of a table, as real databases do when they reject a row."""
        if self.counts(self.names[0], table):
            number = self.look(f'select max(rowid) from "{table}"')[0][0] or 0
            self.look(
                "insert into sqlite_sequence(name, seq) select ?, ? where ? not in (select name from sqlite_sequence)",
                table,
                number,
                table,
            )
            self.look("update sqlite_sequence set seq = seq + 1 where name = ?", table)

    def without_rules(self, text: str, table: str) -> tuple[Any, ...] | None:
        """Return the row that an INSERT would add to a table of the current database if it had no constraints."""
        if not re.match(r"\s*insert\b", text, re.IGNORECASE) or table not in self.tables(self.names[0]):
            return None
        text = placed(text, {self.names[0]: "main"})
        held, self.own, self.quiet = self.own, True, True
        self.link.execute("pragma foreign_keys = off")
        try:
            with self._callbacks():
                if (row := self._row_without_constraints(text, table, False)) or NUMBERED in text:
                    self._skip(table)
                return row or self._row_without_constraints(text, table, True)
        finally:
            self.link.execute("pragma foreign_keys = on")
            self.own, self.quiet = held, False

    def _row_without_constraints(self, text: str, table: str, unkeyed: bool) -> tuple[Any, ...] | None:
        """Return the row inserted without constraints, with or without an auto-increment key."""
        lines = []
        for line in self.definition(self.names[0], table):
            counting, rule = DECLARED.search(line), r"\s+(not null|unique|references|check|primary key)\b.*"
            if not RULE.match(line):
                lines.append(line if counting and not unkeyed else re.sub(rule, "", line, flags=re.IGNORECASE))
        names = ", ".join(f'"{each.name}"' for each in self.columns(self.names[0], table))
        self.link.execute("savepoint rules")
        try:
            self.link.execute(f'alter table "{table}" rename to "+old"')
            self.link.execute(f'create table "{table}" ({", ".join(lines)})')
            self.link.execute(f'insert into "{table}" select {names} from "+old"')
            if not unkeyed:
                last = "select seq from sqlite_sequence where name = '+old'"
                self.link.execute(f"update sqlite_sequence set seq = ({last}) where name = ?", (table,))
            self.link.execute(text)
            row = self.link.execute(f'select * from "{table}" order by rowid desc limit 1').fetchone()
            return tuple(row) if row else None
        except sqlite3.Error:
            return None
        finally:
            self.link.execute("rollback to rules")
            self.link.execute("release rules")

    def dump(self, schema: str) -> str:
        """Serialize a database as a string for storage."""
        self.own = True
        try:
            return self.link.serialize(name=self.place(schema)).decode("latin-1")
        except sqlite3.OperationalError:
            return ""  # a database without tables has no pages
        finally:
            self.own = False

    def close(self) -> None:
        """Close the SQLite connection."""
        self.link.close()
