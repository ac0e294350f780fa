"""`date`, `sleep`, `cal` and the time of day."""

from __future__ import annotations

import re
from calendar import TextCalendar
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.date_parser import understood
from k8slab.programs.runtime.date_format import SHORT, UNIX, moment, strftime
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.time_zones import zone_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_FORMS = (
    "%Y-%m-%dT%H:%M:%S",
    "%Y-%m-%d %H:%M:%S",
    "%Y-%m-%d %H:%M",
    "%Y-%m-%d",
    "%Y%m%d",
    "%Y%m%d%H%M",
    "%H:%M:%S",
    "%H:%M",
)


SYS_TIME = 1 << 25
"""The bit of CAP_SYS_TIME, the capability to set the clock."""
AHEAD = "/proc/sys/kernel/.clock"
"""The file in which `date -s` stores its offset for later calls of `date`. The lab's own clock does not change."""


def _ahead(shell: Context) -> int:
    """Return the clock offset that `date -s` set, in microseconds."""
    text = str(dict.get(shell.files, AHEAD, ""))
    return int(text) if re.fullmatch(r"-?\d{1,16}", text) else 0


def date(shell: Context, argv: Argv) -> int:
    """Run `date`."""
    long = {
        "date": "d",
        "utc": "u",
        "universal": "u",
        "iso-8601": "I",
        "rfc-email": "R",
        "rfc-3339": "3",
        "reference": "r",
    }
    argv = [re.sub(r"^-I(\w+)$", r"--iso-8601=\1", word) for word in argv]
    options = parse(shell, argv, "d:uRIr:s:D:3:", long)
    now, zone = shell.wall + shell.now + _ahead(shell), UTC if "u" in options else zone_of(shell)
    if "d" in options:
        found = read_date(options.get("d"), now, shell.gnu, (options.get("D"),) if "D" in options else _FORMS)
        if found is None:
            bad = options.get("d")
            shell.complain(f"date: invalid date '{bad}'")
            return 1
        # A date without a time zone is local time.
        is_local = re.fullmatch(r"[-\d]{8,}([ T][\d:]+)?", options.get("d"))
        ahead = zone.utcoffset(moment(found).replace(tzinfo=None)) if is_local else None
        now = found - (int(ahead.total_seconds()) * SECOND if ahead else 0)
    if "r" in options:
        now = shell.files.age(shell.path(options.get("r")))
        if now < 0:
            given = options.get("r")
            shown = given if shell.gnu else f"can't stat '{given}'"
            shell.complain(f"date: {shown}: No such file or directory")
            return 1
    refused = False
    if "s" in options:
        found = read_date(options.get("s"), now, shell.gnu)
        if found is None:
            shell.complain(f"date: invalid date '{options.get('s')}'")
            return 1
        now, refused = found, bool(shell.identity.uid) or not shell.identity.capabilities & SYS_TIME
        if refused:
            verb = "cannot" if shell.gnu else "can't"
            shell.complain(f"date: {verb} set date: Operation not permitted")
        else:
            shell.change(AHEAD, str(now - shell.wall - shell.now))
    form = next((word[1:] for word in options.words if word.startswith("+")), "")
    if not form and any(word for word in options.words):
        shell.complain(f"date: invalid date '{options.words[0]}'")
        return 1
    precise = {"seconds": "%FT%T%:z", "minutes": "%FT%R%:z", "hours": "%FT%H%:z", "ns": "%FT%T,%N%:z"}
    if "I" in options:
        form = precise.get(options.get("I"), "%F")
    form = "%a, %d %b %Y %H:%M:%S %z" if "R" in options else "%F %T%:z" if "3" in options else form
    form = "%F" if options.get("3") == "date" else form
    if not shell.gnu and (nanoseconds := re.search(r"%\d?N", form)):
        # Alpine's C library ends the output at `%N`, and others print it literally.
        alpine = shell.commands is not None and "apk" in shell.commands
        form = form[: nanoseconds.start()] if alpine else form.replace("%N", "%%N")
        shell.write(strftime(form, now, zone) + "\n")
        return 0
    shell.write(strftime(form or "%a %b %e %H:%M:%S %Z %Y", now, zone) + "\n")
    return int(refused and shell.gnu)


def read_date(text: str, now: int, gnu: bool = True, forms: tuple[str, ...] = _FORMS) -> int | None:
    """Parse a date such as `2026-01-31 10:00` or `@86400`. With `gnu`, `yesterday` and `1 hour ago` work too."""
    if gnu:
        return understood(text, now)
    text = text.strip()
    if re.fullmatch(r"@-?\d+(\.\d+)?", text):
        return int(float(text[1:]) * SECOND)
    for form in forms:
        try:
            found = datetime.strptime(text, re.sub("%([FTRD])", lambda hit: SHORT[hit[1]], form)).replace(tzinfo=UTC)
        except ValueError:
            continue
        if found.year == 1900:
            today = moment(now)
            found = found.replace(year=today.year, month=today.month, day=today.day)
        return int((found - UNIX).total_seconds()) * SECOND
    return None


def compact_date(text: str, now: int) -> int | None:
    """Parse a time in the format of `touch -t`: `[[CC]YY]MMDDhhmm[.ss]`."""
    found = re.fullmatch(r"(\d\d|\d{4})?(\d{8})(?:\.(\d\d))?", text)
    if not found:
        return None
    year = found[1] or str(moment(now).year)
    year = year if len(year) == 4 else f"{19 if int(year) > 68 else 20}{year}"
    try:
        at = datetime.strptime(f"{year}{found[2]}{found[3] or '00'}", "%Y%m%d%H%M%S").replace(tzinfo=UTC)
    except ValueError:
        return None
    return int((at - UNIX).total_seconds()) * SECOND


def interval(text: str) -> int:
    """Parse a duration for `sleep` or `timeout` (`.5`, `2m`, not `1m30s`) into microseconds. Raises ValueError."""
    found = re.fullmatch(r"((?:\d+\.?\d*|\.\d+)(?:e-?\d)?)([smhd]?)", text)
    if found is None:
        raise ValueError(text)
    return round(float(found[1]) * {"m": 60, "h": 3600, "d": 86400}.get(found[2], 1) * SECOND)


def sleep(shell: Context, argv: Argv) -> int:
    """Run `sleep` or `usleep`."""
    words = [word for word in argv[1:] if word != "--"]
    if not words:
        return usage(shell, "sleep", "missing operand", "[N]...")
    total = 0
    for value in words:
        if value.lower() in ("infinity", "inf") or (value.startswith("inf") and not shell.gnu):
            shell.block()
        try:
            total += int(value) if argv[0].endswith("usleep") else interval(value)
        except ValueError:
            if shell.gnu:
                return usage(shell, "sleep", f"invalid time interval '{value}'", "")
            shell.complain(f"sleep: invalid number '{value}'")
            return 1
    shell.sleep(total)
    return 0


def calendar(shell: Context, argv: Argv) -> int:
    """Run `cal`, which prints the current month."""
    now = moment(shell.wall + shell.now)
    shell.write(TextCalendar(6).formatmonth(now.year, now.month))
    return 0
