"""Measurement of a worker's CPU time and waiting time.

So a busy machine takes nobody's time away. Read from Linux' /proc (proc(5), sched-stats.rst); elsewhere all of a
worker's time counts as waiting, which has the more generous limit.
"""

from __future__ import annotations

import os
import select
import socket
import time
from pathlib import Path
from typing import NamedTuple

#: So many times its seconds of CPU may a submission wait: for its own sleep, a lock, a lab that is played.
PATIENCE = 3
_LOOK = 0.25
#: Most answers come within this time, and cost less than finding out what they cost.
_AT_ONCE = 0.02


class Used(NamedTuple):
    """Seconds so far."""

    cpu: float
    waited: float


class Meter:
    """Reads what the process ``pid`` has used since the meter was made."""

    def __init__(self, pid: int) -> None:
        self._folder = Path("/proc", str(pid))
        self._begin = (time.monotonic(), self._cpu(), self._queued())

    def read(self) -> Used:
        """What it has used."""
        since, cpu, queued = self._begin
        used = max(self._cpu() - cpu, 0.0)
        return Used(used, max(time.monotonic() - since - used - (self._queued() - queued), 0.0))

    def _cpu(self) -> float:
        try:
            fields = (self._folder / "stat").read_text().rpartition(")")[2].split()
            return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        except (OSError, ValueError, IndexError):
            return 0.0

    def _queued(self) -> float:
        """Seconds in which it could have run, had there been a CPU for it."""
        try:
            return int((self._folder / "schedstat").read_text().split()[1]) / 1e9
        except (OSError, ValueError, IndexError):
            return 0.0


class Allowance:
    """Seconds that a submission has left: of CPU, and ``PATIENCE`` times as many of waiting."""

    def __init__(self, seconds: float) -> None:
        self.cpu, self.waiting = seconds, PATIENCE * seconds

    def wait(self, channel: socket.socket, pid: int, share: float = 1.0) -> bool:
        """Wait until the process ``pid`` says something; False where it used its share of what is left before."""
        began = time.monotonic()
        if select.select([channel], [], [], _AT_ONCE)[0]:
            self.cpu -= time.monotonic() - began
            return True
        meter = Meter(pid)
        cpu, waiting = max(self.cpu * share, 0.05), max(self.waiting * share, 0.05)
        while True:
            ready, _, _ = select.select([channel], [], [], min(_LOOK, cpu))
            used = meter.read()
            if ready or used.cpu > cpu or used.waited > waiting:
                self.cpu -= used.cpu
                self.waiting -= used.waited
                return bool(ready)
