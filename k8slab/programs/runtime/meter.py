"""Memory and step accounting for the values that interpreted scripts create.

An interpreter cannot tell when a script drops a value. The meter therefore keeps a reference to each large value, and
releases those that nothing else refers to. Small values are paid for in steps, which limits their number.
"""

from __future__ import annotations

import gc
import io
import sys
from collections import deque
from typing import Any

from k8slab.programs.runtime.budget import Budget

LARGE = 512
"""Minimum size in bytes at which a value counts against the memory budget."""
SMALL_BYTES_PER_STEP = 64
CHARACTERS_PER_STEP = 512
SLACK = 16 << 20
"""Bytes of unreferenced values that may accumulate before the meter releases them."""
COLLECTION_STEPS = 200_000
MATCH_STEPS = 24
TEXTS = (str, bytes, bytearray)
CONTAINERS = (list, tuple, dict, set, frozenset, deque)
_NUMBERS = frozenset((int, float, bool, type(None)))


def size_of(value: Any) -> int:
    """Estimate the bytes of a value without its items, in the same way for every version of Python."""
    if isinstance(value, str):
        return len(value) if value.isascii() else 4 * len(value)
    if isinstance(value, (bytes, bytearray)):
        return len(value)
    if isinstance(value, CONTAINERS):
        return 64 + len(value) * (64 if isinstance(value, (dict, set, frozenset)) else 8)
    if isinstance(value, int):
        return value.bit_length() >> 3
    if isinstance(value, (io.BytesIO, io.StringIO)):
        return 0 if value.closed else value.tell() * (4 if isinstance(value, io.StringIO) else 1)
    return 0


def extent(value: Any, seen: dict[int, tuple[int, int]]) -> tuple[int, int, int]:
    """Return a nested value's item count, its character count and the number of items visited.

    A shared part counts as often as it occurs, as it does when the value is printed or compared, but is visited once.

    >>> pair = ["ab", "c"]
    >>> extent([pair, pair], {})[1]
    6
    """
    if isinstance(value, TEXTS):
        return 0, len(value), 0
    if not isinstance(value, CONTAINERS):
        return 0, 0, 0
    if id(value) in seen:
        return (*seen[id(value)], 0)
    seen[id(value)] = 0, 0
    parts = [*value, *value.values()] if isinstance(value, dict) else value
    items = visited = len(parts) + 32
    characters, kinds = 0, set(map(type, parts))
    if kinds == {str}:
        characters = sum(map(len, parts))
    elif not kinds <= _NUMBERS:
        visited *= 4
        for part in parts:
            if type(part) is str:
                characters += len(part)
            elif type(part) not in _NUMBERS:
                more, longer, further = extent(part, seen)
                items, characters, visited = items + more, characters + longer, visited + further
    seen[id(value)] = items, characters
    return items, characters, visited


class Meter:
    """A meter that counts one script's values against its memory and step budget.

    >>> meter = Meter(Budget(max_memory=2500))
    >>> for letter in "abcde":
    ...     kept = meter.made(letter * 1000)
    >>> meter.budget.held
    2000
    """

    def __init__(self, budget: Budget) -> None:
        self.budget = budget
        self._values: dict[int, list[Any]] = {}
        """The large values by id, each with its size."""
        self._unswept = 0

    def made(self, value: Any) -> Any:
        """Count a new or grown value against the budget, and return the value.

        Raise OutOfMemory or OutOfSteps if the budget is exceeded.
        """
        size = size_of(value)
        if size < LARGE:
            self.budget.spend(size // SMALL_BYTES_PER_STEP)
            return value
        entry = self._values.get(id(value))
        more = size - (entry[1] if entry else 0)
        if more > 0:
            if isinstance(value, int):  # multiplication and conversion take quadratic time
                self.budget.spend(size * size >> 15)
            self._unswept += more
            if self._unswept > SLACK + len(self._values) * LARGE:
                self._sweep()
            self._make_room(more)
            self.budget.hold(more)
            self.budget.spend(2)
            self._values[id(value)] = [value, size]
        return value

    def reserve(self, size: int) -> None:
        """Check that a value of `size` bytes fits in the budget before it is created.

        Raise OutOfMemory or OutOfSteps otherwise.
        """
        self._make_room(size)
        self.budget.check(size)

    def visit(self, value: Any, per_step: float = 32) -> int:
        """Spend the steps needed to traverse a nested value, and return its number of characters.

        Raise OutOfSteps if the budget is exceeded.

        Args:
            value: the value that is traversed.
            per_step: the number of items visited in one step.
        """
        items, characters, visited = extent(value, {})
        self.budget.spend(int(items / per_step) + visited // 64 + characters // CHARACTERS_PER_STEP)
        return characters

    def matches(self, pattern: Any, text: Any, replacement: Any = "") -> None:
        """Spend steps for each match of a regex, and check that the result fits in the memory budget."""
        size = len(text)
        for hit in pattern.finditer(text):
            self.budget.spend(MATCH_STEPS)
            if isinstance(replacement, TEXTS) and replacement:
                size += len(replacement) + (hit.end() - hit.start()) * str(replacement).count("\\")
        self.reserve(size)

    def _make_room(self, size: int) -> None:
        if not self.budget.fits(size):
            self._sweep()
        if not self.budget.fits(size) and size <= self.budget.max_memory:
            # Without a collection, the result would depend on when Python last removed reference cycles.
            gc.collect()
            self._sweep()
            if self.budget.fits(size):
                self.budget.spend(COLLECTION_STEPS)

    def _sweep(self) -> None:
        """Release the values that only the meter holds; the newest first, since these may contain older ones."""
        values, probe = self._values, [object()]
        alone = sys.getrefcount(probe[0])
        for key in [*reversed(values), *values]:
            entry = values.get(key)
            if entry is not None and sys.getrefcount(entry[0]) <= alone:
                self.budget.release(entry[1])
                del values[key]
        self._unswept = 0
