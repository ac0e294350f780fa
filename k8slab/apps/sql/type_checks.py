"""Convert the values that a statement writes to the types of their columns, which SQLite does not enforce."""

from __future__ import annotations

import json
import re
import sqlite3
from typing import Any

from k8slab.apps.sql.columns import NUMBERS, TIMES, Kind
from k8slab.apps.sql.engine import NUMBERED, Column, Engine, Rejected, Result, SqlError, unsimulated
from k8slab.apps.sql.functions import moment, rounded, told
from k8slab.apps.sql.operators import NUMBER, TITLES
from k8slab.apps.sql.statements import closing, masked, parts, touched, unmasked
from k8slab.apps.sql.tables import bare, shown_type

INSERT = re.compile(r"(\s*insert\s+into\s+[^\s(]+)\s*(?:\((?!\s*select)([^()]*)\)\s*)?(values|select)\b", re.IGNORECASE)
TRUTH = dict.fromkeys("t true y yes on 1".split(), 1) | dict.fromkeys("f false n no off 0".split(), 0)


def fitted(value: Any, kind: Kind, mysql: bool, column: Column | None) -> Any:
    """Return a value as a column of this type stores it. Raises Rejected."""
    name, text, declared = kind.name, str(value), column.type.lower() if column else ""
    where = f"for column '{column.name}' at row 1" if column else ""

    def invalid(title: str = kind.title, code: int = 1366) -> Rejected:
        if mysql:
            return Rejected(
                f"Incorrect {title} value: '{text}' {where}", "", code, "HY000" if code == 1366 else "22007"
            )
        return Rejected(
            f'invalid input syntax for type {shown_type(declared.partition("(")[0] or title, False)}: "{text}"',
            f"'{text}'",
        )

    def too_large(said: str) -> Rejected:
        return Rejected(f"Out of range value {where}" if mysql else said, "", 1264, "22003")

    if name in NUMBERS:
        if isinstance(value, str) and not (
            text.strip(" +-").isdecimal() if name == "integer" else NUMBER.fullmatch(text)
        ):
            raise invalid("decimal" if mysql and name == "numeric" else kind.title)
        value = (int if name == "integer" else float)(value) if isinstance(value, str) else value
        if name == "integer":
            value, low = int(rounded(value)), 0 if "unsigned" in declared else -(1 << kind.bits - 1)
            if column and not low <= value < low + (1 << kind.bits):
                raise too_large(f"{TITLES.get(kind.bits)} out of range")
        elif name == "numeric" and (size := re.search(r"\((\d+)", declared)):
            if abs(value := rounded(value, kind.digits)) >= 10 ** (int(size[1]) - kind.digits):
                raise too_large("numeric field overflow")
    elif name == "text" and (size := re.search(r"char\s*\((\d+)\)", declared)) and len(text.rstrip()) > int(size[1]):
        said = f"Data too long {where}" if mysql else f"value too long for type {shown_type(declared, False)}"
        raise Rejected(said, "", 1406, "22001")
    elif name == "boolean" and not mysql:
        if text.strip().lower() not in TRUTH:
            raise invalid()
        return TRUTH[text.strip().lower()]
    elif name in TIMES:
        try:
            stamp = told(moment(value), "+00" if name == "timestamptz" else "")
        except ValueError:
            if not re.fullmatch(r"\d{4}-\d\d-\d\d(?: [01]\d:\d\d:\d\d)?", text):
                raise unsimulated(f"the {name} '{text}'") from None
            said = Rejected(f'date/time field value out of range: "{text}"', f"'{text}'")
            raise invalid("date" if name == "date" else "datetime", 1292) if mysql else said from None
        return stamp[:10] if name == "date" else stamp[:19] if mysql and "(" not in declared else stamp
    elif name == "enum" and text not in kind.labels:
        if mysql and (label := next((each for each in kind.labels if each.lower() == text.lower()), None)):
            return label
        said = f"Data truncated {where}" if mysql else f'invalid input value for enum {kind.type}: "{text}"'
        raise Rejected(said, f"'{text}'", 1265, "01000")
    elif name == "domain":
        raise unsimulated(f"the constraint of the domain {kind.type}")
    elif name == "uuid" and not mysql and not re.fullmatch(r"[\da-f]{32}", re.sub(r"[-{}]", "", text.lower())):
        raise invalid()
    elif name in ("json", "jsonb"):
        try:
            json.loads(text)
        except ValueError:
            raise unsimulated(f"the invalid JSON value '{text[:40]}'") from None
    return value


class Table:
    """A table whose new values go through `fitted`, by temporary triggers."""

    strict = True

    def __init__(self, engine: Engine, schema: str, name: str) -> None:
        self.engine, self.name, self.place = engine, name, f'"{engine.place(schema)}"'
        self.columns, self.counts = engine.columns(schema, name), engine.counts(schema, name)
        keys = [line for line in engine.definition(schema, name) if re.match(r"\S+ integer\b.*primary key", line)]
        self.key = bare(keys[0].split()[0]) if keys else ""
        """The column that SQLite fills by itself."""
        self.kinds = [engine.kind(column.type) for column in self.columns]
        self.fixes: list[tuple[str, Any, int]] = []
        function = f"fit_{engine.budget.steps}"  # SQLite cannot replace a function while a statement runs.
        engine.define(function, self._check)
        for event in ("insert", "update") if self.columns and name not in engine.views(schema) else ():
            calls = "".join(
                f'select {function}({at}, new.rowid, new."{each.name}")'
                + (f' where new."{each.name}" is not old."{each.name}";' if event == "update" else ";")
                for at, each in enumerate(self.columns)
            )
            trigger = f'"fit {event} {schema} {name}"'
            engine.look(f"drop trigger if exists {trigger}")
            engine.look(f'create temp trigger {trigger} after {event} on {self.place}."{name}" begin {calls} end')

    def _check(self, at: int, row: int, value: Any) -> None:
        column = self.columns[at]
        if self.engine.quiet:
            return
        if value is None and column.key:
            raise SqlError(f"NOT NULL constraint failed: {self.name}.{column.name}")
        try:
            new = None if value is None else fitted(value, self.kinds[at], self.engine.mysql, column)
        except Rejected as error:
            raise error if self.strict else unsimulated(f"adjusting the value for column '{column.name}'") from None
        if new != value:
            self.fixes.append((column.name, new, row))

    def write(self, text: str, strict: bool) -> Result:
        """Run an INSERT or an UPDATE. Raises SqlError."""
        engine, last, full = self.engine, None, f'{self.place}."{self.name}"'
        if self.counts and not engine.mysql:
            last = engine.look(
                f"select coalesce(max(seq), 0) from {self.place}.sqlite_sequence where name = ?", self.name
            )[0][0]
        # SQLite counts on from the greatest key, but a sequence ignores the keys that statements give.
        behind = last is not None and (engine.look(f"select max(rowid) from {full}")[0][0] or 0) > last
        engine.last, given = self._completed(text, last if behind else None)
        self.fixes, self.strict = [], strict and not re.match(r"(?i)insert or ignore", text)
        result = engine.run(engine.last)
        engine.quiet = True
        try:
            for column, value, row in self.fixes:
                engine.look(f'update {full} set "{column}" = ? where rowid = ?', value, row)
        except sqlite3.Error as error:
            raise SqlError(str(error)) from None
        finally:
            engine.quiet = False
        if last is not None and (given or behind):
            used = 0 if given else result.changed
            engine.look(f"update {self.place}.sqlite_sequence set seq = ? where name = ?", last + used, self.name)
        return result

    def _completed(self, text: str, last: int | None) -> tuple[str, bool]:
        """Return an INSERT with its columns named, and whether the key is not counted. Keys count on from `last`."""
        plain, held = masked(text)
        if not (found := INSERT.match(plain)) or self.engine.mysql:
            return text, not re.search(r"\bdefault\s+values\b", plain)
        rest, names = plain[found.start(3) :], parts(unmasked(found[2] or "", held))
        row = parts(rest[rest.find("(") + 1 : closing(rest, rest.find("("))]) if found[3] == "values" else None
        names = names or [f'"{each.name}"' for each in self.columns[: row and len(row)]]
        missing = [each for each in self.columns if each.name.lower() not in {bare(name).lower() for name in names}]
        key = next((each for each in missing if each.name == self.key), None)
        if key and not self.counts and key.default is None:
            raise SqlError(f"NOT NULL constraint failed: {self.name}.{key.name}")
        if key and last is not None:
            source, *tail = re.split(r"\b(on\s+conflict|returning)\b", rest)
            names.append(f'"{key.name}"')
            rest = f"select *, {last} {NUMBERED} from ({source}) where true {''.join(tail)}"
        return unmasked(f"{found[1]} ({', '.join(names)}) {rest}", held), key is None


def written(engine: Engine, text: str, strict: bool) -> Result:
    """Run a statement, and check and convert each row that it inserts or updates. Raises SqlError."""
    verb, name = next(iter(touched(re.sub(r"(?i)^insert or \w+", "insert", text[:400]))), ("", ""))
    schema, _, table = name.rpartition(".")
    schema, engine.last = schema or engine.catalog.get(table.lower(), ("",))[0], text
    if verb not in ("insert", "update") or schema not in engine.names or engine.nested:
        return engine.run(text)  # A new trigger would abort the statement that called the routine.
    if ("table", schema, table) not in engine.cache:
        engine.cache["table", schema, table] = table in engine.tables(schema) and Table(engine, schema, table)
    found = engine.cache["table", schema, table]
    return found.write(text, strict) if isinstance(found, Table) else engine.run(text)
