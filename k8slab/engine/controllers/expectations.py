"""Controller expectations: writes not yet seen in the cache, tracked so that a controller does not repeat them.

Follows UIDTrackingControllerExpectations of pkg/controller/controller_utils.go.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from k8slab.base.sim.clock import MINUTE

TIMEOUT = 5 * MINUTE


class Expected(Struct):
    """The creations and deletions not yet observed, and the time when they were started."""

    creations: int
    deletions: dict[str, None]
    since: int


class Expectations:
    """Expected creations (a count) and deletions (by uid) per key."""

    def __init__(self, clock: Any) -> None:
        self.clock = clock
        self._expected: dict[Any, Expected] = {}

    def satisfied(self, key: Any) -> bool:
        """Return whether all expected changes were observed, or the expectation has timed out."""
        expected = self._expected.get(key)
        if expected is None:
            return True
        if expected.creations <= 0 and not expected.deletions:
            return True
        return self.clock.now - expected.since > TIMEOUT

    def expect(self, key: Any, creations: int = 0, deletions: tuple[str, ...] = ()) -> None:
        """Replace the expectations for a key."""
        self._expected[key] = Expected(creations, dict.fromkeys(deletions), self.clock.now)

    def created(self, key: Any, count: int = 1) -> None:
        """Lower the expected creations, after they were observed or have failed."""
        expected = self._expected.get(key)
        if expected is not None and expected.creations > 0:
            expected.creations -= count

    def deleted(self, key: Any, uid: str) -> None:
        """Remove an expected deletion, after it was observed or has failed."""
        expected = self._expected.get(key)
        if expected is not None:
            expected.deletions.pop(uid, None)

    def forget(self, key: Any) -> None:
        """Drop the expectations of a deleted object."""
        self._expected.pop(key, None)

    def clear(self) -> None:
        """Drop all expectations."""
        self._expected.clear()
