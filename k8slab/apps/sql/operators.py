"""Operators and aggregates that `expressions` puts in the place of SQLite's own."""

from __future__ import annotations

import math
import operator
import re
from collections.abc import Callable
from decimal import ROUND_HALF_UP, Context, Decimal
from functools import partial
from typing import Any

from k8slab.apps.sql.engine import MAX_LENGTH, Engine, Rejected, unsimulated
from k8slab.apps.sql.functions import array, days, elapsed, moment, rounded, shifted, told

DATE = re.compile(r"\d{4}-\d\d-\d\d")
NUMBER = re.compile(r"\s*[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d{1,2})?\s*", re.IGNORECASE)
ACTIONS: dict[str, Callable[[Any, Any], Any]] = {"+": operator.add, "-": operator.sub, "*": operator.mul}
EXACT = Context(prec=60, rounding=ROUND_HALF_UP)
TITLES = {16: "smallint", 32: "integer", 64: "bigint"}


def compute(left: Any, sign: str, right: Any, kind: str, mysql: bool = False) -> Any:
    """Apply an arithmetic operator; `kind` is the type of the result with its bits. Raises Rejected.

    >>> compute(0.1, "+", 0.2, "numeric64"), compute(10, "/", 4, "ratio64"), compute("2024-03-01", "-", 1, "date64")
    (0.3, 2.5, '2024-02-29')
    """
    if left is None or right is None:
        return None
    if isinstance(left, str | bytes) or isinstance(right, str | bytes):
        if mysql and not (DATE.match(str(left)) or DATE.match(str(right))):
            left, right = ((NUMBER.match(str(each)) or "0")[0] for each in (left, right))
        if not (NUMBER.fullmatch(str(left)) and NUMBER.fullmatch(str(right))):
            return _calendar(left, sign, right, mysql)
        left, right = (int(each) if str(each).strip(" -").isdecimal() else float(each) for each in (left, right))
    if sign not in ACTIONS and not right:
        if mysql:
            return None
        raise Rejected("division by zero")
    whole = isinstance(left, int) and isinstance(right, int) and kind[:-2] in ("integer", "")
    if kind.startswith("float") and sign != "div":
        return {**ACTIONS, "/": operator.truediv}.get(sign, math.fmod)(float(left), right)
    if whole and sign in ACTIONS:
        value = ACTIONS[sign](left, right)
    else:
        divide = EXACT.divide_int if sign == "div" or (whole and not mysql) else EXACT.divide
        actions = {"+": EXACT.add, "-": EXACT.subtract, "*": EXACT.multiply, "/": divide, "div": divide}
        value = actions.get(sign, EXACT.remainder)(Decimal(repr(left)), Decimal(repr(right)))
        if sign != "div" and (not whole or (mysql and sign == "/")):
            if kind.startswith("numeric") and Decimal(repr(float(value))) != value:
                raise unsimulated("a decimal with more than 15 digits")
            return float(value)
    bits = 64 if mysql else int(kind[-2:])
    if not -(1 << bits - 1) <= value < 1 << bits - 1:
        raise unsimulated("an integer above 63 bits") if mysql else Rejected(f"{TITLES[bits]} out of range")
    return int(value)


def _calendar(left: Any, sign: str, right: Any, mysql: bool) -> Any:
    if DATE.match(str(left)) and sign in ("+", "-") and not mysql:
        dates = DATE.fullmatch(left) is not None
        if DATE.match(str(right)) and sign == "-":
            return (moment(left) - moment(right)).days if dates and len(right) == 10 else elapsed(left, right)
        if isinstance(right, int) and dates:
            return days(left, sign, right)
        if isinstance(right, str) and not DATE.match(right):
            return shifted(left, sign, right)
    raise unsimulated(f"`{str(left)[:40]} {sign} {str(right)[:40]}`")


class Single:
    """The aggregate `single_`: the value of a subquery that must not have several rows."""

    def __init__(self, mysql: bool) -> None:
        self.mysql = mysql
        self.rows: list[Any] = []

    def step(self, *row: Any) -> None:
        """Take a row. Raises Rejected."""
        if self.rows and self.mysql:
            raise Rejected("Subquery returns more than 1 row", "", 1242, "21000")
        if self.rows:
            raise Rejected("more than one row returned by a subquery used as an expression")
        self.rows.append(row)

    def finalize(self) -> Any:
        """Return the value."""
        return self.rows[0][0]


class Joined(Single):
    """The aggregate `joined_`: `string_agg`, `array_agg` and `group_concat`, with DISTINCT and ORDER BY."""

    size = 0

    def step(self, *row: Any) -> None:
        """Take a row: how to join, the value, the separator and the sort keys. Raises Rejected."""
        self.size += len(str(row[1:])) // 4
        if self.size > MAX_LENGTH:
            raise unsimulated(f"a value of more than {MAX_LENGTH} bytes")
        self.rows.append(row)

    def finalize(self) -> str | None:
        """Return the joined values."""
        name, which, *orders = self.rows[0][0].split()
        keys = list(enumerate(orders, 3)) or [(1, f"0{int(self.mysql)}")] * (which == "distinct")
        for at, (down, nulls_first) in reversed(keys):
            there = [row for row in self.rows if row[at] is not None]
            there.sort(key=lambda row: self._key(row[at]), reverse=down == "1")
            nulls = [row for row in self.rows if row[at] is None]
            self.rows = nulls + there if nulls_first == "1" else there + nulls
        values = [row[1] for row in self.rows if row[1] is not None or name == "array_agg"]
        values = list(dict.fromkeys(values)) if which == "distinct" else values
        if name == "array_agg":
            return array(*values)
        return str(self.rows[0][2] or "").join(map(str, values)) if values else None

    def _key(self, value: Any) -> Any:
        return value.lower() if self.mysql and isinstance(value, str) else value


def define(engine: Engine) -> None:
    """Give an engine the functions that rewritten statements call."""
    functions: dict[str, Callable[..., Any]] = {
        "compute_": lambda left, sign, right, kind: compute(left, sign, right, kind, engine.mysql),
        "sized_": lambda value: value,
        "moment_": lambda value: None if value is None else told(moment(value)),
        "digits_": lambda value, digits: None if value is None else f"{rounded(value, digits):.{digits}f}",
        "even_": lambda value, digits=0: None if value is None else round(float(value), digits),
    }
    for name, function in functions.items():
        engine.define(name, function)
    for name, made in (("single_", Single), ("joined_", Joined)):
        engine.define(name, made)  # The connection permits only the names that were defined as functions.
        engine.link.create_aggregate(name, -1, partial(made, engine.mysql))
