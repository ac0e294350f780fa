"""JavaScript values. Numbers, strings, booleans, null and arrays use Python's types; the rest are defined here."""

from __future__ import annotations

import math
import re
from collections.abc import Callable
from decimal import Decimal
from inspect import CO_VARARGS
from typing import Any

from k8slab.programs.plugins.apps.python.limits import Unfollowed


class Undefined:
    """The type of the singleton `undefined`."""

    def __bool__(self) -> bool:
        return False


UNDEFINED = Undefined()
_INDEX = re.compile(r"0|[1-9][0-9]{0,8}")
PRIVATE = "\0"
"""The prefix of a private field's name, which distinguishes it from a key such as `"#fff"`."""


class Thrown(Exception):
    """A JavaScript exception, which carries the thrown value."""

    def __init__(self, value: Any, line: int = 0) -> None:
        super().__init__(value)
        self.value, self.line = value, line


class Accessor:
    """An accessor property, with a getter and a setter."""

    def __init__(self, getter: Any = None, setter: Any = None) -> None:
        self.getter, self.setter = getter, setter


class Thing:
    """A JavaScript object.

    Args:
        items: its own properties.
        proto: its prototype.
        kind: its class name, or `Object`.
        data: the internal data of a built-in object, such as the entries of a `Map` or the time of a `Date`.
    """

    closed = ""
    """The name of a built-in namespace. A member that it lacks may exist in Node.js, so reading one is refused."""

    def __init__(
        self, items: dict[str, Any] | None = None, proto: Thing | None = None, kind: str = "Object", data: Any = None
    ) -> None:
        self.items: dict[str, Any] = items if items is not None else {}
        self.proto, self.kind, self.data = proto, kind, data

    def find(self, name: str) -> Any:
        """Look up a property on the object or its prototype chain. Return None if it is missing."""
        thing: Thing | None = self
        for _ in range(100):
            if thing is None:
                return None
            if name in thing.items:
                return (thing.items[name],)
            thing = thing.proto
        return None


class Function(Thing):
    """A function defined by a script: its syntax node, its closure scope, and `this` for an arrow function."""

    def __init__(self, node: tuple[Any, ...], scope: Any, this: Any, call: Any, home: Thing | None = None) -> None:
        super().__init__(kind="Function")
        self.node, self.scope, self.this, self.call, self.home = node, scope, this, call, home
        self.base: Any = None
        self.fields: tuple[Any, ...] = ()
        self.is_class = False
        self.items["prototype"] = Thing({}, None)

    @property
    def name(self) -> str:
        """The function's name."""
        return str(self.items.get("name", self.node[1]))


def needed(act: Callable[..., Any]) -> int:
    """Return the number of required arguments of a Python function.

    >>> needed(lambda value, radix=10: value), needed("".join)
    (1, 0)
    """
    code = getattr(act, "__code__", None)
    if code is None:
        return 0
    return int(code.co_argcount) - len(getattr(act, "__defaults__", None) or ()) - hasattr(act, "__self__")


class Native(Thing):
    """A built-in JavaScript function, implemented in Python as `act(this, *arguments)`.

    Args:
        act: the implementation.
        name: its name in scripts.
        makes: the constructor that `new` calls.
        least: the number of required arguments, if the signature of `act` does not show it.
    """

    def __init__(
        self, act: Callable[..., Any], name: str = "", makes: Callable[..., Any] | None = None, least: int | None = None
    ) -> None:
        super().__init__(kind="Function")
        self.act, self.name, self.makes = act, name, makes
        self.least = needed(act) - 1 if least is None else least
        self.most = accepted(act, 1)

    def call(self, this: Any, arguments: list[Any]) -> Any:
        """Call the function, passing undefined for missing arguments. Raises Unfollowed for unsupported values."""
        try:
            return self.act(this, *arguments[: self.most], *[UNDEFINED] * (self.least - len(arguments)))
        except (TypeError, ValueError, AttributeError, LookupError, ArithmeticError, RecursionError) as error:
            raise Unfollowed(f"{self.name or 'a built-in function'}() with these arguments") from error


def accepted(act: Callable[..., Any], taken: int) -> int | None:
    """Return how many arguments a function uses after the first `taken`, or None if extra ones are harmless."""
    code = getattr(act, "__code__", None)
    place = f"{act.__module__} {act.__qualname__}" if code else ""
    exact = re.search(r"(strings|arrays|dates|builtin|modules) | _child", place)
    if code is None or (code.co_flags & CO_VARARGS and not (exact and "_" in code.co_varnames)):
        return None
    return int(code.co_argcount) - hasattr(act, "__self__") - taken


def native(act: Callable[..., Any], name: str = "") -> Native:
    """Wrap a Python function as a built-in that ignores `this`."""
    made = Native(lambda this, *args: act(*args), name or act.__name__.strip("_"), least=needed(act))
    made.most = accepted(act, 0)
    return made


def method(value: Any, name: str) -> Any:
    """Call the script's own `toString`, `valueOf` or `toJSON` of an object; return the object if it has none."""
    found = value.find(name) if isinstance(value, Thing) else None
    return found[0].call(found[0], value, []) if found and isinstance(found[0], Function) else value


def members(value: Thing) -> dict[str, Any]:
    """Return an object's own members in the order of JavaScript: integers first, and no private fields."""
    numbers = sorted(filter(_INDEX.fullmatch, value.items), key=int)
    return {name: value.items[name] for name in (*numbers, *value.items) if name[:1] != PRIVATE}


def silent(act: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a function so that it returns `undefined`."""
    return lambda *args: (act(*args), UNDEFINED)[1]


def module(**members: Any) -> Thing:
    """Return a JavaScript object with these functions and values as properties."""
    return Thing({name: native(each, name) if callable(each) else each for name, each in members.items()})


def truthy(value: Any) -> bool:
    """Return whether a value is truthy."""
    if isinstance(value, float) and math.isnan(value):
        return False
    return bool(value) if isinstance(value, (str, int, float, Undefined)) or value is None else True


def number(value: Any) -> Any:
    """Convert a value to a number."""
    value = method(value, "valueOf")
    if isinstance(value, bool) or value is None:
        return int(value or 0)
    if isinstance(value, (int, float)):
        return value
    if isinstance(value, str):
        text = value.strip()
        try:
            return whole(float(text)) if text[:2].lower() not in ("0x", "0b", "0o") else int(text, 0)
        except ValueError:
            return math.nan if text else 0
    if isinstance(value, Thing) and value.kind == "Date":
        return value.data
    if isinstance(value, list) and len(value) < 2:
        return number(value[0]) if value else 0
    return math.nan


def whole(value: Any) -> Any:
    """Normalize a number: an int if it is a safe integer, and otherwise a float."""
    if isinstance(value, float) and value.is_integer() and abs(value) < 1 << 53:
        return int(value)
    return float(value) if isinstance(value, int) and abs(value) > 1 << 53 else value


def text(value: Any) -> str:
    """Convert a value to a string.

    >>> text([1, None, 2.5, True])
    '1,,2.5,true'
    """
    if isinstance(value, str):
        return value
    value = method(value, "toString")
    if isinstance(value, bool) or value is None or value is UNDEFINED:
        return {True: "true", False: "false", None: "null"}.get(value, "undefined")  # type: ignore[arg-type]
    if isinstance(value, (int, float, str)):
        return value if isinstance(value, str) else _digits(value)
    if isinstance(value, list):
        return ",".join("" if each is None or each is UNDEFINED else text(each) for each in value)
    if isinstance(value, (Function, Native)):
        return f"function {value.name}() {{ [native code] }}"
    if isinstance(value, Thing) and value.find("message") and (value.find("stack") or value.kind.endswith("Error")):
        name, message = value.find("name"), value.find("message")
        return ": ".join(filter(None, (text(name[0]) if name else value.kind, text(message[0]))))
    shown = value.find("toString") if isinstance(value, Thing) else None
    return text(shown[0].act(value)) if shown and isinstance(shown[0], Native) else "[object Object]"


def _digits(value: float) -> str:
    if isinstance(value, float) and not math.isfinite(value):
        return "NaN" if math.isnan(value) else "Infinity" if value > 0 else "-Infinity"
    shown = repr(value)
    if "e" not in shown:
        return shown.removesuffix(".0")
    mantissa, _, exponent = shown.partition("e")
    power = int(exponent)
    if -7 < power < 21:
        return f"{Decimal(shown):f}"
    return f"{mantissa.removesuffix('.0')}e{power:+d}"


def type_of(value: Any) -> str:
    """Evaluate `typeof`."""
    if isinstance(value, bool):
        return "boolean"
    if isinstance(value, (int, float)):
        return "number"
    if isinstance(value, str):
        return "string"
    if isinstance(value, Undefined):
        return "undefined"
    return "function" if isinstance(value, (Function, Native)) else "object"


def same(left: Any, right: Any) -> bool:
    """Evaluate strict equality, `===`."""
    if isinstance(left, (Thing, list)) or isinstance(right, (Thing, list)):
        return left is right
    if isinstance(left, bool) != isinstance(right, bool):
        return False
    return type_of(left) == type_of(right) and bool(left == right)


def alike(left: Any, right: Any) -> bool:
    """Evaluate loose equality, `==`."""
    empty = (None, UNDEFINED)
    if any(left is each for each in empty) or any(right is each for each in empty):
        return any(left is each for each in empty) and any(right is each for each in empty)
    if type_of(left) == type_of(right):
        return same(left, right)
    if isinstance(left, (Thing, list)) or isinstance(right, (Thing, list)):
        return text(left) == text(right)
    return bool(number(left) == number(right))
