"""jq's date functions, for Unix seconds, ISO 8601 and "broken down" times (year, month from 0, day, ...)."""

from __future__ import annotations

import calendar
from datetime import UTC, datetime
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.values import JqFault, finite, kind, named
from k8slab.programs.runtime.date_format import strftime

ISO = "%Y-%m-%dT%H:%M:%SZ"


def parsed(value: Any, form: str = ISO) -> list[Any]:
    """Parse a string into a broken down time (`strptime`)."""
    if not isinstance(value, str):
        raise JqFault(f"strptime/1 requires string inputs and arguments, not {named(value)}")
    try:
        return _parts(datetime.strptime(value.replace("UTC", "+0000"), form.replace("%Z", "%z")), 0)
    except ValueError:
        raise JqFault(f'date "{value}" does not match format "{form}"') from None


def broken_down(value: Any) -> list[Any]:
    """Convert Unix seconds to a broken down time (`gmtime`)."""
    if kind(value) != "number":
        raise JqFault("gmtime() requires a number")
    return _parts(datetime.fromtimestamp(value // 1, UTC), value % 1)


def _parts(when: datetime, rest: float) -> list[Any]:
    day = when.timetuple()
    seconds = finite(when.second + rest)
    return [
        when.year,
        when.month - 1,
        when.day,
        when.hour,
        when.minute,
        seconds,
        (day.tm_wday + 1) % 7,
        day.tm_yday - 1,
    ]


def seconds(value: Any) -> int:
    """Convert a broken down time to Unix seconds (`mktime`)."""
    if not isinstance(value, list) or len(value) < 6:
        raise JqFault("mktime requires array inputs" if not isinstance(value, list) else "mktime requires 6 numbers")
    year, month, *rest = value[:6]
    return calendar.timegm((year, month + 1, *(int(each) for each in rest)))


def written(value: Any, form: str = ISO) -> str:
    """Format Unix seconds or a broken down time (`strftime`)."""
    if kind(value) not in ("number", "array"):
        raise JqFault("strftime/1 requires parsed datetime inputs")
    return strftime(form, int(value if kind(value) == "number" else seconds(value)) * 1_000_000)
