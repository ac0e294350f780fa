"""Moment: a place in a lab's history, which tells apart what happened at the same lab time."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from k8slab.kube.etcd.renewal import Renewal

if TYPE_CHECKING:
    from k8slab.base.sim.activity import Sizes
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.kube.etcd.store import Event

#: Leases are renewed all the time, and no view of a replay shows them.
_LEASES = "/registry/leases/"


class Moment(NamedTuple):
    """A lab time in microseconds, the newest revision, and the number of inputs (journal entries) so far.

    ``records`` has the sizes of the components' record when the moment was taken.
    """

    time: int
    revision: int
    inputs: int
    records: Sizes | None = None


def moment_at(cluster: Cluster, time: int) -> Moment:
    """Return the moment after everything that has happened up to a lab time."""
    inputs = sum(entry.time <= time for entry in inputs_of(cluster))
    revision = cluster.store.revision if time == cluster.clock.now else cluster.history.revision_at(time)
    return Moment(time, revision, inputs, cluster.trace.log.sizes)


def inputs_of(cluster: Cluster) -> list[Entry]:
    """Return a cluster's inputs, including those from before it was saved and loaded."""
    return [*cluster.told, *cluster.journal]


def changes_between(cluster: Cluster, first: Moment, last: Moment) -> list[tuple[int, Event]]:
    """Return the store's changes after one moment and up to another, each with its lab time, without heartbeats."""
    changes, time = [], first.time
    for entry in cluster.store.entries(first.revision + 1)[: last.revision - first.revision]:
        if isinstance(entry, Renewal) or entry.kv.key.startswith(_LEASES):
            continue
        if write := cluster.trace.writes.get(entry.kv.mod_revision):
            time = max(time, write.time)
        changes.append((time, entry))
    return changes
