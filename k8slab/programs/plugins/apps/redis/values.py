"""Value types, numbers and errors of redis."""

from __future__ import annotations

import math
import re
from collections.abc import Callable
from typing import Any

Reply = Any
"""A reply: None, a number, a string, a list of replies, a `Status` or a `Failure`."""
Table = dict[str, list[Any]]
"""A database. Each key has its type, its value, and its expiry in Unix milliseconds (None for never)."""
MAX_DATA = 1 << 20
"""The maximum total size of a simulated server's keys and values, in characters."""
MAX_STRING = 512 << 20
"""The maximum size of one string in a real server, in bytes."""
FULL = "OOM command not allowed when used memory > 'maxmemory'."


class Status(str):
    """A status reply such as OK, which is printed without quotes."""


class Failure(Exception):
    """An error reply."""


OK = Status("OK")
WRONG_TYPE = "WRONGTYPE Operation against a key holding the wrong kind of value"
NO_INTEGER = "ERR value is not an integer or out of range"
EMPTY: dict[str, Callable[[], Any]] = {"string": str, "list": list, "set": dict, "hash": dict, "zset": dict}


def number(text: str) -> int:
    """Parse an integer. Raises Failure."""
    if not re.fullmatch(r"-?\d{1,19}", text):
        raise Failure(NO_INTEGER)
    return int(text)


def decimal(text: str) -> float:
    """Parse a float, such as a score. Raises Failure."""
    try:
        value = float(text.lstrip("("))
    except ValueError:
        raise Failure("ERR value is not a valid float") from None
    return value


def shown(value: float) -> str:
    """Format a float as Redis prints it."""
    if math.isinf(value):
        return "inf" if value > 0 else "-inf"
    return str(int(value)) if value == int(value) else repr(value)


class Values:
    """Access to the values of one database during a command.

    Args:
        data: the database, which is changed in place.
        now: Unix time in milliseconds.
        choose: a function that returns a random number below its argument.
    """

    def __init__(self, data: Table, now: int, choose: Callable[[int], int]) -> None:
        self.data, self.now, self.choose = data, now, choose
        for key in [key for key, held in data.items() if held[2] is not None and held[2] <= now]:
            del data[key]

    def held(self, key: str, kind: str) -> Any:
        """Return the value of a key, or None if it does not exist. Raises Failure if it has another type."""
        found = self.data.get(key)
        if found is not None and found[0] != kind:
            raise Failure(WRONG_TYPE)
        return None if found is None else found[1]

    def made(self, key: str, kind: str) -> Any:
        """Return the value of a key, creating an empty one if necessary."""
        value = self.held(key, kind)
        if value is None:
            value = EMPTY[kind]()
            self.data[key] = [kind, value, None]
        return value

    def removed(self, key: str, kind: str, *names: str) -> int:
        """Remove members from a key's collection, and return how many were removed."""
        found = self.held(key, kind) or {}
        gone = sum(found.pop(each, None) is not None for each in names)
        self.tidy(key)
        return gone

    def tidy(self, key: str) -> None:
        """Delete a key if its collection is empty, as Redis does."""
        if key in self.data and not self.data[key][1] and self.data[key][0] != "string":
            del self.data[key]
