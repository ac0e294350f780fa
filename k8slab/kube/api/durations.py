"""A parser for Go durations such as `1h30m`, `500ms` and `-1.5s` (`time.ParseDuration`)."""

from __future__ import annotations

import re

_MICROSECONDS = {"ns": 0.001, "us": 1, "µs": 1, "μs": 1, "ms": 1000, "s": 10**6, "m": 60 * 10**6, "h": 3600 * 10**6}
_NUMBER = re.compile(r"\d+\.?\d*|\.\d+")
_UNIT = re.compile(r"[^\d.]*")


def parse(text: str) -> int:
    """Parse a duration into microseconds.

    Raises ValueError with Go's message, such as `time: missing unit in duration "5"`.
    """
    rest = text[1:] if text[:1] in ("+", "-") else text
    if rest == "0":
        return 0
    if not rest:
        raise ValueError(f'time: invalid duration "{text}"')
    total = 0.0
    while rest:
        number = _NUMBER.match(rest)
        if number is None:
            raise ValueError(f'time: invalid duration "{text}"')
        unit = _UNIT.match(rest, number.end())
        if not unit[0]:
            raise ValueError(f'time: missing unit in duration "{text}"')
        if unit[0] not in _MICROSECONDS:
            raise ValueError(f'time: unknown unit "{unit[0]}" in duration "{text}"')
        total += float(number[0]) * _MICROSECONDS[unit[0]]
        rest = rest[unit.end() :]
    return -round(total) if text.startswith("-") else round(total)
