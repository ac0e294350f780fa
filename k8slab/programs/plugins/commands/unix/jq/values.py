"""JSON values in jq: sort order, type names and formatting."""

from __future__ import annotations

import json
from decimal import Decimal
from itertools import islice
from typing import Any

_KINDS: dict[type, str] = {list: "array", dict: "object"}
_LARGEST = 1.7976931348623157e308
MAX_PIECES = 5_000_000
"""The maximum number of brackets, keys and values that are printed or compared."""


class JqFault(Exception):
    """A runtime error in a jq program.

    Attributes:
        value: the value that `catch` receives.
    """

    def __init__(self, said: str, value: Any = None) -> None:
        super().__init__(said)
        self.value = said if value is None else value


def true(value: Any) -> bool:
    """Return whether a value is true in jq. Everything except null and false is true."""
    return value is not None and value is not False


def kind(value: Any) -> str:
    """Return the name of a value's type."""
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "boolean"
    return "string" if isinstance(value, str) else _KINDS.get(type(value), "number")


def named(value: Any) -> str:
    """Format a value for an error message, such as `string ("web")`. Long values are truncated."""
    text = written(_beginning(value, 14))
    return f"{kind(value)} ({text if len(text) < 15 else text[:11] + '...'})"


def _beginning(value: Any, room: int) -> Any:
    """Return a part of a value whose text begins with the same `room` characters as the text of the whole."""
    if isinstance(value, list):
        return [_beginning(each, room - 1 - 2 * at) for at, each in enumerate(value[: max(room, 0)])]
    if isinstance(value, dict):
        items = islice(value.items(), max(room, 0))
        return {key: _beginning(each, room - 4 - 5 * at) for at, (key, each) in enumerate(items)}
    return value[: max(room, 0)] if isinstance(value, str) else value


def order(value: Any, room: list[int] | None = None) -> Any:
    """Return a value's sort key. The order is null, false, true, numbers, strings, arrays, objects.

    `room` is the number of values that may still be visited. Raises JqFault if it is exceeded.
    """
    if value is None or isinstance(value, bool):
        return (0 if value is None else 1 + value,)
    if not isinstance(value, list | dict):
        return (4 if isinstance(value, str) else 3, value)
    room = room or [MAX_PIECES]
    room[0] -= len(value) + 1
    if room[0] <= 0:
        raise JqFault("this is more to compare than the lab's memory limit for jq allows")
    if isinstance(value, list):
        return (5, [order(each, room) for each in value])
    return (6, sorted(value), [order(value[key], room) for key in sorted(value)])


def finite(value: float) -> int | float | None:
    """Normalize a number: whole numbers become ints, infinities the largest float, and NaN null."""
    if value != value:
        return None
    value = max(-_LARGEST, min(_LARGEST, value))
    return int(value) if abs(value) < 1 << 53 and value == int(value) else float(value)


def number(value: float) -> str:
    """Format a number with as few digits as possible."""
    sign, digits, exponent = Decimal(repr(float(value))).normalize().as_tuple()
    point = len(digits) + int(exponent)
    text = "".join(map(str, digits))
    if -4 < point <= len(digits) + 15:
        return str(int(value)) if int(exponent) >= 0 else f"{Decimal(repr(float(value))):f}"
    return f"{'-' * sign}{text[0]}{'.' * (len(text) > 1)}{text[1:]}e{point - 1:+03d}"


def written(value: Any, indent: str | None = None, ordered: bool = False) -> str:
    """Format a value as JSON, with `indent` per level or None for one line. Raises JqFault if it is too large."""
    found: list[str] = []
    _write(found, value, indent, ordered, 1)
    return "".join(found)


def _write(found: list[str], value: Any, indent: str | None, ordered: bool, depth: int) -> None:
    if not isinstance(value, dict | list):
        plain = value is None or isinstance(value, bool | str)
        found.append(json.dumps(value, ensure_ascii=False).replace("\x7f", "\\u007f") if plain else number(value))
        return
    if len(found) > MAX_PIECES:
        raise JqFault("this is more text than the lab's memory limit for jq allows")
    opening, closing = "{}" if isinstance(value, dict) else "[]"
    line = "" if indent is None else "\n" + indent * depth
    found.append(opening)
    for index, key in enumerate(sorted(value) if ordered and isinstance(value, dict) else value):
        found.append("," + line if index else line)
        if isinstance(value, dict):
            found.append(json.dumps(key, ensure_ascii=False) + (":" if indent is None else ": "))
        _write(found, value[key] if isinstance(value, dict) else key, indent, ordered, depth + 1)
    found.append((line[: -len(indent)] if indent and value else "") + closing)
