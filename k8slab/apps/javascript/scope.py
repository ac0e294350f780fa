"""Names and their values, and the ways in which a part of a script is left."""

from __future__ import annotations

import math
from collections.abc import Generator
from typing import Any

from k8slab.apps.javascript.values import number

Walk = Generator[Any, Any, Any]
"""A part of a script on its way: it comes back with what it awaits, and returns its value."""
BITS = 1 << 32


class Jump(Exception):
    """`break` and `continue`, with their label."""


class Return(Exception):
    """`return`, with its value."""


class Scope:
    """Names and their values, and the scope around them."""

    def __init__(self, names: dict[str, Any], around: Scope | None = None, calls: bool = False) -> None:
        self.names, self.around, self.calls = names, around, calls
        self.fixed: set[str] = set()

    def holder(self, name: str) -> Scope | None:
        """The scope that has a name."""
        scope: Scope | None = self
        while scope is not None and name not in scope.names:
            scope = scope.around
        return scope


def signed(value: Any) -> int:
    """A number as 32 bits."""
    value = number(value)
    value = 0 if isinstance(value, float) and not math.isfinite(value) else int(value)
    return (value + BITS // 2) % BITS - BITS // 2


class Short(Exception):
    """`a?.b` where there is no `a`."""
