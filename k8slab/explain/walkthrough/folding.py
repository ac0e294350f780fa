"""The grouping of occurrences that are alike, so that a walkthrough fits on a screen."""

from __future__ import annotations

from itertools import pairwise

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.waits import WAITS
from k8slab.explain.walkthrough.model import USER, Occurrence

#: One command gets at most this many entries, if leaving out minor steps achieves that.
MAX_ENTRIES = 12
#: Nodes that work at the same time finish within this time of each other.
_PAUSE = 3 * SECOND
#: The steps that may be left out, the least important first. Some are only one variant of a step.
_MINOR = (
    *"remove stop pull ready not-ready kill add-endpoint untaint".split(),
    *(key for key, row in WAITS.items() if row.is_minor),
    "exit 0 Completed",
)


def fold(occurrences: list[Occurrence]) -> tuple[list[list[Occurrence]], int]:
    """Return the groups in the order of their first occurrences, and the number of minor ones that are left out."""
    commands: dict[int, dict[tuple[str, ...], list[Occurrence]]] = {}
    deleted = {(one.actor, one.subject, one.time) for one in occurrences if one.what == "delete"}
    for one in sorted(occurrences, key=lambda one: one.time):
        # A wait that another one replaced at once took no time, and one request may delete and remove an object.
        if one.until == one.time or (one.what == "remove" and (one.actor, one.subject, one.time) in deleted):
            continue
        commands.setdefault(one.command, {}).setdefault(one.key, []).append(one)
    shortened = [_shortened(list(groups.values())) for groups in commands.values()]
    kept = [group for groups, _ in shortened for group in groups]
    return sorted(kept, key=lambda group: group[0].time), sum(omitted for _, omitted in shortened)


def first_round(group: list[Occurrence]) -> list[Occurrence]:
    """Return the occurrences of a group before its second round begins, or before a pause."""
    for number, (previous, one) in enumerate(pairwise(group), 1):
        if one.round > group[0].round or one.repeat > 1 or one.time - previous.time > _PAUSE:
            return group[:number]
    return group


def _is_step(one: Occurrence, name: str) -> bool:
    return one.actor != USER and name in (one.what, f"{one.what} {one.variant}")


def _shortened(groups: list[list[Occurrence]]) -> tuple[list[list[Occurrence]], int]:
    before = len(groups)
    for minor in _MINOR:
        if len(groups) > MAX_ENTRIES:
            groups = [group for group in groups if not _is_step(group[0], minor)]
    if len(groups) <= MAX_ENTRIES:
        return groups, before - len(groups)
    # The deletion of a namespace, for example, is the same step for many kinds.
    joined: dict[tuple[str, ...], list[Occurrence]] = {}
    for group in groups:
        first = group[0]
        joined.setdefault((first.kind, first.component, first.what, first.variant), []).extend(group)
    return list(joined.values()), before - len(groups)
