"""The parser for `date -d`: `next monday`, `2024-01-31 +1 month`, `5pm`."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta

from k8slab.base.sim.clock import SECOND

_UNIX = datetime(1970, 1, 1, tzinfo=UTC)
_MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()
_DAYS = "mon tue wed thu fri sat sun".split()
_UNITS = {"sec": 1, "second": 1, "min": 60, "minute": 60, "hour": 3600}
_DAYS_LONG = {"day": 1, "week": 7, "fortnight": 14}
_ORDINALS = {"last": -1, "this": 0, "next": 1}
_ZONES = {"utc": 0, "gmt": 0, "z": 0, "cet": 60, "cest": 120, "est": -300, "edt": -240, "pst": -480, "pdt": -420}
_UNIT = r"(sec|second|min|minute|hour|day|week|fortnight|month|year)s?\b"


class Spoken:
    """A parser for one date string, which consumes it item by item.

    Args:
        now: the current time, in microseconds since 1970.
    """

    def __init__(self, now: int) -> None:
        self.now = _UNIX + timedelta(microseconds=now)
        self.date: tuple[int, int, int] | None = None
        self.time: tuple[int, int, float] | None = None
        self.months = self.days = self.seconds = self.zone = 0
        self.weekday: tuple[int, int] | None = None
        self.has_year = False

    def read(self, text: str) -> int | None:
        """Parse a date into microseconds since 1970. Return None if it is invalid."""
        left = re.sub(r"\([^)]*\)", " ", text.lower()).strip()
        while left:
            for pattern, action in _PIECES:
                found = re.match(pattern, left)
                if found:
                    action(self, found)
                    left = left[found.end() :].lstrip(" ,")
                    break
            else:
                return None
        try:
            return self._moment()
        except (ValueError, OverflowError):
            return None

    def _moment(self) -> int:
        year, month, day = self.date or (self.now.year, self.now.month, self.now.day)
        if not 1 <= month <= 12:
            raise ValueError(month)
        datetime(year, month, day)  # reject a nonexistent date before relative offsets are added
        count = year * 12 + month - 1 + self.months
        first = datetime(count // 12, count % 12 + 1, 1, tzinfo=UTC)
        if self.time is not None:
            hours, minutes, seconds = self.time
        elif self.date is not None or self.weekday is not None:
            hours, minutes, seconds = 0, 0, 0.0
        else:
            hours, minutes, seconds = self.now.hour, self.now.minute, self.now.second + self.now.microsecond / 1e6
        if hours > 23 or minutes > 59 or seconds > 60:
            raise ValueError(self.time)
        then = first + timedelta(days=day - 1 + self.days)
        if self.weekday is not None and self.date is None:
            number, ordinal = self.weekday
            then += timedelta(days=(number - then.weekday()) % 7)
            then += timedelta(days=7 * (ordinal - (ordinal > 0 and then.date() != self.now.date())))
        then += timedelta(hours=hours, minutes=minutes - self.zone, seconds=self.seconds)
        return round((then - _UNIX).total_seconds()) * SECOND + round(seconds * SECOND)

    # -- pieces -----------------------------------------------------------------------------------------------------

    def _day(self, found: re.Match[str]) -> None:
        self.date, self.has_year = (int(found["y"]), int(found["m"]), int(found["d"])), True

    def _named(self, found: re.Match[str]) -> None:
        year = found["y"]
        self.has_year = bool(year)
        self.date = int(year) if year else self.now.year, _MONTHS.index(found["m"]) + 1, int(found["d"])

    def _clock(self, found: re.Match[str]) -> None:
        hours = int(found["h"])
        if found["half"]:
            hours = hours % 12 + 12 * (found["half"] == "p")
        self.time = hours, int(found["min"] or 0), float((found["s"] or "0").replace(",", "."))
        if found["zone"]:  # this also applies to `10:00 +1 day`, which means UTC+1 and one day later
            sign, digits = found["zone"][0], found["zone"][1:].replace(":", "")
            minutes = int(digits) * 60 if len(digits) < 3 else int(digits[:-2]) * 60 + int(digits[-2:])
            self.zone = -minutes if sign == "-" else minutes

    def _zone(self, found: re.Match[str]) -> None:
        self.zone = _ZONES[found[1]]

    def _relative(self, found: re.Match[str]) -> None:
        amount = _ORDINALS.get(found[1] or "", 0) if found[1] in _ORDINALS else int((found[1] or "1").replace(" ", ""))
        amount = -amount if found[3] else amount
        unit = found[2]
        if unit in _UNITS:
            self.seconds += amount * _UNITS[unit]
        elif unit in _DAYS_LONG:
            self.days += amount * _DAYS_LONG[unit]
        else:
            self.months += amount * (12 if unit == "year" else 1)

    def _weekday(self, found: re.Match[str]) -> None:
        self.weekday = _DAYS.index(found[2]), _ORDINALS[found[1] or "this"]

    def _word(self, found: re.Match[str]) -> None:
        self.days += {"yesterday": -1, "tomorrow": 1}.get(found[1], 0)

    def _number(self, found: re.Match[str]) -> None:
        """Parse a bare number: as the year if the date lacks one, else as a full date, else as a time."""
        digits = found[0]
        if self.date is not None and not self.has_year and (self.time is not None or len(digits) > 2):
            self.date, self.has_year = (int(digits), *self.date[1:]), True
        elif len(digits) > 4:
            self.date, self.has_year = (int(digits[:-4]), int(digits[-4:-2]), int(digits[-2:])), True
        else:
            self.time = (int(digits), 0, 0) if len(digits) < 3 else (int(digits[:-2]), int(digits[-2:]), 0)


_NAMES, _WEEKDAYS = "|".join(_MONTHS), "|".join(_DAYS)
_PIECES: tuple[tuple[str, Callable[[Spoken, re.Match[str]], None]], ...] = (
    (r"(?P<y>\d{4})[-/](?P<m>\d\d?)[-/](?P<d>\d\d?)(?:t(?=\d)|\b)", Spoken._day),
    (r"(?P<m>\d\d?)/(?P<d>\d\d?)/(?P<y>\d{4})\b", Spoken._day),
    (rf"(?P<d>\d\d?)[- ]?(?P<m>{_NAMES})[a-z]*\.?(?:[- ,]+(?P<y>\d{{4}})\b)?", Spoken._named),
    (rf"(?P<m>{_NAMES})[a-z]*\.? +(?P<d>\d\d?)\b(?!:)(?:(?:,? +|, *)(?P<y>\d{{4}})\b(?!:))?", Spoken._named),
    (
        r"(?P<h>\d\d?):(?P<min>\d\d)(?::(?P<s>\d\d(?:[.,]\d+)?))?(?: *(?P<half>[ap])\.?m\b\.?)?"
        r"(?: *(?P<zone>[-+]\d\d?(?::?\d\d)?)(?!\d))?",
        Spoken._clock,
    ),
    (r"(?P<h>\d\d?)(?P<min>)(?P<s>)(?P<zone>) *(?P<half>[ap])\.?m\b\.?", Spoken._clock),
    (rf"([-+]? *\d+|last|this|next)? *\b{_UNIT}( +ago\b)?", Spoken._relative),
    (rf"(?:(last|this|next) +)?({_WEEKDAYS})[a-z]*\.?", Spoken._weekday),
    (r"(now|today|yesterday|tomorrow)\b", Spoken._word),
    (rf"({'|'.join(_ZONES)})\b", Spoken._zone),
    (r"\d+\b", Spoken._number),
)
"""The pattern for each kind of date item, matched at the start of the remaining text, and its handler."""


def understood(text: str, now: int) -> int | None:
    """Parse a date into microseconds since 1970. Return None if GNU `date` considers it invalid.

    >>> understood("2024-01-31 +1 month", 0) == understood("2024-03-02", 0)
    True
    """
    seconds = re.fullmatch(r"\s*@(-?\d+(?:\.\d+)?)\s*", text)
    return int(float(seconds[1]) * SECOND) if seconds else Spoken(now).read(text)
