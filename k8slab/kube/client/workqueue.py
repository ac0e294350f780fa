"""Deduplicating, delaying, rate-limited work queues. Each key records the revisions that caused it to be queued.

Follows client-go/util/workqueue (queue.go, delaying_queue.go, default_rate_limiters.go).
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable
from typing import Any

MILLISECOND = 1_000
SECOND = 1_000_000
MAX_CAUSES = 32
"""Maximum number of causing revisions stored per key. The latest are kept."""


class RateLimiter:
    """A rate limiter that uses the longer of two delays: per-key exponential backoff and a shared token bucket.

    Args:
        clock: the lab's clock.
        base: first delay of a failing key, in microseconds; doubles with each failure.
        maximum: longest delay of a key, in microseconds.
        qps: tokens added to the bucket per second; 0 disables the bucket.
        burst: size of the bucket.
    """

    def __init__(
        self, clock: Any, base: int = 5 * MILLISECOND, maximum: int = 1000 * SECOND, qps: int = 10, burst: int = 100
    ) -> None:
        self.clock = clock
        self.base = base
        self.maximum = maximum
        self.qps = qps
        self.burst = burst
        self._failures: dict[Hashable, int] = {}
        self._tokens = float(burst)
        self._filled_at = clock.now

    def when(self, key: Hashable) -> int:
        """Record a failure and return the delay before the key's next attempt, in microseconds."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        delay = self.maximum if failures > 40 else min(self.base << failures, self.maximum)
        return max(delay, self._reserve())

    def failures(self, key: Hashable) -> int:
        """Return the number of failures since the key's backoff was last reset."""
        return self._failures.get(key, 0)

    def forget(self, key: Hashable) -> None:
        """Reset the key's backoff, after it has succeeded or been dropped."""
        self._failures.pop(key, None)

    def _reserve(self) -> int:
        if not self.qps:
            return 0
        elapsed = self.clock.now - self._filled_at
        self._filled_at = self.clock.now
        self._tokens = min(float(self.burst), self._tokens + elapsed * self.qps / SECOND) - 1.0
        return 0 if self._tokens >= 0 else int(-self._tokens * SECOND / self.qps)


class WorkQueue:
    """A queue of unique keys to process, each with the revisions that caused it to be queued.

    Args:
        clock: the lab's clock.
        trace: its `causes` at the time of `add` are remembered with the key.
        name: a display name.
        limiter: computes the delays of `add_rate_limited`. Defaults to the standard controller rate limiter.
    """

    def __init__(self, clock: Any, trace: Any, name: str = "", limiter: RateLimiter | None = None) -> None:
        self.clock = clock
        self.trace = trace
        self.name = name
        self.limiter = limiter or RateLimiter(clock)
        self.on_ready: Callable[[], None] | None = None
        self.adds = self.retries = 0
        self._queue: deque[Hashable] = deque()
        self._causes: dict[Hashable, tuple[int, ...]] = {}
        self._processing: set[Hashable] = set()
        self._waiting: dict[Hashable, tuple[int, Any]] = {}
        self._later: dict[Hashable, tuple[int, ...]] = {}

    def __len__(self) -> int:
        return len(self._queue)

    @property
    def waiting(self) -> dict[Hashable, int]:
        """Delayed keys and when they become ready (lab time in microseconds)."""
        return {key: when for key, (when, _) in self._waiting.items()}

    def keys(self) -> list[Hashable]:
        """Return the keys that are ready, in queue order."""
        return list(self._queue)

    def add(self, key: Hashable) -> None:
        """Queue the key unless it is queued; if it is being worked on, it is queued again afterwards."""
        self._add(key, self.trace.causes)

    def add_after(self, key: Hashable, delay: int) -> None:
        """Queue the key after `delay` microseconds. If called several times, the earliest time wins."""
        if delay <= 0:
            self.add(key)
            return
        when = self.clock.now + delay
        self._later[key] = merge(self._later.get(key, ()), self.trace.causes)
        known = self._waiting.get(key)
        if known is not None:
            if known[0] <= when:
                return
            self.clock.cancel(known[1])
        self._waiting[key] = (when, self.clock.call_at(when, self._add_delayed, key))

    def add_rate_limited(self, key: Hashable) -> None:
        """Queue the key again after a failure, when its back-off allows."""
        self.retries += 1
        self.add_after(key, self.limiter.when(key))

    def forget(self, key: Hashable) -> None:
        """Reset the key's back-off."""
        self.limiter.forget(key)

    def failures(self, key: Hashable) -> int:
        """Return how many times the key was rate limited since its backoff was last reset."""
        return self.limiter.failures(key)

    def get(self) -> tuple[Hashable, tuple[int, ...]] | None:
        """Return the next key and its causes, or None if no key is ready. The key is in progress until `done`."""
        if not self._queue:
            return None
        key = self._queue.popleft()
        self._processing.add(key)
        return key, self._causes.pop(key)

    def done(self, key: Hashable) -> None:
        """Mark the key as processed, and queue it again if it was added in the meantime."""
        self._processing.discard(key)
        if key in self._causes:
            self._enqueue(key)

    def clear(self) -> None:
        """Drop all keys, including delayed ones. Called when a component stops."""
        for _, timer in self._waiting.values():
            self.clock.cancel(timer)
        self._queue.clear()
        self._causes.clear()
        self._processing.clear()
        self._waiting.clear()
        self._later.clear()
        self.limiter = RateLimiter(
            self.clock, self.limiter.base, self.limiter.maximum, self.limiter.qps, self.limiter.burst
        )

    def _add(self, key: Hashable, causes: tuple[int, ...]) -> None:
        known = self._causes.get(key)
        if known is not None:
            if causes and causes != known:
                self._causes[key] = merge(known, causes)
            return
        self._causes[key] = causes
        self.adds += 1
        if key not in self._processing:
            self._enqueue(key)

    def _enqueue(self, key: Hashable) -> None:
        self._queue.append(key)
        if self.on_ready is not None:
            self.on_ready()

    def _add_delayed(self, key: Hashable) -> None:
        self._waiting.pop(key, None)
        self._add(key, self._later.pop(key, ()))


def merge(first: tuple[int, ...], second: tuple[int, ...]) -> tuple[int, ...]:
    """Return the ordered union of two tuples of revisions, limited to the latest `MAX_CAUSES`."""
    if not first or first == second:
        return second
    if not second:
        return first
    merged = first + tuple(revision for revision in second if revision not in first)
    return merged[-MAX_CAUSES:]
