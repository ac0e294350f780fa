"""RFC 3339 timestamps in the formats of metav1.Time and metav1.MicroTime."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from functools import lru_cache

_UNIX = datetime(1970, 1, 1, tzinfo=UTC)
_DIGITS = tuple(f"{number:02}" for number in range(60))


@lru_cache(maxsize=64)
def _date(days: int) -> str:
    """Return the date ``days`` days after 1970-01-01."""
    return (_UNIX + timedelta(days=days)).date().isoformat()


def rfc3339(unix_us: int) -> str:
    """Format Unix microseconds as ``2026-01-01T00:00:00Z``, truncating the fraction."""
    days, second = divmod(unix_us // 1_000_000, 86_400)
    minute, second = divmod(second, 60)
    return f"{_date(days)}T{_DIGITS[minute // 60]}:{_DIGITS[minute % 60]}:{_DIGITS[second]}Z"


def rfc3339_micro(unix_us: int) -> str:
    """Format Unix microseconds as ``2026-01-01T00:00:00.000000Z``."""
    return f"{rfc3339(unix_us)[:-1]}.{unix_us % 1_000_000:06}Z"


def rfc3339_nano(unix_us: int) -> str:
    """Format Unix microseconds as ``2026-01-01T00:00:00.000000000Z``, like `kubectl logs --timestamps`."""
    return f"{rfc3339_micro(unix_us)[:-1]}000Z"


@lru_cache(maxsize=4096)
def parse_rfc3339(text: str) -> int:
    """Parse an RFC 3339 timestamp into Unix microseconds. Raise ValueError if it is invalid."""
    moment = datetime.fromisoformat(text)
    if moment.tzinfo is None:
        raise ValueError(f"no time zone in {text!r}")
    return round((moment - _UNIX) / timedelta(microseconds=1))
