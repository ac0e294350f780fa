"""`crond` and `crontab`: scheduled commands, with BusyBox's per-user crontabs."""

from __future__ import annotations

from shlex import quote
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.date_format import moment
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.outcome import FOREVER, Horizon

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
TABLES = "/var/spool/cron/crontabs"
ALPINE = "/etc/crontabs"
"""Alpine's crontab directory, to which `TABLES` is a symbolic link."""
SYSTEM = "/etc/cron.d"
MINUTE = 60 * SECOND
AHEAD = 10 * MINUTE
"""The minimum time for which a background crond is simulated in advance."""


def crond(shell: JobContext, argv: Argv) -> int:
    """Run `crond` or Debian's `cron`, which start each user's commands on schedule. -f keeps it in the foreground."""
    options = parse(shell, argv, "fbSPnd:l:L:c:")
    folder = options.get("c") or _tables(shell)
    if "f" not in options:
        shell.launch(shell.parse_sh(" ".join([argv[0], "-f", *map(quote, argv[1:])])))
        return 0
    # A background crond never exits, so it is simulated in chunks that double in length.
    known = shell.now + max(AHEAD, 2 * (shell.asking_until - shell.now)) if shell.background else FOREVER
    while True:
        if shell.now > known:
            raise Horizon
        now = shell.wall + shell.now
        shell.sleep(MINUTE - now % MINUTE)
        for line in _lines(shell, folder, argv[0].endswith("cron")):
            fields = line.split(None, 5)
            if len(fields) == 6 and line[0] != "#" and is_due(fields[:5], moment(shell.wall + shell.now)):
                shell.start("crond", ["sh", "-c", fields[5]])


def _lines(shell: Context, folder: str, debian: bool) -> Iterator[str]:
    """Yield the lines of the users' crontabs and, on Debian, of the system crontabs without their user field."""
    for name in shell.files.names(folder) if shell.files.is_directory(folder) else ():
        yield from shell.files[f"{folder}/{name}"].splitlines()
    if not debian:
        return
    more = shell.files.names(SYSTEM) if shell.files.is_directory(SYSTEM) else ()
    for path in ("/etc/crontab", *(f"{SYSTEM}/{name}" for name in more)):
        for line in shell.files.get(path, "").splitlines():
            fields = line.split(None, 6)
            if len(fields) == 7:
                yield " ".join([*fields[:5], fields[6]])


def _tables(shell: Context) -> str:
    return ALPINE if shell.files.is_directory(ALPINE) else TABLES


def is_due(fields: Argv, now: datetime) -> bool:
    """Return whether a time matches the five fields of a cron schedule.

    >>> from datetime import datetime
    >>> is_due("*/15 8-17 * * 1-5".split(), datetime(2026, 1, 1, 9, 30))
    True
    """
    values = (now.minute, now.hour, now.day, now.month, now.isoweekday() % 7)
    return all(_fits(field, value) for field, value in zip(fields, values, strict=True))


def _fits(field: str, value: int) -> bool:
    for part in field.split(","):
        span, _, step = part.partition("/")
        low, _, high = span.partition("-")
        first = 0 if low == "*" else int(low) if low.isdigit() else -1
        last = 59 if low == "*" or (step and not high) else int(high) if high.isdigit() else first
        if first <= value <= last and (value - first) % max(int(step) if step.isdigit() else 1, 1) == 0:
            return True
    return False


def crontab(shell: Context, argv: Argv) -> int:
    """Run `crontab`: list (-l), remove (-r), or install a crontab from a file or standard input."""
    options = parse(shell, argv, "lreu:c:", {})
    path = f"{options.get('c') or _tables(shell)}/{options.get('u', 'root')}"
    if "l" in options:
        if path not in shell.files:
            shell.complain(f"crontab: can't open '{options.get('u', 'root')}': No such file or directory")
            return 1
        shell.write(shell.files[path])
    elif "r" in options:
        shell.store(path, None)
    else:
        given = options.words[0] if options.words else "-"
        shell.store(path, shell.slurp() if given == "-" else shell.files.get(shell.path(given), ""))
    return 0
