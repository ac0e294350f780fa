"""PrioritySort: orders Pods by priority, then by waiting time (plugins/queuesort)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.framework import Plugin


class PrioritySort(Plugin):
    """Orders the active queue."""

    def less(self, one: Any, other: Any) -> bool:
        """Return whether queued Pod `one` comes before `other`."""
        return (-one.priority, one.timestamp) < (-other.priority, other.timestamp)
