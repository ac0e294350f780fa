"""A second run of a lab's journal, for the views that need more of the past than its objects, such as its requests."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Iterator, Sequence

from k8slab.base.sim.duration import format_duration
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import Cluster, begin, enter
from k8slab.engine.cluster.extensions.components import Library
from k8slab.notebook.export.options import ExportError


def rerun(original: Cluster, times: Sequence[int]) -> Iterator[Cluster]:
    """Yield the same new cluster whenever it has had all inputs up to the next of these lab times."""
    first, *entries = Journal.loads(original.dump_journal())
    cluster = begin(first, Library(original.extensions.brought))
    if cluster.clock.now > times[0]:
        saved = format_duration(cluster.clock.now)
        raise ExportError(f'this lab has no requests from before it was saved: choose start="{saved}" or later')
    entries.reverse()
    for time in times:
        while entries and entries[-1].time <= time:
            enter(cluster, entries[-1], time)
            if entries[-1].kind == "advance" and entries[-1].data["until"] > time:
                break
            entries.pop()
        yield cluster
