"""Go's types as chart templates see them, and their formatting by `printf`."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.helm.errors import Unsupported
from k8slab.programs.kubectl.columns import go_sprint
from k8slab.programs.kubectl.gotemplate import MAX_WIDTH
from k8slab.programs.kubectl.gotemplate_syntax import Float

#: The maximum number of characters that rendering one chart may process.
MAX_TEXT = 8_000_000
_VERB = re.compile(r"%([-+ #0]*)(\d*)(\.\d*)?(.?)", re.DOTALL)
_ESCAPES = {character: "\\" + letter for character, letter in zip('\a\b\f\n\r\t\v"\\', 'abfnrtv"\\', strict=True)}


class Int64(int):
    """A number from `--set` or from arithmetic. A literal such as `1` has Go's type `int`."""


class Bytes(bytes):
    """The content of a file in `.Files`."""

    def __str__(self) -> str:
        fits(4 * len(self))
        return go_sprint(list(self))


class Strings(list[str]):
    """Go's `[]string`."""


class NilList(list[Any]):
    """An empty list that Go has not allocated, and therefore writes as `null`."""


class StringMap(dict[str, str]):
    """Go's `map[string]string`, in which a missing key has the value ""."""

    def get(self, key: str, default: Any = "") -> Any:
        """Return the value of a key, or ""."""
        return super().get(key, default)


class Struct:
    """A Go value with fields and methods. `text` is how it prints, if not as the list of its fields."""

    def __init__(self, name: str, members: dict[str, Any], text: str | None = None) -> None:
        self.name, self.members, self._text = name, members, text

    def __str__(self) -> str:
        fields = (go_sprint(each) for each in self.members.values() if not callable(each))
        return "{" + " ".join(fields) + "}" if self._text is None else self._text

    def as_json(self) -> Any:
        """Raise Unsupported, because each of these types has a JSON form of its own."""
        raise Unsupported(f"a {self.name} as YAML or JSON")


class WithMethods:
    """A mix-in for a map or list that has methods, such as `.Files`."""

    members: dict[str, Callable[..., Any]]


_TYPES = (
    (bool, "bool", "bool"),
    (Int64, "int64", "int64"),
    (int, "int", "int"),
    (float, "float64", "float64"),
    (str, "string", "string"),
    (StringMap, "map[string]string", "map"),
    (dict, "map[string]interface {}", "map"),
    (Strings, "[]string", "slice"),
    (list, "[]interface {}", "slice"),
    (bytes, "[]uint8", "slice"),
    (type(None), "<nil>", "invalid"),
)


def type_of(value: Any) -> str:
    """Return the name of a value's Go type."""
    return next((name for each, name, _ in _TYPES if isinstance(value, each)), None) or str(value.name)


def kind_of(value: Any) -> str:
    """Return a value's `reflect.Kind`."""
    return next((kind for each, _, kind in _TYPES if isinstance(value, each)), "struct")


def fits(characters: int) -> None:
    """Raise ValueError before a result that is too long is built."""
    if characters > MAX_TEXT:
        raise ValueError(not_simulated(f"k8slab: the result would be longer than {MAX_TEXT:,} characters"))


def to_bytes(text: str) -> bytes:
    """Return the bytes of a Go string."""
    return text.encode("utf-8", "surrogateescape")


def to_string(value: Any) -> str:
    """Convert a value like Sprig's `toString`."""
    return value.decode("utf-8", "surrogateescape") if isinstance(value, bytes) else go_sprint(value)


def quoted(text: str) -> str:
    """Quote a string like Go's `%q`."""
    return '"' + re.sub(r'[^ -~]|["\\]', lambda found: _escaped(found[0]), text) + '"'


def _escaped(character: str) -> str:
    code = ord(character)
    if character in _ESCAPES or character.isprintable():
        return _ESCAPES.get(character, character)
    if code < 0x80 or 0xDC80 <= code <= 0xDCFF:
        return f"\\x{code & 0xFF:02x}"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"


def printf(pattern: str, *values: Any) -> str:
    """Format like Go, which writes a mismatch into the result: `%!d(float64=1)`."""
    rest, size = list(reversed(values)), 0

    def formatted(verb: re.Match[str]) -> str:
        nonlocal size
        if verb[4] and verb[4] in "[*pbcUOEFGg":
            raise Unsupported(f"the format {verb[0]} of printf")
        if verb[4] in ("%", "") or not rest:
            return {"%": "%", "": "%!(NOVERB)"}.get(verb[4], f"%!{verb[4]}(MISSING)")
        if max(int(verb[2] or 0), int((verb[3] or ".")[1:] or 0)) > MAX_WIDTH:
            raise ValueError(not_simulated(f"k8slab: fields wider than {MAX_WIDTH} characters are not simulated"))
        value = rest.pop()
        text = type_of(value) if verb[4] == "T" else _format(verb, value)
        fits(size := size + len(text))
        return text

    text = _VERB.sub(formatted, pattern)
    return text + (f"%!(EXTRA {', '.join(map(_described, reversed(rest)))})" if rest else "")


def _format(verb: re.Match[str], value: Any) -> str:
    flags, width, precision, letter = verb.groups("")
    if "#" in flags or (isinstance(value, (dict, list)) and (width or precision)):
        raise Unsupported(f"the format {verb[0]} of printf")
    if isinstance(value, dict):
        pairs = (f"{_format(verb, key)}:{_element(verb, value[key])}" for key in sorted(value))
        return "map[" + " ".join(pairs) + "]"
    if isinstance(value, list):
        return "[" + " ".join(_element(verb, each) for each in value) + "]"
    kind = kind_of(value)
    if (kind in ("int", "int64") and letter in "dxXo") or (kind == "float64" and letter in "fe"):
        return str(verb[0] % value)
    if isinstance(value, (str, bytes, Struct)) and letter in "sqxX":
        text = to_string(value)[: int(precision[1:] or 0) if precision else None]
        digits = to_bytes(text).hex() if letter in "xX" else ""
        text = {"s": text, "x": digits, "X": digits.upper()}[letter] if letter != "q" else quoted(text)
    elif letter == "v" or (letter == "t" and kind == "bool"):
        text = go_sprint(value)
    elif letter == "q" and kind in ("int", "int64"):
        raise Unsupported("the format %q of printf for a number")
    else:
        return f"%!{letter}({_described(value)})"
    return text.ljust(int(width or 0)) if "-" in flags else text.rjust(int(width or 0), "0" if "0" in flags else " ")


def _element(verb: re.Match[str], value: Any) -> str:
    return "<nil>" if value is None else _format(verb, value)


def _described(value: Any) -> str:
    return "<nil>" if value is None else f"{type_of(value)}={go_sprint(value)}"


def to_int64(value: Any) -> Int64:
    """Convert a value like Sprig's `int64`: what is not a whole number's text becomes 0. The result wraps around."""
    if isinstance(value, str):
        text = re.sub(r"\.0+$", "", value) if len(value) < 70 and value == value.strip() else ""
        try:
            value = int(text, 8 if re.match(r"[-+]?0\d", text) else 0)
        except ValueError:
            value = 0
        value = value if -(2**63) <= value < 2**63 else 0
    return Int64((int(value) + 2**63) % 2**64 - 2**63 if isinstance(value, (int, float)) else 0)


def to_float(value: Any) -> Float:
    """Convert a value like Sprig's `float64`."""
    try:
        return Float(value if isinstance(value, (int, float, str)) else 0)
    except ValueError:
        return Float(0)
