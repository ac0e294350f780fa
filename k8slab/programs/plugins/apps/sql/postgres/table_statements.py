"""PostgreSQL statements on whole tables: `DROP`, `TRUNCATE`, `COPY`, `EXPLAIN`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.sql.alter_table import unlink
from k8slab.programs.plugins.apps.sql.postgres import roles, sequences
from k8slab.programs.plugins.apps.sql.postgres.privileges import Privileges, full
from k8slab.programs.plugins.apps.sql.postgres.psql_session import rows_of
from k8slab.programs.plugins.apps.sql.postgres.server import Refusal
from k8slab.programs.plugins.apps.sql.statements import parts, touched
from k8slab.programs.plugins.apps.sql.tables import bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.postgres.server import Talk

Reply = dict[str, Any]
Found = re.Match[str]
LUMP = 400
"""The number of rows that `COPY` inserts per batch."""


def dropped(talk: Talk, found: Found) -> Reply:
    """Handle `DROP TABLE a, b`, with optional `IF EXISTS` and `CASCADE`."""
    kind, said = found[1].lower(), list[str]()
    names = parts(re.sub(r"\s+(cascade|restrict)$", "", found[3].strip(), flags=re.IGNORECASE))
    if kind != "index":
        said += _freed(talk, [bare(name.rpartition(".")[2]) for name in names], "cascade" in found[3][-8:].lower())
    for name in names:
        try:
            talk.on_tables(f"drop {kind} {name}")
        except Refusal as refusal:
            if not found[2] or "does not exist" not in refusal.text:
                raise
            said.append(f'NOTICE:  {kind} "{bare(name.rpartition(".")[2])}" does not exist, skipping')
    return {"tag": f"DROP {kind.upper()}", **({"notice": "\n".join(said)} if said else {})}


def _freed(talk: Talk, names: list[str], cascade: bool) -> list[str]:
    """Drop the views and foreign keys that depend on these tables, if `CASCADE` allows it."""
    said, engine = list[str](), talk.engine()
    try:
        place = engine.names[0]
        gone = [*names]
        for view, text in engine.view_texts().items():
            read = [name for _, name in touched(re.sub(r"(?is)^.*?\bas\b", "", text, count=1)) if name in gone]
            if read and view not in gone:
                what = f"{'table' if read[0] in names and read[0] not in engine.view_texts() else 'view'} {read[0]}"
                _may_cascade(cascade, f"view {view}", what)
                gone.append(view)
                said.append(f"NOTICE:  drop cascades to view {view}")
        for view in gone[len(names) :]:
            engine.run(f'drop view "{view}"')
        for other in [each for each in engine.tables(place) if each not in names]:
            for link in [each for each in engine.links(place, other) if each.table in names]:
                rule = f"constraint {other}_{'_'.join(link.own)}_fkey on table {other}"
                _may_cascade(cascade, rule, f"table {link.table}")
                engine.own = True
                unlink(engine, place, other, link.table)
                engine.own = False
                said.append(f"NOTICE:  drop cascades to {rule}")
        if said:
            talk.keep(engine)
    finally:
        engine.close()
    return said


def _may_cascade(cascade: bool, dependent: str, dropped: str) -> None:
    if not cascade:
        raise Refusal(
            f"ERROR:  cannot drop {dropped} because other objects depend on it\n"
            f"DETAIL:  {dependent} depends on {dropped}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too."
        )


def truncated(talk: Talk, found: Found) -> Reply:
    """Handle `TRUNCATE`, including the tables that reference its rows."""
    names = [name.replace('"', "") for name in parts(found[1])]
    said, engine = [], talk.engine()
    try:
        for name in names:
            for other in engine.tables(engine.names[0]):
                if other not in names and any(link.table == name for link in engine.links(engine.names[0], other)):
                    if not found[3]:
                        raise Refusal(
                            "ERROR:  cannot truncate a table referenced in a foreign key constraint\n"
                            f'DETAIL:  Table "{other}" references "{name}".\n'
                            f'HINT:  Truncate table "{other}" at the same time, or use TRUNCATE ... CASCADE.'
                        )
                    said.append(f'NOTICE:  truncate cascades to table "{other}"')
                    names.append(other)
    finally:
        engine.close()
    for name in reversed(names):
        talk.on_tables(f"delete from {name}")
        if found[2]:
            talk.on_tables(f"delete from sqlite_sequence where name = '{name}'")
    return {"tag": "TRUNCATE TABLE", **({"notice": "\n".join(said)} if said else {})}


def planned(talk: Talk, found: Found) -> Reply:
    """Handle `EXPLAIN`, which reports a sequential scan, as PostgreSQL does for small tables."""
    talk.on_tables(found[2])
    table = re.search(r"\b(?:from|update|into)\s+([\w.\"]+)", found[2], re.IGNORECASE)
    rows = int(talk.on_tables(f"select count(*) from {table[1]}")["rows"][0][0]) if table else 1
    times = f" (actual time=0.010..0.012 rows={rows} loops=1)" if "analyze" in (found[1] or "").lower() else ""
    what = f"Seq Scan on {table[1]}" if table else "Result"
    lines = [f"{what}  (cost=0.00..{1 + rows * 0.01:.2f} rows={max(rows, 1)} width=36){times}"]
    lines += [" Planning Time: 0.050 ms", " Execution Time: 0.025 ms"] if times else []
    return {"columns": ["QUERY PLAN"], "rows": [[line.strip()] for line in lines], "tag": ""}


def numbered(talk: Talk, found: Found) -> Reply:
    """Handle `setval`, after which the next key is the given value plus one."""
    schema, _, name = found[1].replace('"', "").rpartition(".")
    value, used = [*parts(found[2]), "true"][:2]
    last = int(talk.on_tables(f"select {value}")["rows"][0][0] or 0)
    known = sequences.known(talk)
    if name in known:
        known[name][0] = last - known[name][1] * (used == "false")
        sequences.keep(talk, known)
        return {"columns": ["setval"], "rows": [[str(last)]], "numeric": [True], "tag": ""}
    engine = talk.engine()
    try:
        place = schema or engine.names[0]
        tables = [each for each in engine.tables(place) if re.fullmatch(rf"{re.escape(each)}_\w+_seq", name)]
        if tables:
            last_used = last - (used == "false")
            engine.look(f'delete from "{engine.place(place)}".sqlite_sequence where name = ?', tables[-1])
            engine.look(f'insert into "{engine.place(place)}".sqlite_sequence values (?, ?)', tables[-1], last_used)
            talk.keep(engine)
    finally:
        engine.close()
    return {"columns": ["setval"], "rows": [[str(last)]], "numeric": [True], "tag": ""}


def owned(talk: Talk, found: Found) -> Reply:
    """Handle `ALTER ... OWNER TO`. The role and the table must exist."""
    role = bare(found[3])
    if role not in roles.of(talk) and role.lower() not in ("current_user", "session_user"):
        raise Refusal(f'ERROR:  role "{role}" does not exist')
    if found[1].lower() == "table" and not found[2].strip('"').endswith("_seq"):
        talk.on_tables(f"select 1 from {found[2]} limit 0")
    rights, name = Privileges(talk), found[2].replace('"', "")
    if name := name if found[1] == "schema" else full(name, rights.tables()):
        rights.give(name, role if role in roles.of(talk) else talk.actor)
    return {"tag": f"ALTER {found[1].upper()}"}


def from_file(talk: Talk, found: Found) -> Reply:
    """Handle `COPY ... FROM 'file'`, which reads a file on the server."""
    if found[3] not in talk.files:
        raise Refusal(f'ERROR:  could not open file "{found[3]}" for reading: No such file or directory')
    talk.asked["rows"] = rows_of(str(talk.files[found[3]]), found[4])
    return copied(talk, found)


def copied(talk: Talk, found: Found) -> Reply:
    """Handle `COPY ... FROM STDIN`, with tab-separated or comma-separated rows."""
    rows, before = talk.asked.get("rows", []), dict(talk.writes)
    columns = f"({found[2]})" if found[2] else ""
    for at in range(0, len(rows), LUMP):
        values = ", ".join(
            "(" + ", ".join("null" if each is None else "'" + str(each).replace("'", "''") + "'" for each in row) + ")"
            for row in rows[at : at + LUMP]
        )
        try:
            talk.on_tables(f"insert into {found[1]} {columns} values {values}")
        except Refusal as refusal:
            talk.writes = before
            raise Refusal(f"{refusal.text}\nCONTEXT:  COPY {found[1].rpartition('.')[2]}, line {at + 1}") from None
    return {"tag": f"COPY {len(rows)}"}
