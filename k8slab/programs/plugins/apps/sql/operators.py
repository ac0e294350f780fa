"""Operators and aggregates that `expressions` substitutes for SQLite's own."""

from __future__ import annotations

import re
from decimal import Decimal
from functools import partial
from operator import add, floordiv, mod, mul, sub, truediv
from typing import Any

from k8slab.programs.plugins.apps.sql.engine import Engine, Rejected, unsimulated
from k8slab.programs.plugins.apps.sql.functions import array, days, elapsed, moment, rounded, shifted

DATE = re.compile(r"\d{4}-\d\d-\d\d")
NUMBER = re.compile(r"\s*[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d{1,2})?\s*")
ACTIONS = {"+": add, "-": sub, "*": mul, "/": truediv, "div": floordiv, "%": mod, "mod": mod}
TITLES = {16: "smallint", 32: "integer", 64: "bigint"}


def compute(mysql: bool, left: Any, sign: str, right: Any, kind: str, bits: int) -> Any:
    """Apply an arithmetic operator; `kind` and `bits` are the type of the result. Raises Rejected."""
    if left is None or right is None:
        return None
    if isinstance(left, str) or isinstance(right, str):
        if DATE.match(str(left)) and sign in "+-" and not mysql:
            if DATE.match(str(right)):
                return (moment(left) - moment(right)).days if len(left + right) == 20 else elapsed(left, right)
            return days(left, sign, right) if isinstance(right, int) else shifted(left, sign, right)
        if DATE.search(f"{left} {right}") or not (mysql or all(NUMBER.fullmatch(str(each)) for each in (left, right))):
            raise unsimulated(f"`{str(left)[:40]} {sign} {str(right)[:40]}`")
        left, right = ((NUMBER.match(str(each)) or "0")[0].strip() for each in (left, right))
    one, two = Decimal(str(left)), Decimal(str(right))
    if sign not in "+-*" and not two:
        if mysql:
            return None
        raise Rejected("division by zero")
    whole = sign == "div" or (kind in ("integer", "") and "." not in f"{left}{right}" and not (mysql and sign == "/"))
    value = ACTIONS[sign](*((float(one), float(two)) if kind == "float" else (one, two)))
    if kind == "numeric" and Decimal(repr(float(value))) != value:
        raise unsimulated("a decimal with more than 15 digits")
    if whole and not -(limit := 1 << (63 if mysql else bits - 1)) <= value < limit:
        raise unsimulated("an integer above 63 bits") if mysql else Rejected(f"{TITLES[bits]} out of range")
    return int(value) if whole else float(value)


def _single(mysql: bool, value: Any, count: int) -> Any:
    if count > 1:
        said = "more than one row returned by a subquery used as an expression"
        raise Rejected("Subquery returns more than 1 row" if mysql else said, "", 1242, "21000")
    return value


class Joined:
    """The aggregate `joined_`: `string_agg`, `array_agg` and `group_concat`, with DISTINCT and ORDER BY."""

    def __init__(self, engine: Engine) -> None:
        self.engine, self.rows = engine, list[Any]()

    def step(self, *row: Any) -> None:
        """Add a row, which holds the join options, the value, the separator and the sort keys."""
        self.engine.budget.spend(5 + len(str(row)) // 64)
        self.rows.append(row)

    def finalize(self) -> str | None:
        """Return the joined values."""
        (name, distinct, *orders), mysql = self.rows[0][0].split(), self.engine.mysql
        for at, (down, nulls_first) in reversed([*enumerate(orders, 3)] or [(1, f"0{mysql:d}")] * (distinct == "True")):
            keys = [row[at].lower() if mysql and isinstance(row[at], str) else row[at] for row in self.rows]
            ranks = [((key is None) == (down == nulls_first), 0 if key is None else key) for key in keys]
            self.rows = [self.rows[i] for i in sorted(range(len(keys)), key=ranks.__getitem__, reverse=down == "1")]
        values = [row[1] for row in self.rows if row[1] is not None or name == "array_agg"]
        values = [*dict.fromkeys(values)] if distinct == "True" else values
        return array(*values) if name == "array_agg" else self.rows[0][2].join(map(str, values)) if values else None


def define(engine: Engine) -> None:
    """Give an engine the functions that rewritten statements call."""
    engine.define("compute_", partial(compute, engine.mysql), 8)
    engine.define("single_", partial(_single, engine.mysql))
    engine.define("sized_", lambda value: value)
    engine.define("digits_", lambda value, digits: None if value is None else f"{rounded(value, digits):.{digits}f}")
    engine.define("even_", lambda value, digits=0: None if value is None else round(float(value), digits))
    engine.define("joined_", Joined)  # A guarded connection permits only the names that were defined as functions.
    engine.link.create_aggregate("joined_", -1, lambda: Joined(engine))  # type: ignore[arg-type, return-value]
