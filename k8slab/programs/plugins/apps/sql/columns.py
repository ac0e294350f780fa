"""Result columns: their names, types and numeric precision.

SQLite returns values without types, but PostgreSQL and MySQL print `5.00` for a price and `41.8300000000000000` for an
average.
"""

from __future__ import annotations

import re
from fractions import Fraction
from functools import reduce
from typing import Any, NamedTuple

from k8slab.programs.plugins.apps.sql.functions import neat, rounded
from k8slab.programs.plugins.apps.sql.statements import parts

_WHOLE = frozenset(
    "int integer int2 int4 int8 bigint smallint serial oid count length char_length row_number rank dense_rank strpos "
    "pg_database_size pg_total_relation_size pg_relation_size pg_table_size pg_backend_pid inet_server_port "
    "pg_wal_lsn_diff ntile octet_length tinyint mediumint bigserial signed unsigned datediff timestampdiff".split()
)
_SAME = frozenset(
    "sum max min coalesce ifnull abs lag lead first_value last_value greatest least nullif any_value".split()
)
_REAL = frozenset("float float4 float8 double real random sqrt power ln exp date_part extract".split())


class Kind(NamedTuple):
    """An SQL type: its canonical name and its scale. `ratio` is a quotient, printed with as many digits as fit."""

    name: str
    digits: int = 0
    bits: int = 64
    type: str = ""
    """The declared type name, if it differs from the canonical one."""
    labels: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """The type's name in error messages."""
        return self.type or {"ratio": "numeric", "float": "double precision", "": "unknown"}.get(self.name, self.name)


NUMBERS = ("integer", "numeric", "ratio", "float")
TIMES = ("date", "timestamp", "timestamptz")
_BITS = {"tinyint": 8, "smallint": 16, "int2": 16, "mediumint": 24, "int": 32, "integer": 32, "int4": 32, "serial": 32}


class Item(NamedTuple):
    """A column of a statement: its expression, its alias, its type, and whether it has an operator."""

    text: str
    alias: str | None
    kind: Kind = Kind("")
    operation: bool = False


def combined(one: Kind, sign: str, two: Kind, mysql: bool) -> Kind:
    """Return the type of an arithmetic operation."""
    names, digits = {one.name, two.name}, (one.digits, two.digits)
    if one.name in TIMES and two.name in TIMES:
        return Kind("integer" if names == {"date"} else "interval")
    if one.name in TIMES:
        return Kind("timestamp") if names == {"date", "interval"} else one
    if not names <= {*NUMBERS}:
        return Kind(next((name for name in ("float", "ratio") if name in names), "float" * ("numeric" in names)))
    if sign == "div" or (names == {"integer"} and not (mysql and sign == "/")):
        return Kind("integer", bits=max(one.bits, two.bits))
    if "float" in names:
        return Kind("float")
    if sign == "/" or "ratio" in names:
        return Kind("ratio", one.digits if mysql and sign == "/" else max(digits))
    return Kind("numeric", -1 if -1 in digits else sum(digits) if sign == "*" else max(digits))


def _typed(name: str, inner: str) -> Kind:
    """Return the type for a type name and the arguments in its parentheses."""
    name = name.lower()
    if name in ("numeric", "decimal"):
        digits = inner.partition(",")[2].strip()
        return Kind("numeric", int(digits)) if digits.isdecimal() else Kind("numeric", 0 if inner else -1)
    if name in _WHOLE:
        return Kind("integer", bits=_BITS.get(name, 64))
    return Kind("float" if name in _REAL else {"bool": "boolean", "datetime": "timestamp"}.get(name, name))


def called(name: str, kinds: list[Kind], digits: str = "") -> Kind:
    """Return the type of a function's result; `digits` is its second argument."""
    first = kinds[0] if kinds else Kind("")
    if name in ("coalesce", "ifnull", "greatest", "least", "if"):
        known = [each for each in kinds[name == "if" :] if each.name] or [Kind("")]
        if all(each.name in NUMBERS for each in known):
            return reduce(lambda one, two: combined(one, "+", two, False), known)
        return known[0]
    if name in ("current_date", "curdate", "date"):
        return Kind("date")
    if name == "avg":
        return Kind("float") if first.name == "float" else Kind("ratio", first.digits)
    if name == "round":
        return first if first.name == "float" else Kind("numeric", int(digits) if digits.isdecimal() else 0)
    if name in _SAME:
        return first._replace(bits=64)
    if name in ("floor", "ceil", "ceiling"):
        return first if first.name == "float" else Kind("numeric")
    if name in (
        "now",
        "current_timestamp",
        "clock_timestamp",
        "pg_postmaster_start_time",
        "date_trunc",
        "to_timestamp",
    ):
        return Kind("timestamptz")
    if name == "age":
        return Kind("interval")
    if name.startswith(("jsonb_", "to_jsonb")) and not name.endswith(("length", "pretty")):
        return Kind("jsonb")
    if name.startswith(("pg_is", "pg_reload", "pg_terminate", "pg_cancel", "bool_", "exists", "has_", "pg_promote")):
        return Kind("boolean")
    return _typed(name, "") if name in _WHOLE | _REAL else Kind("")


def of_column(declared: str) -> Kind:
    """Return the type of a table column from its declaration.

    >>> of_column("decimal(10,2)")[:2], of_column("bigint").name, of_column("enum('a','b')").labels
    (('numeric', 2), 'integer', ('a', 'b'))
    """
    found = re.match(r"(\w+)\s*(?:\((.*)\))?", declared)
    if not found or declared.endswith("]"):
        return Kind("array" if found else "")
    name = "timestamptz" if "with time" in declared else found[1].lower()
    if name == "enum":
        return Kind("enum", labels=tuple(each[1:-1].replace("''", "'") for each in parts(found[2] or "")))
    if name in ("varchar", "real"):
        return Kind("float", type=name) if name == "real" else Kind("text", type="character varying")
    return Kind("text") if "char" in name or "text" in name else _typed(name, found[2] or "")


def quotient(value: float, least: int) -> str:
    """Format a quotient as PostgreSQL does, with at least 16 significant digits, counted in groups of four.

    >>> quotient(41.83, 2), quotient(1 / 3, 0), quotient(12345.5, 0)
    ('41.8300000000000000', '0.33333333333333333333', '12345.500000000000')
    """
    exact, weight = Fraction(value).limit_denominator(10**6), 0
    whole = abs(exact)
    while whole >= 10000:
        whole, weight = whole / 10000, weight + 1
    while whole and whole < 1:
        whole, weight = whole * 10000, weight - 1
    digits = max(16 - 4 * weight, least, 0)
    scaled = round(abs(exact) * 10**digits)
    text = f"{scaled:0{digits + 1}d}"
    return f"{'-' * (exact < 0)}{text[:-digits] if digits else text}{'.' * bool(digits)}{text[len(text) - digits :]}"


def shown(value: Any, of: Kind) -> str | None:
    """Format a value as text for its type."""
    if value is None:
        return None
    if of.name == "boolean":
        return value if value in ("t", "f") else "t" if value and value != "false" else "f"
    if isinstance(value, int | float):
        if of.name == "ratio":
            return quotient(value, of.digits)
        if of.name == "numeric" and of.digits >= 0:
            return f"{rounded(value, of.digits) + 0.0:.{of.digits}f}"
        return str(int(value)) if value == int(value) and abs(value) < 1e15 else repr(value)
    text = value.decode("utf-8", "replace") if isinstance(value, bytes) else str(value)
    if of.name == "jsonb":
        return neat(text)
    return re.sub(r"(?<=\d)\+00$", "", text) if of.name == "timestamp" else text[:10] if of.name == "date" else text
