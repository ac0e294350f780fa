"""Translation of MySQL's dialect to SQLite, and MySQL functions that SQLite lacks."""

from __future__ import annotations

import math
import re
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

from k8slab.programs.plugins.apps.sql.functions import COMMON, cast, matches, moment, part, shifted, told
from k8slab.programs.plugins.apps.sql.statements import masked, parts, unmasked

UNIT = r"(microsecond|second|minute|hour|day|week|month|quarter|year)"
CODES = {
    "%i": "%M", "%s": "%S", "%M": "%B", "%W": "%A", "%h": "%I", "%T": "%H:%M:%S", "%e": "%-d", "%c": "%-m", "%k": "%-H",
    "%r": "%I:%M:%S %p", "%D": "%-d", "%l": "%-I",
}  # fmt: skip
"""The `DATE_FORMAT` codes that differ in Python, with their `strftime` equivalents."""
RULES = (
    (r"@@(?:global\.|session\.|local\.)?(\w+)", r"setting('\1')"), (r"@(\w+)", r"kept_('\1')"),
    (r"\b(?:date_add|adddate)\s*\(([^,]+),\s*interval\s+(\S+)\s+" + UNIT + r"\s*\)", r"shifted(\1, '+', \2 || ' \3')"),
    (r"\b(?:date_sub|subdate)\s*\(([^,]+),\s*interval\s+(\S+)\s+" + UNIT + r"\s*\)", r"shifted(\1, '-', \2 || ' \3')"),
    (
        r"((?:\w+\s*\([^()]*\)|[\w.]+|«\d+»))\s*([-+])\s*interval\s+(\S+)\s+" + UNIT + r"\b",
        r"shifted(\1, '\2', \3 || ' \4')",
    ),
    (r"\btimestampdiff\s*\(\s*" + UNIT + r"\s*,", r"timestampdiff('\1',"),
    (r"\bextract\s*\(\s*" + UNIT + r"\s+from\s+", r"date_part('\1', "),
    (r"\binsert\s+ignore\b", "insert or ignore"), (r"\breplace\s+into\b", "insert or replace into"),
    (r"^(\s*(?:insert|replace)\b[^«]*?)\bvalue\s*\(", r"\1values ("),
    (r"\btruncate\s+(?:table\s+)?(\S+)\s*$", r"delete from \1"),
    (r"\blimit\s+(\d+)\s*,\s*(\d+)", r"limit \2 offset \1"),
    (r"(?<![\w@])(current_user|curdate|curtime|localtime|utc_timestamp)(?!\w|\s*\()", r"\1()"),
    (r"\brlike\b", "regexp"), (r"<=>", " is "), (r"\s*&&\s*", " and "), (r"\bfrom\s+dual\b", ""),
    (r"\s+for\s+update\b|\s+lock\s+in\s+share\s+mode\b", ""), (r"\bsql_calc_found_rows\b", ""),
    (r"\bcreate\s+(?:or\s+replace\s+)?(?:algorithm\s*=\s*\w+\s+)?(?:definer\s*=\s*\S+\s+)?(?:sql\s+security\s+\w+\s+)?view\b",
     "create view"), (r"\bbinary\s+(?=«)", ""),
    (r"\bdrop\s+index\s+(\S+)\s+on\s+(\S+)", r'drop index "\2.\1"'),
)  # fmt: skip


def from_mysql(text: str) -> str:
    """Translate a MySQL statement to SQLite. Its strings must already be in single quotes."""
    plain, held = masked(text)
    if re.match(r"\s*(create\s+(?:temporary\s+)?table\b(?!.*\bselect\b)|alter\s+table\b)", plain, re.I | re.DOTALL):
        return text  # the `tables` module translates column definitions
    plain = _rolled(_updating(_setting(plain)))
    for pattern, by in RULES:
        plain = re.sub(pattern, by, plain, flags=re.IGNORECASE)
    return re.sub(r'drop index "`?(\w+)`?\.`?(\w+)`?"', r'drop index "\1.\2"', unmasked(plain, held))


def _rolled(plain: str) -> str:
    """Rewrite `GROUP BY ... WITH ROLLUP` as a union of the groups and their totals.

    >>> _rolled("select g, count(*) from t group by g with rollup")
    'select g, count(*) from t group by g union all select null as g, count(*) from t'
    """
    found = re.fullmatch(
        r"\s*select\s+(.*?)\s+(from\s+.*?)\s+group\s+by\s+(.*?)\s+with\s+rollup\b(.*)", plain, re.IGNORECASE | re.DOTALL
    )
    if not found:
        return plain
    items, groups, levels = parts(found[1]), parts(found[3]), list[str]()
    for count in range(len(groups), -1, -1):
        row = [_total(item, groups[count:]) for item in items]
        by = f" group by {', '.join(groups[:count])}" if count else ""
        levels.append(f"select {', '.join(row)} {found[2]}{by}")
    whole = " union all ".join(levels)
    if len(groups) > 1:
        order = ", ".join(f"{each} is null, {each}" for each in (each.rpartition(".")[2] for each in groups))
        whole = f"select * from ({whole}) order by {order}"
    return whole + found[4]


def _total(item: str, groups: list[str]) -> str:
    """Rewrite a selected column for a rollup total, in which the grouped columns are NULL."""
    text, _, title = re.sub(r"\s+as\s+", "\0", item, flags=re.IGNORECASE).partition("\0")
    if re.search(r"\b(?:count|sum|avg|min|max|joined_)\s*\(", text, re.IGNORECASE):
        return item
    made = text
    for each in groups:
        made = re.sub(rf"(?<![\w.]){re.escape(each)}(?![\w.(])", "null", made)
    return item if made == text else f"{made} as {title or text.rpartition('.')[2]}"


def _setting(plain: str) -> str:
    """Rewrite `INSERT INTO t SET a = 1, b = 2` with a VALUES clause."""
    found = re.fullmatch(r"\s*(insert\s+into|replace\s+into)\s+(\S+)\s+set\s+(.*)", plain, re.IGNORECASE | re.DOTALL)
    if not found:
        return plain
    pairs = [each.partition("=") for each in parts(found[3])]
    names, values = (", ".join(pair[at] for pair in pairs) for at in (0, 2))
    return f"{found[1]} {found[2]} ({names}) values ({values})"


def _updating(plain: str) -> str:
    """Rewrite `ON DUPLICATE KEY UPDATE` as an upsert. `VALUES(a)` refers to the inserted value."""
    found = re.search(r"\bon\s+duplicate\s+key\s+update\b(.*)", plain, re.IGNORECASE | re.DOTALL)
    if not found:
        return plain
    changes = re.sub(r"\bvalues\s*\(\s*([\w`]+)\s*\)", r"excluded.\1", found[1], flags=re.IGNORECASE)
    head = plain[: found.start()]
    # without a WHERE, SQLite parses ON as part of a join
    test = " where true" if re.search(r"select", head, re.IGNORECASE) else ""
    return f"{head}{test} on conflict do update set {changes}"


def formatted(when: Any, form: Any) -> str | None:
    """Implement `DATE_FORMAT`.

    >>> formatted("2026-01-02 03:04:05", "%d/%m/%Y %H:%i")
    '02/01/2026 03:04'
    """
    if when is None:
        return None
    codes = re.sub(r"%\w", lambda hit: CODES.get(hit[0], hit[0]), str(form))
    return moment(when).strftime(codes)


def difference(unit: Any, earlier: Any, later: Any) -> int | None:
    """Implement `TIMESTAMPDIFF`.

    >>> difference("hour", "2026-01-01", "2026-01-02 01:30:00"), difference("month", "2026-01-31", "2026-03-01")
    (25, 1)
    """
    if earlier is None or later is None:
        return None
    first, last = moment(earlier), moment(later)
    if (name := str(unit).lower()) in ("month", "year", "quarter"):
        months = (last.year - first.year) * 12 + last.month - first.month - (last.day < first.day)
        return months // {"month": 1, "quarter": 3, "year": 12}[name]
    seconds = {"second": 1, "minute": 60, "hour": 3600, "day": 86400, "week": 604800, "microsecond": 1e-6}[name]
    return int((last - first).total_seconds() / seconds)


def _moved(start: Any, sign: str, span: Any) -> str | None:
    """Implement `DATE_ADD`. A date stays a date unless a time is added."""
    found = shifted(start, sign, span)
    return found[:10] if found and len(start) == 10 and re.search("day|week|month|year", span.lower()) else found


def _strict(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a function so that it returns NULL if any argument is NULL."""
    return lambda *values: None if None in values else function(*values)


def _field(name: str) -> Callable[[Any], Any]:
    return lambda when: part(name, when)


FUNCTIONS: dict[str, Callable[..., Any]] = {
    **COMMON, "shifted": _moved, "date_part": part, "date_format": formatted, "timestampdiff": difference,
    "concat": _strict(lambda *values: "".join(map(str, values))), "greatest": _strict(max), "least": _strict(min),
    "length": _strict(lambda text: len(text if isinstance(text, bytes) else str(text).encode())), "cast_": cast,
    "log": _strict(lambda *values: math.log(*values[::-1]) if min(values) > 0 else None),
    "instr": _strict(lambda text, word: str(text).lower().find(str(word).lower()) + 1),
    "regexp": matches(True),
    **{name: _field(name) for name in ("year", "month", "hour", "minute", "second", "quarter")},
    "dayofmonth": _field("day"), "day": _field("day"), "dayofweek": lambda when: int(part("dow", when) or 0) + 1,
    "datediff": _strict(lambda later, earlier: difference("day", str(earlier)[:10], str(later)[:10])),
    "from_unixtime": lambda seconds: told(datetime.fromtimestamp(float(seconds), UTC)), "sleep": lambda _: 0,
    "benchmark": lambda *_: 0, "field": lambda word, *words: words.index(word) + 1 if word in words else 0,
    "dayname": lambda when: formatted(when, "%W"), "monthname": lambda when: formatted(when, "%M"),
    "concat_ws": lambda mark, *values: str(mark).join(str(each) for each in values if each is not None),
    "substring_index": lambda text, mark, count: str(mark).join(
        str(text).split(str(mark))[: int(count)] if int(count) > 0 else str(text).split(str(mark))[int(count) :]
    ),
    "truncate": lambda value, digits: int(value * 10.0**digits) / 10.0**digits, "format": lambda value,
    digits: f"{value:,.{min(int(digits), 30)}f}",
}  # fmt: skip
