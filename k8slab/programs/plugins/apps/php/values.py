"""PHP values: arrays, objects, type conversions and comparisons."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable
from typing import Any

NUMBER = re.compile(r"\s*([-+]?(?:\d+(\.\d*)?|\.\d+)([eE][-+]?\d+)?)")


class Array(dict[Any, Any]):
    """A PHP array: an ordered map with integer and string keys."""

    def __init__(self, items: Any = ()) -> None:
        super().__init__(items)
        self.next = max((key for key in self if isinstance(key, int)), default=-1) + 1

    def add(self, value: Any) -> None:
        """Implement `$array[] = value`."""
        self[self.next] = value
        self.next += 1

    def put(self, key: Any, value: Any) -> None:
        """Implement `$array[key] = value`."""
        key = keyed(key)
        self[key] = value
        if isinstance(key, int) and key >= self.next:
            self.next = key + 1

    def is_list(self) -> bool:
        """Return whether the keys are 0, 1, 2 and so on."""
        return all(key == at for at, key in enumerate(self))


class Kind:
    """A PHP class. `maker` is the constructor of a built-in class."""

    def __init__(self, name: str, parent: Kind | None = None, maker: Callable[..., Any] | None = None) -> None:
        self.name, self.parent = name, parent
        self.maker: Any = maker or (parent.maker if parent else None)
        self.methods: dict[str, Any] = dict(parent.methods) if parent else {}
        self.constants: dict[str, Any] = dict(parent.constants) if parent else {}
        self.statics: dict[str, list[Any]] = dict(parent.statics) if parent else {}
        self.values: dict[str, Any] = dict(parent.values) if parent else {}
        self.above: set[str] = {name.lower()} | (parent.above if parent else set())


class Thing:
    """A PHP object. The methods of built-in classes are Python methods named `php_NAME`."""

    def __init__(self, kind: Kind, items: dict[str, Any] | None = None) -> None:
        self.kind, self.items = kind, items if items is not None else {}


def listed(values: Iterable[Any]) -> Array:
    """Create an array with the keys 0, 1, 2 and so on."""
    return Array(enumerate(values))


def keyed(key: Any) -> Any:
    """Convert a value to an array key."""
    if isinstance(key, str):
        return int(key) if re.fullmatch(r"0|-?[1-9]\d{0,17}", key) else key
    return "" if key is None else int(key)


def of_number(value: float, digits: int = 14) -> str:
    """Format a float like PHP. A precision of 17 means the shortest exact representation.

    >>> of_number(0.1 + 0.2), of_number(1e20), of_number(3.0), of_number(1.5e-7)
    ('0.3', '1.0E+20', '3', '1.5E-7')
    """
    if value != value or value in (float("inf"), float("-inf")):
        return "NAN" if value != value else "INF" if value > 0 else "-INF"
    found = repr(value) if digits == 17 else f"{value:.{digits}g}"
    if digits == 17 and "e" not in found and abs(value) >= 1e15:
        found = f"{value:e}".rstrip("0")
    if "e" not in found:
        return found.removesuffix(".0")
    mantissa, exponent = found.split("e")
    return f"{mantissa if '.' in mantissa else mantissa + '.0'}E{int(exponent):+d}"


def text(value: Any) -> str:
    """Convert a value to a string. The evaluator handles `__toString()` of objects."""
    if isinstance(value, str):
        return value
    if value is None or value is False:
        return ""
    if value is True:
        return "1"
    return of_number(value) if isinstance(value, float) else "Array" if isinstance(value, Array) else str(value)


def number(value: Any) -> int | float:
    """Convert a value to a number. For a string, its numeric prefix is used."""
    if isinstance(value, bool) or value is None:
        return int(bool(value))
    if isinstance(value, (int, float)):
        return value
    if isinstance(value, str):
        found = NUMBER.match(value)
        if not found:
            return 0
        return float(found[1]) if found[2] is not None or found[3] else int(found[1])
    return int(bool(value))


def numeric(value: Any) -> bool:
    """Implement `is_numeric()`."""
    if isinstance(value, str):
        found = NUMBER.match(value)
        return found is not None and not value[found.end() :].strip()
    return isinstance(value, (int, float)) and not isinstance(value, bool)


def true(value: Any) -> bool:
    """Return whether a value is true in PHP."""
    return bool(value) and value != "0"


def same(left: Any, right: Any) -> bool:
    """Compare two values like `===`."""
    if isinstance(left, Array) and isinstance(right, Array):
        return list(left) == list(right) and all(same(left[key], right[key]) for key in left)
    return left is right if isinstance(left, Thing) else type(left) is type(right) and bool(left == right)


def equal(left: Any, right: Any) -> bool:
    """Compare two values like `==`."""
    if (left is None and isinstance(right, str)) or (right is None and isinstance(left, str)):
        return not left and not right
    if isinstance(left, bool) or isinstance(right, bool) or left is None or right is None:
        return true(left) == true(right)
    if isinstance(left, Array) and isinstance(right, Array):
        return left.keys() == right.keys() and all(equal(left[key], right[key]) for key in left)
    if numeric(left) and numeric(right):
        return number(left) == number(right)
    return bool(left is right or (type(left) is type(right) and left == right) or text(left) == text(right))


def compared(left: Any, right: Any) -> int:
    """Compare two values like `<=>`, and return -1, 0 or 1."""
    if equal(left, right):
        return 0
    if isinstance(left, str) and isinstance(right, str) and not (numeric(left) and numeric(right)):
        return 1 if left > right else -1
    if isinstance(left, Array) and isinstance(right, Array):
        return 1 if (len(left), list(map(text, left.values()))) > (len(right), list(map(text, right.values()))) else -1
    return 1 if number(left) > number(right) else -1


def plain(value: Any) -> Any:
    """Convert a PHP value to plain data for `json_encode()`."""
    if isinstance(value, Thing):
        return {name: plain(each) for name, each in value.items.items() if not name.startswith("\0")}
    if isinstance(value, Array):
        if value.is_list():
            return [plain(each) for each in value.values()]
        return {str(key): plain(each) for key, each in value.items()}
    return int(value) if isinstance(value, float) and value == int(value) and abs(value) < 1e15 else value


def to_json(value: Any, options: int = 0) -> str:
    """Implement `json_encode()`.

    The flags are 64 (unescaped slashes), 128 (pretty print) and 256 (unescaped Unicode).
    """
    pretty = bool(options & 128)
    found = json.dumps(plain(value), ensure_ascii=not options & 256, indent=4 if pretty else None,
                       separators=(",", ": " if pretty else ":"))  # fmt: skip
    return found if options & 64 else found.replace("/", "\\/")


def from_json(value: Any, kind: Kind | None) -> Any:
    """Convert decoded JSON to PHP values. JSON objects become instances of `kind`, or arrays if it is None."""
    if isinstance(value, list):
        return listed(from_json(each, kind) for each in value)
    if isinstance(value, dict):
        items = {name: from_json(each, kind) for name, each in value.items()}
        return Thing(kind, items) if kind else Array({keyed(name): each for name, each in items.items()})
    return value


def kind_of(value: Any) -> str:
    """Return a value's type name for error messages."""
    if isinstance(value, Thing):
        return value.kind.name
    names = {bool: "bool", int: "int", float: "float", str: "string", Array: "array"}
    return names.get(type(value), "null")
