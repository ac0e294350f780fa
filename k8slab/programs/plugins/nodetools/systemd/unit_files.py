"""`systemctl enable`, `disable`, `is-enabled` and `list-unit-files`.

As with systemd, a service is enabled if the default target's `.wants` directory has a link to it.
"""

from __future__ import annotations

from fnmatch import fnmatchcase
from typing import TYPE_CHECKING

from k8slab.programs.machine import units
from k8slab.programs.machine.units import SERVICES, UNITS, WANTED

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


def is_enabled(shell: Context, name: str) -> bool:
    """Return whether a service starts at boot."""
    return shell.files.stat(f"{WANTED}/{name}.service").is_link


def state(shell: Context, name: str) -> str:
    """Return a unit's state: `enabled`, `disabled`, `masked`, or `static` if it cannot be enabled."""
    if units.is_masked(shell, name):
        return "masked"
    if name in units.STATIC:
        return "static"
    return "enabled" if is_enabled(shell, name) else "disabled"


def change(shell: Context, action: str, name: str) -> None:
    """Enable or disable a service."""
    link, unit = f"{WANTED}/{name}.service", units.path(shell, name) or f"{UNITS}/{name}.service"
    if action == "enable" and not is_enabled(shell, name):
        units.lead(shell, link, unit)
        shell.complain(f"Created symlink {link} → {unit}.")
    elif action == "disable" and is_enabled(shell, name):
        shell.store(link, None)
        shell.complain(f'Removed "{link}".')


def listed(shell: Context, kind: str = "", wanted: str = "", patterns: list[str] | None = None) -> None:
    """Run `systemctl list-unit-files`, optionally filtered by type, state or name pattern."""
    states = {f"{name}.service": state(shell, name) for name in (*SERVICES, *units.names(shell))}
    states |= {"getty@.service": "enabled", "multi-user.target": "static"}
    rows = [
        (name, found)
        for name, found in sorted(states.items())
        if name.endswith(kind) and wanted in ("", found)
        and (not patterns or any(fnmatchcase(name, pattern) for pattern in patterns))
    ]  # fmt: skip
    wide = max([len("UNIT FILE"), *(len(name) for name, _ in rows)])
    shell.write(f"{'UNIT FILE':<{wide}} {'STATE':<8} PRESET\n")
    for name, found in rows:
        shell.write(f"{name:<{wide}} {found:<8} {'-' if found == 'static' else 'enabled'}\n")
    shell.write(f"\n{len(rows)} unit files listed.\n")
