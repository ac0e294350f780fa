"""The listings of `psql`: databases, roles, relations, schemas and extensions."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.engine import AUTOMATIC, Column, Engine, Index
from k8slab.programs.plugins.apps.sql.postgres import roles, routines
from k8slab.programs.plugins.apps.sql.postgres.privileges import Privileges
from k8slab.programs.plugins.apps.sql.statements import closing
from k8slab.programs.plugins.apps.sql.tables import shown_type

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Rows = list[list[Any]]
KINDS = {"dt": ("table",), "d": ("table", "sequence", "view"), "di": ("index",), "ds": ("sequence",), "dv": ("view",)}
"""The kinds of relation that each command lists."""
EXTENSIONS = {
    "btree_gin": "support for indexing common datatypes in GIN",
    "citext": "data type for case-insensitive character strings",
    "dblink": "connect to other PostgreSQL databases from within a database",
    "fuzzystrmatch": "determine similarities and distance between strings",
    "hstore": "data type for storing sets of (key, value) pairs", "pgcrypto": "cryptographic functions",
    "pg_stat_statements": "track planning and execution statistics of all SQL statements executed",
    "pg_trgm": "text similarity measurement and index searching based on trigrams",
    "plpgsql": "PL/pgSQL procedural language", "postgres_fdw": "foreign-data wrapper for remote PostgreSQL servers",
    "tablefunc": "functions that manipulate whole tables, including crosstab",
    "unaccent": "text search dictionary that removes accents",
    "uuid-ossp": "generate universally unique identifiers (UUIDs)",
}  # fmt: skip
"""The description of each extension."""
TEXTS = ("text", "character varying", "jsonb", "json", "character", "date", "uuid", "inet", "bytea")


def listing(talk: Talk, engine: Engine, command: str, wanted: str = "") -> dict[str, Any]:
    """Return the listing for a backslash command.

    Args:
        talk: the session with the server.
        engine: the engine of the current database.
        command: the command without its backslash.
        wanted: a name pattern with `*` as a wildcard, optionally with a schema prefix.
    """
    major, name, more = int(talk.server.version.split(".")[0]), command.rstrip("+"), command.endswith("+")
    if name == "l":
        return _databases(talk, major, more, wanted)
    if name == "du":
        return _roles(talk, major, more, wanted)
    if name == "dn":
        rows = [[each, "pg_database_owner" if each == "public" and major >= 15 else Privileges(talk).owner(each)]
                for each in sorted(talk.schemas)]  # fmt: skip
        return {"title": "List of schemas", "columns": ["Name", "Owner"], "rows": rows}
    if name == "dx":
        return _extensions(talk, major)
    if name == "df":
        heads = ["Schema", "Name", "Result data type", "Argument data types", "Type"]
        return {"title": "List of functions", "columns": heads, "rows": routines.listed(talk)}
    if name == "dT":
        return {"title": "List of data types", "columns": ["Schema", "Name", "Description"], "rows": []}
    if name == "db":
        rows = [["pg_default", talk.owner, ""], ["pg_global", talk.owner, ""]]
        return {"title": "List of tablespaces", "columns": ["Name", "Owner", "Location"], "rows": rows}
    if name in ("dp", "z"):
        heads = ["Schema", "Name", "Type", "Access privileges", "Column privileges", "Policies"]
        rows = [
            [schema, each, kind, Privileges(talk).listed(f"{schema}.{each}"), "", ""]
            for schema, kind, each, _ in _found(talk, engine, wanted)
            if kind != "index"
        ]
        return {"title": "Access privileges", "columns": heads, "rows": rows}
    if name == "d" and wanted:
        return _described(talk, engine, wanted, more)
    return _relations(talk, engine, name, more, major, wanted)


def fits(name: str, pattern: str) -> bool:
    """Return whether a name matches a psql pattern."""
    return not pattern or bool(re.fullmatch(re.escape(pattern).replace(r"\*", ".*").replace(r"\?", "."), name))


def _databases(talk: Talk, major: int, more: bool, wanted: str) -> dict[str, Any]:
    """List the databases. Newer versions of psql show more columns."""
    from k8slab.programs.plugins.apps.sql.postgres import administration, catalogs

    place = {"Collate": "en_US.utf8", "Ctype": "en_US.utf8"}
    if major == 15:
        place |= {"ICU Locale": "", "Locale Provider": "libc"}
    elif major > 15:
        place = {"Locale Provider": "libc", **place, ("Locale" if major > 16 else "ICU Locale"): "", "ICU Rules": ""}
    heads = ["Name", "Owner", "Encoding", *place, "Access privileges"]
    own = f"=c/{talk.owner}\n{talk.owner}=CTc/{talk.owner}"
    owners = administration.owners(talk)
    rows = [
        [name, owners.get(name, talk.owner), "UTF8", *place.values(), own if name.startswith("template") else ""]
        for name in talk.databases
        if fits(name, wanted)
    ]
    if more:
        heads += ["Size", "Tablespace", "Description"]
        size = catalogs.functions(talk)["pg_database_size"]
        about = {"postgres": "default administrative connection database", "template0": "unmodifiable empty database",
                 "template1": "default template for new databases"}  # fmt: skip
        rows = [[*row, catalogs.pretty(size(row[0])), "pg_default", about.get(str(row[0]), "")] for row in rows]
    return {"title": "List of databases", "columns": heads, "rows": rows}


def _roles(talk: Talk, major: int, more: bool, wanted: str) -> dict[str, Any]:
    heads = ["Role name", "Attributes", *(["Member of"] if major < 16 else []), *(["Description"] if more else [])]
    rows = [
        [name, role.told, *([f"{{{','.join(role.groups)}}}"] if major < 16 else []), *([""] if more else [])]
        for name, role in roles.of(talk).items()
        if fits(name, wanted)
    ]
    return {"title": "List of roles", "columns": heads, "rows": rows, "bare": True}


def _extensions(talk: Talk, major: int) -> dict[str, Any]:
    from k8slab.programs.plugins.apps.sql.postgres import administration

    heads = ["Name", "Version", *(["Default version"] if major >= 18 else []), "Schema", "Description"]
    rows = [
        [name, version, *([version] if major >= 18 else []), "pg_catalog" if name == "plpgsql" else "public",
         EXTENSIONS.get(name, "")]
        for name, version in sorted(administration.extensions(talk).items())
    ]  # fmt: skip
    return {"title": "List of installed extensions", "columns": heads, "rows": rows}


def _relations(talk: Talk, engine: Engine, name: str, more: bool, major: int, wanted: str) -> dict[str, Any]:
    rows: Rows = []
    for schema, kind, relation, table in _found(talk, engine, wanted):
        if kind not in KINDS[name]:
            continue
        size = {"sequence": "8192 bytes", "view": "0 bytes"}.get(kind) or _size(engine, schema, table, kind)
        method = {"table": "heap", "index": "btree"}.get(kind)
        row = [schema, relation, kind, Privileges(talk).owner(f"{schema}.{table}"), *([table] if name == "di" else [])]
        rows.append([*row, *(["permanent", *([method] if name != "ds" else []), size, ""] if more else [])])
    called = KINDS[name][0] if major >= 18 and name != "d" else "relation"
    called += "es" if called == "index" else "s"
    if not rows:
        return {
            "none": f'Did not find any {called.removesuffix("s")} named "{wanted}".'
            if wanted
            else f"Did not find any {called}."
        }
    heads = ["Schema", "Name", "Type", "Owner", *(["Table"] if name == "di" else [])]
    if more:
        heads += ["Persistence", *(["Access method"] if name != "ds" else []), "Size", "Description"]
    return {"title": f"List of {called}", "columns": heads, "rows": rows}


def _size(engine: Engine, schema: str, table: str, kind: str) -> str:
    """Return the disk size of a table or index. A table with long text columns also has a TOAST file."""
    rows = engine.look(f'select count(*) from "{engine.place(schema)}"."{table}"')[0][0]
    long = any(
        re.match(r"text|json|bytea|numeric(?!\()", shown_type(each.type, False))
        for each in engine.columns(schema, table)
    )
    if kind == "index":
        return "16 kB" if rows else "8192 bytes"
    size = (8192 if rows else 0) + (8192 if long else 0) + rows // 120 * 8192
    return f"{size // 1024} kB" if size > 8192 else f"{size} bytes"


def _found(talk: Talk, engine: Engine, wanted: str = "") -> list[tuple[str, str, str, str]]:
    """Return the schema, kind, name and parent table of each matching relation in the current database."""
    place, _, name = wanted.rpartition(".")
    found = []
    for schema in engine.names:
        if not (fits(schema, place) if place else schema in talk.schemas[:1] or schema == "public"):
            continue
        views = engine.views(schema)
        for table in engine.tables(schema):
            found.append((schema, "view" if table in views else "table", table, table))
            found += [(schema, "index", index_name(table, each), table) for each in indexes(engine, schema, table)]
            counting = [each.name for each in engine.columns(schema, table) if counts(engine, schema, table, each)]
            found += [(schema, "sequence", f"{table}_{each}_seq", table) for each in counting]
    return sorted((each for each in found if fits(each[2], name)), key=lambda each: (each[0], each[2]))


def counts(engine: Engine, schema: str, table: str, column: Column) -> bool:
    """Return whether a column is auto-incrementing."""
    lines = engine.definition(schema, table)
    return any("autoincrement" in line and line.split()[0].strip('"') == column.name for line in lines)


def indexes(engine: Engine, schema: str, table: str) -> list[Index]:
    """Return the indexes of a table, with the primary key first."""
    found = engine.indexes(schema, table)
    keys = tuple(each.name for each in sorted(engine.columns(schema, table), key=lambda each: each.key) if each.key)
    if keys and not any(each.origin == "pk" for each in found):
        found.append(Index("", keys, True, "pk", None))
    return sorted(found, key=lambda each: (each.origin != "pk", index_name(table, each)))


def index_name(table: str, index: Index) -> str:
    """Return the name that PostgreSQL gives an index."""
    if index.origin == "pk":
        return f"{table}_pkey"
    return index.name if not index.name.startswith(AUTOMATIC) else f"{table}_{'_'.join(index.columns)}_key"


def indexed(index: Index) -> str:
    """Return an index's column list as it was written."""
    found = re.search(r"\((.*)\)", index.text or "", re.DOTALL)
    text = found[1] if found else ", ".join(index.columns)
    return re.sub(r"\bdesc\b", "DESC", re.sub(r"\s+asc\b", "", text, flags=re.IGNORECASE), flags=re.IGNORECASE)


def usual(table: str, column: Column) -> str:
    """Format a column's default value as PostgreSQL does."""
    kind, default = shown_type(column.type, False), column.default or ""
    if default.startswith("'"):
        name = kind.partition("(")[0]
        return default + (f"::{name}" if name in TEXTS or not re.match(r"int|big|num|bool", name) else "")
    if default.lower() in ("current_timestamp", "current_date", "current_time"):
        return default.upper()
    default = re.sub(r"^(nextval\('[\w.]+')\)$", r"\1::regclass)", default)
    return default.strip().lower() if default.lower() in ("true", "false") else default


def _described(talk: Talk, engine: Engine, wanted: str, more: bool) -> dict[str, Any]:
    """Describe a table for `\\d NAME`, with its columns, indexes and constraints."""
    place, _, name = wanted.replace('"', "").rpartition(".")
    schema = place or next((each for each in engine.names if name in engine.tables(each)), "")
    columns = engine.columns(schema, name) if schema in engine.names else []
    if not columns and (schema not in engine.names or name not in engine.tables(schema)):
        return {"none": f'Did not find any relation named "{wanted}".'}
    rows = []
    for each in columns:
        default = usual(name, each)
        if counts(engine, schema, name, each):
            default = f"nextval('{name}_{each.name}_seq'::regclass)"
        must = "not null" if each.required or each.key or counts(engine, schema, name, each) else ""
        rows.append([each.name, shown_type(each.type, False), "", must, default])
    heads = ["Column", "Type", "Collation", "Nullable", "Default"]
    kind = "View" if name in engine.views(schema) else "Table"
    foot = "".join(_parts(engine, schema, name)) if kind == "Table" else ""
    foot += "".join(routines.triggers(talk, name))
    if more:
        heads += ["Storage", *(["Compression", "Stats target"] if kind == "Table" else []), "Description"]
        rows = [[*row, _storage(row[1]), *(["", ""] if kind == "Table" else []), ""] for row in rows]
        foot += "Access method: heap\n" if kind == "Table" else ""
    return {"title": f'{kind} "{schema}.{name}"', "columns": heads, "rows": rows, "bare": True, "foot": foot}


def _storage(kind: str) -> str:
    return "main" if kind.startswith("numeric") else "extended" if re.match(r"text|char|json|bytea", kind) else "plain"


def _parts(engine: Engine, schema: str, name: str) -> list[str]:
    """Return the footer of a table's description, with its indexes and constraints."""
    found = [f"    {_index(name, each)}\n" for each in indexes(engine, schema, name)]
    found = ["Indexes:\n", *found] if found else []
    rules = [f'    "{rule}" CHECK ({test})\n' for rule, test in checks(engine, schema, name)]
    found += ["Check constraints:\n", *sorted(rules)] if rules else []
    links = [f"    {link_text(name, each)}\n" for each in engine.links(schema, name)]
    found += ["Foreign-key constraints:\n", *links] if links else []
    others = [f'    TABLE "{other}" CONSTRAINT {link_text(other, each)}\n' for other in engine.tables(schema)
              for each in engine.links(schema, other) if each.table == name]  # fmt: skip
    return found + (["Referenced by:\n", *others] if others else [])


def checks(engine: Engine, schema: str, name: str) -> list[tuple[str, str]]:
    """Return the names and expressions of a table's `CHECK` constraints."""
    found = [
        re.search(r"(?:constraint\s+(\S+)\s+)?check\s*\((.*)\)", line, re.I | re.DOTALL)
        for line in engine.definition(schema, name)
    ]
    columns = [each.name for each in engine.columns(schema, name)]
    rules = []
    for check in filter(None, found):
        column = next((each for each in columns if re.search(rf"\b{each}\b", check[2])), "")
        inner = check[2].strip()
        if inner.startswith("(") and closing(inner, 0) == len(inner) - 1:
            inner = inner[1:-1]
        rules.append((check[1] or f"{name}_{column}_check", inner))
    return sorted(rules)


def method(index: Index) -> str:
    """Return an index's access method, such as `btree`."""
    how = re.search(r"/\*:(\w+)\*/", index.text or "")
    return how[1] if how else "btree"


def _index(table: str, index: Index) -> str:
    kind = {"pk": "PRIMARY KEY, ", "u": "UNIQUE CONSTRAINT, "}.get(index.origin, "UNIQUE, " if index.different else "")
    return f'"{index_name(table, index)}" {kind}{method(index)} ({indexed(index)})'


def link_text(table: str, link: Any) -> str:
    """Format a foreign key constraint, starting with its name."""
    own, theirs = ", ".join(link.own), ", ".join(link.theirs)
    more = "".join(
        f" ON {what} {how}" for what, how in (("UPDATE", link.updated), ("DELETE", link.deleted)) if how != "NO ACTION"
    )
    return f'"{table}_{"_".join(link.own)}_fkey" FOREIGN KEY ({own}) REFERENCES {link.table}({theirs}){more}'
