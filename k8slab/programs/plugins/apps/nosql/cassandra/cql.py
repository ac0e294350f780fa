"""CQL, the language of Cassandra, on SQLite."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.plugins.apps.nosql.cassandra.server import SYSTEM, place, release
from k8slab.programs.plugins.apps.sql.engine import CHANGING, Engine, SqlError, identifiers
from k8slab.programs.plugins.apps.sql.statements import outside_quotes, pieces, split
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, Failed

Argv = list[str]
SPOKEN = {
    "4.0": ("6.0.0", "3.4.5", "v5"),
    "4.1": ("6.1.0", "3.4.6", "v5"),
    "5.": ("6.2.0", "3.4.7", "v5"),
    "": ("5.0.1", "3.4.4", "v4"),
}
"""The versions of cqlsh, CQL and the native protocol, by Cassandra version prefix."""


FILTERS = (
    '"Cannot execute this query as it might involve data filtering and thus may have unpredictable performance. If you '
    'want to execute this query despite the performance unpredictability, use ALLOW FILTERING"'
)
SCHEMA = re.compile(r"from\s+system_schema\.(keyspaces|tables)\b", re.IGNORECASE)
REPLICATION = "{'class': 'org.apache.cassandra.locator.SimpleStrategy', 'replication_factor': '1'}"


def run(task: AdminCommand, ensemble: Ensemble, text: str) -> int:
    """Run statements; returns the exit code. Raises Failed."""
    data = ensemble.load()
    spaces: dict[str, str] = data.setdefault("keyspaces", {})
    current = task.more.get("keyspace", "")
    done, rest = split(text)
    changed = False
    for number, statement in enumerate([*done, *([rest] if rest else [])], 1):
        found = re.fullmatch(r"use\s+\"?(\w+)\"?", statement, re.IGNORECASE)
        if found:
            current = found[1]
            if current not in (*spaces, *SYSTEM):
                _refuse(number, "InvalidRequest", 2200, f"\"Keyspace '{current}' does not exist\"")
            continue
        changed = _one(task, data, current, statement, number) or changed
    if changed:
        ensemble.save(data)
    return 0


def _refuse(number: int, kind: str, code: int, text: str) -> None:
    raise Failed(f"<stdin>:{number}:{kind}: Error from server: code={code} [{kind_of(code)}] message={text}", 2)


def kind_of(code: int) -> str:
    """Return the description of an error code."""
    return {2000: "Syntax error in CQL query", 2200: "Invalid query", 2400: "Already exists"}[code]


def _written(options: str) -> str:
    """Format a keyspace's options as Cassandra prints them.

    >>> _written("{'class':'SimpleStrategy', 'replication_factor' : 3}")
    "{'class': 'SimpleStrategy', 'replication_factor': '3'}"
    """
    pairs = re.findall(r"'([^']*)'\s*:\s*'?([^',}]*)'?", options)
    return "{" + ", ".join(f"'{name}': '{value.strip()}'" for name, value in pairs) + "}"


def _one(task: AdminCommand, data: dict[str, Any], current: str, text: str, number: int) -> bool:
    """Run a statement; returns whether it changed something."""
    spaces: dict[str, str] = data["keyspaces"]
    if re.match(r"desc(ribe)?\b", text, re.IGNORECASE):
        _describe(task, data, current, text.split()[1:])
        return False
    if shown := re.fullmatch(r"show\s+(version|host)", text, re.IGNORECASE):
        version = release(task.site)
        shell, spec, protocol = next(row for start, row in SPOKEN.items() if version.startswith(start))
        told = f"[cqlsh {shell} | Cassandra {version} | CQL spec {spec} | Native protocol {protocol}]"
        task.say(told if shown[1].lower() == "version" else f"Connected to Test Cluster at {task.site.hostname}:9042")
        return False
    space = re.match(r"(create|drop)\s+(?:keyspace|schema)\s+(if\s+(?:not\s+)?exists\s+)?\"?(\w+)", text, re.IGNORECASE)
    if space:
        making, name = space[1].lower() == "create", space[3]
        if (name in spaces) == making and not space[2]:
            said = f"\"Keyspace '{name}' already exists\"" if making else f"\"Keyspace '{name}' doesn't exist\""
            _refuse(number, "AlreadyExists" if making else "InvalidRequest", 2400 if making else 2200, said)
        if making:
            spaces.setdefault(name, "")
            if how := re.search(r"replication\s*=\s*(\{.*?\})", text, re.IGNORECASE | re.DOTALL):
                data.setdefault("replication", {})[name] = _written(how[1])
        else:
            spaces.pop(name, None)
        return True
    if "system" in text.lower() and (local := re.search(r"from\s+system\.(local|peers)\b", text, re.IGNORECASE)):
        _system(task, text, local[1].lower())
        return False
    if "system_schema" in text.lower() and (listed := SCHEMA.search(text)):
        _schema(task, spaces, text, listed[1].lower())
        return False
    names = [current, *(each for each in spaces if each != current)] if current in spaces else ["", *spaces]
    engine = Engine({name or "none": spaces.get(name, "") for name in names}, task.site.wall,
                    {"uuid": identifiers(task.site, text),
                     "totimestamp": lambda value: value})  # fmt: skip
    try:
        if _filters(engine, text):
            _refuse(number, "InvalidRequest", 2200, FILTERS)
        result = engine.run(outside_quotes(_collected(text), _translated))
        if result.columns is not None:
            task.out += table([re.sub(r"^count\(.*\)$", "count", name) for name in result.columns], result.rows)
        if not CHANGING.match(text):
            return False
        spaces.update({name: engine.dump(name) for name in spaces})
        return True
    except SqlError as error:
        missing = re.search(r"no such table: (?:\w+\.)?(\w+)", str(error))
        if missing:
            _refuse(number, "InvalidRequest", 2200, f'"table {missing[1]} does not exist"' if current or "." in text
                    else '"No keyspace has been specified. USE a keyspace, or explicitly specify '
                         'keyspace.tablename"')  # fmt: skip
        _refuse(number, "SyntaxException", 2000, f'"{error}"')
    finally:
        engine.close()
    return False


def _collected(text: str) -> str:
    """Convert set, map and list literals to SQL strings.

    >>> _collected("values ('1', {'a', 'b'}, [1, 2])")
    "values ('1', '{''a'', ''b''}', '[1, 2]')"
    """
    result, held = "", ""
    for kind, part in pieces(text):
        if held or (kind == "sign" and part in "{["):
            held += part
            if held.count("{") + held.count("[") == held.count("}") + held.count("]"):
                result, held = result + "'" + re.sub(r",\s*", ", ", held).replace("'", "''") + "'", ""
        else:
            result += part
    return result + held


def _filters(engine: Engine, text: str) -> bool:
    """Return whether a query scans all rows without the required ALLOW FILTERING."""
    found = re.match(r"select\b.*?\bfrom\s+(?:(\w+)\.)?(\w+)\s+where\s+(.*)", text, re.IGNORECASE | re.DOTALL)
    if not found or re.search(r"\ballow\s+filtering\b", text, re.IGNORECASE):
        return False
    schema, name = found[1] or engine.names[0], found[2]
    if schema not in engine.names or name not in engine.tables(schema):
        return False
    columns = engine.columns(schema, name)
    known = {each.name for each in columns if each.key} | {each.columns[0] for each in engine.indexes(schema, name)}
    return bool({*re.findall(r"(\w+)\s*(?:=|<|>|\bin\b)", found[3])} & {each.name for each in columns} - known)


def _translated(text: str) -> str:
    """Translate CQL to SQLite. As in Cassandra, an INSERT replaces an existing row."""
    text = re.sub(r"^\s*insert\s+into\b", "insert or replace into", text, flags=re.IGNORECASE)
    text = re.sub(r"\)\s*with\s+.*$", ")", text, flags=re.IGNORECASE | re.DOTALL)
    text = re.sub(r"\b(?:using\s+ttl\s+\d+|allow\s+filtering|if\s+not\s+exists\s*$)", "", text, flags=re.IGNORECASE)
    text = re.sub(r"(primary\s+key\s*\()\s*\(([^)]*)\)", r"\1\2", text, flags=re.IGNORECASE)
    text = re.sub(r"\b(?:frozen\s*<[^>]*>+|(?:list|set|map)\s*<[^>]*>)", r'"\g<0>"', text, flags=re.IGNORECASE)
    return re.sub(r"^\s*truncate\s+(?:table\s+)?", "delete from ", text, flags=re.IGNORECASE)


def _system(task: AdminCommand, text: str, name: str) -> None:
    center, rack = place(task)
    known = {"cluster_name": task.site.env.get("CASSANDRA_CLUSTER_NAME") or "Test Cluster", "data_center": center,
             "rack": rack, "release_version": release(task.site), "key": "local",
             "system.now()": identifiers(task.site, text)()}  # fmt: skip
    wanted = re.match(r"select\s+(.*?)\s+from", text, re.IGNORECASE | re.DOTALL)
    names = list(known) if wanted is None or wanted[1] == "*" else [each.strip() for each in wanted[1].split(",")]
    names = ["system.now()" if each.lower() == "now()" else each for each in names]
    task.out += table(names, [tuple(known.get(each) for each in names)] if name == "local" else [])


def _schema(task: AdminCommand, spaces: dict[str, str], text: str, what: str) -> None:
    """Answer a query of `system_schema.keyspaces` or `system_schema.tables`."""
    about = {"durable_writes": True, "replication": REPLICATION}
    rows = [{"keyspace_name": name, **about} for name in (*SYSTEM, *spaces)]
    if what == "tables":
        engine = Engine(spaces, task.site.wall, {})
        try:
            pairs = [(name, each) for name in engine.names for each in engine.tables(name)]
            rows = [{"keyspace_name": name, "table_name": each} for name, each in pairs]
        finally:
            engine.close()
    for name, value in re.findall(r"(\w+)\s*=\s*'([^']*)'", text):
        rows = [row for row in rows if row.get(name) == value]
    wanted = re.match(r"select\s+(.*?)\s+from", text, re.IGNORECASE | re.DOTALL)
    usual = ["keyspace_name", *(["table_name"] if what == "tables" else ["durable_writes", "replication"])]
    names = usual if wanted is None or wanted[1] == "*" else [each.strip() for each in wanted[1].split(",")]
    task.out += table(names, [tuple(row.get(each) for each in names) for row in rows])


OPTIONS = """additional_write_policy = '99p'
bloom_filter_fp_chance = 0.01
caching = {'keys': 'ALL', 'rows_per_partition': 'NONE'}
cdc = false
comment = ''
compaction = {'class': 'org.apache.cassandra.db.compaction.SizeTieredCompactionStrategy', 'max_threshold': '32', \
'min_threshold': '4'}
compression = {'chunk_length_in_kb': '16', 'class': 'org.apache.cassandra.io.compress.LZ4Compressor'}
memtable = 'default'
crc_check_chance = 1.0
default_time_to_live = 0
extensions = {}
gc_grace_seconds = 864000
max_index_interval = 2048
memtable_flush_period_in_ms = 0
min_index_interval = 128
read_repair = 'BLOCKING'
speculative_retry = '99p'"""
"""The default options of a table."""


def _made(engine: Engine, space: str, name: str) -> str:
    """Return a table's CREATE TABLE statement."""
    columns = engine.columns(space, name)
    keys = [each.name for each in sorted(columns, key=lambda each: each.key) if each.key]
    others = sorted((each for each in columns if not each.key), key=lambda each: each.name)
    ordered = [*(each for key in keys for each in columns if each.name == key), *others]
    lines = [
        f"    {each.name} {each.type.lower() or 'text'}{' PRIMARY KEY' if keys == [each.name] else ''}"
        for each in ordered
    ]
    if len(keys) > 1:
        lines.append(f"    PRIMARY KEY ({', '.join(keys)})")
    order = [f"CLUSTERING ORDER BY ({', '.join(f'{key} ASC' for key in keys[1:])})"] if len(keys) > 1 else []
    options = "\n    AND ".join([*order, *OPTIONS.splitlines()])
    return f"CREATE TABLE {space}.{name} (\n" + ",\n".join(lines) + f"\n) WITH {options};"


def _describe(task: AdminCommand, data: dict[str, Any], current: str, words: Argv) -> None:
    spaces: dict[str, str] = data["keyspaces"]
    what = words[0].lower() if words else "keyspaces"
    if what in ("keyspaces", "schemas"):
        task.say("", "  ".join(sorted((*SYSTEM, *spaces))), "")
    elif what == "cluster":
        name = task.site.env.get("CASSANDRA_CLUSTER_NAME") or "Test Cluster"
        task.say("", f"Cluster: {name}", "Partitioner: Murmur3Partitioner", "")
    elif what in ("keyspace", "schema", "table") or what not in ("tables", "types", "functions"):
        named = (words[1] if len(words) > 1 else current) if what in ("keyspace", "schema", "table") else words[0]
        space, _, name = named.strip('"').rpartition(".")
        space, name = (name, "") if name in spaces and what != "table" else (space or current, name)
        if space not in spaces:
            raise Failed(f"<stdin>:1:'{named}' not found in keyspaces", 2)
        engine = Engine({space: spaces[space]}, 0, {})
        try:
            if name and name not in engine.tables(space):
                raise Failed(f"<stdin>:1:'{name}' not found in keyspace '{space}'", 2)
            replication = data.get("replication", {}).get(space, REPLICATION)
            if not name:
                task.say("", f"CREATE KEYSPACE {space} WITH replication = {replication}  AND durable_writes = true;")
            for each in [name] if name else engine.tables(space):
                task.say("", _made(engine, space, each))
            task.say("")
        finally:
            engine.close()
    else:
        chosen = current
        engine = Engine({name: spaces[name] for name in ([chosen] if chosen in spaces else spaces)}, 0, {})
        try:
            for name in engine.names:
                tables = "  ".join(engine.tables(name)) or "<empty>"
                task.say(*([] if chosen else ["", f"Keyspace {name}", "-" * (9 + len(name))]), tables, "")
        finally:
            engine.close()


def table(columns: list[str], rows: list[tuple[Any, ...]]) -> str:
    """Format rows as `cqlsh` prints them.

    >>> print(table(["id", "name"], [(1, "a")]), end="")
    <BLANKLINE>
     id | name
    ----+------
      1 |    a
    <BLANKLINE>
    (1 rows)
    """
    cells = [["null" if value is None else str(value) for value in row] for row in rows]
    widths = [max([len(name), *(len(row[at]) for row in cells)]) for at, name in enumerate(columns)]
    head = " | ".join(name.ljust(width) for name, width in zip(columns, widths, strict=True)).rstrip()
    lines = [" | ".join(cell.rjust(width) for cell, width in zip(row, widths, strict=True)) for row in cells]
    rule = "-" + "-+-".join("-" * width for width in widths) + "-"
    return "\n".join(["", " " + head, rule, *(" " + line for line in lines), "", f"({len(rows)} rows)", ""])
