"""Commands that keep running on a node: `kubectl port-forward`, `kubectl proxy` and watches."""

from __future__ import annotations

import re
from collections import Counter
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from k8slab.programs.kubectl.watching import Sequel

FIRST = 2301
"""The process ID of the first such command."""


class Held(NamedTuple):
    """A background command that listens on local ports, such as `kubectl port-forward`.

    Attributes:
        command: the command line.
        ports: the target of each local port, and the target's port.
    """

    command: str
    ports: dict[int, tuple[Any, int]]

    @property
    def address(self) -> str:
        """The IP address on which the command listens."""
        found = re.search(r"--address[= ](\d[\d.]*)", self.command)
        return found[1] if found else "127.0.0.1"


class Follower(NamedTuple):
    """A background command that prints changes, such as `kubectl get -w &`.

    Attributes:
        sequel: the watch that continues.
        target: its standard output, in the form of `Shell.outputs`.
    """

    sequel: Sequel
    target: Any


class Background:
    """The background commands of one node, by process ID."""

    def __init__(self) -> None:
        self.commands: dict[int, Held] = {}
        self.followers: dict[int, Follower] = {}
        self.started = 0
        self.connections: Counter[int] = Counter()
        """The number of connections to each local port that its command has not reported yet."""

    def note_connection(self, port: int) -> None:
        """Count a connection to a local port, which `kubectl port-forward` in a terminal then reports."""
        self.connections[port] += 1

    @property
    def ports(self) -> dict[int, tuple[Any, int]]:
        """The open ports of all commands, with their targets."""
        return {port: to for held in self.commands.values() for port, to in held.ports.items()}

    def keep(self, held: Held, number: int = 0) -> int:
        """Register a background command that outlives its script, and return its process ID.

        The ID is `number`, or a new one by default.
        """
        pid = number or FIRST + self.started
        self.commands[pid] = held
        for port in held.ports:
            del self.connections[port]
        self.started += not number
        return pid

    def processes(self) -> list[tuple[int, str]]:
        """Return the process IDs and command lines, for `ps`."""
        return [(number, held.command) for number, held in self.commands.items()]

    @property
    def readers(self) -> list[Sequel]:
        """The commands that follow logs."""
        return [each.sequel for each in self.followers.values() if each.sequel.is_over is not None]

    def gather(self) -> None:
        """Make background `kubectl logs -f` commands read pending output before their Pods are deleted."""
        for each in self.readers:
            each.gather()

    def end(self, number: int) -> None:
        """End the command with this process ID."""
        self.commands.pop(number, None)
        if number in self.followers:
            self.followers.pop(number).sequel.stop()
