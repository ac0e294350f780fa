"""SQLite errors, reworded as PostgreSQL errors."""

from __future__ import annotations

import re
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.sql.columns import Kind, of_column, shown
from k8slab.programs.plugins.apps.sql.engine import Column, Engine, Rejected, SqlError
from k8slab.programs.plugins.apps.sql.statements import doubt

SHOWN, MARGIN = 60, 10
"""The number of characters of a line that an error shows, and the minimum shown after the error position."""


def pointed(text: str, word: str, start: int = 0) -> str:
    """Return a statement's line with a caret under a word. A long line is cut around the word.

    Args:
        text: the whole text that the client sent.
        word: the word to point at.
        start: the offset from which to search for the word.
    """
    found = re.compile(rf"(?<!\w){re.escape(word)}(?!\w)", re.IGNORECASE).search(text, start)
    at = found.start() if found else max(text.lower().find(word.lower(), start), 0)
    begin = text.rfind("\n", 0, at) + 1
    number = text.count("\n", 0, at) + 1
    head, line, place = f"LINE {number}: ", text[begin:].partition("\n")[0], at - begin
    first, last = 0, len(line)
    if last > SHOWN:
        last = SHOWN if place + MARGIN <= SHOWN else min(last, place + MARGIN)
        first = max(0, last - SHOWN)
    shown = "..." * bool(first) + line[first:last] + "..." * (last < len(line))
    place += 3 * bool(first) - first
    return f"\n{head}{shown}\n{'':{len(head) + place}}^"


def explained(error: SqlError, text: str, source: str, engine: Engine) -> str:
    """Return PostgreSQL's message for an error.

    Args:
        error: the error from SQLite or from the checks before it.
        text: the statement.
        source: the whole text that the client sent, which contains the statement.
        engine: the database engine.
    """
    said, prepared = str(error), engine.last
    full = said.rpartition(": ")[2]
    name, start = full.rpartition(".")[2], max(source.lower().find(text.lower()), 0)
    verb = text.split()[0].lower()
    if isinstance(error, Rejected):
        return f"ERROR:  {said}" + (pointed(source, error.word, start) if error.word else "")
    if unknown := doubt(said, text):
        return f"ERROR:  {unknown}"
    if found := re.match(r'near "(.*?)": syntax error', said):
        word = re.sub(r"^cast_$|^shifted$", "(", found[1])
        call = re.search(rf"\b(\w+)\.{re.escape(word)}\s*\(", source[start:]) if word.isidentifier() else None
        if call:
            return f'ERROR:  schema "{call[1]}" does not exist' + pointed(source, call[1], start)
        typed = re.compile(rf"(?<!\w){re.escape(word)}(?!\w)", re.IGNORECASE).search(source, start)
        return f'ERROR:  syntax error at or near "{typed[0] if typed else word}"' + pointed(source, word, start)
    if said == "incomplete input":
        end = source.rstrip()[start:].endswith(";") or ";" in source[start:]
        return 'ERROR:  syntax error at or near ";"' + pointed(source, ";", start) if end else (
            "ERROR:  syntax error at end of input" + pointed(source + " ", " ", len(source.rstrip())))  # fmt: skip
    if said.startswith(("no such table", "unknown database")):
        shown = re.sub(r"^main\.", "", full).strip('"') if said.startswith("no") else ""
        shown = shown or _qualified(text, full.strip('"'))
        written = next((each for each in (shown, name) if re.search(rf"(?<![\w.]){re.escape(each)}\b", text)), name)
        if verb == "drop":
            return f'ERROR:  table "{name}" does not exist'
        if verb == "alter":
            return f'ERROR:  relation "{name}" does not exist'
        return f'ERROR:  relation "{written}" does not exist' + pointed(source, written, start)
    if said.startswith(("no such view", "no such index")):
        return f'ERROR:  {said.split()[2].strip(":")} "{name}" does not exist'
    if said.startswith("no such column"):
        written = full if "." in full and full in text else name
        shown = written if "." in written else f'"{written}"'
        return f"ERROR:  column {shown} does not exist" + pointed(source, shown if shown in source else written, start)
    if said.startswith(("UNIQUE", "NOT NULL", "CHECK", "FOREIGN")):
        return _violated(said, text, prepared, engine)
    if found := re.match(r'(?:table|view|index) "?([^"\s]+)"? already exists|there is already .* named (\S+)', said):
        return f'ERROR:  relation "{found[1] or found[2]}" already exists'
    if counts := re.search(r"has (\d+) columns but (\d+) values|(\d+) values for (\d+) columns", said):
        columns, values = (counts[1], counts[2]) if counts[1] else (counts[4], counts[3])
        more = ("expressions", "target columns")[:: 1 if int(values) > int(columns) else -1]
        return f"ERROR:  INSERT has more {more[0]} than {more[1]}"
    if said.startswith("duplicate column"):
        return f'ERROR:  column "{name}" of relation "{_target(text)}" already exists'
    if said.startswith("multiple primary keys"):
        return f'ERROR:  multiple primary keys for table "{name}" are not allowed'
    sequence = re.search(r"\b(?:nextval|currval)\s*\(\s*'([^']*)'", text, re.IGNORECASE)
    if sequence and said.startswith("user-defined function"):
        return f'ERROR:  relation "{sequence[1]}" does not exist' + pointed(source, f"'{sequence[1]}'", start)
    return not_simulated(f"ERROR:  k8slab: not simulated in PostgreSQL: {said}")


def _qualified(text: str, schema: str) -> str:
    """Return the schema-qualified table name as a statement writes it."""
    found = re.search(rf"\b{re.escape(schema)}\.\w+", text)
    return found[0] if found else schema


def _target(text: str) -> str:
    """Return the name of the table that a statement changes."""
    found = re.search(r"\b(?:into|update|from|table)\s+(?:if\s+exists\s+)?(?:only\s+)?([\w.\"]+)", text, re.IGNORECASE)
    return found[1].rpartition(".")[2].strip('"') if found else ""


def _shown(value: Any, column: Column | None = None) -> str:
    return "null" if value is None else str(shown(value, of_column(column.type) if column else Kind("")))


def _violated(said: str, text: str, prepared: str, engine: Engine) -> str:
    """Return the message for a constraint violation.

    The failing row is found by rerunning the statement without constraints.
    """
    table, schema = _target(text), engine.names[0]
    row = engine.without_rules(prepared, table)
    columns = engine.columns(schema, table)
    values = dict(zip([each.name for each in columns], row or (), strict=False))
    if said.startswith("UNIQUE"):
        keys = [each.rpartition(".")[2] for each in said.partition(": ")[2].split(", ")]
        is_key = {*keys} == {each.name for each in columns if each.key}
        index = f"{table}_pkey" if is_key else f"{table}_{'_'.join(keys)}_key"
        made = [each.name for each in engine.indexes(schema, table) if each.text and [*each.columns] == keys]
        detail = (
            f"DETAIL:  Key ({', '.join(keys)})=({', '.join(_shown(values.get(each)) for each in keys)}) already exists."
        )
        return f'ERROR:  duplicate key value violates unique constraint "{[*made, index][0]}"\n{detail}'
    failing = f"\nDETAIL:  Failing row contains ({', '.join(map(_shown, row, columns))})." if row else ""
    if said.startswith("NOT NULL"):
        column = said.rpartition(".")[2]
        return f'ERROR:  null value in column "{column}" of relation "{table}" violates not-null constraint{failing}'
    if said.startswith("CHECK"):
        rule = said.partition(": ")[2]
        column = next((each for each in values if re.search(rf"\b{re.escape(each)}\b", rule)), "")
        name = rule if re.fullmatch(r"\w+", rule) else f"{table}_{column}_check"
        return f'ERROR:  new row for relation "{table}" violates check constraint "{name}"{failing}'
    return _unlinked(engine, schema, table, values, text)


def _unlinked(engine: Engine, schema: str, table: str, values: dict[str, Any], text: str) -> str:
    """Return the message for a foreign key violation: a missing referenced row, or a row that is still referenced."""
    if not re.match(r"\s*(delete|truncate)\b", text, re.IGNORECASE):
        for link in engine.links(schema, table):
            wanted = [values.get(each) for each in link.own]
            test = " and ".join(f'"{each}" = ?' for each in link.theirs)
            if None not in wanted and not engine.look(f'select 1 from "{link.table}" where {test}', *wanted):
                key = f"({', '.join(link.own)})=({', '.join(map(str, wanted))})"
                return (
                    f'ERROR:  insert or update on table "{table}" violates foreign key constraint '
                    f'"{table}_{"_".join(link.own)}_fkey"\nDETAIL:  Key {key} is not present in table "{link.table}".'
                )
    where = re.search(r"\bwhere\b.*", text, re.IGNORECASE | re.DOTALL)
    for other in engine.tables(schema):
        for link in engine.links(schema, other):
            if link.table != table:
                continue
            theirs, own = ", ".join(link.theirs), ", ".join(link.own)
            named = engine.look(
                f'select {theirs} from "{table}" {where[0] if where else ""} intersect select {own} from "{other}"'
            )
            if named:
                key = f"({theirs})=({', '.join(map(str, named[0]))})"
                return (
                    f'ERROR:  update or delete on table "{table}" violates foreign key constraint '
                    f'"{other}_{"_".join(link.own)}_fkey" on table "{other}"\n'
                    f'DETAIL:  Key {key} is still referenced from table "{other}".'
                )
    return f'ERROR:  update or delete on table "{table}" violates foreign key constraint'
