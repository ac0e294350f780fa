"""SQLite errors, reworded as MySQL errors."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql.engine import Engine, Rejected, SqlError
from k8slab.programs.plugins.apps.sql.mysql.server import Refusal
from k8slab.programs.plugins.apps.sql.statements import doubt
from k8slab.programs.plugins.apps.sql.tables import bare

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.sql.mysql.server import Talk


def misread(talk: Talk, near: str) -> Refusal:
    """Return MySQL's syntax error, quoting the statement from the error position on."""
    product = "MariaDB" if talk.server.maria else "MySQL"
    manual = f"check the manual that corresponds to your {product} server version for the right syntax to use near"
    return Refusal(1064, "42000", f"You have an error in your SQL syntax; {manual} '{near[:80]}' at line 1")


def explained(error: SqlError, text: str, talk: Talk, engine: Engine) -> Refusal:
    """Convert an engine error to the matching MySQL error.

    Args:
        error: the error from SQLite or from the checks that precede it.
        text: the statement.
        talk: the server's handler for the statement.
        engine: the engine with the databases.
    """
    said, prepared = str(error), engine.last
    if isinstance(error, Rejected):
        return Refusal(error.code, error.state, said)
    if unknown := doubt(said, text):
        return Refusal(1235, "42000", unknown)
    full = re.sub(r"^main\.", "", said.rpartition(": ")[2])
    name = full.rpartition(".")[2]
    if found := re.match(r'near "(.*?)": syntax error|incomplete input', said):
        word = re.search(rf"(?<!\w){re.escape(found[1])}(?!\w)", text) if found[1] else None
        return misread(talk, text[word.start() :] if word else "")
    if said.startswith(("no such table", "unknown database")):
        if not talk.db and "." not in full and said.startswith("no such"):
            return Refusal(1046, "3D000", "No database selected")
        if text.lower().startswith("drop"):
            return Refusal(1051, "42S02", f"Unknown table '{full if '.' in full else f'{talk.db}.{name}'}'")
        if said.startswith("unknown"):
            return Refusal(1049, "42000", f"Unknown database '{full.strip(chr(34))}'")
        return Refusal(1146, "42S02", f"Table '{full if '.' in full else f'{talk.db}.{name}'}' doesn't exist")
    if said.startswith("no such column"):
        written = full if "." in full and full in text else name
        return Refusal(
            1054, "42S22", f"Unknown column '{written}' in '{'SELECT' if talk.server.maria else 'field list'}'"
        )
    if said.startswith("no such view"):
        return Refusal(1051, "42S02", f"Unknown table '{talk.db}.{name}'")
    if said.startswith("no such index"):
        own = name.rpartition(".")[2]
        sign = "DROP INDEX `{}`" if talk.server.maria else "DROP '{}'"
        return Refusal(
            1091, "42000", f"Can't {sign.format(own)}; check that {'it' if talk.server.maria else 'column/key'} exists"
        )
    if said.startswith("duplicate column"):
        return Refusal(1060, "42S21", f"Duplicate column name '{name}'")
    if said.startswith("UNIQUE"):
        return _duplicate(said, prepared, talk, engine)
    if said.startswith("FOREIGN"):
        return _unlinked(text, prepared, talk, engine)
    if said.startswith("CHECK"):
        return Refusal(3819, "HY000", f"Check constraint '{_table(text)}_chk_1' is violated.")
    if said.startswith("NOT NULL"):
        given = re.search(rf"\b{re.escape(name)}\b", text)
        why = f"Column '{name}' cannot be null" if given else f"Field '{name}' doesn't have a default value"
        return Refusal(1048 if given else 1364, "23000" if given else "HY000", why)
    if found := re.match(r'(?:table|view|index) "?([^"\s]+)"? already exists|there is already .* named (\S+)', said):
        return Refusal(1050, "42S01", f"Table '{found[1] or found[2]}' already exists")
    if "values for" in said or "values were supplied" in said:
        return Refusal(1136, "21S01", "Column count doesn't match value count at row 1")
    if said == "datatype mismatch" and (value := re.search(r"values\s*\(\s*'([^']*)'", prepared, re.IGNORECASE)):
        keys = [each.name for each in engine.columns(engine.names[0], _table(text)) if each.key]
        return Refusal(1366, "HY000", f"Incorrect integer value: '{value[1]}' for column '{''.join(keys)}' at row 1")
    if "full" in said:
        return Refusal(
            1114, "HY000", not_simulated("The table is full (k8slab: a database of more than 2 MB is not simulated)")
        )
    return Refusal(1105, "HY000", not_simulated(f"k8slab: not simulated in MySQL: {said}"))


def _table(text: str) -> str:
    """Return the name of the table that a statement changes."""
    found = re.search(r"\b(?:into|ignore|update|from|table)\s+([\w.`]+)", text, re.IGNORECASE)
    return found[1].replace("`", "").rpartition(".")[2] if found else ""


def _duplicate(said: str, prepared: str, talk: Talk, engine: Engine) -> Refusal:
    """Return the "Duplicate entry" error, with the conflicting value and key."""
    keys = [each.rpartition(".")[2] for each in said.partition(": ")[2].split(", ")]
    table, schema = said.partition(": ")[2].partition(",")[0].rpartition(".")[0].rpartition(".")[2], engine.names[0]
    columns = [each.name for each in engine.columns(schema, table)]
    row = dict(zip(columns, engine.without_rules(prepared, table) or (), strict=False))
    talk.keep(engine)  # the rejected row has used up its AUTO_INCREMENT value
    value = "-".join(str(row.get(each, "")) for each in keys)
    is_key = {*keys} == {each.name for each in engine.columns(schema, table) if each.key}
    named = next((each.name for each in engine.indexes(schema, table) if [*each.columns] == keys), keys[0])
    named = keys[0] if named.startswith("sqlite_") else bare(named).removeprefix(f"{table}.")
    whole = "" if talk.server.maria or talk.server.version.startswith("5.") else f"{table}."
    return Refusal(1062, "23000", f"Duplicate entry '{value}' for key '{whole}{'PRIMARY' if is_key else named}'")


def _unlinked(text: str, prepared: str, talk: Talk, engine: Engine) -> Refusal:
    """Return the foreign key error for a missing parent row, or for a parent row that is still referenced."""
    table, schema = _table(text), engine.names[0]
    changes = text.lower().startswith(("insert", "update", "replace"))
    rows = [(table, at, link) for at, link in enumerate(engine.links(schema, table), 1)] if changes else []
    if not rows:
        rows = [(other, at, link) for other in engine.tables(schema)
                for at, link in enumerate(engine.links(schema, other), 1) if link.table == table]  # fmt: skip
    other, at, link = rows[0]
    own, theirs = (", ".join(f"`{name}`" for name in names) for names in (link.own, link.theirs))
    more = f" ON DELETE {link.deleted}" if link.deleted != "NO ACTION" else ""
    rule = f"FOREIGN KEY ({own}) REFERENCES `{link.table}` ({theirs}){more}"
    rule = f"(`{schema}`.`{other}`, CONSTRAINT `{other}_ibfk_{at}` {rule})"
    if other == table:
        if engine.without_rules(prepared, table):
            talk.keep(engine)  # The rejected row has used up its AUTO_INCREMENT value.
        return Refusal(1452, "23000", f"Cannot add or update a child row: a foreign key constraint fails {rule}")
    return Refusal(1451, "23000", f"Cannot delete or update a parent row: a foreign key constraint fails {rule}")
