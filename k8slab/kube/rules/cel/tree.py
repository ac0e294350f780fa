"""Nodes of the CEL syntax tree. Each records its position in the source for error messages."""

from __future__ import annotations

from typing import Any, NamedTuple


class Literal(NamedTuple):
    """A literal value."""

    at: int
    value: Any


class Ident(NamedTuple):
    """A name: a variable, or the beginning of a qualified name."""

    at: int
    name: str


class Select(NamedTuple):
    """A field selection: `operand.field`, `operand.?field`, or with `test`, `has(operand.field)`."""

    at: int
    operand: Any
    field: str
    test: bool = False
    optional: bool = False


class Index(NamedTuple):
    """An index expression: `operand[key]` or `operand[?key]`."""

    at: int
    operand: Any
    key: Any
    optional: bool = False


class Call(NamedTuple):
    """A call of a function, of a method on a target, or of an operator by a name such as `_+_`."""

    at: int
    name: str
    target: Any
    args: tuple[Any, ...]


class Items(NamedTuple):
    """A list literal. `optional` holds the indexes of items that are omitted if they have no value."""

    at: int
    items: tuple[Any, ...]
    optional: frozenset[int] = frozenset()


class Entries(NamedTuple):
    """A map literal."""

    at: int
    entries: tuple[tuple[Any, Any, bool], ...]
    """Key, value, and whether the entry is omitted if its optional value is absent."""


class Message(NamedTuple):
    """An object of a named type: `Object.spec{replicas: 1}`."""

    at: int
    name: str
    fields: tuple[tuple[str, Any, bool], ...]


class Fold(NamedTuple):
    """A comprehension macro over a list or map, such as all, exists, exists_one, filter or map."""

    at: int
    macro: str
    over: Any
    names: tuple[str, ...]
    """One name for items (keys of maps), or two for index and item (key and value)."""
    steps: tuple[Any, ...]


class Bind(NamedTuple):
    """A variable binding: `cel.bind(name, value, body)`."""

    at: int
    name: str
    value: Any
    body: Any


class Opt(NamedTuple):
    """A `target.optMap(name, body)` macro, or `optFlatMap`, whose body returns an optional itself."""

    at: int
    target: Any
    name: str
    body: Any
    flat: bool


Node = Any


def mentions(node: Any, name: str) -> bool:
    """Return whether an expression refers to a variable."""
    left = [node]
    while left:
        each = left.pop()
        if isinstance(each, Ident):
            if each.name == name:
                return True
        elif isinstance(each, tuple):
            left += each
    return False
