"""Values that do not fit their columns: SQLite takes them, PostgreSQL and MySQL do not."""

from __future__ import annotations

import re
from typing import NamedTuple

from k8slab.apps.sql.engine import Engine
from k8slab.apps.sql.statements import touched
from k8slab.apps.sql.tables import shown_type

WHOLE = re.compile(r"(tiny|small|medium|big)?int(eger|[248])?\b(?!.*\[)")
LIMITED = re.compile(r"(?:var)?char\s*\((\d+)\)$")


class Misfit(NamedTuple):
    """A value, with its column and that column's type; `long`: a text that is too long, else no number."""

    column: str
    type: str
    value: str
    long: bool


def misfit(engine: Engine, text: str) -> Misfit | None:
    """Something that a statement has put into a table and that the table cannot have."""
    verb, name = next(iter(touched(text)), ("", ""))
    schema, _, table = name.rpartition(".")
    schema = schema or engine.names[0]
    if verb not in ("insert", "update") or schema not in engine.names:
        return None
    for column in engine.columns(schema, table):
        own, limit = f'"{column.name}"', LIMITED.match(column.type.lower())
        if limit or WHOLE.match(column.type.lower()):
            test = f"length(rtrim({own})) > {limit[1]}" if limit else f"typeof({own}) = 'text'"
            for (value,) in engine.look(f'select {own} from "{engine.place(schema)}"."{table}" where {test} limit 1'):
                return Misfit(column.name, shown_type(column.type, engine.mysql), str(value), bool(limit))
    return None
