"""A limit on the requests of each login, as a token bucket."""

from __future__ import annotations

import time
from collections.abc import Callable

from k8slab.base.hub_client.protocol import Refused


class RateLimit:
    """A limit of ``per_minute`` requests for each login, which may all come at once."""

    def __init__(self, per_minute: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._per_minute, self._clock = per_minute, clock
        self._buckets: dict[str, tuple[float, float]] = {}

    def charge(self, login: str) -> None:
        """Count a request. Raises Refused if the login has none left."""
        now = self._clock()
        left, since = self._buckets.get(login, (self._per_minute, now))
        left = min(self._per_minute, left + (now - since) * self._per_minute / 60)
        if left < 1:
            raise Refused(429, f"there were more than {self._per_minute} requests in a minute: wait, and try again")
        self._buckets[login] = left - 1, now
