"""Tallies: incrementally updated counts over all nodes, used by topology spreading and Pod affinity.

A tally belongs to one plugin and one class of Pods. After a change, only the changed nodes are recounted. In a
preemption dry run, a modified node can be counted temporarily and then restored.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import Any

from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.nodeinfo import NodeInfo

LIMIT = 512
"""Maximum number of cached tallies; the least recently used are evicted first."""


class Tally:
    """Base class of a count that is kept per node and summed. Subclasses implement `clear` and `refresh`."""

    def __init__(self, cache: Cache) -> None:
        self.cache = cache
        self.order = -1
        self.position = 0

    def clear(self, size: int) -> None:
        """Reset the counts for a cluster of `size` nodes."""
        raise NotImplementedError

    def refresh(self, slot: int, node: NodeInfo) -> None:
        """Replace the counts of the node at `slot` with those of `node`."""
        raise NotImplementedError

    def sync(self) -> None:
        """Recount the nodes that have changed since the last call."""
        cache = self.cache
        nodes = cache.nodes
        if self.order != cache.order or self.position < cache.log_start:
            self.clear(len(nodes))
            for slot, node in enumerate(nodes):
                self.refresh(slot, node)
            self.order = cache.order
        elif self.position < cache.log_end:
            for slot in dict.fromkeys(cache.log[self.position - cache.log_start :]):
                self.refresh(slot, nodes[slot])
        self.position = cache.log_end


class Tallies:
    """Cache of one profile's tallies, keyed by their inputs."""

    def __init__(self) -> None:
        self._tallies: dict[Hashable, Any] = {}

    def get(self, key: Hashable, make: Callable[..., Any], *args: Any) -> Any:
        """Return the up-to-date tally for a key, creating it with `make(*args)` if needed."""
        found = self._tallies.pop(key, None)
        if found is None:
            found = make(*args)
            while len(self._tallies) >= LIMIT:
                del self._tallies[next(iter(self._tallies))]
        self._tallies[key] = found
        found.sync()
        return found
