"""The entries of a walkthrough as the captions and moments of frames."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from k8slab.explain.views.walkthrough import why, without_hashes
from k8slab.explain.walkthrough.folding import first_round
from k8slab.notebook.export.walkthrough import masked_walkthrough

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.explain.walkthrough import Walkthrough
    from k8slab.notebook.export.masking import ReplayMask


class ShownEntry(NamedTuple):
    """An entry's actor, its sentence and reason, when it began, and the time and revision that its picture shows."""

    actor: str
    caption: list[str]
    start: int
    time: int
    revision: int


def shown_entries(cluster: Cluster, found: Walkthrough, mask: ReplayMask) -> Iterator[ShownEntry]:
    """Yield the entries that an export may show, masked. Their moments never go back, although entries overlap."""
    found = masked_walkthrough(cluster, found, mask)
    time = revision = 0
    for entry, group in zip(found.entries, found.groups, strict=True):
        (shown,) = without_hashes([entry])
        time = max(time, first_round(group)[-1].time)
        revision = max(revision, entry.revision, cluster.history.revision_at(max(time - 1, 0)))
        yield ShownEntry(entry.actor, [*filter(None, (shown.text, why(shown)))], group[0].time, time, revision)
