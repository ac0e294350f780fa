"""MySQL statements that do not read table rows: `SHOW`, databases, variables and transactions."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql import stored_routines
from k8slab.programs.plugins.apps.sql.mysql import accounts, information_schema, replication, routines, variables
from k8slab.programs.plugins.apps.sql.mysql.errors import misread
from k8slab.programs.plugins.apps.sql.mysql.server import Refusal, table
from k8slab.programs.plugins.apps.sql.mysql.show_create import USUAL, definition
from k8slab.programs.plugins.apps.sql.statements import parts
from k8slab.programs.plugins.apps.sql.tables import bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]


def _innodb(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW ENGINE INNODB STATUS`, which always reports an idle server."""
    from k8slab.programs.plugins.apps.sql.mysql.server import rfc3339_text

    free, number = variables.counters(talk)["Innodb_buffer_pool_pages_free"], 1800 + talk.site.served
    facts = {
        "BACKGROUND THREAD": "srv_master_thread loops: 1 srv_active, 0 srv_shutdown, 60 srv_idle",
        "SEMAPHORES": "OS WAIT ARRAY INFO: reservation count 4\nOS WAIT ARRAY INFO: signal count 4",
        "TRANSACTIONS": f"Trx id counter {number}\nHistory list length 0\nLIST OF TRANSACTIONS FOR EACH SESSION:",
        "FILE I/O": "Pending normal aio reads: [0, 0, 0, 0] , aio writes: [0, 0, 0, 0] ,",
        "LOG": "Log sequence number          19547325\nLog flushed up to            19547325",
        "BUFFER POOL AND MEMORY": f"Buffer pool size   8191\nFree buffers       {free}",
        "ROW OPERATIONS": "0 queries inside InnoDB, 0 queries in queue\n0 read views open inside InnoDB",
    }
    line = "=" * 37
    text = f"\n{line}\n{rfc3339_text(talk.site.wall)} 0 INNODB MONITOR OUTPUT\n{line}\n"
    text += "".join(f"{'-' * len(name)}\n{name}\n{'-' * len(name)}\n{each}\n" for name, each in facts.items())
    return table(
        ["Type", "Name", "Status"], [["InnoDB", "", f"{text}{'-' * 28}\nEND OF INNODB MONITOR OUTPUT\n{'=' * 28}\n"]]
    )


def _fits(name: str, pattern: str | None) -> bool:
    """Return whether a name matches a `LIKE` pattern."""
    wanted = re.escape((pattern or "%").strip("'\"")).replace("%", ".*").replace("_", ".")
    return bool(re.fullmatch(wanted, name, re.IGNORECASE | re.DOTALL))


def _chosen(heads: list[str], rows: Iterable[Iterable[Any]], like: str | None, where: str | None) -> Reply:
    """Return the rows whose first column matches `like`, or that match `WHERE column = 'text'` or `IN (...)`."""
    kept = [list(row) for row in rows]
    if where:
        found = re.match(r"`?(\w+)`?\s*(=|like|in|rlike|regexp)\s*(.*)", where.strip(), re.IGNORECASE | re.DOTALL)
        names = [head.lower() for head in heads]
        if found and found[1].lower() in names:
            at, words = names.index(found[1].lower()), [each.strip(" '\"") for each in parts(found[3].strip("() "))]
            kept = [row for row in kept if any(_fits(str(row[at]), word) for word in words)]
        return table(heads, kept)
    return table(heads, [row for row in kept if _fits(str(row[0]), like)])


def _databases(talk: Talk, found: Found) -> Reply:
    pattern = (found[1] or "").strip("'\"")
    rows = [[name] for name in accounts.visible(talk)]
    return _chosen(["Database" + f" ({pattern})" * bool(pattern)], rows, pattern, None)


def _use(talk: Talk, found: Found) -> Reply:
    talk.enter(found[1])
    talk.db = found[1]
    return {"used": True}


def _create_database(talk: Talk, found: Found) -> Reply:
    name = found[2]
    if "-" in name and f"`{name}`" not in found[0]:
        raise misread(talk, found[0][found[0].index("-") :])
    if name not in talk.databases:
        talk.write(talk.path(name), "")
    elif not found[1]:
        raise Refusal(1007, "HY000", f"Can't create database '{name}'; database exists")
    return {"changed": 1, "verb": "create"}


def _drop_database(talk: Talk, found: Found) -> Reply:
    name = found[2]
    if name in talk.databases:
        talk.write(talk.path(name), None)
        talk.db = "" if talk.db == name else talk.db
    elif not found[1]:
        raise Refusal(1008, "HY000", f"Can't drop database '{name}'; database doesn't exist")
    return {"changed": 0, "verb": "drop"}


def _show_database(talk: Talk, found: Found) -> Reply:
    if found[1] not in talk.databases:
        raise Refusal(1049, "42000", f"Unknown database '{found[1]}'")
    sets = talk.settings
    how = f"DEFAULT CHARACTER SET {sets['character_set_server']} COLLATE {sets['collation_server']}"
    more = "" if talk.server.maria or talk.server.version.startswith("5.") else " /*!80016 DEFAULT ENCRYPTION='N' */"
    return table(["Database", "Create Database"], [[found[1], f"CREATE DATABASE `{found[1]}` /*!40100 {how} */{more}"]])


def _tables(talk: Talk, found: Found) -> Reply:
    name, pattern = found[2] or talk.db, (found[3] or "").strip("'\"")
    if not name:
        raise Refusal(1046, "3D000", "No database selected")
    if name not in talk.databases:
        raise Refusal(1049, "42000", f"Unknown database '{name}'")
    if name in information_schema.SYSTEM:
        rows = [[each, "SYSTEM VIEW"] for each in sorted(information_schema.TABLES[name])]
    else:
        engine = talk.engine(f"{name}.")
        views = engine.views(name)
        rows = [[each, "VIEW" if each in views else "BASE TABLE"] for each in engine.tables(name)]
        engine.close()
    heads = [f"Tables_in_{name}" + f" ({pattern})" * bool(pattern), *(["Table_type"] if found[1] else [])]
    return _chosen(heads, [row[: len(heads)] for row in rows], pattern, found[4])


def _columns_of(talk: Talk, name: str) -> tuple[list[list[Any]], Any, str, str]:
    """Return a table's column descriptions, its engine, its schema and its name. Raises Refusal."""
    schema, _, own = name.replace("`", "").rpartition(".")
    schema = schema or talk.db
    if not schema:
        raise Refusal(1046, "3D000", "No database selected")
    engine = talk.engine(f"{schema}.")
    if schema in information_schema.SYSTEM:
        information_schema.add(talk, engine, f"{schema}.{own}")
    rows = information_schema.described(talk, engine, schema, own) if schema in engine.names else []
    if not rows:
        engine.close()
        raise Refusal(1146, "42S02", f"Table '{schema}.{own}' doesn't exist")
    return rows, engine, schema, own


def _describe(talk: Talk, found: Found) -> Reply:
    rows, engine, _, _ = _columns_of(talk, found[1])
    engine.close()
    return table(["Field", "Type", "Null", "Key", "Default", "Extra"], rows)


def _full_columns(talk: Talk, found: Found) -> Reply:
    rows, engine, _, _ = _columns_of(talk, found[1])
    engine.close()
    heads = ["Field", "Type", "Collation", "Null", "Key", "Default", "Extra", "Privileges", "Comment"]
    collation, rights = talk.settings["collation_server"], "select,insert,update,references"
    text = [collation if re.match(r".*(char|text|enum)", row[1]) else None for row in rows]
    return table(heads, [[*row[:2], each, *row[2:], rights, ""] for row, each in zip(rows, text, strict=True)])


def _definition(talk: Talk, found: Found) -> Reply:
    columns, engine, schema, name = _columns_of(talk, found[1])
    count = engine.look(f'select max(rowid) from "{engine.place(schema)}"."{name}"')[0][0]
    counts = f" AUTO_INCREMENT={count + 1}" if count and engine.counts(schema, name) else ""
    sets = talk.settings
    end = f"DEFAULT CHARSET={sets['character_set_server']}"
    end += (
        f" COLLATE={sets['collation_server']}" if talk.server.maria or not talk.server.version.startswith("5.") else ""
    )
    end = f"ENGINE=InnoDB{counts} {end}"
    rows = [["NULL" if each is None else str(each) for each in row] for row in columns]
    made = definition(
        name, rows, information_schema.indexes(engine, schema, name), engine.links(schema, name), end or USUAL
    )
    engine.close()
    return table(["Table", "Create Table"], [[name, made]])


def _indexes(talk: Talk, found: Found) -> Reply:
    columns, engine, schema, name = _columns_of(talk, found[1])
    rows = engine.look(f'select count(*) from "{engine.place(schema)}"."{name}"')[0][0]
    null = {row[0]: "YES" if row[2] == "YES" else "" for row in columns}
    heads = ["Table", "Non_unique", "Key_name", "Seq_in_index", "Column_name", "Collation", "Cardinality", "Sub_part",
             "Packed",
             "Null", "Index_type", "Comment", "Index_comment",
             *(["Ignored"] if talk.server.maria else ["Visible", "Expression"])]  # fmt: skip
    last = ["NO"] if talk.server.maria else ["YES", None]
    found_rows = [
        [
            name,
            int(not each.different),
            each.name,
            at,
            column,
            "A",
            rows,
            None,
            None,
            null.get(column, ""),
            "BTREE",
            "",
            "",
            *last,
        ]
        for each in information_schema.indexes(engine, schema, name)
        for at, column in enumerate(each.columns, 1)
    ]
    engine.close()
    return table(heads, found_rows)


def _states(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW TABLE STATUS`."""
    heads = ["Name", "Engine", "Version", "Row_format", "Rows", "Avg_row_length", "Data_length", "Max_data_length",
             "Index_length",
             "Data_free", "Auto_increment", "Create_time", "Update_time", "Check_time", "Collation", "Checksum",
             "Create_options",
             "Comment"]  # fmt: skip
    schema = found[1] or talk.db
    rows = [
        [
            row[2],
            *row[4:8],
            row[8],
            row[9],
            0,
            row[10],
            row[11],
            row[12],
            row[13],
            None,
            None,
            row[14],
            None,
            "",
            row[15],
        ]
        for row in information_schema.TABLES["information_schema"]["tables"][1](talk)
        if row[1] == schema
    ]
    return _chosen(heads, rows, found[2], found[3])


def _view(talk: Talk, found: Found) -> Reply:
    """Handle `SHOW CREATE VIEW`."""
    _, engine, schema, name = _columns_of(talk, found[1])
    text = engine.look(f'select sql from "{engine.place(schema)}".sqlite_master where name = ?', name)[0][0]
    engine.close()
    query = re.sub(r"^create\s+view\s+.*?\s+as\s+", "", str(text), flags=re.IGNORECASE | re.DOTALL)
    made = f"CREATE ALGORITHM=UNDEFINED DEFINER=`root`@`localhost` SQL SECURITY DEFINER VIEW `{name}` AS {query}"
    heads = ["View", "Create View", "character_set_client", "collation_connection"]
    return table(heads, [[name, made, "utf8mb4", talk.settings["collation_connection"]]])


def _variables(talk: Talk, found: Found) -> Reply:
    known = [(name, value) for name, value in sorted(talk.settings.items()) if name[0] != "@"]
    return _chosen(["Variable_name", "Value"], known, found[1], found[2])


def _status(talk: Talk, found: Found) -> Reply:
    return _chosen(["Variable_name", "Value"], variables.counters(talk).items(), found[1], found[2])


def _processes(talk: Talk, found: Found) -> Reply:
    heads = [
        "Id",
        "User",
        "Host",
        "db",
        "Command",
        "Time",
        "State",
        "Info",
        *(["Progress"] if talk.server.maria else []),
    ]
    return table(heads, information_schema.processes(talk, found[0]))


def _engines(talk: Talk, found: Found) -> Reply:
    return table(["Engine", "Support", "Comment", "Transactions", "XA", "Savepoints"], [*information_schema.ENGINES])


def _set(talk: Talk, found: Found) -> Reply:
    """Handle `SET [GLOBAL|PERSIST|SESSION] name = value, ...`."""
    own: dict[str, Any] = {}
    for each in parts(found[1]):
        scoped = re.match(
            r"(?:@@)?(global|persist|session|local)?[\s.]*@*([\w.]+)\s*:?=\s*(.*)", each, re.IGNORECASE | re.DOTALL
        )
        if not scoped:
            continue
        known = {**talk.asked.get("set", {}), **own}
        if each.startswith("@") and not each.startswith("@@"):
            own[f"@{scoped[2].lower()}"] = talk.on_tables(f"select {scoped[3]}")["rows"][0][0]
            continue
        if re.fullmatch(r"@\w+", scoped[3]):  # the value is a user variable that the client set earlier
            if (held := known.get(scoped[3].lower())) is not None:
                own[scoped[2].lower()] = str(held)
            continue
        name, value = scoped[2].lower(), variables.kept(scoped[2].lower(), scoped[3].strip("'\" "))
        if name not in talk.settings and not name.startswith(
            ("foreign_key", "unique_", "sql_", "names", "tx_", "innodb", "rpl_", "wsrep")
        ):
            raise Refusal(1193, "HY000", f"Unknown system variable '{name}'")
        if (scoped[1] or "").lower() in ("global", "persist"):
            talk.site.memory.setdefault("globals", {})[name] = value
        else:
            own[name] = value
    return {"changed": 0, "verb": "set", "set": own}


def _begin(talk: Talk, found: Found) -> Reply:
    talk.end(True)
    talk.begin()
    return _fine(talk, found)


def _end(talk: Talk, found: Found) -> Reply:
    talk.end(found[1].lower() == "commit")
    return _fine(talk, found)


def _rename(talk: Talk, found: Found) -> Reply:
    for each in parts(found[1]):
        old, new = re.split(r"\s+to\s+", each, flags=re.IGNORECASE)
        talk.on_tables(f"alter table {old} rename to {bare(new.rpartition('.')[2])}")
    return _fine(talk, found)


def _drop_tables(talk: Talk, found: Found) -> Reply:
    for name in parts(found[3]):
        try:
            talk.on_tables(f"drop {found[1]} {name}")
        except Refusal as refusal:
            if not found[2] or refusal.code != 1051:
                raise
    return {"changed": 0, "verb": "drop"}


def _checked(talk: Talk, found: Found) -> Reply:
    """Handle `ANALYZE`, `OPTIMIZE`, `CHECK` and `REPAIR TABLE`."""
    what, rows = found[1].lower(), []
    for name in parts(found[2]):
        _, engine, schema, own = _columns_of(talk, name)
        engine.close()
        if what == "optimize":
            rows.append(
                [f"{schema}.{own}", what, "note", "Table does not support optimize, doing recreate + analyze instead"]
            )
        rows.append([f"{schema}.{own}", what, "status", "OK"])
    return table(["Table", "Op", "Msg_type", "Msg_text"], rows)


def _explain(talk: Talk, found: Found) -> Reply:
    """Handle `EXPLAIN`, which reports a full table scan, as for small tables."""
    talk.on_tables(found[1])
    name = re.search(r"\b(?:from|update|into)\s+([\w.`]+)", found[1], re.IGNORECASE)
    rows = talk.on_tables(f"select count(*) from {name[1]}")["rows"][0][0] if name else None
    maria = talk.server.maria
    heads = ["id", "select_type", "table", *([] if maria else ["partitions"]), "type", "possible_keys", "key",
             "key_len", "ref", "rows",
             *([] if maria else ["filtered"]), "Extra"]  # fmt: skip
    own = name[1].replace("`", "").rpartition(".")[2] if name else None
    row = [1, "SIMPLE", own, *([] if maria else [None]), "ALL" if name else None, None, None, None, None, rows]
    more = "" if maria and name else None if name else "No tables used"
    return table(heads, [[*row, *([] if maria else ["100.00" if name else None]), more]])


def _nothing(talk: Talk, found: Found) -> Reply:
    """Return an empty result, for `SHOW` statements whose list is always empty."""
    return table(["Name"], [])


def _fine(talk: Talk, found: Found) -> Reply:
    return {"changed": 0, "verb": "set"}


def outdated(talk: Talk, text: str) -> None:
    """Raise Refusal for the master/slave statements that MySQL removed in version 8.4."""
    old = re.match(r"(?:show|start|stop|reset|change)\s+((?:slave|master)\b.*)", text, re.IGNORECASE | re.DOTALL)
    if old and not talk.server.maria and talk.server.version >= "8.4":
        raise misread(talk, old[1])


def _unknown(talk: Talk, found: Found) -> Reply:
    raise misread(talk, found[1])


_LIKE = r"(?:\s+like\s+(\S+))?(?:\s+where\s+(.*))?"
_FROM = r"(?:\s+(?:from|in)\s+`?([\w-]+)`?)?"
OWN: tuple[tuple[str, Callable[[Talk, Found], Reply]], ...] = (
    (r"show\s+(?:databases|schemas)(?:\s+like\s+(\S+))?", _databases),
    (r"use\s+`?([\w-]+)`?", _use),
    (r"create\s+(?:database|schema)\s+(if\s+not\s+exists\s+)?`?([\w-]+)`?.*", _create_database),
    (r"drop\s+(?:database|schema)\s+(if\s+exists\s+)?`?([\w-]+)`?", _drop_database),
    (r"show\s+create\s+(?:database|schema)\s+(?:if\s+not\s+exists\s+)?`?([\w-]+)`?", _show_database),
    (rf"show\s+(full\s+)?tables{_FROM}{_LIKE}", _tables),
    (rf"show\s+table\s+status{_FROM}{_LIKE}", _states),
    (r"(?:describe|desc|explain|show\s+(?:columns|fields)\s+(?:from|in))\s+([\w.`]+)", _describe),
    (r"show\s+full\s+columns\s+(?:from|in)\s+([\w.`]+)", _full_columns),
    (r"show\s+create\s+table\s+([\w.`]+)", _definition),
    (r"show\s+create\s+view\s+([\w.`]+)", _view),
    (r"show\s+(?:index|indexes|keys)\s+(?:from|in)\s+([\w.`]+)", _indexes),
    (rf"show\s+(?:global\s+|session\s+)?variables{_LIKE}", _variables),
    (rf"show\s+(?:global\s+|session\s+)?status{_LIKE}", _status),
    (r"show\s+(?:full\s+)?processlist", _processes),
    (r"show\s+(?:storage\s+)?engines", _engines),
    (
        rf"(create|alter|drop)\s+user\s+(if\s+(?:not\s+)?exists\s+)?({accounts.NAME}(?:\s*,\s*{accounts.NAME})*)(.*)",
        accounts.change,
    ),
    (
        rf"set\s+password\s+(?:for\s+{accounts.NAME}\s*)?=\s*(?:password\s*\()?\s*['\"](.*?)['\"]\s*\)?",
        accounts.set_password,
    ),
    (rf"show\s+grants(?:\s+for\s+(current_user(?:\(\))?|{accounts.NAME}))?", accounts.show),
    (
        rf"(grant|revoke)\s+(.*?)(?:\s+on\s+(?:table\s+|database\s+)?((?:[\w.*-]|`[^`]*`)+))?\s+(?:to|from)\s+{accounts.NAME}(.*)",
        accounts.grant,
    ),
    (replication.SOURCE, replication.change),
    (r"(start|stop|reset)\s+(?:slave|replica)\b(.*)", replication.switch),
    (r"show\s+(?:slave\s+hosts|replica\s+hosts|replicas)", replication.hosts),
    (r"show\s+(?:slave|replica)\s+status", replication.status),
    (r"(start|stop|reset)\s+(?:master|group_replication)\b.*", _fine),
    (r"show\s+(master|binary\s+log|binary|binlog)\s+(status|logs)", replication.logs),
    (
        r"show\s+(?:warnings|errors|events|plugins|open\s+tables)\b.*",
        _nothing,
    ),
    (r"show\s+triggers\b.*", routines.triggers),
    (r"show\s+engine\s+innodb\s+status", _innodb),
    (r"show\s+(procedure|function)\s+status(?:\s+where\s+db\s*=\s*(?:'(\w+)'|\w+\(\)))?.*", routines.status),
    (r"show\s+create\s+(procedure|function|trigger)\s+([\w.`]+)", routines.shown),
    (r"set\s+(.*)", _set),
    (r"(?:start\s+transaction|begin)\b.*", _begin),
    (r"(commit|rollback)\b(?!\s+to\b).*", _end),
    (r"rename\s+table\s+(.*)", _rename),
    (r"drop\s+(table|view)\s+(if\s+exists\s+)?(.*?)(?:\s+cascade|\s+restrict)?", _drop_tables),
    (r"(analyze|optimize|check|repair)\s+(?:local\s+|no_write_to_binlog\s+)?tables?\s+(.*)", _checked),
    (
        r"(?:explain|describe|desc)\s+(?:format\s*=\s*\w+\s+|analyze\s+|extended\s+)?((?:select|update|delete|insert|with)\b.*)",
        _explain,
    ),
    (stored_routines.TRIGGER, routines.trigger),
    (stored_routines.ROUTINE, routines.create),
    (stored_routines.DROPPED, routines.drop),
    (r"call\s+([\w.`]+)\s*(?:\((.*)\))?", routines.call),
    (
        r"(?:create|drop|alter)\s+(?:definer\s*=\s*\S+\s+)?(?:or\s+replace\s+)?(?:procedure|function|trigger|event|role|server|tablespace|sequence)\b.*",
        _fine,
    ),
    (
        r"(?:flush|purge|lock|unlock|savepoint|release|rollback|kill|install|uninstall|do|handler|call|change)\b.*",
        _fine,
    ),
    (r"show\s+(.*)", _unknown),
)
"""The statement patterns, each with its handler."""
