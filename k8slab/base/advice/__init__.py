"""The wording of remedies. The scheduler and the network report a `Cause`, and code decides by that, never by text."""

from __future__ import annotations

from typing import NamedTuple


class Cause(NamedTuple):
    """Why something failed: a fixed name, and the values that its remedy mentions."""

    name: str
    facts: tuple[tuple[str, str], ...] = ()

    @classmethod
    def of(cls, name: str, /, **facts: object) -> Cause:
        """Return a cause with its facts as text."""
        return cls(name, tuple((key, str(value)) for key, value in facts.items()))
