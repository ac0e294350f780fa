"""Compaction of history older than a retention window, as the API server does with etcd.

Current objects and the records of their last writes are kept. Earlier versions and their records are removed.
"""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.base.sim.clock import HOUR
from k8slab.engine.cluster.history import History
from k8slab.engine.cluster.parts import System

#: The default retention window. A CronJob that runs every minute produces about 50 MB in that time.
WINDOW = 24 * HOUR
PERIOD = HOUR


class Remembering(System, Protocol):
    """A cluster with a history."""

    history: History
    cni: Any
    usage: Any


class Compactor:
    """Compacts old history once per hour of virtual time.

    Args:
        cluster: the cluster to compact.
        window: the retention window in microseconds.
    """

    def __init__(self, cluster: Remembering, window: int) -> None:
        self._cluster, self._window = cluster, window

    def start(self) -> None:
        """Schedule the next compaction in an hour."""
        self._cluster.clock.call_after(PERIOD, self._look)

    def _look(self) -> None:
        self.start()
        cluster = self._cluster
        horizon = cluster.clock.now - self._window
        revision = cluster.history.revision_at(horizon)
        # Nodes that are cut off from the API server still read the revision at which they lost it.
        revision = min(revision, cluster.cni.oldest_known or revision)
        store = cluster.store
        if horizon <= 0 or revision <= max(store.compacted, 1):
            return
        if cluster.gate.observers is not None:
            cluster.gate.observers.collect()
        store.compact(revision)
        cluster.usage.forget(horizon)
        cluster.trace.forget(revision, {kv.mod_revision for kv in store.range("/", revision)})
