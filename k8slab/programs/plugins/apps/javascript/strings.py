"""Methods of numbers and strings."""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Context, Decimal
from math import log2
from typing import Any

from k8slab.programs.plugins.apps.javascript import regexp
from k8slab.programs.plugins.apps.javascript.heap import Heap
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Function, Thing, Thrown, number, text
from k8slab.programs.plugins.apps.python.limits import MAX_TEXT


class Words:
    """The methods of JavaScript numbers and strings, named `number_NAME` and `text_NAME`."""

    heap: Heap

    def call(self, function: Any, this: Any, arguments: list[Any]) -> Any:
        """Call a function."""
        raise NotImplementedError

    def error(self, kind: str, message: str) -> Thrown:
        """Return a built-in JavaScript error, such as a RangeError, for the caller to raise."""
        raise NotImplementedError

    def number_toFixed(self, value: Any, digits: Any = 0) -> str:
        """Format a number with a fixed number of decimals, as in `(1.5).toFixed(2)`."""
        if not abs(value) < 1e21:
            return text(value)
        return f"{Decimal(value).quantize(Decimal(1).scaleb(-int(digits)), ROUND_HALF_UP, Context(200)):f}"

    def number_toString(self, value: Any, base: Any = 10) -> str:
        """Format a number in the given base."""
        if base == 10 or isinstance(value, bool):
            return text(value)
        if not 2 <= base <= 36:
            raise self.error("RangeError", "toString() radix must be between 2 and 36")
        digits, left = "", abs(int(value))
        while left or not digits:
            left, rest = divmod(left, int(base))
            digits = "0123456789abcdefghijklmnopqrstuvwxyz"[rest] + digits
        places = range(1, int(52 / log2(base)) + 1 if value % 1 else 0)  # Node.js may round the last digit differently.
        digits += "." + "".join(self.number_toString(int(abs(value) % 1 * base**at) % base, base) for at in places)
        return "-" * (value < 0) + digits.rstrip("0").rstrip(".")

    def number_toLocaleString(self, value: Any, *_: Any) -> str:
        """Format a number with commas as thousands separators."""
        return f"{value:,}" if isinstance(value, int) else f"{value:,.3f}".rstrip("0").rstrip(".")

    def text_split(self, value: str, by: Any = UNDEFINED, most: Any = UNDEFINED) -> list[Any]:
        """Split a string at a separator or regular expression."""
        if by is UNDEFINED:
            return [value]
        self.heap.budget.spend(value.count(text(by)))
        self._search(value, by)
        parts = regexp.split(by, value) if isinstance(by, Thing) else value.split(text(by)) if by else list(value)
        return parts[: None if most is UNDEFINED else int(most)]

    def text_replace(self, value: str, what: Any, by: Any, every: bool = False) -> str:
        """Replace the first match of a string or regular expression, or all matches with `every`."""

        size = len(value)

        def made(found: list[Any], offset: int, named: dict[str, Any], times: int = 1) -> str:
            nonlocal size
            self.heap.reserve(text(by).count("$") * len(text(found[0])))
            if isinstance(by, Function):
                found = [*found, offset, value, *[Thing(named)] * bool(named)]
            is_called = isinstance(by, Thing)
            new = text(self.call(by, UNDEFINED, found)) if is_called else regexp.filled(text(by), found, named)
            if (size := size + len(new) * times) > MAX_TEXT:
                self.heap.reserve(size)
            return new

        if isinstance(by, Thing) and not isinstance(what, Thing):
            what = regexp.literal(text(what), "g" * every)
        self._search(value, what)
        if isinstance(what, Thing):
            return regexp.replace(what, value, made)
        parts = value.split(text(what)) if every else value.split(text(what), 1)
        return made([text(what)], 0, {}, len(parts) - 1).join(parts)

    def _search(self, value: str, pattern: Any) -> None:
        """Charge for a regular expression, which may match at every character."""
        self.heap.budget.spend(3 * len(value) if isinstance(pattern, Thing) else 0)

    def text_replaceAll(self, value: str, what: Any, by: Any) -> str:
        """Replace all matches of a string or regular expression."""
        return self.text_replace(value, what, by, True)

    def text_match(self, value: str, pattern: Any) -> Any:
        """Match a string against a regular expression."""
        self._search(value, pattern)
        return regexp.match(pattern, value)

    def text_slice(self, value: Any, start: Any = 0, end: Any = UNDEFINED) -> Any:
        """Return a slice. Negative indexes count from the end."""
        return value[int(number(start)) : None if end is UNDEFINED else int(number(end))]

    def text_substring(self, value: str, start: Any = 0, end: Any = UNDEFINED) -> str:
        """Return the substring between two indexes."""
        places = sorted((max(0, int(number(start))), len(value) if end is UNDEFINED else max(0, int(number(end)))))
        return value[places[0] : places[1]]

    def text_substr(self, value: str, start: Any = 0, length: Any = UNDEFINED) -> str:
        """Return the substring with a given start and length."""
        start = int(start) if start >= 0 else max(0, len(value) + int(start))
        return value[start : None if length is UNDEFINED else start + int(length)]

    def text_padStart(self, value: str, width: Any, by: Any = " ") -> str:
        """Pad a string at the start."""
        return self.text_padEnd(value, width, by)[len(value) :] + value

    def text_padEnd(self, value: str, width: Any, by: Any = " ") -> str:
        """Pad a string at the end."""
        missing, by = max(0, int(number(width or 0)) - len(value)), text(by)
        return value + self.text_repeat(by, missing // len(by) + 1)[:missing] if by else value

    def text_repeat(self, value: str, count: Any) -> str:
        """Repeat a string `count` times."""
        self.heap.reserve(len(value) * int(count))
        return value * int(count)

    def text_indexOf(self, value: Any, what: Any, start: Any = 0) -> int:
        """Return the first index of a substring, or -1."""
        return value.find(text(what), int(start))

    def text_lastIndexOf(self, value: str, what: Any) -> int:
        """Return the last index of a substring, or -1."""
        return value.rfind(text(what))

    def text_charCodeAt(self, value: str, at: Any = 0) -> Any:
        """Return the character code at an index."""
        return ord(value[int(at)]) if 0 <= int(at) < len(value) else float("nan")

    def text_charAt(self, value: str, at: Any = 0) -> str:
        """Return the character at an index."""
        return value[int(at) : int(at) + 1]

    def text_at(self, value: Any, at: Any = 0) -> Any:
        """Return the item at an index. Negative indexes count from the end."""
        return value[int(at)] if -len(value) <= int(at) < len(value) else UNDEFINED

    def text_concat(self, value: str, *others: Any) -> str:
        """Concatenate strings."""
        return value + "".join(map(text, others))

    text_toUpperCase = staticmethod(lambda value, *_: value.upper())
    text_toLowerCase = staticmethod(lambda value, *_: value.lower())
    text_trim = staticmethod(lambda value: value.strip())
    text_trimEnd = staticmethod(lambda value: value.rstrip())
    text_trimStart = staticmethod(lambda value: value.lstrip())
    text_includes = staticmethod(lambda value, what, *_: text(what) in value)
    text_startsWith = staticmethod(lambda value, what, start=0: value.startswith(text(what), int(start)))
    text_endsWith = staticmethod(lambda value, what, *_: value.endswith(text(what)))
    text_toString = staticmethod(lambda value, *_: value)
    text_localeCompare = staticmethod(
        lambda value, other, *_: (value.lower() > other.lower()) - (value.lower() < other.lower())
    )
