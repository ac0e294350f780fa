"""Conversion of written values to their columns' types, which SQLite does not enforce."""

from __future__ import annotations

import json
import re
from typing import Any

from k8slab.programs.plugins.apps.sql.columns import NUMBERS, TIMES, Kind
from k8slab.programs.plugins.apps.sql.engine import NUMBERED, Engine, Rejected, Result, SqlError, unsimulated
from k8slab.programs.plugins.apps.sql.functions import cast, rounded
from k8slab.programs.plugins.apps.sql.operators import NUMBER, TITLES
from k8slab.programs.plugins.apps.sql.statements import closing, masked, parts, touched, unmasked
from k8slab.programs.plugins.apps.sql.tables import bare, shown_type

INSERT = re.compile(r"(\s*insert\s+into\s+[^\s(]+)\s*(?:\((?!\s*select)([^()]*)\)\s*)?(values|select)\b")
TRUTH = dict.fromkeys("t true y yes on 1".split(), 1) | dict.fromkeys("f false n no off 0".split(), 0)
DROPPED_ZEROS = 1
"""The `user_version` of a schema in which a `numeric` without a scale may have lost trailing zeros, as in 15.50."""


def has_dropped_zeros(engine: Engine) -> bool:
    """Return whether an open schema is marked with DROPPED_ZEROS."""
    return any(engine.look(f'pragma "{engine.place(name)}".user_version')[0][0] for name in engine.names)


def fitted(value: Any, kind: Kind, mysql: bool, column: str = "", declared: str = "") -> Any:
    """Return a value as a column of this type stores it. Raises Rejected."""
    name, text, where, size = kind.name, str(value), f"for column '{column}' at row 1", re.search(r"\((\d+)", declared)
    try:
        if name in NUMBERS and isinstance(value, str):
            value = (int if name == "integer" else float)(text if NUMBER.fullmatch(text) else "")
        elif name in TIMES:
            value = cast(value, name)[: 19 if mysql and not size else None]
        elif name == "boolean" and not mysql:
            value = TRUTH[text.strip().lower()]
        elif name == "enum":
            value = next(each for each in kind.labels if each == text or (mysql and each.lower() == text.lower()))
        elif name in ("json", "jsonb") or (name == "uuid" and not mysql):
            json.loads(text) if name != "uuid" else bytes.fromhex(re.sub(r"[-{}]", "", text))[15]
    except (ValueError, LookupError, StopIteration):
        if name in TIMES and not re.fullmatch(r"\d{4}-\d\d-\d\d( [01]\d:\d\d:\d\d)?", text):
            raise unsimulated(f"the {name} '{text}'") from None
        title = {"numeric": "decimal", "timestamp": "datetime"}.get(name, name)
        said = f"invalid input syntax for type {shown_type(declared.partition('(')[0] or kind.title, False)}".replace(
            "jsonb", "json"
        )
        said = f"invalid input value for enum {kind.type}" if name == "enum" else said
        said = f'{"date/time field value out of range" if name in TIMES else said}: "{text}"'
        own = f"Data truncated {where}" if name == "enum" else f"Incorrect {title} value: '{text}' {where}"
        codes = (1265, "01000") if name == "enum" else (1292, "22007") if name in TIMES else (1366, "HY000")
        raise Rejected(own if mysql else said, f"'{text}'", *codes) from None
    if name == "domain":
        raise unsimulated(f"the constraint of the domain {kind.type}")
    if name == "text" and size and len(text.rstrip()) > int(size[1]):
        said = f"Data too long {where}" if mysql else f"value too long for type {shown_type(declared, False)}"
        raise Rejected(said, "", 1406, "22001")
    if column and (name == "integer" or (name == "numeric" and size)):
        value, low = rounded(value, kind.digits), 0 if "unsigned" in declared else -(1 << kind.bits - 1)
        high = 10 ** (int(size[1]) - kind.digits) if size and name == "numeric" else low + (1 << kind.bits)
        if value >= high or (value < low if name == "integer" else value <= -high):
            said = "numeric field overflow" if name == "numeric" else f"{TITLES.get(kind.bits)} out of range"
            raise Rejected(f"Out of range value {where}" if mysql else said, "", 1264, "22003")
    return value


class Table:
    """A table whose new values are checked with `fitted`, using temporary triggers."""

    def __init__(self, engine: Engine, schema: str, name: str) -> None:
        self.engine, self.name, self.place = engine, name, f'"{engine.place(schema)}"'
        self.columns, self.counts, self.strict = engine.columns(schema, name), engine.counts(schema, name), True
        keys = (line for line in engine.definition(schema, name) if re.match(r"\S+ integer\b.*primary key", line))
        self.key = bare(next(keys, "-").split()[0])  # SQLite fills this column automatically.
        self.kinds, self.fixes = [engine.kind(column.type) for column in self.columns], list[tuple[str, Any, int]]()
        engine.define(function := f"fit_{engine.budget.steps}", self._check)
        for event in ("insert", "update") if self.columns and name not in engine.views(schema) else ():
            call = f'select {function}({{0}}, new.rowid, new."{{1}}")' + ' where new."{1}" is not old."{1}"' * (
                event == "update"
            )
            calls = "".join(call.format(at, each.name) + ";" for at, each in enumerate(self.columns))
            engine.look(f"drop trigger if exists {(trigger := f'`fit {event} {schema} {name}`')}")
            engine.look(f'create temp trigger {trigger} after {event} on {self.place}."{name}" begin {calls} end')

    def _check(self, at: int, row: int, value: Any) -> None:
        name, declared, _, _, key = self.columns[at]
        if value is None and key and not self.engine.quiet:
            raise SqlError(f"NOT NULL constraint failed: {self.name}.{name}")
        try:
            if value is not None and not self.engine.quiet:
                new = fitted(value, self.kinds[at], self.engine.mysql, name, declared.lower())
                self.fixes += [(name, new, row)] * (new != value)
        except Rejected as error:
            raise error if self.strict else unsimulated(f"adjusting the value for column '{name}'") from None

    def write(self, text: str, strict: bool) -> Result:
        """Run an INSERT or an UPDATE. Raises SqlError."""
        engine, full, counter = self.engine, f'{self.place}."{self.name}"', f"{self.place}.sqlite_sequence"
        (plain, held), last, top, given = masked(text), 0, 0, False
        if not engine.mysql and self.columns and (found := INSERT.match(plain)):
            rest, opening = plain[found.start(3) :], plain.find("(", found.end())
            count = (
                len(parts(plain[opening + 1 : closing(plain, opening)])) if not found[2] and rest[0] == "v" else None
            )
            names = parts(unmasked(found[2] or "", held)) or [f'"{each.name}"' for each in self.columns[:count]]
            given = self.key in map(bare, names)
            if self.counts:
                query = f"select coalesce(max(seq), 0), (select max(rowid) from {full}) from {counter} where name = ?"
                last, top = engine.look(query, self.name)[0]
            elif not given and any(each.name == self.key and each.default is None for each in self.columns):
                raise SqlError(f"NOT NULL constraint failed: {self.name}.{self.key}")
            if (
                top or 0
                # SQLite continues from the greatest key, but a PostgreSQL sequence ignores explicit keys.
            ) > last and not given:
                source, *tail = re.split(r"\b(on\s+conflict|returning)\b", rest)
                names.append(f'"{self.key}"')
                rest = f"select *, {last} {NUMBERED} from ({source}) where true {''.join(tail)}"
            text = engine.last = unmasked(f"{found[1]} ({', '.join(names)}) {rest}", held)
        self.fixes, self.strict = [], strict and not text.lower().startswith("insert or ignore")
        result, engine.quiet = engine.run(text), True
        try:
            for column, value, row in self.fixes:
                engine.run(f'update {full} set "{column}" = ? where rowid = ?', value, row)
        finally:
            engine.quiet = False
        if not engine.mysql and ("numeric", -1) in (kind[:2] for kind in self.kinds) and re.search(r"\.\d*0\b", plain):
            engine.look(f"pragma {self.place}.user_version = {DROPPED_ZEROS}")
        if self.counts and (given or (top or 0) > last):
            engine.look(f"update {counter} set seq = ? where name = ?", last + result.changed * (not given), self.name)
        return result


def written(engine: Engine, text: str, strict: bool) -> Result:
    """Run a statement, and check and convert each row that it inserts or updates. Raises SqlError."""
    verb, name = next(iter(touched(re.sub(r"(?i)^insert or \w+", "insert", text[:400]))), ("", ""))
    schema, _, table = name.rpartition(".")
    schema, engine.last = schema or engine.catalog.get(table.lower(), ("",))[0], text
    # A new trigger would abort the statement that called a routine.
    if verb not in ("insert", "update") or schema not in engine.names or engine.nested:
        return engine.run(text)
    if (schema, table) not in engine.cache:
        engine.cache[schema, table] = Table(engine, schema, table)
    return engine.cache[schema, table].write(text, strict)
