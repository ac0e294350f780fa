"""The statements that re-create a database, as the server gives them to `pg_dump`."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.sql import collation
from k8slab.programs.plugins.apps.sql.postgres import psql_listings, routines, sequences
from k8slab.programs.plugins.apps.sql.postgres.privileges import Privileges
from k8slab.programs.plugins.apps.sql.postgres.psql_session import tabbed
from k8slab.programs.plugins.apps.sql.tables import shown_type

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.engine import Column, Engine
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

SEQUENCE = "    START WITH 1\n    INCREMENT BY 1\n    NO MINVALUE\n    NO MAXVALUE\n    CACHE 1"
SIMPLE = re.compile(r"[a-z_][a-z0-9_]*")


class Entry(NamedTuple):
    """An entry of a dump.

    `name` starts with the table's name, and `owned` is the object's name for `ALTER ... OWNER TO`.
    """

    kind: str
    schema: str
    name: str
    text: str
    owned: str = ""
    dropped: str = ""


def quoted(name: str) -> str:
    """Quote an identifier if necessary.

    >>> quoted("users"), quoted("Order")
    ('users', '"Order"')
    """
    return name if SIMPLE.fullmatch(name) else f'"{name}"'


def dumped(talk: Talk, asked: dict[str, Any]) -> dict[str, Any]:
    """Dump the current database.

    The option `tables` selects tables, and `inserts` writes rows as `INSERT` statements.
    """
    engine = talk.engine()
    try:
        found = _Database(talk, engine, asked).entries()
    finally:
        engine.close()
    rights, owners = Privileges(talk), {}
    for each in [each for each in found if each.owned]:
        name = each.name if each.kind == "SCHEMA" else f"{each.schema}.{each.name}"
        counted = [table for table in rights.owners if each.kind == "SEQUENCE" and name.startswith(f"{table}_")]
        owners[each.owned] = rights.owner(max(counted, key=len, default=name))
        if each.kind == "TABLE" and not talk.superuser and not rights.may(name, "r"):
            return {"error": f"query failed: ERROR:  permission denied for table {each.name}"}
        if text := rights.granted(name, each.owned):
            found.append(Entry("ACL", each.schema, each.owned, text))
    if text := rights.granted("public", "SCHEMA public"):
        found += [] if asked.get("tables") else [Entry("ACL", "-", "SCHEMA public", text)]
    if not asked.get("tables"):
        from k8slab.programs.plugins.apps.sql.postgres.administration import extensions

        made = "CREATE EXTENSION IF NOT EXISTS {} WITH SCHEMA public;"
        found[:0] = [Entry("EXTENSION", "-", name, made.format(quoted(name))) for name in [*extensions(talk)][1:]]
    about = {"version": talk.server.version, "owner": rights.owner(""), "time": rfc3339(talk.site.wall)}
    return {"entries": found, "owners": owners, **about}


class _Database:
    """The dumper for one database."""

    def __init__(self, talk: Talk, engine: Engine, asked: dict[str, Any]) -> None:
        self.talk, self.engine, self.asked = talk, engine, asked
        wanted = [each.replace('"', "") for each in asked.get("tables", ())]
        self.tables = [
            (schema, name) for schema in sorted(engine.names) for name in engine.tables(schema)
            if not wanted or any(psql_listings.fits(name if "." not in each else f"{schema}.{name}", each)
                                 for each in wanted)
        ]  # fmt: skip
        self.views = {(schema, name) for schema in engine.names for name in engine.views(schema)}
        self.whole = not wanted

    def entries(self) -> list[Entry]:
        """Return the entries of the dump, in dependency order."""
        plain = [each for each in self.tables if each not in self.views]
        made = [Entry("SCHEMA", "-", name, f"CREATE SCHEMA {quoted(name)};", f"SCHEMA {quoted(name)}",
                      f"DROP SCHEMA IF EXISTS {quoted(name)};")
                for name in sorted(self.engine.names) if self.whole and name != "public"]  # fmt: skip
        defaults, counters = [], []
        for schema, name in plain:
            made.append(self._table(schema, name))
            for column in self._counting(schema, name):
                sequence = f"{quoted(schema)}.{quoted(f'{name}_{column.name}_seq')}"
                made += self._sequence(schema, name, column, sequence)
                call = f"nextval('{sequence}'::regclass)"
                defaults.append(Entry("DEFAULT", schema, f"{name} {column.name}",
                    f"ALTER TABLE ONLY {self._full(schema, name)} ALTER COLUMN {quoted(column.name)} SET DEFAULT "
                    f"{call};"))  # fmt: skip
                last = self.engine.look(
                    f'select seq from "{self.engine.place(schema)}".sqlite_sequence where name = ?', name
                )
                told = f"{last[0][0]}, true" if last and last[0][0] else "1, false"
                counters.append(Entry("SEQUENCE SET", schema, f"{name}_{column.name}_seq",
                    f"SELECT pg_catalog.setval('{sequence}', {told});"))  # fmt: skip
        made += [self._view(schema, name) for schema, name in self.tables if (schema, name) in self.views]
        data = [self._data(schema, name) for schema, name in plain]
        rules = [each for schema, name in plain for each in self._rules(schema, name)]
        after = ("CONSTRAINT", "INDEX", "FK CONSTRAINT")
        rules.sort(key=lambda each: (after.index(each.kind), each.schema, each.name))
        triggers = [Entry("TRIGGER", "public", f"{table} {name}", text) for table, name, text in
                    routines.trigger_texts(self.talk) if ("public", table) in plain]  # fmt: skip
        if self.whole:
            made = [*self._routines(), *made]
            for name, (number, by) in sequences.known(self.talk).items():
                full, first = f"public.{quoted(name)}", SEQUENCE.replace("BY 1", f"BY {by}")
                made.insert(0, Entry("SEQUENCE", "public", name, f"CREATE SEQUENCE {full}\n{first};", f"TABLE {full}"))
                told = f"SELECT pg_catalog.setval('{full}', {number or 1}, {'true' if number else 'false'});"
                counters.append(Entry("SEQUENCE SET", "public", name, told))
        return made + defaults + data + counters + rules + triggers

    def _routines(self) -> Iterator[Entry]:
        for kind, name, text in routines.texts(self.talk):
            full = f"{kind} public.{name}"
            yield Entry(kind, "public", name, text, full, f"DROP {kind} IF EXISTS public.{name};")

    def _full(self, schema: str, name: str) -> str:
        return f"{quoted(schema)}.{quoted(name)}"

    def _counting(self, schema: str, table: str) -> list[Column]:
        return [each for each in self.engine.columns(schema, table)
                if psql_listings.counts(self.engine, schema, table, each)]  # fmt: skip

    def _table(self, schema: str, name: str) -> Entry:
        counting = {each.name for each in self._counting(schema, name)}
        lines = []
        for each in self.engine.columns(schema, name):
            default = psql_listings.usual(name, each) if each.name not in counting else ""
            must = each.required or each.key or each.name in counting
            lines.append(f"    {quoted(each.name)} {shown_type(each.type, False)}"
                         f"{f' DEFAULT {default}' if default else ''}{' NOT NULL' if must else ''}")  # fmt: skip
        lines += [f"    CONSTRAINT {rule} CHECK (({test}))"
                  for rule, test in psql_listings.checks(self.engine, schema, name)]  # fmt: skip
        full = self._full(schema, name)
        text = f"CREATE TABLE {full} (\n" + ",\n".join(lines) + "\n);"
        return Entry("TABLE", schema, name, text, f"TABLE {full}", f"DROP TABLE IF EXISTS {full};")

    def _sequence(self, schema: str, table: str, column: Column, sequence: str) -> Iterator[Entry]:
        name = f"{table}_{column.name}_seq"
        kind = shown_type(column.type, False)
        declared = f"    AS {kind}\n" if kind != "bigint" else ""
        yield Entry("SEQUENCE", schema, name, f"CREATE SEQUENCE {sequence}\n{declared}{SEQUENCE};", f"TABLE {sequence}")
        owner = f"{self._full(schema, table)}.{quoted(column.name)}"
        yield Entry("SEQUENCE OWNED BY", schema, name, f"ALTER SEQUENCE {sequence} OWNED BY {owner};")

    def _view(self, schema: str, name: str) -> Entry:
        found = self.engine.look(
            f'select sql from "{self.engine.place(schema)}".sqlite_master where name = ?', name)  # fmt: skip
        full = self._full(schema, name)
        query = re.sub(r"(?is)^create\s+view\s+.*?\s+as\s+", "", str(found[0][0]))
        query = query.replace(f" collate {collation.NAME}", "")  # A real server does not know the lab's collation.
        text = f"CREATE VIEW {full} AS\n {query};"
        return Entry("VIEW", schema, name, text, f"TABLE {full}", f"DROP VIEW IF EXISTS {full};")

    def _data(self, schema: str, name: str) -> Entry:
        full, columns = self._full(schema, name), [quoted(each.name) for each in self.engine.columns(schema, name)]
        names = ", ".join(columns)
        rows = self.talk.on_tables(f"select {names} from {full}")["rows"] if not self.asked.get("schema") else []
        if not self.asked.get("inserts"):
            return Entry("TABLE DATA", schema, name, f"COPY {full} ({names}) FROM stdin;\n{tabbed(rows)}\\.\n")
        into = f"INSERT INTO {full}" + (f" ({names})" if self.asked["inserts"] == "columns" else "")
        return Entry("TABLE DATA", schema, name, "".join(f"{into} VALUES ({_values(row)});\n" for row in rows))

    def _rules(self, schema: str, name: str) -> Iterator[Entry]:
        full = self._full(schema, name)
        for index in psql_listings.indexes(self.engine, schema, name):
            title = psql_listings.index_name(name, index)
            if rule := {"pk": "PRIMARY KEY", "u": "UNIQUE"}.get(index.origin):
                text = f"ALTER TABLE ONLY {full}\n    ADD CONSTRAINT {title} {rule} ({', '.join(index.columns)});"
                yield Entry("CONSTRAINT", schema, f"{name} {title}", text)
            else:
                verb = "CREATE UNIQUE INDEX" if index.different else "CREATE INDEX"
                text = f"{verb} {title} ON {full} USING {psql_listings.method(index)} ({psql_listings.indexed(index)});"
                yield Entry("INDEX", schema, title, text)
        for link in self.engine.links(schema, name):
            title, rest = psql_listings.link_text(name, link).replace('"', "", 2).split(" ", 1)
            rest = rest.replace(" REFERENCES ", f" REFERENCES {quoted(schema)}.")
            text = f"ALTER TABLE ONLY {full}\n    ADD CONSTRAINT {title} {rest};"
            gone = f"ALTER TABLE IF EXISTS ONLY {full} DROP CONSTRAINT IF EXISTS {title};"
            yield Entry("FK CONSTRAINT", schema, f"{name} {title}", text, "", gone)


def _values(row: list[Any]) -> str:
    """Format a row as the values of an `INSERT`.

    >>> _values([1, "o'k", None, "t", "1.50"])
    "1, 'o''k', NULL, 't', 1.50"
    """
    plain = re.compile(r"-?\d+(\.\d+)?")
    return ", ".join(
        "NULL"
        if each is None
        else str(each)
        if plain.fullmatch(str(each))
        else "'" + str(each).replace("'", "''") + "'"
        for each in row
    )
