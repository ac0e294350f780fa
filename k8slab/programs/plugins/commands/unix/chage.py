"""`chage`: password and account expiry, as stored in `/etc/shadow`."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING

from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.users import user

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

SHADOW = "/etc/shadow"
USUAL = ["!", "20430", "0", "99999", "7", "", ""]
"""The default fields of `/etc/shadow`: password, last change (days since 1970), minimum and maximum age, warning
period, inactivity period, expiry date.
"""
FIELDS = {"d": 2, "m": 3, "M": 4, "W": 5, "I": 6, "E": 7}
LONG = {
    "list": "l", "lastday": "d", "mindays": "m", "maxdays": "M", "warndays": "W", "inactive": "I", "expiredate": "E",
}  # fmt: skip
BEGINNING = date(1970, 1, 1)


def change_aging(shell: Context, argv: list[str]) -> int:
    """Run `chage -l USER`, or set a field with -d, -m, -M, -W, -I or -E."""
    options = parse(shell, argv, "ld:m:M:W:I:E:", LONG)
    name = options.words[0] if options.words else ""
    if user(shell, name) is None:
        shell.complain(
            f"chage: user '{name}' does not exist in /etc/passwd" if name else "Usage: chage [options] LOGIN"
        )
        return 1 if name else 2
    lines = shell.files.get(SHADOW, "").splitlines()
    found = next((line.split(":") for line in lines if line.startswith(f"{name}:")), [name, *USUAL])
    found += [""] * (9 - len(found))
    if "l" in options:
        shell.write(_listed(found))
        return 0
    for letter in options.values.keys() & FIELDS.keys():
        try:
            found[FIELDS[letter]] = _days(options.get(letter))
        except ValueError:
            shell.complain(f"chage: invalid date '{options.get(letter)}'")
            return 1
    others = [line for line in lines if not line.startswith(f"{name}:")]
    shell.store(SHADOW, "".join(f"{line}\n" for line in [*others, ":".join(found)]))
    return 0


def _days(value: str) -> str:
    """Convert a date to days since 1970. A number is returned unchanged, except that -1 (never) becomes ""."""
    if "-" in value[1:]:
        return str((date.fromisoformat(value) - BEGINNING).days)
    return "" if int(value) < 0 else value


def _listed(found: list[str]) -> str:
    def shown(days: str) -> str:
        return f"{BEGINNING + timedelta(int(days)):%b %d, %Y}" if days else "never"

    last, least, most, warning, inactive, end = found[2:8]
    expires = str(int(last) + int(most)) if last and most and int(most) < 10000 else ""
    rows = (
        ("Last password change", shown(last) if last != "0" else "password must be changed"),
        ("Password expires", shown(expires)),
        ("Password inactive", shown(str(int(expires) + int(inactive)) if expires and inactive else "")),
        ("Account expires", shown(end)),
        ("Minimum number of days between password change", least),
        ("Maximum number of days between password change", most),
        ("Number of days of warning before password expires", warning),
    )
    return "".join(f"{name}{chr(9) * max(1, 7 - len(name) // 8)}: {value}\n" for name, value in rows)
