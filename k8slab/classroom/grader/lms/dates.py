"""Parser for submission times from learning management systems and spreadsheets, in any language."""

from __future__ import annotations

import functools
import re
import unicodedata
from datetime import datetime
from typing import Any

from k8slab.classroom.grader.model.warning import Cause, GradingError, GradingWarning

ORDERS = "DMY", "MDY", "YMD"
_EMPTY = "", "-", "–", "—"
#: A Moodle server that lacks the user's locale writes English weekdays into dates of other languages.
_WEEKDAY = re.compile(r"\(?(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day\)?,?", re.IGNORECASE)
_EXAMPLE = "write it as in 2026-02-10 17:30"


class DateError(GradingError):
    """A date is unreadable or ambiguous; the message says how to fix it."""

    def __init__(self, text: str, kind: Cause = Cause.ROSTER) -> None:
        super().__init__(GradingWarning(kind, text))


def read_time(text: str, order: str = "") -> datetime | None:
    """Return the date and time in a cell, or None for an empty one. Raises DateError.

    ``order`` is one of ``ORDERS``, and decides how a date such as 03/02/2026 is read.

    >>> read_time("Tuesday, 10 February 2026, 5:30 pm")
    datetime.datetime(2026, 2, 10, 17, 30)
    """
    if text in _EMPTY:
        return None
    plain = _WEEKDAY.sub(" ", unicodedata.normalize("NFKC", text)).strip()
    orders = ("YMD",) if re.match(r"\D*\d{4}", plain) else (order,) if order else _possible_orders(plain)
    readings = [found for one in orders if (found := _parser(one).get_date_data(plain)).date_obj]
    times = sorted({found.date_obj for found in readings})
    if not times:
        raise DateError(f"cannot read {text!r} as a date and time: {_EXAMPLE}")
    if any(found.period != "time" for found in readings):
        raise DateError(f"{text!r} has no time of day: {_EXAMPLE}")
    if len(times) > 1:
        meanings = " or ".join(f"{one:%Y-%m-%d}" for one in times)
        raise DateError(f"{text!r} is ambiguous ({meanings})", Cause.DATE_ORDER)
    if (zone := times[0].tzname()) and not zone.startswith(("UTC", "GMT", "Z")):
        raise DateError(f"the time zone in {text!r} is ambiguous: replace {zone} with an offset such as +08:00")
    return times[0]


def _possible_orders(text: str) -> tuple[str, ...]:
    """Return the orders to try. A date with dots has the day first, and a two-digit year may come first."""
    if re.search(r"\d\. ?\d\d?\. ?\d{4}", text):
        return ("DMY",)
    return ORDERS if re.search(r"(?<!\d)\d\d([-/.])\d\d?\1\d\d?(?!\d)", text) else ORDERS[:2]


@functools.cache
def _parser(order: str) -> Any:
    from dateparser.date import DateDataParser

    settings = {"DATE_ORDER": order, "STRICT_PARSING": True, "RETURN_TIME_AS_PERIOD": True}
    return DateDataParser(settings={**settings, "PARSERS": ["absolute-time"]})
