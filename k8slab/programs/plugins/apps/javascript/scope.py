"""Variable scopes, and the exceptions that implement control flow."""

from __future__ import annotations

import math
from collections.abc import Generator
from typing import Any

from k8slab.programs.plugins.apps.javascript.values import number

Walk = Generator[Any, Any, Any]
"""A generator that evaluates part of a script. It yields what the script awaits, and returns the value."""
BITS = 1 << 32


class Jump(Exception):
    """Raised by `break` and `continue`, with their label."""


class Return(Exception):
    """Raised by `return`, with its value."""


class Scope:
    """A variable scope, with a link to its enclosing scope."""

    def __init__(self, names: dict[str, Any], around: Scope | None = None, calls: bool = False) -> None:
        self.names, self.around, self.calls = names, around, calls
        self.fixed: set[str] = set()

    def holder(self, name: str) -> Scope | None:
        """Return the innermost scope that defines a name, or None."""
        scope: Scope | None = self
        while scope is not None and name not in scope.names:
            scope = scope.around
        return scope


def signed(value: Any) -> int:
    """Convert a value to a signed 32-bit integer."""
    value = number(value)
    value = 0 if isinstance(value, float) and not math.isfinite(value) else int(value)
    return (value + BITS // 2) % BITS - BITS // 2


class Short(Exception):
    """Raised to short-circuit `a?.b` if `a` is null or undefined."""
