"""Causal trace: the actor and the causes of every write to the cluster.

A component sets itself as the current actor, with the revisions that triggered its work. The API server records each
committed write under that name. The records form a graph: a write's causes are earlier writes.
"""

from __future__ import annotations

from collections.abc import Callable
from types import TracebackType
from typing import Any, ClassVar

from msgspec import Struct

from k8slab.base.sim.clock import Clock


class Write(Struct, frozen=True, gc=False):
    """One committed write: its revision, time (lab time, microseconds), actor and causes."""

    unchanging: ClassVar[bool] = True
    revision: int
    time: int
    actor: str
    causes: tuple[int, ...]
    verb: str
    key: str
    note: str


class Trace:
    """The current actor with its causes, and the record of all writes by revision.

    >>> trace = Trace(Clock())
    >>> with trace.acting("deployment-controller", causes=(4,), note="no ReplicaSet yet"):
    ...     trace.record(5, "/registry/replicasets/default/web", "create")
    >>> trace.writes[5].actor, trace.writes[5].causes, trace.actor
    ('deployment-controller', (4,), '')
    """

    __slots__ = ("actor", "causes", "clock", "note", "renewal_at", "writes")

    def __init__(self, clock: Clock) -> None:
        """Create an empty trace that takes its timestamps from ``clock``.

        ``writes`` holds the individual writes; ``write`` also finds the store's automatic renewals.
        """
        self.clock = clock
        self.actor = ""
        self.causes: tuple[int, ...] = ()
        self.note = ""
        self.writes: dict[int, Write] = {}
        #: Looks up the renewal that created a revision (``etcd.store.Store.renewal_at``); None without a store.
        self.renewal_at: Callable[[int], Any] | None = None

    def write(self, revision: int) -> Write | None:
        """Return the write that created a revision, or None if it is unknown."""
        found = self.writes.get(revision)
        if found is None and self.renewal_at is not None:
            renewal = self.renewal_at(revision)
            if renewal is not None:
                actor, verb, note = renewal.mark
                time = renewal.time_of(renewal.number_of(revision))
                return Write(revision, time, actor, (), verb, renewal.base.key, note)
        return found

    def forget(self, revision: int, keep: set[int]) -> None:
        """Drop the writes before ``revision``, except the revisions in ``keep``."""
        self.writes = {one: write for one, write in self.writes.items() if one >= revision or one in keep}

    def acting(self, actor: str, causes: tuple[int, ...] = (), note: str = "") -> Acting:
        """Return a context manager that attributes writes to ``actor`` and ``causes``.

        ``note`` gives the reason in words.
        """
        return Acting(self, actor, causes, note)

    def record(self, revision: int, key: str, verb: str) -> None:
        """Record the write that made ``revision`` (called by the API server after its commit)."""
        self.writes[revision] = Write(revision, self.clock.now, self.actor, self.causes, verb, key, self.note)


class Acting:
    """The context manager of ``Trace.acting``: sets the current actor and restores the previous one."""

    __slots__ = ("_new", "_old", "_trace")

    def __init__(self, trace: Trace, actor: str, causes: tuple[int, ...], note: str) -> None:
        self._trace = trace
        self._new = (actor, causes, note)
        self._old: tuple[str, tuple[int, ...], str] = ("", (), "")

    def __enter__(self) -> None:
        trace = self._trace
        self._old = (trace.actor, trace.causes, trace.note)
        trace.actor, trace.causes, trace.note = self._new

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, tb: TracebackType | None) -> None:
        trace = self._trace
        trace.actor, trace.causes, trace.note = self._old
