"""The output of `systemctl status`."""

from __future__ import annotations

from itertools import groupby
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.machine.journal_format import DAYS, journal_line

DOCUMENTATION = {"kubelet": "https://kubernetes.io/docs/", "containerd": "https://containerd.io"}
STATES = {
    "active": "active (running)",
    "activating": "activating (auto-restart) (Result: exit-code)",
    "inactive": "inactive (dead)",
    "failed": "failed (Result: signal)",
}
SUBSTATES = {"active": "running", "activating": "auto-restart", "failed": "failed"}
LINES = 10
"""The number of recent log lines that `systemctl status` shows."""


def substate(found: dict[str, Any]) -> str:
    """Return a service's substate, such as `running` or `exited`."""
    if found["state"] == "active" and found.get("sub"):
        return str(found["sub"])
    return SUBSTATES.get(found["state"], "dead")


def moment(wall: int) -> str:
    """Format a time like `Thu 2026-01-01 00:00:05 UTC`."""
    now = rfc3339(wall)
    return f"{DAYS[wall // (86400 * SECOND) % 7]} {now[:10]} {now[11:19]} UTC"


def ago(span: int) -> str:
    """Format a duration like systemd.

    >>> ago(75 * SECOND), ago(2 * SECOND)
    ('1min 15s', '2s')
    """
    seconds = span // SECOND
    hours, minutes = seconds // 3600, seconds // 60 % 60
    if hours >= 24:
        return f"{hours // 24} day{'s' if hours >= 48 else ''}"
    if hours:
        return f"{hours}h {minutes}min"
    return f"{minutes}min {seconds % 60}s" if minutes else f"{seconds}s"


def status(found: dict[str, Any], wall: int, host: str, loaded: str, parts: list[str], most: int = LINES) -> str:
    """Return the output of `systemctl status` for a unit.

    Args:
        found: the unit's status, from `Host` or `units`.
        wall: the current time, in microseconds since 1970.
        host: the node's name.
        loaded: the unit file's path, and whether the unit is enabled.
        parts: the unit's drop-in files.
        most: the maximum number of log lines.
    """
    name, state, line = found["name"], found["state"], found["line"]
    mark = {"active": "●", "activating": "●", "failed": "×"}.get(state, "○")
    lines = [f"{mark} {name}.service - {found['about']}", f"     Loaded: loaded ({loaded}; preset: enabled)"]
    for place, (folder, same) in enumerate(groupby(parts, lambda part: part.rpartition("/")[0])):
        names = ", ".join(part.rpartition("/")[2] for part in same)
        lines += [f"{'' if place else 'Drop-In:':>12} {folder}", f"             └─{names}"]
    stands = f"active ({substate(found)})" if state == "active" else STATES[state]
    ended = found["ended"] or ("1/FAILURE" if state == "activating" else "")
    if state == "failed" and ended:
        stands = "failed (Result: exit-code)"
    lines.append(f"     Active: {stands} since {moment(found['since'])}; {ago(wall - found['since'])} ago")
    if name in DOCUMENTATION:
        lines.append(f"       Docs: {DOCUMENTATION[name]}")
    if state == "active" and substate(found) == "running":
        program = line.partition(" ")[0].rpartition("/")[2]
        lines += [
            f"   Main PID: {found['pid']} ({program})", "      Tasks: 14 (limit: 9378)", "     Memory: 38.4M",
            "        CPU: 1.204s",
            f"     CGroup: /system.slice/{name}.service", f"             └─{found['pid']} {line}",
        ]  # fmt: skip
    elif line:
        result = f"code=exited, status={ended or '0/SUCCESS'}"
        result = "code=killed, signal=KILL" if state == "failed" and not ended else result
        lines.append(f"    Process: {found['pid']} ExecStart={found.get('written') or line} ({result})")
        lines.append(f"   Main PID: {found['pid']} ({result})")
    log = [journal_line(at, text, host, name, found["pid"]) for at, text in found["log"][-most:]] if most else []
    return "\n".join([*lines, *(["", *log] if log else [])]) + "\n"
