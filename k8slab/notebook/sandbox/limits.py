"""Limits on the size and the replay time of a cluster that comes from a link or a file.

They are checked between steps of the simulation. The page ends a kernel that is stuck within one step.
"""

from __future__ import annotations

import zlib
from collections.abc import Iterator
from time import monotonic  # noqa: TID251 (a replay is limited in real time)
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.cluster.node_groups import checked_groups
from k8slab.errors import K8sLabError

MEGABYTE = 1_000_000
MAX_WORKERS, MAX_PODS, MAX_SECONDS = 50, 2000, 30
#: The number of characters of a sender's question.
MAX_QUESTION = 500
#: The kinds of journal entries whose replay needs a user's Python code.
EXTENSION_KINDS = ("extension", "stress")


class SandboxError(K8sLabError):
    """A link or a file cannot be opened, or an action is not possible. The message says what to do."""


class LimitError(SandboxError):
    """A cluster is too large for the sandbox, or takes too long to replay."""

    def __init__(self, reason: str) -> None:
        super().__init__(f"{reason} " + _("Ask the sender for a simpler cluster, or see Sharing in the manual."))


def check_size(size: int, limit: int) -> None:
    """Raise LimitError if a number of bytes exceeds a limit."""
    if size > limit:
        raise LimitError(_("This cluster has more than {size} MB of data.").format(size=f"{limit / MEGABYTE:g}"))


def checked_question(text: str) -> str:
    """Return a sender's question as one line of printable characters. Raises SandboxError if it is too long."""
    if len(text) > MAX_QUESTION:
        raise SandboxError(_("The question has more than {n} characters. It must be shortened.").format(n=MAX_QUESTION))
    return " ".join("".join(one if one.isprintable() else " " for one in text).split())


def decompress(data: bytes, limit: int) -> bytes:
    """Expand zlib data to at most ``limit`` bytes. Raises LimitError, zlib.error, or EOFError if it is cut off."""
    stream = zlib.decompressobj()
    expanded = stream.decompress(data, limit + 1)
    check_size(len(expanded), limit)
    if not stream.eof:
        raise EOFError
    return expanded


def check_setup(setup: dict[str, Any]) -> None:
    """Raise LimitError if a set-up has too many nodes."""
    workers = setup.get("workers", 0)
    groups = checked_groups(setup.get("node_groups") or {}, ())
    if (workers if isinstance(workers, int) else len(workers)) + sum(group.max for group in groups) > MAX_WORKERS:
        raise LimitError(_("This cluster has more than {count} workers.").format(count=MAX_WORKERS))


def check_pods(cluster: Cluster) -> None:
    """Raise LimitError if a cluster has too many Pods."""
    if cluster.store.count("/registry/pods/") > MAX_PODS:
        raise LimitError(_("This cluster has more than {count} Pods.").format(count=MAX_PODS))


def check_kind(kind: str) -> None:
    """Raise LimitError for a kind of journal entry that runs an extension."""
    if kind in EXTENSION_KINDS:
        raise LimitError(_("This cluster needs Python extensions, which the sandbox does not run."))


class ReplayBudget:
    """The real time that a replay may take, from now on."""

    def __init__(self, seconds: float) -> None:
        self._seconds, self._end = seconds, monotonic() + seconds

    def check(self, cluster: Cluster) -> None:
        """Raise LimitError if the time is up, or the cluster has grown too large."""
        if monotonic() > self._end:
            raise LimitError(_("This cluster takes more than {count} seconds to replay.").format(count=self._seconds))
        check_pods(cluster)

    def advance(self, cluster: Cluster, entry: Entry) -> None:
        """Replay an ``advance`` entry in short steps, because one entry can cover years."""

        def steps(now: int, until: int) -> Iterator[int]:
            for moment in range(now + SECOND, until, SECOND):
                yield moment
                self.check(cluster)
            yield until

        cluster.gate.advance(int(entry.data["until"]), steps)
