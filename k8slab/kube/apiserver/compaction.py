"""Simulated compaction: the revisions that etcd and the watch cache have dropped, though the lab keeps them.

Every five minutes the API server compacts etcd up to the revision of five minutes earlier (`storage/etcd3/compact.go`).
The watch cache keeps the most recent changes for clients that resume a watch (`storage/cacher/watch_cache.go`).
"""

from __future__ import annotations

from bisect import bisect_right
from functools import partial
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MINUTE, SECOND
from k8slab.kube.etcd.renewal import key_of

if TYPE_CHECKING:
    from k8slab.base.sim.causes import Trace
    from k8slab.kube.etcd.store import Store

INTERVAL = 5 * MINUTE
KEPT = 100
"""Minimum number of changes that the watch cache keeps for each resource."""
FRESH = 75 * SECOND
"""The watch cache keeps all changes younger than this (microseconds)."""


def revision_at(store: Store, trace: Trace, time: int) -> int:
    """Return the newest revision at a lab time (microseconds)."""
    return 1 + bisect_right(range(2, store.revision + 1), time, key=partial(time_of, trace))


def time_of(trace: Trace, revision: int) -> int:
    """Return the lab time at which a revision was written."""
    write = trace.write(revision)
    # A write that the trace has dropped counts as very old.
    return write.time if write is not None else -(1 << 62)


def compacted(store: Store, trace: Trace, now: int) -> int:
    """Return the revision up to which etcd has been compacted."""
    before = (now // INTERVAL - 1) * INTERVAL
    return store.compacted if before <= 0 else max(store.compacted, revision_at(store, trace, before))


def is_kept(store: Store, trace: Trace, prefix: str, revision: int, now: int) -> bool:
    """Return whether the watch cache still has all changes of a resource since a revision."""
    changed = [
        number
        for number, entry in enumerate(store.entries(revision + 1), revision + 1)
        if key_of(entry).startswith(prefix)
    ]
    return len(changed) <= KEPT or time_of(trace, changed[0]) > now - FRESH
