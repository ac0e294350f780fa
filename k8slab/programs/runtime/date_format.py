"""Date formatting, as `date +FORMAT` does it."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta, tzinfo

UNIX = datetime(1970, 1, 1, tzinfo=UTC)
SHORT = {
    "F": "%Y-%m-%d",
    "T": "%H:%M:%S",
    "R": "%H:%M",
    "D": "%m/%d/%y",
    "c": "%a %b %e %H:%M:%S %Y",
    "r": "%I:%M:%S %p",
}
_OWN: dict[str, Callable[[datetime], str]] = {
    "e": lambda now: f"{now.day:2d}", "k": lambda now: f"{now.hour:2d}", "l": lambda now: f"{now.hour % 12 or 12:2d}",
    "s": lambda now: str((now - UNIX) // timedelta(seconds=1)), "N": lambda now: f"{now.microsecond * 1000:09d}",
    "h": lambda now: f"{now:%b}", "P": lambda now: f"{now:%p}".lower(), "q": lambda now: str((now.month + 2) // 3),
    "C": lambda now: f"{now.year // 100:02d}", "x": lambda now: f"{now:%m/%d/%y}", "X": lambda now: f"{now:%H:%M:%S}",
    "%": lambda _: "%", "n": lambda _: "\n", "t": lambda _: "\t",
}  # fmt: skip
"""The format letters that Python's `strftime` does not support on every system."""


def moment(unix_us: int) -> datetime:
    """Convert Unix microseconds to a UTC datetime."""
    return UNIX + timedelta(microseconds=unix_us)


def strftime(form: str, unix_us: int, zone: tzinfo = UTC) -> str:
    """Format a time as `date +FORMAT` does.

    >>> strftime("%F %T %e %s", 0)
    '1970-01-01 00:00:00  1 0'
    """
    now = moment(unix_us).astimezone(zone)
    while _has_short(form):
        form = re.sub(r"%([FTRDcr])", lambda found: SHORT[found[1]], form)

    def one(found: re.Match[str]) -> str:
        flag, letter = found[1], found[2]
        if flag + letter == ":z":
            return f"{now:%z}"[:3] + ":" + f"{now:%z}"[3:]
        if letter == "N" and flag.isdigit():
            return _OWN["N"](now)[: int(flag)]
        if letter in _OWN:
            text = _OWN[letter](now)
        else:
            text = now.strftime("%" + letter) if letter in "aAbBdGgHIjmMpSuUVwWyYzZ" else found[0]
        if flag == "_":
            return (text.lstrip("0") or "0").rjust(len(text))
        return text.lstrip("0 ") or "0" if flag == "-" else text.upper() if flag == "^" else text

    return re.sub(r"%([-_0^:]?\d?)([A-Za-z%])", one, form)


def _has_short(form: str) -> bool:
    return bool(re.search(r"(?<!%)%[FTRDcr]", form))
