"""The nodes that were powered off at a lab time, from the journal."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.faults.fault_table import undone_by

#: The faults after which a node is powered off.
POWER_OFF = undone_by("recover_node")


def power_changes(entry: Entry, off: Collection[str]) -> dict[str, bool]:
    """Return the nodes that a journal entry switches, each with whether it is off then. ``off`` were off before."""
    verb = entry.data["verb"] if entry.kind == "fault" else ""
    if verb in POWER_OFF or verb == "recover_node":
        return dict.fromkeys(entry.data["targets"], verb in POWER_OFF)
    return dict.fromkeys(off, False) if verb == "heal" else {}


def off_after(entry: Entry, off: Collection[str]) -> list[str]:
    """Return the nodes that are powered off after a journal entry."""
    return [name for name, is_off in (dict.fromkeys(off, True) | power_changes(entry, off)).items() if is_off]


def powered_off(cluster: Any, time: int) -> set[str]:
    """Return the names of the nodes that a fault had powered off at a lab time."""
    if time >= cluster.clock.now:
        return set(cluster.faults.failed_nodes)
    is_off: dict[str, bool] = {}
    for entry in (*cluster.told, *cluster.journal):
        if entry.time <= time:
            is_off |= power_changes(entry, is_off)
    return {name for name in is_off if is_off[name]}
