"""GNU's tools read dates as `date -d` of coreutils 9 does: on a Wednesday, 2026-05-13 at 14:30:15."""

from datetime import UTC, datetime

import pytest

from k8slab.programs.plugins.commands.unix.date_parser import understood

NOW = datetime(2026, 5, 13, 14, 30, 15, tzinfo=UTC)
READ = {
    "2024-01-31 +1 month": "2024-03-02 00:00:00",
    "2024-02-29 -1 year": "2023-03-01 00:00:00",
    "2024-03-01 yesterday": "2024-02-29 00:00:00",
    "next monday": "2026-05-18 00:00:00",
    "wednesday": "2026-05-13 00:00:00",
    "next wednesday": "2026-05-20 00:00:00",
    "last friday": "2026-05-08 00:00:00",
    "friday 17:00": "2026-05-15 17:00:00",
    "2 weeks ago": "2026-04-29 14:30:15",
    "yesterday 10:00": "2026-05-12 10:00:00",
    "+2 hours 30 minutes": "2026-05-13 17:00:15",
    "last month": "2026-04-13 14:30:15",
    "10:30pm": "2026-05-13 22:30:00",
    "Jan 15, 2024 10:30 PM": "2024-01-15 22:30:00",
    "15-Jan-2024": "2024-01-15 00:00:00",
    "Mon, 15 Jan 2024 10:30:00 GMT": "2024-01-15 10:30:00",
    "Oct 12 07:28:00 2026 GMT": "2026-10-12 07:28:00",
    "2024-01-15T10:30:00+02:00": "2024-01-15 08:30:00",
    "2024-01-01 00:00:00 +1 day": "2024-01-01 23:00:00",  # one hour east of Greenwich, and a day later
    "1970-01-01 UTC +90 seconds": "1970-01-01 00:01:30",
    "01/02/2024": "2024-01-02 00:00:00",
    "@86400": "1970-01-02 00:00:00",
    "2024-02-30": None,
    "2024-13-01": None,
    "nonsense": None,
}


@pytest.mark.parametrize(("text", "wanted"), READ.items())
def test_dates_are_understood(text, wanted):
    found = understood(text, int(NOW.timestamp()) * 10**6)
    assert wanted == (None if found is None else datetime.fromtimestamp(found / 10**6, UTC).strftime("%F %T"))
