"""The user's actions in a saved lab, and in a cluster that was replayed from a journal.

A replay makes a call of each journal entry. The stored actions say which entries belong to one command, and its name.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

import msgspec

from k8slab.base.sim.user_actions import ActionLog, Input, UserAction

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster


def restore_actions(cluster: Cluster, actions: Iterable[UserAction]) -> None:
    """Give a replayed cluster the actions of the original. A command that the replay has cut short loses its text."""
    replayed = cluster.gate.actions
    inputs = {one.position: one for action in replayed for one in action.inputs if one.position >= 0}
    restored = []
    for action in actions:
        own = [_as_replayed(one, inputs) for one in action.inputs]
        command = action.command if None not in own else None
        kept = [one for one in own if one is not None]
        restored.append(replace(action, inputs=kept, command=command, lines=list(action.lines), transcript=None))
    unclaimed = (action for action in replayed if any(one.position in inputs for one in action.inputs))
    ordered = sorted([*restored, *unclaimed], key=lambda action: action.time)
    cluster.gate.actions = ActionLog(ordered, replayed)


def _as_replayed(one: Input, replayed: dict[int, Input]) -> Input | None:
    """Return an input as a replay has repeated it, and remove it from ``replayed``. Return None if it has not."""
    if one.entry is None:
        return msgspec.structs.replace(one, revision=0, last=0, number=0)
    if one.position < 0:
        return one
    found = replayed.pop(one.position, None)
    if found is not None:
        found.command = one.command
    return found
