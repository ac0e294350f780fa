"""Values of a script besides Python's plain ones: its functions, classes and modules."""

from __future__ import annotations

import argparse
import ast
import collections
import datetime
import difflib
import hashlib
import re
import signal
import string
import sys
from collections.abc import Callable, Iterable, Iterator
from enum import EnumType
from functools import lru_cache
from typing import Any

from k8slab.apps.python.limits import MAX_LENGTH, Unfollowed, bearable, bounded_format, joined

Call = Callable[..., Any]


class Scope:
    """Names of a module or of one call of a function.

    Args:
        names: what they stand for.
        outer: the scope around; None: the module's.
        own: names that are assigned here, so that they are not looked for outside.
    """

    __slots__ = ("names", "outer", "own", "shared")

    def __init__(self, names: dict[str, Any], outer: Scope | None = None, own: frozenset[str] = frozenset()) -> None:
        self.names, self.outer, self.own = names, outer, own
        self.shared: dict[str, Scope] = {}

    def find(self, name: str) -> Any:
        """What a name stands for. Raises NameError, KeyError where it may be a built-in one."""
        scope: Scope | None = self.shared.get(name, self)
        while scope is not None:
            if name in scope.names:
                return scope.names[name]
            if name in scope.own:
                text = f"cannot access local variable '{name}' where it is not associated with a value"
                raise UnboundLocalError(text)
            scope = scope.outer
        raise KeyError(name)

    def set(self, name: str, value: Any) -> None:
        """Assign a name."""
        self.shared.get(name, self).names[name] = value

    @property
    def module(self) -> Scope:
        """The scope of the module."""
        scope = self
        while scope.outer is not None:
            scope = scope.outer
        return scope


class Function:
    """A function of the script. Python's own `sorted`, `map` and so on can call it, and classes bind it."""

    def __init__(self, name: str, node: Any, scope: Scope, defaults: tuple[list[Any], list[Any]], run: Call) -> None:
        self.__name__ = name
        self.node, self.scope, self.defaults, self.run = node, scope, defaults, run
        self.owner: Any = None
        self.results: dict[tuple[int, ...], tuple[Any, int]] = {}
        """Of one that only computes: what it gave for some numbers, and how much work that was."""
        self.own, self.shared = _names(node)

    def __call__(self, *args: Any, **named: Any) -> Any:
        """Call it."""
        return self.run(self, args, named)

    def __get__(self, instance: Any, owner: Any = None) -> Any:
        return self if instance is None else Bound(self, instance)

    def __repr__(self) -> str:
        return f"<function {self.__name__} at 0x7f0000000000>"


class Bound:
    """A method of an object."""

    def __init__(self, function: Function, instance: Any) -> None:
        self.function, self.instance = function, instance
        self.__name__ = function.__name__

    def __call__(self, *args: Any, **named: Any) -> Any:
        """Call it."""
        return self.function(self.instance, *args, **named)


class Walked:
    """The root of the classes that scripts define."""


class Module:
    """A module, with those of its names that a lab knows."""

    def __init__(self, name: str, /, **names: Any) -> None:
        self.name, self.names = name, names

    def __repr__(self) -> str:
        return f"<module '{self.name}'>"


@lru_cache(maxsize=2048)
def _names(node: Any) -> tuple[frozenset[str], dict[str, str]]:
    """What a function assigns, and what it declares to be from outside."""
    body = node.body if isinstance(node.body, list) else []
    return frozenset(assigned(body)), dict(declared(body))


def assigned(body: list[ast.stmt]) -> Iterator[str]:
    """The names that a function's statements assign, without those of functions in it."""
    left: list[ast.AST] = list(body)
    while left:
        node = left.pop()
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.name
            continue
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id
        elif isinstance(node, ast.ExceptHandler) and node.name:
            yield node.name
        elif isinstance(node, ast.alias):
            yield (node.asname or node.name).partition(".")[0]
        if not isinstance(node, ast.Lambda | ast.ListComp | ast.SetComp | ast.DictComp | ast.GeneratorExp):
            left.extend(ast.iter_child_nodes(node))


def declared(body: list[ast.stmt]) -> Iterator[tuple[str, str]]:
    """What `global` and `nonlocal` say."""
    for statement in body:
        for node in ast.walk(statement):
            if isinstance(node, ast.Global):
                yield from ((name, "global") for name in node.names)
            elif isinstance(node, ast.Nonlocal):
                yield from ((name, "nonlocal") for name in node.names)


_TEXT = (
    "capitalize casefold center count encode endswith expandtabs find index isalnum isalpha isdecimal isdigit "
    "isidentifier islower isnumeric isspace istitle isupper join ljust lower lstrip partition removeprefix "
    "removesuffix replace rfind rindex rjust rpartition rsplit rstrip split splitlines startswith strip swapcase "
    "title translate upper zfill decode hex"
)
_LIST = "append clear copy count extend index insert pop remove reverse sort"
_SET = "add clear copy difference discard intersection isdisjoint issubset issuperset pop remove union update"
_DICT = "clear copy get items keys pop popitem setdefault update values most_common elements popleft appendleft"
_DAY = frozenset("day isoformat isoweekday month replace strftime weekday year toordinal".split())
_MOMENT = frozenset("astimezone date hour microsecond minute second time timestamp tzinfo".split())
METHODS: dict[type, frozenset[str]] = {
    str: frozenset(_TEXT.split()),
    bytes: frozenset(_TEXT.split()),
    bytearray: frozenset((_TEXT + " append extend").split()),
    list: frozenset(_LIST.split()),
    tuple: frozenset(("count", "index")),
    set: frozenset(_SET.split()),
    frozenset: frozenset(_SET.split()),
    dict: frozenset(_DICT.split()),
    collections.deque: frozenset(
        "append appendleft clear copy count extend extendleft index insert maxlen pop popleft remove reverse "
        "rotate".split()
    ),
    signal.Signals: frozenset(("name", "value")),
    int: frozenset(("bit_length", "to_bytes", "real", "imag")),
    float: frozenset(("is_integer",)),
    type(hashlib.md5()): frozenset(("digest", "hexdigest", "update")),
    datetime.datetime: _MOMENT | _DAY,
    datetime.date: _DAY,
    datetime.timedelta: frozenset(("days", "seconds", "total_seconds", "microseconds")),
}
"""The methods of plain values that scripts may call."""
_GROWING = frozenset("center expandtabs extend join ljust replace rjust to_bytes zfill".split())
_SPECIAL = frozenset(
    "__init__ __name__ __doc__ __class__ __str__ __repr__ __enter__ __exit__ __call__ __cause__ __members__ "
    "__dict__".split()
)


NEAR = 0.75


def meant(error: Any, name: str, known: Iterable[Any]) -> Any:
    """An error about a name, with what Python adds to it in a traceback."""
    near = difflib.get_close_matches(name, [each for each in known if isinstance(each, str)], 1, NEAR)
    forgot = isinstance(error, NameError) and name in sys.stdlib_module_names
    error.hint = f". Did you mean: '{near[0]}'?" if near else ""
    error.hint += f"{' Or did' if near else '. Did'} you forget to import '{name}'?" * forgot
    return error


def attribute(value: Any, name: str) -> Any:
    """`value.name`, where scripts may read it. Raises AttributeError, Unfollowed."""
    if isinstance(value, Module) and name == "__name__":
        return value.name
    if isinstance(value, Module):
        if name in value.names:
            return value.names[name]
        real = sys.modules.get(value.name) if value.name in sys.stdlib_module_names else None
        # Other versions of Python have other names, so only a near miss is surely a mistake.
        if real is not None and not hasattr(real, name) and difflib.get_close_matches(name, value.names, 1, NEAR):
            raise meant(AttributeError(f"module '{value.name}' has no attribute '{name}'"), name, value.names)
        raise Unfollowed(f"{value.name}.{name}")
    if name.startswith("_") and name.startswith("__") and name not in _SPECIAL:
        raise Unfollowed(f"the attribute {name}")
    if isinstance(value, str) and name == "format":
        return _Formatter(value)
    if isinstance(value, type) and name in ("__name__", *getattr(value, "STATIC", ("fromkeys", "fromhex", "utc"))):
        return getattr(value, name)
    if isinstance(value, EnumType) and name in value.__members__:
        return getattr(value, name)
    for kind in type(value).__mro__ if not isinstance(value, type) else ():
        if kind in METHODS and name in METHODS[kind]:
            return _careful(value, name)
    if isinstance(value, Walked | BaseException | super) or _is_walked(value):
        return dict(vars(value)) if name == "__dict__" else getattr(value, name)
    if isinstance(value, Function | Bound) and name == "__name__":
        return value.__name__
    if name == "__dict__" and isinstance(value, argparse.Namespace):
        return dict(vars(value))
    if name in getattr(value, "ATTRIBUTES", getattr(value, "_fields", ())):
        return getattr(value, name)
    if name == "__class__":
        return type(value)
    # The lab's own classes have only a part of what the real ones have.
    if hasattr(value, name) or isinstance(getattr(value, "ATTRIBUTES", None), frozenset):
        raise Unfollowed(f"{type(value).__name__}.{name}")
    raise AttributeError(f"'{type(value).__name__}' object has no attribute '{name}'")


def _is_walked(value: Any) -> bool:
    return isinstance(value, type) and issubclass(value, Walked | BaseException)


class _Formatter:
    """`str.format`, without a way to other attributes than scripts may read."""

    def __init__(self, form: str) -> None:
        self.form = bounded_format(form)

    def __call__(self, *args: Any, **named: Any) -> str:
        bearable(args, named)
        joined([*args, *named.values()], self.form.count("{") + 1)
        outer = string.Formatter()
        outer.get_field = self._field  # type: ignore[method-assign,assignment]
        return outer.vformat(self.form, args, named)

    @staticmethod
    def _field(name: str, args: Any, named: Any) -> tuple[Any, Any]:
        first, *rest = re.findall(r"[^.\[\]]+|\.[^.\[]+|\[[^\]]+\]", name)
        value = args[int(first)] if first.isdigit() else named[first]
        for part in rest:
            key = part.strip("[].")
            value = attribute(value, key) if part[0] == "." else value[int(key) if key.isdigit() else key]
        return value, first


def _careful(value: Any, name: str) -> Any:
    """A method of a plain value, which refuses what would take more memory than a lab has."""
    method = getattr(value, name)
    if name not in _GROWING:
        return method

    def call(*args: Any, **named: Any) -> Any:
        if name == "replace" and isinstance(value, str | bytes | bytearray):
            joined([args[1], "-"], len(value))
        elif name == "join":
            args = (list(args[0]),)
            joined([value, *args[0]])
            joined([value], len(args[0]))
        elif name == "extend":
            args = (list(args[0]),)
            joined(["-"], 16 * (len(args[0]) + len(value)))
        elif any(isinstance(each, int) and each > MAX_LENGTH for each in args):
            raise Unfollowed("a text of many megabytes")
        return method(*args, **named)

    return call
