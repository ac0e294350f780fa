"""Heap accounting: charges a script's strings, arrays and built-in calls to the process's budget."""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterable
from typing import Any

from k8slab.programs.plugins.apps.javascript.values import Native, Thing, text
from k8slab.programs.runtime.budget import Budget

SMALL = 256
"""Values up to this many bytes are not tracked. The step budget limits how many of them a script can create."""
SWEEP = 16 << 20
"""Bytes allocated between two sweeps for unreferenced values."""
COLLECTION = 300_000
"""Steps for one run of Python's garbage collector."""
COMPILATION = 1000
"""Steps for compiling a regular expression that is not in the cache."""
CONSTANT = frozenset("push pop shift at get set has add delete isArray charAt charCodeAt resolve".split())
"""The built-in functions that take constant time."""
DEPTHS = {
    **dict.fromkeys("log info debug error warn trace table inspect format complain".split(), 4),
    **dict.fromkeys("stringify json send structuredClone join toString flat".split(), 200),
}
"""The built-in functions that traverse nested objects, with their maximum depth."""


def size_of(value: Any) -> int:
    """Return the bytes of a string, an array or a built-in collection, without those of its items."""
    if isinstance(value, Thing):
        return len(value.data) if isinstance(value.data, bytes) else 64 * len(value.items) + size_of(value.data)
    if isinstance(value, str):
        return len(value) * (1 if value.isascii() else 2)
    return len(value) * (8 if isinstance(value, list) else 200) if isinstance(value, list | dict) else 0


class Heap:
    """The tracker of a script's large values. A value is charged until only this tracker refers to it."""

    def __init__(self, budget: Budget) -> None:
        self.budget, self.fresh = budget, 0
        self.values: dict[int, tuple[Any, int]] = {}
        self.patterns: set[str] = set()

    def keep(self, value: Any) -> Any:
        """Count a value that was created or has grown, and return it. Raises OverBudget."""
        size = size_of(value)
        growth = size - self.values.get(id(value), (None, 0))[1]
        if size > SMALL and growth > 0:
            self.reserve(growth)
            self.budget.held += growth
            self.values[id(value)] = value, size
            self.fresh += growth
        return value

    def reserve(self, size: int) -> None:
        """Make sure that there is room for an allocation. Raises OverBudget."""
        if self.fresh > SWEEP or not self.budget.fits(size):
            self._sweep()
        if not self.budget.fits(size) and size < self.budget.max_memory:
            gc.collect()  # Closures form cycles, and the result must not depend on when the collector last ran.
            self._sweep()
            self.budget.spend(COLLECTION * self.budget.fits(size))
        self.budget.check(size)

    def _sweep(self) -> None:
        # This sentinel has no other reference, so its reference count is that of a dropped value.
        self.values[0] = [], 0
        counts = {key: sys.getrefcount(entry[0]) for key, entry in self.values.items()}
        for key in [key for key, count in counts.items() if count <= counts[0]]:
            self.budget.release(self.values.pop(key)[1])
        self.fresh = 0

    def visit(self, values: Iterable[Any], depth: int = 200, objects: bool = False) -> None:
        """Charge for traversing or stringifying nested values. A shared part is charged for each occurrence."""
        around: set[int] = set()

        def size(value: Any, left: int) -> int:
            items = value.items.values() if objects and isinstance(value, Thing) and value.kind != "Function" else value
            if items is value and not isinstance(value, list):
                return size_of(value) if isinstance(value, str) else 8
            if not left or id(value) in around:
                return 8
            self.budget.spend(2 * len(items) + 2)
            around.add(id(value))
            total = sum(size(each, left - 1) for each in items)
            around.discard(id(value))
            return total

        total = sum(size(each, depth) for each in values)
        if total > SMALL:
            self.reserve(total)
            self.budget.spend(total // SMALL)

    def call(self, function: Native, this: Any, arguments: list[Any]) -> Any:
        """Call a built-in function, and charge for its arguments, its object and its result."""
        self.budget.spend(4)
        if function.name == "RegExp" and (source := text((*arguments, "")[0])) not in self.patterns:
            self.budget.spend(COMPILATION + 10 * len(source))
            self.patterns.add(source)
        if function.name not in CONSTANT:
            deep = function.name in DEPTHS
            self.visit(arguments, DEPTHS.get(function.name, 200), deep)
            if deep and isinstance(this, list):
                self.visit([this])
            elif isinstance(this, str | list) or isinstance(getattr(this, "data", None), dict | bytes):
                self.budget.spend(size_of(this) // (8 if isinstance(this, list) else SMALL))
        result = function.call(this, arguments)
        if isinstance(result, list) and result is not this and function.name not in CONSTANT:
            self.budget.spend(len(result) // 2)
        self.keep(this)
        return self.keep(result)
