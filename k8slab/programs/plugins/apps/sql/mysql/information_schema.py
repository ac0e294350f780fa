"""MySQL's `information_schema`, `mysql.user` and `performance_schema`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.sql.engine import Column, Engine, Index
from k8slab.programs.plugins.apps.sql.mysql import accounts, variables
from k8slab.programs.plugins.apps.sql.mysql.replication import threads
from k8slab.programs.plugins.apps.sql.tables import bare, shown_type

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

Rows = Iterable[tuple[Any, ...]]
SYSTEM = ("information_schema", "mysql", "performance_schema", "sys")
ENGINES = (
    ("InnoDB", "DEFAULT", "Supports transactions, row-level locking, and foreign keys", "YES", "YES", "YES"),
    ("MyISAM", "YES", "MyISAM storage engine", "NO", "NO", "NO"),
    ("MEMORY", "YES", "Hash based, stored in memory, useful for temporary tables", "NO", "NO", "NO"),
    ("CSV", "YES", "CSV storage engine", "NO", "NO", "NO"),
    ("ARCHIVE", "YES", "Archive storage engine", "NO", "NO", "NO"),
    ("PERFORMANCE_SCHEMA", "YES", "Performance Schema", "NO", "NO", "NO"),
)


def described(talk: Talk, engine: Engine, schema: str, name: str) -> list[list[Any]]:
    """Return the rows of `DESCRIBE`: name, type, nullability, key, default, extra."""
    first = {each.columns[0] for each in engine.indexes(schema, name) if each.columns and each.origin != "pk"}
    first |= {each.own[0] for each in engine.links(schema, name)}
    alone, counts = engine.unique(schema, name), engine.counts(schema, name)
    return [
        _column(talk, each, counts, each.name in first, each.name in alone) for each in engine.columns(schema, name)
    ]


def _column(talk: Talk, column: Column, counts: bool, first: bool, alone: bool) -> list[Any]:
    maria, kind = talk.server.maria, shown_type(column.type, True)
    whole = maria or talk.server.version.startswith("5.")
    widths = {"int": 11, "bigint": 20, "smallint": 6, "tinyint": 4, "mediumint": 9}
    name, _, rest = kind.partition(" ")
    if whole and name in widths:
        kind = f"{name}({widths[name] - bool(rest)}){' ' + rest if rest else ''}"
    default = None if column.default is None else re.sub(r"^'(.*)'$", r"\1", column.default, flags=re.DOTALL)
    if default is not None and default.lower() in ("current_timestamp", "now()"):
        default = "current_timestamp()" if maria else "CURRENT_TIMESTAMP"
    elif default is not None and default.lower() in ("true", "false", "null"):
        default = {"true": "1", "false": "0"}.get(default.lower())
    elif default is not None and (digits := re.search(r",\s*(\d+)\)", kind)):
        default = f"{float(default):.{digits[1]}f}"
    extra = "auto_increment" if column.key and counts else ""
    extra = "DEFAULT_GENERATED" if default == "CURRENT_TIMESTAMP" and not whole else extra
    key = "PRI" if column.key else "UNI" if alone else "MUL" if first else ""
    return [column.name, kind, "NO" if column.required or column.key else "YES", key, default, extra]


def indexes(engine: Engine, schema: str, name: str) -> list[Index]:
    """Return a table's indexes with MySQL's names: the primary key first, including those for foreign keys."""
    keys = tuple(each.name for each in sorted(engine.columns(schema, name), key=lambda each: each.key) if each.key)
    found = [Index("PRIMARY", keys, True, "pk", None)] if keys else []
    for each in engine.indexes(schema, name):
        if each.origin != "pk":
            own = each.name.removeprefix(f"{bare(name)}.")
            found.append(each._replace(name=each.columns[0] if own.startswith("sqlite_autoindex") else own))
    for link in engine.links(schema, name):
        if not any(each.columns[: len(link.own)] == link.own for each in found):
            found.append(Index(link.own[0], link.own, False, "c", None))
    return sorted(found, key=lambda each: (each.origin != "pk", not each.different))


def _all(talk: Talk) -> Iterator[tuple[str, str, Engine]]:
    """Yield the schema, name and engine of every table outside the system databases."""
    for schema in (each for each in talk.databases if each not in SYSTEM):
        engine = talk.engine(f"{schema}.")
        try:
            yield from ((schema, name, engine) for name in engine.tables(schema))
        finally:
            engine.close()


def _count(engine: Engine, schema: str, name: str) -> int:
    return int(engine.look(f'select count(*) from "{engine.place(schema)}"."{name}"')[0][0])


def _tables(talk: Talk) -> Rows:
    when = rfc3339(talk.site.started)
    stamp = f"{when[:10]} {when[11:19]}"
    for schema, name, engine in _all(talk):
        rows, more = _count(engine, schema, name), len(indexes(engine, schema, name)) - 1
        if name in engine.views(schema):
            yield (
                "def",
                schema,
                name,
                "VIEW",
                None,
                None,
                None,
                None,
                None,
                None,
                None,
                None,
                None,
                stamp,
                None,
                None,
                "VIEW",
            )
        else:
            yield ("def", schema, name, "BASE TABLE", "InnoDB", 10, "Dynamic", rows, 16384 // max(rows,
                   1) if rows else 0,
                   16384, max(more, 0) * 16384, 0, rows + 1 if engine.counts(schema, name) else None, stamp,
                   "utf8mb4_0900_ai_ci", "", "")  # fmt: skip
    for schema in SYSTEM[:2]:
        yield ("def", schema, "user" if schema == "mysql" else "TABLES", "BASE TABLE", "InnoDB", 10, "Dynamic", 4, 4096,
               16384, 0, 0, None, stamp, "utf8mb3_bin", "", "")  # fmt: skip


def _columns(talk: Talk) -> Rows:
    for schema, name, engine in _all(talk):
        for at, row in enumerate(described(talk, engine, schema, name), 1):
            length = re.search(r"char\((\d+)\)", row[1])
            kind = re.match(r"\w+", row[1])
            yield ("def", schema, name, row[0], at, row[4], row[2], kind[0] if kind else "",
                   int(length[1]) if length else None,
                   row[1], row[3], row[5], "")  # fmt: skip


def _statistics(talk: Talk) -> Rows:
    for schema, name, engine in _all(talk):
        for each in indexes(engine, schema, name):
            yield from (
                (schema, name, int(not each.different), each.name, at, column, "BTREE")
                for at, column in enumerate(each.columns, 1)
            )


def _constraints(talk: Talk) -> Rows:
    for schema, name, engine in _all(talk):
        for each in indexes(engine, schema, name):
            if each.different:
                yield schema, each.name, schema, name, "PRIMARY KEY" if each.origin == "pk" else "UNIQUE"
        for at, _ in enumerate(engine.links(schema, name), 1):
            yield schema, f"{name}_ibfk_{at}", schema, name, "FOREIGN KEY"


def processes(talk: Talk, text: str) -> list[list[Any]]:
    """Return the rows of the process list."""
    local = talk.asked.get("local", True)
    host = "localhost" if local else talk.request.peer
    uptime = max(talk.site.wall - talk.site.started, 0) // 10**6
    own = [talk.site.served + 8, talk.asked.get("user", "root"), host, talk.db or None, "Query", 0]
    if talk.server.maria:
        return [[*row, "0.000"] for row in (*threads(talk), [*own, "starting", text])]
    watch = [5, "event_scheduler", "localhost", None, "Daemon", uptime, "Waiting on empty queue", None]
    return [
        *([] if talk.server.version.startswith("5.") else [watch]),
        *threads(talk),
        [*own, "starting" if talk.server.version.startswith("5.") else "init", text],
    ]


Maker = Callable[["Talk"], Rows]
TABLES: dict[str, dict[str, tuple[str, Maker]]] = {
    "information_schema": {
        "tables": (
            "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, TABLE_TYPE, ENGINE, VERSION, ROW_FORMAT, TABLE_ROWS, "
            "AVG_ROW_LENGTH, DATA_LENGTH, INDEX_LENGTH, DATA_FREE, AUTO_INCREMENT, CREATE_TIME, TABLE_COLLATION, "
            "CREATE_OPTIONS, TABLE_COMMENT",
            _tables,
        ),
        "columns": (
            "TABLE_CATALOG, TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME, ORDINAL_POSITION, COLUMN_DEFAULT, IS_NULLABLE, "
            "DATA_TYPE, CHARACTER_MAXIMUM_LENGTH, COLUMN_TYPE, COLUMN_KEY, EXTRA, COLUMN_COMMENT",
            _columns,
        ),
        "schemata": (
            "CATALOG_NAME, SCHEMA_NAME, DEFAULT_CHARACTER_SET_NAME, DEFAULT_COLLATION_NAME, SQL_PATH",
            lambda talk: (("def", name, "utf8mb4", "utf8mb4_0900_ai_ci", None) for name in accounts.visible(talk)),
        ),
        "statistics": (
            "TABLE_SCHEMA, TABLE_NAME, NON_UNIQUE, INDEX_NAME, SEQ_IN_INDEX, COLUMN_NAME, INDEX_TYPE",
            _statistics,
        ),
        "table_constraints": (
            "CONSTRAINT_SCHEMA, CONSTRAINT_NAME, TABLE_SCHEMA, TABLE_NAME, CONSTRAINT_TYPE",
            _constraints,
        ),
        "processlist": (
            "ID, USER, HOST, DB, COMMAND, TIME, STATE, INFO",
            lambda talk: (tuple(row[:8]) for row in processes(talk, str(talk.asked.get("sql")))),
        ),
        "engines": ("ENGINE, SUPPORT, COMMENT, TRANSACTIONS, XA, SAVEPOINTS", lambda talk: ENGINES),
        "plugins": ("PLUGIN_NAME, PLUGIN_VERSION, PLUGIN_STATUS", lambda talk: ()),
        "innodb_trx": ("trx_id, trx_state, trx_started, trx_query", lambda talk: ()),
        "routines": ("ROUTINE_SCHEMA, ROUTINE_NAME, ROUTINE_TYPE", lambda talk: ()),
        "global_variables": ("VARIABLE_NAME, VARIABLE_VALUE", lambda talk: variables.settings(talk).items()),
        "global_status": ("VARIABLE_NAME, VARIABLE_VALUE", lambda talk: variables.counters(talk).items()),
    },
    "mysql": {
        "user": (
            "Host, User, Select_priv, plugin, authentication_string, account_locked, Super_priv",
            lambda talk: (
                (
                    host,
                    name,
                    "Y" if name == "root" else "N",
                    plugin,
                    secret,
                    "Y" if "." in name else "N",
                    "Y" if name == "root" else "N",
                )
                for host, name, plugin, secret in accounts.users(talk)
            ),
        ),
        "slow_log": (
            "start_time, user_host, query_time, lock_time, rows_sent, rows_examined, db, last_insert_id, insert_id, "
            "server_id, sql_text, thread_id",
            lambda talk: (),
        ),
        "general_log": (
            "event_time, user_host, thread_id, server_id, command_type, argument",
            lambda talk: (),
        ),
        "db": (
            "Host, Db, User",
            lambda talk: (
                (host, place.partition(".")[0].strip("`"), name)
                for name, each in accounts.rights(talk).items()
                for host in each["hosts"]
                for _, place, _ in each["grants"]
                if place != "*.*"
            ),
        ),
    },
    "performance_schema": {
        "replication_group_members": (
            "CHANNEL_NAME, MEMBER_ID, MEMBER_HOST, MEMBER_PORT, MEMBER_STATE, MEMBER_ROLE, MEMBER_VERSION",
            lambda talk: (("group_replication_applier", "", "", None, "OFFLINE", "", ""),),
        ),
        "global_variables": ("VARIABLE_NAME, VARIABLE_VALUE", lambda talk: variables.settings(talk).items()),
        "global_status": ("VARIABLE_NAME, VARIABLE_VALUE", lambda talk: variables.counters(talk).items()),
        "threads": ("THREAD_ID, NAME, TYPE", lambda talk: ((1, "thread/sql/main", "BACKGROUND"),)),
    },
    "sys": {"version": ("sys_version, mysql_version", lambda talk: (("2.1.3", str(talk.server.version)),))},
}
"""The system tables by database, each with its columns and the function that generates its rows."""


def add(talk: Talk, engine: Engine, text: str) -> None:
    """Add the system tables that a statement references to an engine."""
    for schema, tables in TABLES.items():
        plain = re.findall(r"\b(\w+)\b", text.lower()) if talk.db.lower() == schema else []
        named = {name.lower() for name in re.findall(rf"\b{schema}`?\s*\.\s*`?(\w+)", text, re.IGNORECASE)} | {*plain}
        if wanted := {name: each for name, each in tables.items() if name in named}:
            engine.add(schema, {name: (columns, [*make(talk)]) for name, (columns, make) in wanted.items()})
