"""The nodes that were powered off at a lab time, from the journal."""

from __future__ import annotations

from typing import Any


def powered_off(cluster: Any, time: int) -> set[str]:
    """Return the names of the nodes that a fault had powered off at a lab time."""
    if time >= cluster.clock.now:
        return set(cluster.faults.failed_nodes)
    off: set[str] = set()
    for entry in (*cluster.told, *cluster.journal):
        if entry.kind == "fault" and entry.time <= time:
            verb, targets = entry.data["verb"], entry.data["targets"]
            if verb in ("fail_node", "shutdown_node"):
                off.update(targets)
            elif verb in ("recover_node", "heal"):
                off.difference_update(targets or tuple(off))
    return off
