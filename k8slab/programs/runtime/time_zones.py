"""The time zone that the variable TZ gives to a container's programs."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import UTC, timedelta, timezone, tzinfo
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from k8slab.programs.runtime.options import is_musl

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


def named_zone(name: str) -> tzinfo | None:
    """Return the zone with an IANA name, or None. Other files of the host, such as `localtime`, are never opened."""
    if re.fullmatch(r"[A-Z][\w+-]*(/[A-Z][\w+-]*){0,2}", name, re.ASCII):
        with suppress(KeyError, ValueError, OSError):
            return ZoneInfo(name)
    return None


def zone_of(shell: Context) -> tzinfo:
    """Return the time zone in TZ.

    A name such as Europe/Berlin needs installed zone data, as in Debian; `CET-1` works anywhere.
    """
    from k8slab.programs.runtime.packages import INSTALLED

    name = shell.vars.get("TZ", "").lstrip(":") if "TZ" in shell.exported else ""
    if not name:
        return UTC
    installed = f"{INSTALLED}/tzdata" in shell.files or (shell.gnu and not shell.image.startswith("ubuntu"))
    if installed and (named := named_zone(name)) is not None:
        return named
    found = re.match(r"([A-Za-z]{3,})(?:([-+]?)(1?\d|2[0-3])(?::([0-5]\d))?)?", name)
    if found is None or (not found[3] and is_musl(shell)):
        return UTC
    west = timedelta(hours=int(found[3] or 0), minutes=int(found[4] or 0))
    return timezone(west if found[2] == "-" else -west, found[1])
