"""The services of a machine that systemd runs: `kubelet` and `containerd`."""

from __future__ import annotations

from typing import Protocol

ACTIVE, RESTARTING, INACTIVE, FAILED = "active", "activating", "inactive", "failed"
RESTART_DELAY = 10_000_000
"""Microseconds until systemd starts a kubelet again that ended by itself (RestartSec)."""


class Process(Protocol):
    """What a service runs: a `Kubelet`, or its `Containerd`."""

    since: int
    """Lab time of its last start or end, in microseconds."""

    @property
    def alive(self) -> bool:
        """Whether it runs."""

    @property
    def restarting(self) -> bool:
        """Whether it ended by itself and will be started again."""

    def start(self) -> None:
        """Begin."""

    def stop(self) -> None:
        """End cleanly."""

    def crash(self) -> None:
        """End at once."""


class Service:
    """One unit, as `systemctl` shows and steers it.

    Attributes:
        name, about: such as `kubelet`, and its description.
        process: what it runs.
    """

    __slots__ = ("_stopped", "about", "name", "process")

    def __init__(self, name: str, about: str, process: Process) -> None:
        self.name, self.about, self.process = name, about, process
        self._stopped = False

    @property
    def since(self) -> int:
        """Lab time of its last start or end, in microseconds."""
        return self.process.since

    @property
    def state(self) -> str:
        """`active`; `activating` where it ends at each start; `inactive` after a stop, `failed` after a kill."""
        if self.process.alive:
            return ACTIVE
        if self.process.restarting:
            return RESTARTING
        return INACTIVE if self._stopped else FAILED

    def start(self) -> None:
        """`systemctl start`; nothing happens where it runs."""
        self._stopped = False
        self.process.start()

    def stop(self) -> None:
        """`systemctl stop`: it stays down until somebody starts it."""
        self._stopped = True
        self.process.stop()

    def crash(self) -> None:
        """End it at once. Unlike systemd, the lab does not start it again, so that people can look."""
        self._stopped = False
        self.process.crash()
