"""A node's systemd services: `kubelet` and `containerd`."""

from __future__ import annotations

from typing import Protocol

ACTIVE, RESTARTING, INACTIVE, FAILED = "active", "activating", "inactive", "failed"
RESTART_DELAY = 10_000_000
"""Microseconds until systemd restarts a kubelet that has exited (RestartSec)."""


class Process(Protocol):
    """The process of a service: a `Kubelet` or its `Containerd`."""

    since: int
    """Lab time of its last start or end, in microseconds."""

    @property
    def alive(self) -> bool:
        """Whether the process is running."""

    @property
    def restarting(self) -> bool:
        """Whether the process has exited and will be restarted."""

    def start(self) -> None:
        """Start the process."""

    def stop(self) -> None:
        """Stop the process cleanly."""

    def crash(self) -> None:
        """Stop the process abruptly."""


class Service:
    """A systemd unit, as `systemctl` shows and controls it.

    Attributes:
        name, about: the unit's name, such as `kubelet`, and its description.
        process: the process that the unit runs.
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
        """The state: `active`, `activating` in a crash loop, `inactive` after a stop, `failed` after a kill."""
        if self.process.alive:
            return ACTIVE
        if self.process.restarting:
            return RESTARTING
        return INACTIVE if self._stopped else FAILED

    def start(self) -> None:
        """Start the service, like `systemctl start`. Does nothing if it is running."""
        self._stopped = False
        self.process.start()

    def stop(self) -> None:
        """Stop the service, like `systemctl stop`. It stays down until it is started again."""
        self._stopped = True
        self.process.stop()

    def crash(self) -> None:
        """Kill the service. Unlike systemd, the lab does not restart it, so that users can inspect the failure."""
        self._stopped = False
        self.process.crash()
