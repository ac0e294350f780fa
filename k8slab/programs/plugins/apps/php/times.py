"""PHP's date and time functions."""

from __future__ import annotations

import re
from calendar import isleap, monthrange
from datetime import UTC, datetime, timedelta, tzinfo
from typing import Any
from zoneinfo import ZoneInfo

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.php.state import Library, Machine
from k8slab.programs.plugins.apps.php.values import Kind, Thing, listed, number, text
from k8slab.programs.runtime.time_zones import named_zone

FORMS = {
    "d": "%d", "D": "%a", "l": "%A", "m": "%m", "M": "%b", "F": "%B", "Y": "%Y", "y": "%y", "H": "%H", "i": "%M",
    "s": "%S", "h": "%I", "A": "%p", "O": "%z", "z": "%j",
    "r": "%a, %d %b %Y %H:%M:%S %z", "w": "%w", "W": "%V", "N": "%u", "I": "0",
}  # fmt: skip
UNITS = {"sec": 1, "min": 60, "hour": 3600, "day": 86400, "week": 604800}


def now(machine: Machine) -> float:
    """Return the current time in seconds since 1970."""
    return (machine.shell.wall + machine.shell.now) / SECOND


def zone(machine: Machine) -> tzinfo:
    """Return the script's time zone, or UTC if the setting is invalid."""
    return named_zone(machine.settings["date.timezone"]) or ZoneInfo("UTC")


def _choose(machine: Machine, name: Any) -> bool:
    machine.settings["date.timezone"] = text(name)
    return True


def date(machine: Machine, form: Any, at: Any = None) -> str:
    """Implement `date()`."""
    return _formed(machine, form, at, zone(machine))


def _formed(machine: Machine, form: Any, at: Any, place: tzinfo) -> str:
    moment = datetime.fromtimestamp(number(at) if at is not None else int(now(machine)), place)
    plain = {"j": str(moment.day), "n": str(moment.month), "G": str(moment.hour), "g": str(moment.hour % 12 or 12),
             "a": "am" if moment.hour < 12 else "pm", "U": str(int(moment.timestamp())),
             "u": f"{moment.microsecond:06d}",
             "v": f"{moment.microsecond // 1000:03d}", "S": "th" if 10 < moment.day < 14 else
             {1: "st", 2: "nd", 3: "rd"}.get(moment.day % 10, "th"), "P": moment.isoformat()[-6:],
             "c": moment.isoformat(timespec="seconds"), "e": str(place),
             "T": "GMT" if place is UTC else str(moment.tzname()), "L": str(int(isleap(moment.year))),
             "t": str(monthrange(moment.year, moment.month)[1]), "z": str(moment.timetuple().tm_yday - 1)}  # fmt: skip

    def sign(found: re.Match[str]) -> str:
        letter = found[0]
        if len(letter) > 1:
            return letter[1]
        return plain.get(letter) or (moment.strftime(FORMS[letter]) if letter in FORMS else letter)

    return re.sub(r"\\.|.", sign, text(form), flags=re.DOTALL)


def moment_of(machine: Machine, said: Any, base: Any = None) -> Any:
    """Implement `strtotime()` for dates, keywords and relative offsets. Returns False for anything else."""
    left = text(said).strip().lower()
    start = datetime.fromtimestamp(number(base) if base is not None else int(now(machine)), UTC)
    if left.startswith("@"):
        return int(number(left[1:]))
    if found := re.match(r"\d{4}-\d\d-\d\d(?:[t ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?(?:z|[-+]\d\d:?\d\d)?", left):
        read = datetime.fromisoformat(found[0].replace("z", "+00:00"))
        start, left = read if read.tzinfo else read.replace(tzinfo=UTC), left[found.end() :]
    days = {"now": None, "today": 0, "midnight": 0, "tomorrow": 1, "yesterday": -1}
    for word, shift in days.items():
        if re.search(rf"\b{word}\b", left):
            left = left.replace(word, "")
            if shift is not None:
                start = start.replace(hour=0, minute=0, second=0) + timedelta(days=shift)
    for found in re.finditer(r"([-+]?\s*\d+)\s*(sec|min|hour|day|week)\w*(\s+ago)?", left):
        amount = int(found[1].replace(" ", "")) * UNITS[found[2]]
        start += timedelta(seconds=-amount if found[3] else amount)
    rest = re.sub(r"[-+]?\s*\d+\s*(?:sec|min|hour|day|week)\w*(?:\s+ago)?", "", left)
    return False if rest.strip() else int(start.timestamp())


class Moment(Thing):
    """PHP's `DateTime` and `DateTimeImmutable` classes, in UTC."""

    def __init__(self, machine: Machine, kind: Kind, said: Any = "now", *_: Any) -> None:
        super().__init__(kind)
        self.machine, self.at = machine, int(moment_of(machine, said or "now"))

    def php_format(self, form: str) -> str:
        """Implement `DateTime::format()`."""
        return date(self.machine, form, self.at)

    def php_modify(self, change: str) -> Moment:
        """Implement `modify()`, which changes a `DateTime` in place and copies a `DateTimeImmutable`."""
        found = self if self.kind.name == "DateTime" else Moment(self.machine, self.kind)
        found.at = int(moment_of(self.machine, change, self.at))
        return found

    def php_gettimestamp(self) -> int:
        """Implement `DateTime::getTimestamp()`."""
        return self.at

    def php_settimezone(self, _: Any) -> Moment:
        """Implement `DateTime::setTimezone()`."""
        return self

    def php_diff(self, other: Moment, *_: Any) -> Thing:
        """Implement `DateTime::diff()`."""
        gap = abs(other.at - self.at)
        parts = {"days": gap // 86400, "h": gap // 3600 % 24, "i": gap // 60 % 60, "s": gap % 60}
        return Thing(Kind("DateInterval"), {"invert": int(other.at < self.at), **parts})


def _microtime(machine: Machine, as_number: Any = False) -> Any:
    machine.turn()
    at = now(machine)
    return at if as_number else f"{at % 1:.8f} {int(at)}"


def _hrtime(machine: Machine, as_number: Any = False) -> Any:
    machine.turn()
    at = machine.shell.wall + machine.shell.now
    return at * 1000 if as_number else listed([at // SECOND, at % SECOND * 1000])


def _sleep(unit: int) -> Any:
    def sleep(machine: Machine, amount: Any) -> int:
        machine.sleep(int(number(amount) * unit))
        return 0

    return sleep


def _time(machine: Machine) -> int:
    machine.turn()
    return int(now(machine))


TIMES: Library = {
    "time": _time, "microtime": _microtime, "hrtime": _hrtime, "date": date, "gmdate": lambda machine, form, at=None:
    _formed(machine, form, at, UTC), "strtotime": moment_of,
    "sleep": _sleep(SECOND), "usleep": _sleep(1), "date_default_timezone_set": _choose,
    "date_default_timezone_get": lambda machine:
    machine.settings["date.timezone"], "mktime": lambda machine, hour=0, minute=0, second=0, month=1,
    day=1, year=1970: int(datetime(year, month, day, hour, minute, second, tzinfo=UTC).timestamp()),
}  # fmt: skip
