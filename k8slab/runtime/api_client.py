"""Input and result of a program that is a client of the API server."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Protocol

from k8slab.client import Client


class Stays(Protocol):
    """Works until it is stopped."""

    def start(self) -> None:
        """Begin."""

    def stop(self) -> None:
        """The container ends."""


class Both(NamedTuple):
    """Two that work beside each other."""

    one: Stays
    other: Stays

    def start(self) -> None:
        """Begin."""
        self.one.start()
        self.other.start()

    def stop(self) -> None:
        """The container ends."""
        self.one.stop()
        self.other.stop()


class Task(NamedTuple):
    """A program that has just been started.

    Attributes:
        client: speaks to the API server as the Pod's ServiceAccount.
        namespace: the Pod's.
        argv, env: its command line and variables.
        seed: for what is random in reality.
    """

    client: Client
    namespace: str
    argv: Sequence[str]
    env: Mapping[str, str]
    seed: int


class Work(NamedTuple):
    """What has become of it.

    Attributes:
        code: exit code; None: it goes on as it would without this work.
        lines: of its log.
        stays: goes on working as long as the container runs.
    """

    code: int | None = None
    lines: tuple[str, ...] = ()
    stays: Stays | None = None
