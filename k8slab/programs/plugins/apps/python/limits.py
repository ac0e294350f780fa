"""Limits of a Python script, and stand-ins for values that are too large to create."""

from __future__ import annotations

import decimal
import operator
import re
from collections.abc import Callable
from typing import Any

from k8slab.programs.runtime.host_barrier import HostAccessError
from k8slab.programs.runtime.outcome import Departure

MAX_NODES = 400_000
"""The maximum number of syntax nodes evaluated between two pauses. A program that needs more counts as CPU-bound."""
MAX_LENGTH = 1 << 16
"""The longest sequence that repetition really creates. For a longer one, only the length is tracked."""
MAX_TEXT = 1 << 20
MAX_ITEMS = 500_000
MAX_BITS = 1 << 17


class Unfollowed(Exception):
    """A Python feature that the interpreter does not support. The message names it."""


class UnknownPackage(Unfollowed):
    """An installed package that is not simulated. A script that treats it as optional continues."""


class Busy(Exception):
    """The script computes for longer than the interpreter simulates."""


class Bulk:
    """A placeholder for a huge string, list or array, which stores only its length.

    Programs use such values to fill memory.

    Args:
        kind: the type that the program sees.
        length: the number of items.
        weigh: called with its size in bytes, and with the negative size when it is freed.
        width: the size of an item in bytes.
    """

    __slots__ = ("bytes", "kind", "length", "weigh")

    def __init__(self, kind: type, length: int, weigh: Callable[[int], None], width: int = 1) -> None:
        self.kind, self.length, self.weigh, self.bytes = kind, length, weigh, max(length, 0) * width
        weigh(self.bytes)

    def __del__(self) -> None:
        self.weigh(-self.bytes)

    def __iter__(self) -> Any:
        raise Unfollowed("the parts of a value of many megabytes")

    def __len__(self) -> int:
        return self.length

    def __bool__(self) -> bool:
        return self.length > 0


def bytes_of(value: Any) -> int:
    """Estimate the bytes of a list or dict from its last item. A Bulk in it is counted separately."""
    if type(value) not in (list, dict) or not value:
        return 0
    items = value.values() if isinstance(value, dict) else value
    last = next(reversed(items))
    own = isinstance(last, str | bytes | bytearray) and last is not next(iter(items))
    return len(value) * (57 + len(last) if own else 8)


def bearable(*values: Any) -> None:
    """Reject nested values that would take too long to print, compare or hash. Raises Unfollowed."""
    left = [value for value in values if isinstance(value, (list, tuple, dict, set, frozenset))]
    seen = 0
    while left:
        value = left.pop()
        seen += len(value)
        if seen > MAX_ITEMS:
            raise Unfollowed("lists within lists of this size")
        parts = [*value, *value.values()] if isinstance(value, dict) else value
        left.extend(part for part in parts if isinstance(part, (list, tuple, dict, set, frozenset)))


def joined(parts: list[Any], times: int = 1) -> None:
    """Reject strings whose concatenation would be too long. Raises Unfollowed."""
    if sum(len(part) for part in parts if isinstance(part, (str, bytes, Bulk))) * times > 1 << 24:
        raise Unfollowed("a text of many megabytes")


_WIDTHS: dict[Any, int] = {str: 1, bytes: 1, bytearray: 1, list: 8, tuple: 8}
_SIZED = (str, bytes, bytearray, list, tuple, Bulk)


def binary(action: Callable[[Any, Any], Any], left: Any, right: Any, weigh: Callable[[int], None]) -> Any:
    """Apply a binary operator. A result that is too large becomes a Bulk. Raises Unfollowed and Python's errors."""
    if action is operator.mul:
        sized, count = (right, left) if isinstance(right, _SIZED) else (left, right)
        if isinstance(sized, _SIZED) and isinstance(count, int) and len(sized) * count > MAX_LENGTH:
            kind = sized.kind if isinstance(sized, Bulk) else type(sized)
            return Bulk(kind, len(sized) * count, weigh, _WIDTHS[kind])
    if isinstance(left, Bulk) or isinstance(right, Bulk):
        if action is operator.add:
            kind = left.kind if isinstance(left, Bulk) else right.kind
            return Bulk(kind, len(left) + len(right), weigh, _WIDTHS[kind])
        raise Unfollowed("computing with a value of many megabytes")
    if action is operator.add and type(left) is type(right) and type(left) in _WIDTHS:
        if len(left) + len(right) > MAX_TEXT:
            return Bulk(type(left), len(left) + len(right), weigh, _WIDTHS[type(left)])
    elif action is operator.mod and isinstance(left, str | bytes):
        form = left if isinstance(left, str) else left.decode("latin-1")
        bearable(right)
        joined(list(right) if isinstance(right, tuple) else [right], bounded_format(form).count("%") + 1)
    elif isinstance(left, int) and isinstance(right, int):
        _bounded(action, left, right)
    return action(left, right)


def _bounded(action: Callable[[Any, Any], Any], left: int, right: int) -> None:
    bits = left.bit_length()
    if action is operator.pow:
        bits = bits * max(right, 0) if abs(left) > 1 else 1
    elif action is operator.lshift:
        bits += max(right, 0)
    elif action is operator.mul:
        bits += right.bit_length()
    if bits > MAX_BITS:
        raise Unfollowed("numbers of more than 39,000 digits")


def bounded_format(form: str) -> str:
    """Return a format string if its field widths are within the limit. Raises Unfollowed."""
    if re.search(r"\d{5}|\*", form) and re.search(r"%[-+ #0]*(?:\d{5,}|\*)|[:.<>=^+]\s*0?\d{5,}", form):
        raise Unfollowed("a format that is wider than 9,999 characters")
    return form


def own_precision() -> Any:
    """Return a context manager that gives a script its own `decimal` settings, which otherwise belong to the thread."""
    return decimal.localcontext(decimal.Context())


def ordinary(error: BaseException) -> bool:
    """Return whether an exception belongs to the script, rather than being the lab's signal to stop it."""
    return not isinstance(error, Unfollowed | Busy | Departure | HostAccessError)
