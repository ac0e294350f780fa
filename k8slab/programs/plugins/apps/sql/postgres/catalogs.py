"""PostgreSQL's system catalogs (`pg_catalog`) and its information schema."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.plugins.apps.sql.engine import Engine, Index
from k8slab.programs.plugins.apps.sql.postgres import archiving, psql_listings, roles, sequences, standby
from k8slab.programs.plugins.apps.sql.postgres.parameters import measured
from k8slab.programs.plugins.apps.sql.postgres.privileges import Privileges
from k8slab.programs.plugins.apps.sql.tables import shown_type
from k8slab.programs.runtime.bitnami import MAKER

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Rows = Iterable[tuple[Any, ...]]
NAMED = re.compile(r"\b(pg_[a-z_]+|information_schema\.\w+)", re.IGNORECASE)
SYSTEM = ("pg_catalog", "information_schema")
FIRST_OID, TABLE_OID = 16384, 16400
BACKGROUND = ("autovacuum launcher", "logical replication launcher", "checkpointer", "background writer", "walwriter")
WAITS = ("AutovacuumMain", "LogicalLauncherMain", "CheckpointerMain", "BgwriterMain", "WalWriterMain")
WORKERS_SINCE = 18
"""The first version that has three I/O worker processes."""
SIZE = 7_700_000
"""The size of an empty database in bytes."""


def _stamp(wall: int) -> str:
    text = rfc3339_micro(wall)
    return f"{text[:10]} {text[11:26]}+00"


def _activity(talk: Talk, engine: Engine) -> Rows:
    begun = _stamp(talk.site.started)
    names = [*BACKGROUND, *(("io worker",) * 3 if int(talk.server.version.split(".")[0]) >= WORKERS_SINCE else ())]
    for at, name in enumerate(names):
        wait = WAITS[at] if at < len(WAITS) else "IoWorkerMain"
        none = (None,) * 6
        yield None, None, 61 + at, None, None, "", *none[:3], begun, None, None, None, "Activity", wait, None, "", name
    now, oid = _stamp(talk.site.wall), FIRST_OID + talk.databases.index(talk.db)
    client = None if talk.asked.get("local") else talk.request.client or None
    port = -1 if client is None else talk.request.client_port
    yield (oid, talk.db, 80 + talk.site.served, 10, talk.user, "psql", client, None, port, now, now, now, now, None,
           None, "active", talk.asked.get("sql", ""), "client backend")  # fmt: skip


class Relation(NamedTuple):
    """A table or view of the current database."""

    number: int
    schema: str
    name: str
    rows: int
    view: bool


def relations(talk: Talk, engine: Engine) -> list[Relation]:
    """Return all tables and views of the current database."""
    found: list[Relation] = []
    for schema in (name for name in engine.names if name not in SYSTEM):
        views = engine.views(schema)
        for name in engine.tables(schema):
            rows = 0 if name in views else engine.look(f'select count(*) from "{engine.place(schema)}"."{name}"')[0][0]
            found.append(Relation(TABLE_OID + len(found), schema, name, rows, name in views))
    return found


def _tables(talk: Talk, engine: Engine) -> list[Relation]:
    return [each for each in relations(talk, engine) if not each.view]


def _columns(talk: Talk, engine: Engine) -> Rows:
    for table in relations(talk, engine):
        for at, column in enumerate(engine.columns(table.schema, table.name), 1):
            null = "NO" if column.required or column.key else "YES"
            default = psql_listings.usual(table.name, column)
            full = shown_type(column.type, False)
            length = re.search(r"\((\d+)\)", full)
            kind = re.sub(r"\s*\(.*?\)", "", full)
            yield (talk.db, table.schema, table.name, column.name, at, default or None, null,
                   "ARRAY" if full.endswith("[]") else kind, int(length[1]) if length else None)  # fmt: skip


def index_text(schema: str, table: str, index: Index) -> str:
    """Return an index's CREATE INDEX statement, as PostgreSQL formats it."""
    how = re.search(r"/\*:(\w+)\*/", index.text or "")
    inner = psql_listings.indexed(index)
    unique = "UNIQUE " if index.different else ""
    name = psql_listings.index_name(table, index)
    return f"CREATE {unique}INDEX {name} ON {schema}.{table} USING {how[1] if how else 'btree'} ({inner})"


def _indexes(talk: Talk, engine: Engine) -> Iterable[tuple[Relation, Index]]:
    return (
        (table, index)
        for table in _tables(talk, engine)
        for index in psql_listings.indexes(engine, table.schema, table.name)
    )


def functions(talk: Talk) -> dict[str, Callable[..., Any]]:
    """Return the SQL functions that report on the server, by name."""
    begun, behind = _stamp(talk.site.started), standby.is_standby(talk)
    data = f"{talk.folder}/base/"
    place = f"0/{0x1949538 + sum(len(str(text)) for path, text in talk.files.items() if path.startswith(data)):X}"

    def size(name: Any) -> int:
        return SIZE + len(talk.files.get(talk.path(str(name)), ""))

    def setting(name: Any, *_: Any) -> str | None:
        known = next((each for key, each in talk.settings.items() if key.lower() == str(name).lower()), None)
        return measured(known.value, known.unit) if known else None

    def slot(name: Any, *_: Any) -> str:
        talk.write(f"{talk.folder}/pg_replslot/{name}/state", "physical")
        return f"({name},)"

    def unslot(name: Any) -> str:
        talk.write(f"{talk.folder}/pg_replslot/{name}/state", None)
        return ""

    def promote(*_: Any) -> str:
        talk.write(f"{talk.folder}/standby.signal", None)
        return "t"

    from k8slab.programs.plugins.apps.sql.postgres import administration

    return {
        "nextval": lambda name: sequences.counted(talk, name), "currval": lambda name: sequences.counted(talk, name, 0),
        "version": lambda: about(talk), "gen_random_uuid": talk.uuid, "uuid_generate_v4": talk.uuid,
        **dict.fromkeys(("current_database", "current_catalog"), lambda: talk.db),
        **dict.fromkeys(("current_user", "session_user", "current_role", "user"), lambda: talk.user),
        "current_schema": lambda: talk.schemas[0], "pg_sleep": lambda _: "", "inet_server_addr": lambda: None,
        "inet_server_port": lambda: None if talk.asked.get("local") else 5432, "inet_client_addr": lambda: None,
        "pg_is_in_recovery": lambda: "t" if behind else "f", "pg_postmaster_start_time": lambda: begun,
        "pg_conf_load_time": lambda: begun, "pg_size_pretty": pretty, "pg_backend_pid": lambda: 80 + talk.site.served,
        "pg_database_size": size, "current_setting": setting, "pg_promote": promote,
        **dict.fromkeys(("pg_relation_size", "pg_table_size"), lambda *_: 8192),
        "pg_total_relation_size": lambda _: 32768,
        "to_regclass": lambda name: _relation(talk, str(name)),
        "pg_indexes_size": lambda _: 16384, "pg_terminate_backend": lambda *_: "t", "pg_cancel_backend": lambda _: "t",
        "pg_reload_conf": lambda: administration.reload(talk), "pg_get_userbyid": lambda _: talk.owner,
        **dict.fromkeys(("pg_current_wal_lsn", "pg_switch_wal", "pg_current_wal_insert_lsn"), lambda: place),
        **dict.fromkeys(("pg_last_wal_receive_lsn", "pg_last_wal_replay_lsn"), lambda: place if behind else None),
        "pg_last_xact_replay_timestamp": lambda: _stamp(talk.site.wall) if behind else None,
        "pg_is_wal_replay_paused": lambda: "f", "pg_walfile_name": lambda _: "000000010000000000000001",
        "pg_wal_lsn_diff": lambda one, two: None if one is None or two is None else _position(one) - _position(two),
        "pg_create_physical_replication_slot": slot, "pg_create_logical_replication_slot": slot,
        "pg_drop_replication_slot": unslot, "pg_stat_reset": lambda: "", "set_config": lambda _, value, *__: value,
        "txid_current": lambda: 740 + talk.site.served, "pg_encoding_to_char": lambda _: "UTF8",
        "pg_advisory_lock": lambda *_: "", "pg_try_advisory_lock": lambda *_: "t", "pg_advisory_unlock": lambda *_: "t",
    }  # fmt: skip


def _position(text: str) -> int:
    """Convert a WAL position (LSN) to a number.

    >>> _position("0/1949538") - _position("0/1949500")
    56
    """
    high, _, low = text.partition("/")
    return (int(high, 16) << 32) + int(low, 16)


def about(talk: Talk) -> str:
    """Return the result of `version()`."""
    debian = "Debian" in talk.server.version
    system, gcc = ("gnu", "Debian 14.2.0-19) 14.2.0") if debian else ("musl", "Alpine 15.2.0) 15.2.0")
    if MAKER in talk.server.image:
        system, gcc = "gnu", "Debian 12.2.0-14) 12.2.0"
    built = f"x86_64-pc-linux-{system}, compiled by gcc ({gcc}, 64-bit"
    return f"PostgreSQL {talk.server.version} on {built}"


def _replication(talk: Talk, engine: Engine) -> Rows:
    now, place = _stamp(talk.site.wall), functions(talk)["pg_current_wal_lsn"]()
    for at, (_, address, _) in enumerate(standby.standbys(talk)):
        yield (70 + at, 16384, "replicator", "walreceiver", address, None, 41000 + at, _stamp(talk.site.started), None,
               "streaming", *(place,) * 4, *(None,) * 3, 0, "async", now)  # fmt: skip


def _slots(talk: Talk, engine: Engine) -> Rows:
    head, used = f"{talk.folder}/pg_replslot/", {slot for *_, slot in standby.standbys(talk)}
    for path in sorted(path for path in talk.files if path.startswith(head) and path != head):
        name = path[len(head) :].partition("/")[0]
        yield name, None, "physical", None, int(name in used), "0/3000060" if name in used else None


def _archiver(talk: Talk, engine: Engine) -> Rows:
    names = archiving.done(talk)
    yield len(names), max(names, default=None), talk.site.memory.get("unarchived", 0)


def _receiver(talk: Talk, engine: Engine) -> Rows:
    if standby.is_standby(talk):
        yield 70, "streaming", *standby.source(talk)


Maker = Callable[["Talk", Engine], Rows]
CATALOG: dict[str, tuple[str, Maker]] = {
    "pg_stat_activity": (
        "datid, datname, pid, usesysid, usename, application_name, client_addr, client_hostname, client_port, "
        "backend_start, xact_start, query_start, state_change, wait_event_type, wait_event, state, query, backend_type",
        _activity,
    ),
    "pg_stat_ssl": (
        "pid, ssl bool, version, cipher, bits",
        lambda talk, engine: ((row[2], 0, None, None, None) for row in _activity(talk, engine) if row[0]),
    ),
    "pg_stat_replication": (
        "pid, usesysid, usename, application_name, client_addr, client_hostname, client_port, backend_start, "
        "backend_xmin, state, sent_lsn, write_lsn, flush_lsn, replay_lsn, write_lag, flush_lag, replay_lag, "
        "sync_priority, sync_state, reply_time",
        _replication,
    ),
    "pg_replication_slots": ("slot_name, plugin, slot_type, database, active bool, restart_lsn", _slots),
    "pg_stat_wal_receiver": ("pid, status, sender_host, sender_port", _receiver),
    "pg_stat_archiver": ("archived_count, last_archived_wal, failed_count", _archiver),
    "pg_stat_bgwriter": ("checkpoints_timed, checkpoints_req, buffers_checkpoint", lambda talk, engine: ((1, 1, 40),)),
    "pg_stat_statements": (
        "userid, dbid, queryid, query, calls, total_exec_time, mean_exec_time, rows",
        lambda talk, engine: (),
    ),
    "pg_available_extensions": (
        "name, default_version, installed_version, comment",
        lambda talk, engine: (
            (name, version, administration().extensions(talk).get(name), psql_listings.EXTENSIONS.get(name, ""))
            for name, version in administration().VERSIONS.items()
        ),
    ),
    "pg_locks": ("locktype, database, relation, pid, mode, granted bool", lambda talk, engine: ()),
    "pg_database": (
        "oid, datname, datdba, encoding, datistemplate bool, datallowconn bool, datconnlimit",
        lambda talk, engine: (
            (FIRST_OID + at, name, 10, 6, name.startswith("template"), name != "template0", -1)
            for at, name in enumerate(talk.databases)
        ),
    ),
    "pg_stat_database": (
        "datid, datname, numbackends, xact_commit, xact_rollback, blks_read, blks_hit, deadlocks",
        lambda talk, engine: (
            (FIRST_OID + at, name, int(name == talk.db), talk.site.served, 0, 120, 4000, 0)
            for at, name in enumerate(talk.databases)
        ),
    ),
    "pg_roles": (
        "rolname, rolsuper bool, rolinherit bool, rolcreaterole bool, rolcreatedb bool, rolcanlogin bool, "
        "rolreplication bool, rolconnlimit, rolpassword, rolvaliduntil, rolbypassrls bool, rolconfig, oid",
        lambda talk, engine: (
            (
                name,
                each.may("superuser"),
                1,
                each.may("createrole"),
                each.may("createdb"),
                not each.may("nologin"),
                each.may("replication"),
                -1,
                "********",
                None,
                each.may("bypassrls"),
                None,
                _role_number(talk, name, at),
            )
            for at, (name, each) in enumerate(roles.of(talk).items())
        ),
    ),
    "pg_user": (
        "usename, usesysid, usecreatedb bool, usesuper bool, userepl bool, usebypassrls bool, passwd, "
        "valuntil, useconfig",
        lambda talk, engine: (
            (
                name,
                _role_number(talk, name, at),
                each.may("createdb"),
                each.may("superuser"),
                each.may("replication"),
                each.may("bypassrls"),
                "********",
                None,
                None,
            )
            for at, (name, each) in enumerate(roles.of(talk).items())
            if not each.may("nologin")
        ),
    ),
    "pg_tables": (
        "schemaname, tablename, tableowner, tablespace, hasindexes bool, hasrules bool, hastriggers bool, "
        "rowsecurity bool",
        lambda talk, engine: (
            (
                each.schema,
                each.name,
                Privileges(talk).owner(f"{each.schema}.{each.name}"),
                None,
                bool(psql_listings.indexes(engine, each.schema, each.name)),
                0,
                0,
                0,
            )
            for each in _tables(talk, engine)
        ),
    ),
    "pg_views": (
        "schemaname, viewname, viewowner",
        lambda talk, engine: ((each.schema, each.name, talk.owner) for each in relations(talk, engine) if each.view),
    ),
    "pg_class": (
        "oid, relname, relnamespace, relkind, reltuples, relpages",
        lambda talk, engine: (
            (each.number, each.name, 2200, "v" if each.view else "r", each.rows, 1) for each in relations(talk, engine)
        ),
    ),
    "pg_indexes": (
        "schemaname, tablename, indexname, tablespace, indexdef",
        lambda talk, engine: (
            (
                table.schema,
                table.name,
                psql_listings.index_name(table.name, index),
                None,
                index_text(table.schema, table.name, index),
            )
            for table, index in _indexes(talk, engine)
        ),
    ),
    "pg_stat_user_indexes": (
        "relid, schemaname, relname, indexrelname, idx_scan, idx_tup_read, idx_tup_fetch",
        lambda talk, engine: (
            (table.number, table.schema, table.name, psql_listings.index_name(table.name, index), 0, 0, 0)
            for table, index in _indexes(talk, engine)
        ),
    ),
    "pg_stat_user_tables": (
        "relid, schemaname, relname, seq_scan, seq_tup_read, idx_scan, n_tup_ins, n_tup_upd, n_tup_del, n_live_tup, "
        "n_dead_tup, last_vacuum, last_autovacuum, last_analyze, last_autoanalyze",
        lambda talk, engine: (
            (
                each.number,
                each.schema,
                each.name,
                1,
                each.rows,
                0,
                each.rows,
                0,
                0,
                each.rows,
                0,
                None,
                None,
                None,
                None,
            )
            for each in _tables(talk, engine)
        ),
    ),
    "pg_namespace": (
        "oid, nspname, nspowner",
        lambda talk, engine: (
            (99, "pg_toast", 10),
            (11, "pg_catalog", 10),
            (2200, "public", 6171),
            (13500, "information_schema", 10),
            *((FIRST_OID + at, name, 10) for at, name in enumerate(talk.schemas) if name != "public"),
        ),
    ),
    "pg_extension": (
        "oid, extname, extowner, extnamespace, extrelocatable bool, extversion",
        lambda talk, engine: (
            (13800 + at, name, 10, 11, 0, version)
            for at, (name, version) in enumerate(administration().extensions(talk).items())
        ),
    ),
    "pg_settings": (
        "name, setting, unit, context",
        lambda talk, engine: (
            (name, each.value, each.unit or None, "postmaster" if each.waits else "user")
            for name, each in sorted(talk.settings.items(), key=lambda pair: pair[0].lower())
        ),
    ),
}
"""The tables of `pg_catalog`, each with its columns and the function that generates its rows."""
SCHEMA: dict[str, tuple[str, Maker]] = {
    "tables": (
        "table_catalog, table_schema, table_name, table_type",
        lambda talk, engine: (
            (talk.db, each.schema, each.name, "VIEW" if each.view else "BASE TABLE") for each in relations(talk, engine)
        ),
    ),
    "columns": (
        "table_catalog, table_schema, table_name, column_name, ordinal_position, column_default, is_nullable, "
        "data_type, character_maximum_length",
        _columns,
    ),
    "schemata": (
        "catalog_name, schema_name, schema_owner",
        lambda talk, engine: (
            (talk.db, name, talk.owner) for name in ("information_schema", "pg_catalog", "pg_toast", *talk.schemas)
        ),
    ),
}
"""The tables of `information_schema`, in the same format."""


def add(talk: Talk, engine: Engine, text: str) -> None:
    """Add the system tables that a statement uses to an engine."""
    named = {name.lower().rpartition(".")[2] for name in NAMED.findall(text)}
    for schema, tables in (("pg_catalog", CATALOG), ("information_schema", SCHEMA)):
        wanted = {name: tables[name] for name in tables if name in named}
        if "pg_stat_statements" not in administration().extensions(talk):
            wanted.pop("pg_stat_statements", None)
        if wanted:
            whole = talk.engine()
            try:
                made = {name: (columns, list(make(talk, whole))) for name, (columns, make) in wanted.items()}
            finally:
                whole.close()
            engine.add(schema, made)


def _relation(talk: Talk, name: str) -> str | None:
    """Return the name of a table or view, or None if it does not exist."""
    engine = talk.engine()
    try:
        schema, _, last = name.rpartition(".")
        found = (each for each in relations(talk, engine) if each.name == last.strip('"'))
        return name if any(schema in ("", each.schema) for each in found) else None
    finally:
        engine.close()


def administration() -> Any:
    """Import and return the `administration` module, which would otherwise be a circular import."""
    from k8slab.programs.plugins.apps.sql.postgres import administration

    return administration


def _role_number(talk: Talk, name: str, at: int) -> int:
    return 10 if name == talk.owner else FIRST_OID + at


def pretty(size: Any) -> str | None:
    """Format a size in bytes like `pg_size_pretty`.

    >>> pretty(7700000), pretty(512)
    ('7520 kB', '512 bytes')
    """
    if size is None:
        return None
    value, unit = float(size), 0
    while abs(value) >= 10240 and unit < 4:
        value, unit = value / 1024, unit + 1
    return f"{round(value)} {('bytes', 'kB', 'MB', 'GB', 'TB')[unit]}"
