"""The line format of the systemd journal."""

from __future__ import annotations

import re

from k8slab.base.sim.timestamps import rfc3339

MONTHS, DAYS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(), "Thu Fri Sat Sun Mon Tue Wed".split()
STEERED = ("Started ", "Stopping ", "Stopped ")
"""The prefixes of the lines that systemd itself writes to a service's log."""
KLOG = re.compile(r"[IWEF]\d{4} \S+ +(\d+) ")


def journal_line(wall: int, text: str, host: str, name: str, pid: int) -> str:
    """Format one line of the journal."""
    now, own = rfc3339(wall), KLOG.match(text)
    pid = int(own[1]) if own else pid  # a line from an earlier run has a different PID
    who = "systemd[1]" if text.startswith((*STEERED, f"{name}.service: ")) else f"{name}[{pid}]" if pid else name
    return f"{MONTHS[int(now[5:7]) - 1]} {now[8:10]} {now[11:19]} {host} {who}: {text}"
