"""The scheduler's view of the cluster as it was at an earlier moment, rebuilt from the cache's journal."""

from __future__ import annotations

from k8slab.engine.scheduler.cache import Cache, Entry
from k8slab.engine.scheduler.nominator import Nominator


class Snapshot:
    """A cache and a nominator that follow a journal. Moving forward replays only the entries in between."""

    def __init__(self) -> None:
        self._reset([])

    def _reset(self, journal: list[Entry]) -> None:
        self._journal, self._position = journal, 0
        self._cache = Cache(journalled=False)
        self._nominator = Nominator(self._cache)

    def at(self, journal: list[Entry], position: int) -> tuple[Cache, Nominator]:
        """Return the state after a journal's first entries. It is valid until the next call."""
        if journal is not self._journal or position < self._position:
            self._reset(journal)
        for entry in journal[self._position : position]:
            if entry[0] == "nominated":
                self._nominator.add(self._cache.interner.info(entry[1]), entry[2])
            elif entry[0] == "released":
                self._nominator.delete(entry[1])
            else:
                _apply(self._cache, entry)
        self._position = position
        self._cache.refresh()
        return self._cache, self._nominator


def _apply(cache: Cache, entry: Entry) -> None:
    kind = entry[0]
    if kind == "pod":
        cache._add(cache.interner.info(entry[1], entry[2]))
    elif kind == "gone":
        cache._remove(cache.pods[entry[1]])
    elif kind == "object":
        cache.set_object(entry[1], entry[2], entry[3])
    elif entry[2] is not None:
        cache.set_node(entry[2])
    else:
        cache.remove_node(entry[1])
