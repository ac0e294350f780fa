"""jq builtins that are plain functions of values, and the `@` formats."""

from __future__ import annotations

import base64
import binascii
import html
import json
import math
from collections.abc import Callable, Iterator
from itertools import groupby, product, zip_longest
from typing import Any
from urllib.parse import quote

from k8slab.programs.plugins.commands.unix.jq import dates, regex
from k8slab.programs.plugins.commands.unix.jq.operators import item
from k8slab.programs.plugins.commands.unix.jq.paths import changed, picked, removed, streamed, unstreamed
from k8slab.programs.plugins.commands.unix.jq.values import MAX_PIECES, JqFault, finite, kind, named, order, written


def text(value: Any) -> str:
    """Convert a value to a string (`tostring`)."""
    return value if isinstance(value, str) else written(value)


def items(value: Any) -> list[Any]:
    """Return the elements that `.[]` iterates over."""
    if isinstance(value, dict):
        return list(value.values())
    if not isinstance(value, list):
        raise JqFault(f"Cannot iterate over {named(value) if value is not None else 'null (null)'}")
    return value


def _length(value: Any) -> Any:
    if isinstance(value, bool):
        raise JqFault(f"{named(value)} has no length")
    return 0 if value is None else len(value) if isinstance(value, str | list | dict) else abs(value)


def _keys(value: Any) -> list[Any]:
    if not isinstance(value, dict | list):
        raise JqFault(f"{named(value)} has no keys")
    return sorted(value) if isinstance(value, dict) else list(range(len(value)))


def _has(value: Any, key: Any) -> bool:
    if isinstance(value, dict) and isinstance(key, str):
        return key in value
    if isinstance(value, list) and kind(key) == "number":
        return 0 <= key < len(value)
    raise JqFault(f"Cannot check whether {kind(value)} has a {kind(key)} key")


def _contains(value: Any, part: Any) -> bool:
    if isinstance(value, dict) and isinstance(part, dict):
        return all(key in value and _contains(value[key], each) for key, each in part.items())
    if isinstance(value, list) and isinstance(part, list):
        return all(any(kind(v) == kind(each) and _contains(v, each) for v in value) for each in part)
    if isinstance(value, str) and isinstance(part, str):
        return part in value
    if kind(value) == kind(part):
        return order(value) == order(part)
    raise JqFault(f"{named(value)} and {named(part)} cannot have their containment checked")


def add(left: Any, right: Any) -> Any:
    """Evaluate jq's `+` operator."""
    if left is None or right is None:
        return right if left is None else left
    if kind(left) != kind(right) or isinstance(left, bool):
        raise JqFault(f"{named(left)} and {named(right)} cannot be added")
    if isinstance(left, dict):
        return {**left, **right}
    return left + right if isinstance(left, str | list) else finite(left + right)


def _add(value: Any) -> Any:
    parts = items(value)
    if parts and all(isinstance(part, str) for part in parts):
        return "".join(parts)
    if parts and all(isinstance(part, list) for part in parts):
        return [each for part in parts for each in part]
    total = None
    for part in parts:
        total = add(total, part)
    return total


def _join(value: Any, separator: Any) -> str:
    parts = items(value)
    for part in parts:
        if isinstance(part, dict | list):
            raise JqFault(f"{named(separator)} and {named(part)} cannot be added")
    return str(separator).join("" if part is None else text(part) for part in parts)


def _split(value: Any, separator: Any) -> list[str]:
    if not isinstance(value, str) or not isinstance(separator, str):
        raise JqFault("split input and separator must be strings")
    return value.split(separator) if separator and value else list(value)


def _number(value: Any) -> Any:
    if kind(value) == "number":
        return value
    if not isinstance(value, str):
        raise JqFault(f"{named(value)} cannot be parsed as a number")
    try:
        return finite(float(value.replace("_", "?")))
    except ValueError:
        raise JqFault(
            f"Invalid numeric literal at EOF at line 1, column {len(value)} (while parsing '{value}')"
        ) from None


def _entries(value: Any) -> list[Any]:
    return [{"key": key, "value": value[key]} for key in (value if isinstance(value, dict) else _keys(value))]


def _from_entries(value: Any) -> dict[str, Any]:
    found = {}
    for each in items(value):
        key = next(
            (each[name] for name in ("key", "k", "name", "Name", "Key", "K") if each.get(name) is not None), None
        )
        found["null" if key is None else text(key)] = each.get("value", each.get("v", each.get("Value")))
    return found


def _array(value: Any, what: str) -> list[Any]:
    if not isinstance(value, list):
        raise JqFault(f"{named(value)} cannot be {what}, as it is not an array")
    return value


def _grouped(value: Any, keys: Any) -> list[list[Any]]:
    pairs = sorted(zip(map(order, keys), _array(value, "grouped"), strict=True), key=lambda pair: pair[0])
    return [[each for _, each in group] for _, group in groupby(pairs, key=lambda pair: pair[0])]


def _sorted(value: Any, keys: Any) -> list[Any]:
    return [each for group in _grouped(_array(value, "sorted"), keys) for each in group]


def places(value: Any, part: Any) -> list[int] | None:
    """Return the positions at which a part occurs in a value (`indices`)."""
    if value is None:
        return None
    if isinstance(value, str) and isinstance(part, str):
        return [at for at in range(len(value)) if part and value.startswith(part, at)]
    if isinstance(part, list):
        return list(item(value, part))
    return [at for at, each in enumerate(items(value)) if order(each) == order(part)]


def _flat(value: Any, depth: int) -> list[Any]:
    found: list[Any] = []
    for part in items(value):
        found.extend(_flat(part, depth - 1) if isinstance(part, list) and depth else [part])
    return found


def _transposed(value: list[list[Any]]) -> list[list[Any]]:
    return [list(each) for each in zip_longest(*value)]


def _product(value: Any) -> Iterator[tuple[Any, ...]]:
    parts = [items(each) for each in items(value)]
    if math.prod(map(len, parts)) > MAX_PIECES:
        raise JqFault("the combinations exceed the lab's memory limit for jq")
    return product(*parts)


def _string(change: Callable[[str], Any], needs: str) -> Callable[[Any], Any]:
    def changed(value: Any) -> Any:
        if not isinstance(value, str):
            raise JqFault(needs.format(named(value)))
        return change(value)

    return changed


def _ends(value: Any, part: Any, name: str) -> bool:
    if not isinstance(value, str) or not isinstance(part, str):
        raise JqFault(f"{name}() requires string inputs")
    return value.startswith(part) if name == "startswith" else value.endswith(part)


def _from_json(value: str) -> Any:
    try:
        return json.loads(value)
    except ValueError:
        raise JqFault(
            f"Invalid numeric literal at EOF at line 1, column {len(value)} (while parsing '{value}')"
        ) from None


def _failed(value: Any) -> Any:
    raise JqFault(value if isinstance(value, str) else f"(not a string): {written(value)}", value)


def _numeric(change: Callable[[float], float]) -> Callable[[Any], Any]:
    def changed(value: Any) -> Any:
        if kind(value) != "number":
            raise JqFault(f"{named(value)} number required")
        try:
            return finite(change(value))
        except ValueError:  # the logarithm or root of a negative number
            return None

    return changed


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "length/0": _length, "keys/0": _keys, "has/1": _has, "contains/1": _contains, "add/0": _add, "join/1": _join,
    "keys_unsorted/0": lambda value: list(value) if isinstance(value, dict) else _keys(value),
    "index/1": lambda value, part: (places(value, part) or [None])[0],
    "rindex/1": lambda value, part: (places(value, part) or [None])[-1], "indices/1": places, "_pick/1": picked,
    "setpath/2": lambda value, path, new: changed(value, tuple(path), lambda _: new),
    "delpaths/1": lambda value, paths: removed(value, [tuple(path) for path in paths]),
    "inside/1": lambda value, whole: _contains(whole, value), "in/1": lambda value, whole: _has(whole, value),
    "split/1": _split, "split/2": regex.split, "tostring/0": text, "tonumber/0": _number, "type/0": kind,
    "test/1": regex.tested, "test/2": regex.tested, "_match/1": regex.matches, "_match/2": regex.matches,
    "_scan/1": regex.scanned, "_scan/2": regex.scanned, "_captured/0": regex.captured,
    "to_entries/0": _entries, "from_entries/0": _from_entries, "not/0": lambda value: value is None or value is False,
    "any/0": lambda value: any(each is not None and each is not False for each in items(value)),
    "all/0": lambda value: all(each is not None and each is not False for each in items(value)),
    "sort/0": lambda value: sorted(_array(value, "sorted"), key=order), "_sort_by/1": _sorted,
    "_group_by/1": _grouped, "_unique_by/1": lambda value, keys: [group[0] for group in _grouped(value, keys)],
    "unique/0": lambda value: [group[0] for group in _grouped(value, value)],
    "min/0": lambda value: min(value, key=order, default=None),
    "max/0": lambda value: max(reversed(value), key=order, default=None),
    "_min_by/1": lambda value, keys: (_sorted(value, keys) or [None])[0],
    "_max_by/1": lambda value, keys: (_sorted(value, keys) or [None])[-1],
    "reverse/0": lambda value: list(reversed(value or [])),
    "flatten/0": lambda value: _flat(value, -1), "flatten/1": _flat,
    "_one_of/1": lambda value, kinds: kind(value) in kinds,
    "_among/1": lambda value, others: any(order(each) == order(value) for each in others),
    "_indexed/1": lambda value, keys: dict(zip(map(text, keys), items(value), strict=True)),
    "transpose/0": _transposed, "_combined/0": lambda value: [list(each) for each in _product(value)],
    "_repeated/1": lambda value, count: [value] * int(count),
    "_streamed/0": lambda value: streamed(value, ()), "_unstreamed/0": unstreamed,
    "startswith/1": lambda value, part: _ends(value, part, "startswith"),
    "endswith/1": lambda value, part: _ends(value, part, "endswith"),
    "ltrimstr/1": lambda value, part: value.removeprefix(part) if kind(value) == kind(part) == "string" else value,
    "rtrimstr/1": lambda value, part: value.removesuffix(part) if kind(value) == kind(part) == "string" else value,
    "ascii_downcase/0": _string(str.lower, "ascii_downcase input must be a string"),
    "ascii_upcase/0": _string(str.upper, "ascii_upcase input must be a string"),
    "tojson/0": written, "fromjson/0": _string(_from_json, "{} cannot be parsed as JSON"),
    "ascii/0": chr, "explode/0": _string(lambda value: [ord(each) for each in value], "{} cannot be exploded"),
    "implode/0": lambda value: "".join(map(chr, value)), "utf8bytelength/0": lambda value: len(value.encode()),
    "trim/0": _string(str.strip, "trim input must be a string"),
    "ltrim/0": _string(str.lstrip, "trim input must be a string"),
    "rtrim/0": _string(str.rstrip, "trim input must be a string"),
    "toarray/0": lambda value: value if isinstance(value, list) else [value],
    "floor/0": _numeric(math.floor), "ceil/0": _numeric(math.ceil),
    "round/0": _numeric(lambda value: math.floor(value + 0.5)), "sqrt/0": _numeric(math.sqrt),
    "fabs/0": _numeric(abs), "abs/0": _numeric(abs), "log/0": _numeric(math.log), "log2/0": _numeric(math.log2),
    "log10/0": _numeric(math.log10), "exp/0": _numeric(math.exp), "exp2/0": _numeric(lambda value: 2.0**value),
    "exp10/0": _numeric(lambda value: 10.0**value), "trunc/0": _numeric(math.trunc),
    "pow/2": lambda _, base, exponent: finite(float(base) ** exponent),
    "infinite/0": lambda _: finite(math.inf), "nan/0": lambda _: None,
    "isinfinite/0": lambda value: abs(value) >= 1.7976931348623157e308, "isnan/0": lambda value: value is None,
    "isnormal/0": lambda value: value != 0,
    "fromdate/0": lambda value: dates.seconds(dates.parsed(value)),
    "fromdateiso8601/0": lambda value: dates.seconds(dates.parsed(value)),
    "todate/0": dates.written, "todateiso8601/0": dates.written, "mktime/0": dates.seconds,
    "gmtime/0": dates.broken_down, "localtime/0": dates.broken_down, "strptime/1": dates.parsed,
    "strftime/1": dates.written, "strflocaltime/1": dates.written, "date/0": dates.written,
    "dateadd/2": lambda value, _, more: value + more, "datesub/2": lambda value, _, less: value - less,
    "error/0": _failed, "error/1": lambda _, said: _failed(said),
}  # fmt: skip
"""The builtins, keyed by `name/arity`. Each takes the input as its first argument."""


def _row(value: Any, form: str, separator: str, quoted: Callable[[str], str]) -> str:
    if not isinstance(value, list):
        raise JqFault(f"{named(value)} cannot be {form}-formatted, only an array can be")
    for each in value:
        if isinstance(each, dict | list):
            raise JqFault(f"{named(each)} is not valid in a csv row")
    return separator.join("" if v is None else quoted(v) if isinstance(v, str) else written(v) for v in value)


def _tabbed(value: str) -> str:
    return value.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r")


def _decoded(value: Any) -> str:
    given = text(value).rstrip("=")
    if len(given) % 4 == 1:
        raise JqFault(f"{named(value)} trailing base64 byte found")
    try:
        return base64.b64decode(given + "=" * (-len(given) % 4), validate=True).decode("utf-8", "replace")
    except (binascii.Error, ValueError):
        raise JqFault(f"{named(value)} is not valid base64 data") from None


FORMATS: dict[str, Callable[[Any], str]] = {
    "text": text,
    "json": written,
    "csv": lambda value: _row(value, "csv", ",", lambda each: '"' + each.replace('"', '""') + '"'),
    "tsv": lambda value: _row(value, "tsv", "\t", _tabbed),
    "base64": lambda value: base64.b64encode(text(value).encode("utf-8", "surrogateescape")).decode(),
    "base64d": _decoded,
    "base32": lambda value: base64.b32encode(text(value).encode("utf-8", "surrogateescape")).decode(),
    "base32d": lambda value: base64.b32decode(text(value)).decode("utf-8", "replace"),
    "uri": lambda value: quote(text(value), safe="-_.~"),
    "html": lambda value: html.escape(text(value)).replace("&#x27;", "&#39;"),
    "sh": lambda value: " ".join(
        "'" + each.replace("'", "'\\''") + "'" if isinstance(each, str) else written(each)
        for each in (value if isinstance(value, list) else [value])
    ),
}
"""The formats, keyed by the name after `@`."""
