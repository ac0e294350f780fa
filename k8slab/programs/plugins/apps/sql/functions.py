"""PostgreSQL and MySQL functions that SQLite lacks, mostly for strings and timestamps.

Timestamps are strings such as `2026-01-02 03:04:05.678+00`. The time zone is always UTC.
"""

from __future__ import annotations

import hashlib
import json
import math
import re
from calendar import monthrange
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from decimal import ROUND_HALF_UP, Context, Decimal
from typing import Any

from k8slab.base.patterns import PatternError, compiled

_SPAN = re.compile(
    r"(-?\d+(?:\.\d+)?)\s*(microsecond|millisecond|second|sec|minute|min|hour|day|week|month|mon|year|s|m|h|d)s?\b",
    re.I,
)
_SECONDS = {
    "microsecond": 1e-6, "millisecond": 1e-3, "second": 1, "sec": 1, "s": 1, "minute": 60, "min": 60, "m": 60,
    "hour": 3600, "h": 3600, "day": 86400, "d": 86400, "week": 604800,
}  # fmt: skip
_FIELDS = ("year", "month", "day", "hour", "minute", "second")
_SHAPES = (
    ("YYYY", "%Y"), ("YY", "%y"), ("MM", "%m"), ("DD", "%d"), ("HH24", "%H"), ("HH12", "%I"), ("HH", "%I"),
    ("MI", "%M"), ("SS", "%S"), ("Month", "%B"), ("Mon", "%b"), ("Day", "%A"), ("Dy", "%a"), ("AM", "%p"),
)  # fmt: skip


def moment(text: Any) -> datetime:
    """Parse a timestamp. Raises ValueError.

    >>> moment("2026-01-02 03:04:05+00").isoformat()
    '2026-01-02T03:04:05+00:00'
    """
    found = datetime.fromisoformat(str(text).strip().removesuffix(" UTC"))
    return found.astimezone(UTC) if found.tzinfo else found.replace(tzinfo=UTC)


def rounded(value: Any, digits: Any = 0) -> Any:
    """Round a decimal, with halves away from zero.

    >>> rounded(2.675, 2), rounded(-2.5), rounded(1250, -2)
    (2.68, -3.0, 1300)
    """
    if value is None or (isinstance(value, int) and digits >= 0):
        return value
    exact = Decimal(f"{float(value):.15g}").quantize(Decimal(1).scaleb(-int(digits)), ROUND_HALF_UP, Context(prec=400))
    return int(exact) if isinstance(value, int) else float(exact)


def told(when: datetime, like: str = "") -> str:
    """Format a timestamp, with a time zone suffix if `like` has one."""
    text = when.strftime("%Y-%m-%d %H:%M:%S")
    if when.microsecond:
        text += f".{when.microsecond:06d}".rstrip("0")
    return text + ("+00" if like.endswith("+00") else "")


def shifted(start: Any, sign: str, span: Any) -> str | None:
    """Return a timestamp plus or minus an interval.

    >>> shifted("2026-01-31 00:00:00+00", "+", "1 month 2 hours"), shifted("2026-01-02", "-", "1 day")
    ('2026-02-28 02:00:00+00', '2026-01-01 00:00:00')
    """
    if start is None or span is None:
        return None
    when, turn = moment(start), -1 if sign == "-" else 1
    months, whole, seconds = interval(span)
    year, month = divmod(when.year * 12 + when.month - 1 + turn * months, 12)
    when = when.replace(year=year, month=month + 1, day=min(when.day, monthrange(year, month + 1)[1]))
    return told(when + turn * timedelta(days=whole, seconds=seconds), str(start))


def interval(span: Any) -> tuple[int, int, float]:
    """Return the months, days and seconds of an interval. Raises ValueError for unsupported formats."""
    text, amounts = str(span).lower(), dict.fromkeys(("year", "month", "mon", "week", "day", "d"), 0)
    clock = re.search(r"(-?)(\d+):(\d\d)(?::([\d.]+))?|^[\d.]+$|$", text)
    assert clock is not None
    seconds = int(clock[2]) * 3600 + int(clock[3]) * 60 + float(clock[4] or 0) if clock[2] else float(clock[0] or 0)
    seconds *= -1 if clock[1] else 1
    if _SPAN.sub("", text.replace(clock[0], "")).strip():
        raise ValueError(span)
    for amount, unit in _SPAN.findall(text):
        if unit in amounts:
            amounts[unit] += int(amount)
        else:
            seconds += float(amount) * _SECONDS[unit]
    years, months, mons, weeks, *whole = amounts.values()
    return years * 12 + months + mons, weeks * 7 + sum(whole), seconds


def age(later: Any, earlier: Any) -> str | None:
    """Implement `age`: the difference of each field, borrowing days from the earlier month."""
    if later is None or earlier is None:
        return None
    (first, last), sign = sorted((moment(later), moment(earlier))), -1 if moment(later) < moment(earlier) else 1
    rest = (last.replace(2000, 1) - first.replace(2000, 1)).total_seconds()
    months = (last.year - first.year) * 12 + last.month - first.month - (rest < 0)
    whole, seconds = divmod(rest + (rest < 0) * monthrange(first.year, first.month)[1] * 86400, 86400)
    return str(cast(f"{sign * months} mon {sign * int(whole)} day {sign * seconds:f} sec", "interval"))


def elapsed(later: Any, earlier: Any) -> str | None:
    """Return the difference of two timestamps as a PostgreSQL interval.

    >>> elapsed("2026-01-03 01:02:03.5", "2026-01-01 00:00:00"), elapsed("2026-01-01", "2026-01-01 00:00:05")
    ('2 days 01:02:03.5', '-00:00:05')
    """
    if later is None or earlier is None:
        return None
    return spanned((moment(later) - moment(earlier)).total_seconds())


def spanned(seconds: float) -> str:
    """Format seconds as a PostgreSQL interval."""
    micros = round(abs(seconds) * 1_000_000)
    days, rest = divmod(micros, 86_400_000_000)
    clock = f"{rest // 3_600_000_000:02d}:{rest // 60_000_000 % 60:02d}:{rest // 1_000_000 % 60:02d}"
    clock += f".{rest % 1_000_000:06d}".rstrip("0") if rest % 1_000_000 else ""
    sign = "-" if seconds < 0 else ""
    day = f"{sign}{days} day{'' if days == 1 else 's'}" if days else ""
    return " ".join(filter(None, (day, sign + clock if rest or not days else "")))


def truncated(field: Any, when: Any) -> str | None:
    """Implement `date_trunc`.

    >>> truncated("hour", "2026-01-02 03:04:05+00")
    '2026-01-02 03:00:00+00'
    """
    if when is None:
        return None
    full, name = moment(when), str(field).lower()
    if name == "week":
        full, name = full - timedelta(days=full.weekday()), "day"
    kept = _FIELDS.index(name) + 1
    values = [getattr(full, each) for each in _FIELDS[:kept]] + [1, 1, 1, 0, 0, 0][kept:]
    year, month, day, hour, minute, second = values
    return told(datetime(year, month, day, hour, minute, second, tzinfo=UTC), str(when))


def part(field: Any, when: Any) -> float | int | None:
    """Implement `extract` and `date_part`, for a timestamp or an interval such as `1 day 02:00:00`.

    >>> part("epoch", "1970-01-02 00:00:00"), part("dow", "2026-01-04"), part("epoch", "1 day 00:00:02")
    (86400.0, 0, 86402.0)
    """
    if when is None:
        return None
    name = str(field).lower().rstrip("s")
    if not re.match(r"\d{4}-\d\d-\d\d", str(when)):
        months, whole, seconds = interval(when)
        epoch = (months // 12 * 365.25 + months % 12 * 30 + whole) * 86400 + seconds
        clock = {"hour": seconds // 3600, "minute": seconds // 60 % 60, "second": seconds % 60} if seconds >= 0 else {}
        return {"epoch": epoch, "day": whole, **clock}[name]
    full = moment(when)
    others: dict[str, Callable[[], float | int]] = {
        "epoch": full.timestamp, "dow": lambda: (full.weekday() + 1) % 7, "isodow": full.isoweekday,
        "doy": lambda: full.timetuple().tm_yday, "week": lambda: full.isocalendar()[1],
        "quarter": lambda: (full.month + 2) // 3, "second": lambda: full.second + full.microsecond / 1e6,
    }  # fmt: skip
    plain = {each: int(getattr(full, each)) for each in (*_FIELDS, "microsecond")}
    return others[name]() if name in others else plain[name]


def shaped(value: Any, form: Any) -> str | None:
    """Implement `to_char` for a timestamp.

    >>> shaped("2026-01-02 03:04:05", "YYYY-MM-DD HH24:MI")
    '2026-01-02 03:04'
    """
    if value is None:
        return None
    when, codes = moment(value), {**{mark.lower(): code for mark, code in _SHAPES if mark.isupper()}, **dict(_SHAPES)}

    def shape(hit: re.Match[str]) -> str:
        return when.strftime(codes[hit[2]]).ljust(9 * (hit[2] in ("Month", "Day"))) if hit[2] else hit[1]

    marks = "|".join(sorted(codes, key=len, reverse=True))
    return re.sub(rf'"([^"]*)"|({marks}|[A-SU-Za-z])', shape, str(form))  # An unknown letter raises KeyError.


def cast(value: Any, kind: Any) -> Any:
    """Implement the cast `value::kind`. Raises ValueError.

    >>> cast("7", "integer"), cast(2.5, "text"), cast("2026-01-02 03:04:05", "date"), cast("yes", "boolean")
    (7, '2.5', '2026-01-02', 1)
    """
    name = str(kind).lower()
    if value is None:
        return None
    if re.match(r"(big|small)?int(?!erval)|serial|signed", name):
        return int(rounded(value) if isinstance(value, float) else value)
    if re.match(r"numeric|decimal|float|double|real", name):
        digits = re.search(r"\(\s*\d+\s*,?\s*(\d*)", name)
        return rounded(float(value), int(digits[1] or 0)) if digits else float(value)
    if name.startswith("bool"):
        return int(str(value).lower() in ("t", "true", "1", "yes", "on", "y"))
    if name == "date":
        return told(moment(value))[:10]
    if name.startswith(("timestamp", "datetime")):
        return told(moment(value), "+00" if "tz" in name or "with time" in name else "")
    if name.startswith("interval"):
        months, whole, seconds = interval(value)
        counts = zip((int(months / 12), months - int(months / 12) * 12, whole), ("year", "mon", "day"), strict=True)
        words = [f"{count} {unit}{'s' * (count != 1)}" for count, unit in counts if count]
        clock = f"{'-' * (seconds < 0)}{int(abs(seconds) // 3600):02d}{spanned(abs(seconds) % 3600)[2:]}"
        return " ".join(words + [clock] * (bool(seconds) or not words))
    if name == "time":
        return told(moment(value if "-" in str(value) else f"2000-01-01 {value}"))[11:]
    if name.startswith("unsigned") and int(value) >= 0:
        return int(value)
    if name.startswith(("money", "unsigned", "bit")):
        raise ValueError(name)
    size = re.search(r"char.*\((\d+)\)", name)
    return str(value)[: int(size[1]) if size else None]


def neat(text: str) -> str:
    """Normalize JSON as `jsonb` does: shorter keys first, without duplicates.

    >>> neat('{"bb":1,"a":[1,2]}')
    '{"a": [1, 2], "bb": 1}'
    """
    try:
        return json.dumps(_sorted(json.loads(text)), ensure_ascii=False)
    except ValueError:
        return text


def _steps(path: str) -> list[str]:
    return [each.strip().strip('"') for each in path.strip("{}").split(",") if each.strip()]


def found_at(text: Any, path: str) -> Any:
    """Return the JSON value at a path, for `data #>> '{a,b}'`.

    >>> found_at('{"a": {"b": [1, 2]}}', "{a,b,1}"), found_at('{"a": 1}', "{b}")
    ('2', None)
    """
    value = json.loads(text) if text is not None else None
    for step in _steps(path):
        if isinstance(value, list) and re.fullmatch(r"-?\d+", step) and int(step) < len(value):
            value = value[int(step)]
        elif isinstance(value, dict) and step in value:
            value = value[step]
        else:
            return None
    return value if isinstance(value, str) or value is None else json.dumps(value)


def replaced_at(text: Any, path: str, new: str, *_: Any) -> str | None:
    """Implement `jsonb_set(data, '{a,b}', '1')`.

    >>> replaced_at('{"a": {"b": 1}}', "{a,b}", '"x"')
    '{"a": {"b": "x"}}'
    """
    if text is None:
        return None
    whole = value = json.loads(text)
    *steps, last = _steps(path)
    for step in steps:
        value = value[int(step)] if isinstance(value, list) else value.setdefault(step, {})
    value[int(last) if isinstance(value, list) else last] = json.loads(new)
    return neat(json.dumps(whole, ensure_ascii=False))


def merged(one: Any, two: str) -> Any:
    """Merge two JSON values, for `data || '{"a": 1}'`."""
    if one is None:
        return None
    first, second = json.loads(one), json.loads(two)
    if isinstance(first, dict) and isinstance(second, dict):
        return neat(json.dumps({**first, **second}, ensure_ascii=False))
    lists = [each if isinstance(each, list) else [each] for each in (first, second)]
    return json.dumps(lists[0] + lists[1])


def days(value: Any, sign: str, count: Any) -> str | None:
    """Return a date plus or minus a number of days.

    >>> days("2024-01-31", "+", 1)
    '2024-02-01'
    """
    return None if value is None or count is None else str(shifted(value, sign, f"{count} days"))[:10]


def _sorted(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _sorted(value[key]) for key in sorted(value, key=lambda key: (len(key.encode()), key))}
    return [_sorted(each) for each in value] if isinstance(value, list) else value


def like(pattern: Any, text: Any) -> int | None:
    """Implement `ILIKE`."""
    if pattern is None or text is None:
        return None
    signs = {"%": ".*", "_": "."}
    rule = re.sub(r"(?s)\\?(.)", lambda hit: signs.get(hit[0]) or re.escape(hit[1]), str(pattern))
    return int(compiled(f"(?s)^{rule}$", True).search(str(text)) is not None)  # RE2 does not backtrack.


def matches(ignore_case: bool) -> Callable[[Any, Any], int | None]:
    """Return the function for the regular expression operator `~`, or `~*` with `ignore_case`."""

    def found(pattern: Any, text: Any) -> int | None:
        if pattern is None or text is None:
            return None
        try:
            return int(compiled(str(pattern), ignore_case).search(str(text)) is not None)
        except PatternError as error:
            raise ValueError(str(error)) from None

    return found


def replaced(text: Any, pattern: Any, by: Any, flags: Any = "") -> str | None:
    """Implement `regexp_replace`."""
    if text is None:
        return None
    _bounded((len(str(text)) + 1) * len(str(by)) // 64)
    return str(compiled(str(pattern), "i" in str(flags)).sub(str(by), str(text), 0 if "g" in str(flags) else 1))


def piece(text: Any, mark: Any, number: Any) -> str:
    """Implement `split_part`."""
    found = str(text).split(str(mark))
    at = int(number) - (int(number) > 0)
    return found[at] if -len(found) <= at < len(found) else ""


def array(*values: Any) -> str:
    """Format `ARRAY[...]` as text.

    >>> array("a", "b c", None)
    '{a,"b c",NULL}'
    """
    shown = ("NULL" if each is None else str(each) for each in values)
    return "{" + ",".join(f'"{each}"' if re.search(r"[\s,{}\"]", each) or not each else each for each in shown) + "}"


def elements(text: str) -> list[str]:
    """Parse an array literal into its elements."""
    return [each.strip('"') for each in re.findall(r'"[^"]*"|[^,{}]+', text)]


def listed(text: Any) -> str:
    """Convert an array to JSON, with its integers as numbers.

    >>> listed("{1,b,007}")
    '[1, "b", "007"]'
    """
    found = elements(str(text)) if text is not None else []
    return json.dumps([int(each) if re.fullmatch(r"-?(0|[1-9]\d{0,14})", each) else each for each in found])


def holds(whole: Any, part_: Any) -> int | None:
    """Implement the JSON operator `@>`: return whether the first value contains the second.

    >>> holds('{"a": 1, "b": [1, 2]}', '{"b": [2]}'), holds('{"a": 1}', '{"a": 2}')
    (1, 0)
    """
    return None if whole is None or part_ is None else int(_within(json.loads(whole), json.loads(part_)))


def _within(whole: Any, part_: Any) -> bool:
    if isinstance(whole, dict) and isinstance(part_, dict):
        return all(key in whole and _within(whole[key], value) for key, value in part_.items())
    if isinstance(whole, list):
        wanted = part_ if isinstance(part_, list) else [part_]
        return all(any(_within(each, value) for each in whole) for value in wanted)
    return bool(whole == part_)


def typed(value: Any) -> str:
    """Implement `pg_typeof`."""
    return {int: "integer", float: "numeric", str: "text"}.get(type(value), "unknown")


def hashed(name: str) -> Callable[..., str | None]:
    """Return an SQL function that computes a hexadecimal digest with this algorithm."""
    return lambda text, *_: None if text is None else hashlib.new(name, str(text).encode()).hexdigest()


def digest(text: Any, length: Any = 256) -> str | None:
    """Implement `SHA2(text, length)`."""
    return hashed(f"sha{int(length) or 256}")(text)


def _text(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a string function so that it returns NULL for a NULL first argument."""
    return lambda *values: None if values and values[0] is None else function(*values)


def _bounded(size: int) -> int:
    """Return a length if it is within the limit.

    Raises OverflowError, which SQLite reports as a string that is too big.
    """
    if size > 1 << 20:
        raise OverflowError
    return size


def _filled(text: str, width: int, fill: str) -> str:
    """Return the padding that brings a string to a width."""
    return (fill * (_bounded(width) // max(len(fill), 1) + 1))[: max(width - len(text), 0)]


COMMON: dict[str, Callable[..., Any]] = {
    "char_length": _text(lambda text: len(str(text))), "character_length": _text(lambda text: len(str(text))),
    "left": _text(lambda text, count: str(text)[: int(count)]),
    "right": _text(lambda text, count: str(text)[-int(count) :] if count else ""),
    "repeat": _text(lambda text, count: str(text) * (_bounded(len(str(text)) * int(count)) and int(count))),
    "round": rounded, "upper_": _text(lambda text: str(text).upper()), "lower_": _text(lambda text: str(text).lower()),
    "reverse": _text(lambda text: str(text)[::-1]), "sha1": hashed("sha1"), "sha2": digest,
    "lpad": _text(lambda text, width, fill=" ": _filled(str(text), int(width), str(fill)) + str(text)[: int(width)]),
    "rpad": _text(lambda text, width, fill=" ": str(text)[: int(width)] + _filled(str(text), int(width), str(fill))),
    "greatest": lambda *values: max((each for each in values if each is not None), default=None),
    "least": lambda *values: min((each for each in values if each is not None), default=None),
}  # fmt: skip
"""Functions that both databases have."""
POSTGRES: dict[str, Callable[..., Any]] = {
    **COMMON,
    "days_": days, "path_": found_at, "jsonb_set": replaced_at, "merged_": merged,
    "jsonb_pretty": lambda text: json.dumps(json.loads(text), indent=4, ensure_ascii=False),
    "shifted": shifted, "elapsed": elapsed, "date_part": part, "date_trunc": truncated, "to_char": shaped,
    "cast_": cast,
    "sqrt": _text(lambda value: math.sqrt(float(value))), "ln": _text(lambda value: math.log(float(value))),
    "age": age, "regexp_replace": replaced, "split_part": _text(piece), "match": like, "regexp": matches(False),
    "glob": matches(True),
    "initcap": _text(lambda text: re.sub(r"[^\W_]+", lambda hit: hit[0].capitalize(), str(text))),
    "strpos": _text(lambda text, word: str(text).find(str(word)) + 1),
    "btrim": _text(lambda text, signs=" ": str(text).strip(signs)),
    "to_timestamp": lambda seconds: told(datetime.fromtimestamp(float(seconds), UTC), "+00"),
    "concat_ws": lambda mark, *values: str(mark).join(str(each) for each in values if each is not None),
    "encode": _text(lambda text, form: {"hex": str(text).encode().hex()}[form]), "crypt": hashed("md5"),
    "gen_salt": lambda *_: "$2a$06$",
    "array_": array, "listed_": listed,
    "has_": lambda text, value: None if text is None else int(str(value) in elements(str(text))),
    "string_to_array": _text(lambda text, mark: array(*str(text).split(str(mark)))),
    "array_to_string": lambda text, mark, *null: (
        None if text is None else str(mark).join(
            str(null[0]) if each == "NULL" else each for each in elements(str(text)) if null or each != "NULL"
        )
    ),
    "array_length": _text(lambda text, _: len(elements(str(text))) or None),
    "cardinality": _text(lambda text: len(elements(str(text)))),
    "holds_": holds, "pg_typeof": typed, "to_json": json.dumps, "to_jsonb": json.dumps,
}  # fmt: skip
