"""Some of a walkthrough's entries, for a report that must be short or an export that may not show all."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence

from k8slab.explain.walkthrough.model import Walkthrough

#: What a kubelet does for every Pod that starts or stops without a problem.
_ROUTINE = ("pull", "start", "stop")


def selected(found: Walkthrough, indexes: Sequence[int]) -> Walkthrough:
    """Return the entries at some ascending indexes, with the chapters that still have an entry."""
    moved = (
        one._replace(start=bisect_left(indexes, one.start), end=bisect_left(indexes, one.end)) for one in found.chapters
    )
    return found._replace(
        entries=[found.entries[index] for index in indexes],
        groups=[found.groups[index] for index in indexes],
        chapters=tuple(one for one in moved if one.start < one.end),
    )


def main_steps(found: Walkthrough) -> Walkthrough:
    """Return a walkthrough without the routine steps of a Pod's start and stop."""
    return selected(found, [index for index, group in enumerate(found.groups) if group[0].what not in _ROUTINE])
