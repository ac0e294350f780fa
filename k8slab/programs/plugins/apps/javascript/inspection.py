"""Value formatting for `console.log`, with the line breaking of Node.js's `util.inspect`."""

from __future__ import annotations

import json
import math
import re
from typing import Any

from k8slab.programs.plugins.apps.javascript.json_object import stringify
from k8slab.programs.plugins.apps.javascript.values import Accessor, Function, Native, Thing, members, number, text

WIDTH = 80
CLOSE = 3
"""The maximum number of nesting levels on one line."""
MANY = 6
"""Arrays longer than this are printed in columns."""
ITEMS = 100


class Picture:
    """A formatter for one value.

    Args:
        depth: the number of nesting levels to show.
    """

    def __init__(self, depth: int = 2) -> None:
        self.depth, self.deepest, self.around = depth, 0, []  # type: int, int, list[Any]

    def of(self, value: Any, level: int = 0, indent: int = 0) -> str:
        """Format a value."""
        if isinstance(value, str):
            return quoted(value)
        if isinstance(value, (Function, Native)):
            kind = "class" if isinstance(value, Function) and value.is_class else "Function"
            if kind == "class":
                return f"[class {value.name}]"
            return f"[Function: {value.name}]" if value.name else "[Function (anonymous)]"
        if not isinstance(value, (Thing, list)):
            return "-0" if isinstance(value, float) and str(value) == "-0.0" else text(value)
        if any(value is each for each in self.around):
            return "[Circular *1]"
        if (own := _own(value)) is not None:
            return own
        if level > self.depth:
            return "[Array]" if isinstance(value, list) else f"[{value.kind}]"
        self.around.append(value)
        try:
            return self._parts(value, level, indent)
        finally:
            self.around.pop()

    def _parts(self, value: Any, level: int, indent: int) -> str:
        self.deepest = level
        head, opening, closing = "", "{", "}"
        if isinstance(value, list):
            opening, closing = "[", "]"
            parts = [self.of(item, level + 1, indent + 2) for item in value[:ITEMS]]
            if len(value) > ITEMS:
                left = len(value) - ITEMS
                parts.append(f"... {left} more item{'s' * (left > 1)}")
        elif value.kind in ("Map", "Set"):
            head = f"{value.kind}({len(value.data)}) "
            arrow = " => " if value.kind == "Map" else ""
            parts = [arrow.join(self.of(part, level + 1, indent + 2) for part in each) for each in value.data.values()]
        else:
            head = "" if value.kind == "Object" else f"{value.kind} "
            parts = [self._member(name, item, level, indent) for name, item in members(value).items()]
        if not parts:
            return f"{head}{opening}{closing}"
        return head + self._joined(parts, value, level, indent, (opening, closing), len(head))

    def _member(self, name: str, item: Any, level: int, indent: int) -> str:
        key = name if re.fullmatch(r"[A-Za-z_$][\w$]*", name) else quoted(name)
        if isinstance(item, Accessor):
            return f"{key}: [Getter{'/Setter' * (item.setter is not None)}]"
        return f"{key}: {self.of(item, level + 1, indent + 2)}"

    def _joined(self, parts: list[str], value: Any, level: int, indent: int, signs: tuple[str, str], head: int) -> str:
        count = len(parts)
        if isinstance(value, list) and count > MANY:
            parts = columns(parts, value)
        if self.deepest - level < CLOSE and count == len(parts):
            start = len(parts) + indent + len(signs[0]) + head + 10
            line = ", ".join(parts)
            if sum(map(len, parts)) + len(parts) + start <= WIDTH and "\n" not in line:
                return f"{signs[0]} {line} {signs[1]}"
        space = "\n" + " " * indent
        return f"{signs[0]}{space}  " + f",{space}  ".join(parts) + f"{space}{signs[1]}"


def _own(value: Any) -> str | None:
    """Return the special format of a built-in object such as a Date, or None."""
    if isinstance(value, list):
        return None
    if value.kind == "Date":
        return text(value.find("toISOString")[0].act(value))
    if value.kind == "Buffer":
        more = len(value.data) - 50
        return f"<Buffer {value.data[:50].hex(' ')}{f' ... {more} more byte' * (more > 0)}{'s' * (more > 1)}>"
    if value.kind == "RegExp":
        return f"/{value.data[0]}/{value.data[1]}"
    if value.kind == "Promise":
        state = "<rejected> " * (value.state == "rejected")
        return "Promise { <pending> }" if value.state == "pending" else f"Promise {{ {state}{shown(value.value)} }}"
    if "stack" in value.items:
        return text(value.items["stack"])
    return text(value) if value.kind in SELF else None


SELF = frozenset(("ObjectId", "Long", "Timestamp", "UUID", "Binary"))
"""The kinds of object that are shown as their string value."""


def quoted(value: str) -> str:
    """Quote a string, choosing the quote character that needs no escaping."""
    body = json.dumps(value, ensure_ascii=False)[1:-1].replace('\\"', '"')
    sign = "'" if "'" not in value else '"' if '"' not in value else "`" if "`" not in value else "'"
    return sign + (body.replace("'", "\\'") if sign == "'" else body) + sign


def columns(parts: list[str], value: list[Any]) -> list[str]:
    """Arrange many short items in columns of equal width."""
    extra = len(value) > ITEMS
    count = len(parts) - extra
    widths = [len(part) + 2 for part in parts[:count]]
    total, longest = sum(widths), max(widths)
    if longest * 3 + 2 >= WIDTH or not (total / longest > 5 or longest - 2 <= 6):
        return parts
    width = max(longest - 3 - (longest - total / len(parts)) ** 0.5, 1)
    number = min(int((2.5 * width * count) ** 0.5 / width + 0.5), WIDTH // longest, CLOSE * 4, 15)
    if number <= 1:
        return parts
    sizes = [max(widths[place::number]) for place in range(number)]
    left = not all(isinstance(item, (int, float)) for item in value)
    rows = []
    for start in range(0, count, number):
        row = parts[start : min(start + number, count)]
        cells = [f"{cell}, " for cell in row[:-1]]
        line = "".join(cell.ljust(size) if left else cell.rjust(size) for cell, size in zip(cells, sizes, strict=False))
        rows.append(line + (row[-1] if left else row[-1].rjust(sizes[len(row) - 1] - 2)))
    return rows + parts[count:]


def shown(value: Any, depth: int = 2) -> str:
    """Format a value as it appears inside another value, with strings quoted.

    >>> shown(["a", 1, None])
    "[ 'a', 1, null ]"
    """
    return Picture(depth).of(value)


def line(values: tuple[Any, ...]) -> str:
    """Format the arguments of `console.log`: strings unquoted, with `%s`, `%d` and `%j` substituted."""
    parts = list(values)
    if parts and isinstance(parts[0], str) and "%" in parts[0] and len(parts) > 1:
        form = parts.pop(0)

        def filled(found: re.Match[str]) -> str:
            if found[1] == "%":
                return "%"
            if not parts:
                return found[0]
            value = parts.pop(0)
            if found[1] in "difj":
                own = stringify(value) if found[1] == "j" else number(value)
                return text(own - math.fmod(own, 1) if found[1] == "i" else own)
            plain = found[1] == "s" and not isinstance(value, list) and text(value) != "[object Object]"
            return text(value) if plain else shown(value, 0 if found[1] == "s" else 4)

        parts.insert(0, re.sub(r"%([sdifjoO%])", filled, form))
    return " ".join(each if isinstance(each, str) else shown(each) for each in parts)
