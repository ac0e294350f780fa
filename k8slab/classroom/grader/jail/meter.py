"""Measurement of a worker's CPU time and waiting time.

Time spent queued for a CPU is not counted, so a busy host does not penalize a learner. The values come from Linux's
/proc (proc(5), sched-stats.rst). On other systems, all of a worker's time counts as waiting, which has the higher
limit.
"""

from __future__ import annotations

import os
import select
import socket
import time
from pathlib import Path
from typing import NamedTuple

#: The waiting time limit as a multiple of the CPU time limit. Waiting includes sleeps, locks and a lab in play mode.
PATIENCE = 3
_LOOK = 0.25
#: Most replies arrive within this many seconds. They are not metered, because metering would take longer.
_AT_ONCE = 0.02


class Used(NamedTuple):
    """The CPU time and waiting time used so far, in seconds."""

    cpu: float
    waited: float


class Meter:
    """A meter for the time that the process ``pid`` has used since the meter was created."""

    def __init__(self, pid: int) -> None:
        self._folder = Path("/proc", str(pid))
        self._begin = (time.monotonic(), self._cpu(), self._queued())

    def read(self) -> Used:
        """Return the CPU time and waiting time that the process has used."""
        since, cpu, queued = self._begin
        used = max(self._cpu() - cpu, 0.0)
        return Used(used, max(time.monotonic() - since - used - (self._queued() - queued), 0.0))

    def _cpu(self) -> float:
        try:
            fields = (self._folder / "stat").read_text().rpartition(")")[2].split()
            return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
        except (OSError, ValueError, IndexError, AttributeError):  # Windows has no sysconf.
            return 0.0

    def _queued(self) -> float:
        """Return the seconds that the process spent runnable but waiting for a CPU."""
        try:
            return int((self._folder / "schedstat").read_text().split()[1]) / 1e9
        except (OSError, ValueError, IndexError):
            return 0.0


class Allowance:
    """A submission's remaining time budget: CPU seconds, and ``PATIENCE`` times as many seconds of waiting."""

    def __init__(self, seconds: float) -> None:
        self.cpu, self.waiting = seconds, PATIENCE * seconds

    def wait(self, channel: socket.socket, pid: int, share: float = 1.0) -> bool:
        """Wait for a message from the process ``pid``.

        Return False if it first uses up ``share`` of the remaining budget.
        """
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
