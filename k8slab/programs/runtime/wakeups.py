"""The times at which a script wakes up, which tell where a run with an earlier limit would have stopped."""

from __future__ import annotations

from array import array
from bisect import bisect_right

from k8slab.programs.runtime.outcome import FOREVER


class Wakeups:
    """The ends of all waits in one run of a script, including those of its jobs and pipelines.

    Attributes:
        following_since: the offset from which the script waits for other processes' writes, as `tail -f` does.

    >>> wakeups = Wakeups()
    >>> for offset in (10, 30, 20):
    ...     wakeups.add(offset)
    >>> wakeups.after(10), wakeups.after(30)
    (20, None)
    """

    __slots__ = ("_is_sorted", "_offsets", "following_since")

    def __init__(self) -> None:
        self._offsets = array("q")
        self._is_sorted = True
        self.following_since = FOREVER

    def add(self, offset: int) -> None:
        """Record the end of a wait."""
        self._offsets.append(min(offset, FOREVER))
        self._is_sorted = False

    def after(self, limit: int) -> int | None:
        """Return the first offset after `limit` at which the script may continue, or None if it never does."""
        if self.following_since <= limit:
            return limit + 1
        if not self._is_sorted:
            self._offsets, self._is_sorted = array("q", sorted(self._offsets)), True
        index = bisect_right(self._offsets, limit)
        return self._offsets[index] if index < len(self._offsets) else None
