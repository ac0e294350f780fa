"""Some of a walkthrough's entries, for a report that must be short or an export that may not show all."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence

from k8slab.base.i18n import ngettext
from k8slab.base.sim.activity import WAIT, Subject
from k8slab.base.sim.waits import Wait
from k8slab.explain.walkthrough.model import FAULT, KUBELET, USER, Occurrence, Walkthrough
from k8slab.explain.walkthrough.steps import is_failure

#: What a kubelet does for every Pod that starts or stops without a problem.
_ROUTINE = ("pull", "start", Wait.PROBE_DELAY.value.key, "stop", Wait.GRACE.value.key, "kill")
#: The steps that decide which Pods get requests.
_TELLING = ("delete", "evict", "add-endpoint", "remove-endpoint")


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


def main_steps(found: Walkthrough, most: int) -> Walkthrough:
    """Return at most this many entries besides the commands and faults, without routine work and retries.

    Failures, waits and `_TELLING` steps are kept before others, and a step's first entry before its later ones.
    """
    inputs: list[int] = []
    ranked: list[tuple[bool, bool, int]] = []
    told: set[tuple[str, ...]] = set()
    deleted: set[Subject] = set()
    for index, group in enumerate(found.groups):
        first = group[0]
        deleted.update(one.subject for one in group if one.what in ("delete", "evict"))
        if first.actor in (USER, FAULT):
            inputs.append(index)
        elif not _is_routine(first, deleted) and not (first.what == "request" and first.key in told):
            is_telling = is_failure(first) or first.kind == WAIT or first.what in _TELLING
            ranked.append((first.key in told, not is_telling, index))
            told.add(first.key)
    kept = sorted([*inputs, *(index for _is_later, _is_minor, index in sorted(ranked)[:most])])
    if omitted := len(found.entries) - len(kept):
        remark = ngettext("{n} minor step is left out.", "{n} minor steps are left out.", omitted)
        found = found._replace(remarks=[*found.remarks, remark.format(n=omitted)])
    return selected(found, kept)


def _is_routine(one: Occurrence, deleted: set[Subject]) -> bool:
    if one.component != KUBELET:
        return False
    return one.what in _ROUTINE or (one.what in ("exit", "remove") and one.subject in deleted)
