"""Value types, numbers and errors of redis."""

from __future__ import annotations

import math
import re
from collections.abc import Callable
from typing import Any

Reply = Any
"""None, a number, a text, a list of replies, or one of the two below."""
Table = dict[str, list[Any]]
"""By key: its type, its value, and the Unix time in milliseconds at which it expires (None: never)."""
MAX_DATA = 1 << 20
"""Characters of all keys and values that a simulated server holds."""
MAX_STRING = 512 << 20
"""Bytes of one string in a real server."""
FULL = "OOM command not allowed when used memory > 'maxmemory'."


class Status(str):
    """A reply without quotes, such as OK."""


class Failure(Exception):
    """An error reply."""


OK = Status("OK")
WRONG_TYPE = "WRONGTYPE Operation against a key holding the wrong kind of value"
NO_INTEGER = "ERR value is not an integer or out of range"
EMPTY: dict[str, Callable[[], Any]] = {"string": str, "list": list, "set": dict, "hash": dict, "zset": dict}


def number(text: str) -> int:
    """An integer. Raises Failure."""
    if not re.fullmatch(r"-?\d{1,19}", text):
        raise Failure(NO_INTEGER)
    return int(text)


def decimal(text: str) -> float:
    """A score. Raises Failure."""
    try:
        value = float(text.lstrip("("))
    except ValueError:
        raise Failure("ERR value is not a valid float") from None
    return value


def shown(value: float) -> str:
    """A float as redis prints it."""
    if math.isinf(value):
        return "inf" if value > 0 else "-inf"
    return str(int(value)) if value == int(value) else repr(value)


class Values:
    """The values of one database for the time of a command.

    Args:
        data: its keys; changed in place.
        now: Unix time in milliseconds.
        choose: a number below another, for random keys.
    """

    def __init__(self, data: Table, now: int, choose: Callable[[int], int]) -> None:
        self.data, self.now, self.choose = data, now, choose
        for key in [key for key, held in data.items() if held[2] is not None and held[2] <= now]:
            del data[key]

    def held(self, key: str, kind: str) -> Any:
        """The value of a key, None where there is none. Raises Failure for another type."""
        found = self.data.get(key)
        if found is not None and found[0] != kind:
            raise Failure(WRONG_TYPE)
        return None if found is None else found[1]

    def made(self, key: str, kind: str) -> Any:
        """The value of a key, which is made where there is none."""
        value = self.held(key, kind)
        if value is None:
            value = EMPTY[kind]()
            self.data[key] = [kind, value, None]
        return value

    def removed(self, key: str, kind: str, *names: str) -> int:
        """Take members out of what a key holds; returns how many were there."""
        found = self.held(key, kind) or {}
        gone = sum(found.pop(each, None) is not None for each in names)
        self.tidy(key)
        return gone

    def tidy(self, key: str) -> None:
        """Empty collections are no keys."""
        if key in self.data and not self.data[key][1] and self.data[key][0] != "string":
            del self.data[key]
