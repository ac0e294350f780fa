"""Virtual time: one heap of timers, integer microseconds, no wall clock.

Everything that happens in a lab happens in a callback which this clock fires. Callbacks are bound methods plus plain
arguments, so that a whole lab can be copied, pickled, saved and forked.
"""

from __future__ import annotations

from collections.abc import Callable
from heapq import heapify, heappop, heappush
from math import inf
from typing import Any

from k8slab.base.sim.not_simulated import Isolated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.errors import K8sLabError

MILLISECOND = 1_000
SECOND = 1_000_000
MINUTE = 60 * SECOND
HOUR = 60 * MINUTE

#: Unix time, in microseconds, of lab time 0: 2026-01-01T00:00:00Z.
EPOCH_US = 1_767_225_600 * SECOND

#: This many callbacks at a single instant are treated as an endless loop.
STALL_LIMIT = 5_000_000

Timer = list[Any]
"""A pending callback: ``[when, seq, callback, args]``; opaque to callers, who only pass it to ``Clock.cancel``."""


class ClockStalled(K8sLabError):
    """Raised when callbacks keep scheduling each other at the same instant, so time never advances."""


class Clock:
    """A virtual clock with a heap of timers.

    Timers with the same time fire in the order in which they were set.

    >>> clock = Clock()
    >>> fired = []
    >>> timer = clock.call_after(2 * SECOND, fired.append, "late")
    >>> timer = clock.call_after(1 * SECOND, fired.append, "early")
    >>> clock.run_for(90 * SECOND)
    >>> fired, clock.now, clock.rfc3339()
    (['early', 'late'], 90000000, '2026-01-01T00:01:30Z')
    """

    __slots__ = (
        "_cancelled",
        "_epochs",
        "_goal",
        "_heap",
        "_rfc3339",
        "_sample_at",
        "_sampler",
        "_seq",
        "epoch",
        "fired",
        "now",
        "runs",
    )

    def __init__(self, start: int = 0, epoch: int = EPOCH_US) -> None:
        """Create a clock at lab time ``start`` (microseconds; negative while the cluster boots)."""
        self.now = start
        self.epoch = epoch
        self._epochs: list[tuple[int, int]] = []  # earlier epochs, as (lab time at which it ended, epoch)
        self.fired = self.runs = 0
        self._heap: list[Timer] = []
        self._seq = 0
        self._cancelled = 0
        self._rfc3339: tuple[int, str] = (-1, "")
        self._goal = start  # the target time of the current run_until call
        self._sampler: Callable[[int, int], object] | None = None
        self._sample_at = inf

    def sample_with(self, sampler: Callable[[int, int], object] | None) -> None:
        """Call ``sampler(second, until)`` whenever time is about to pass a whole second and go on to ``until``.

        No timer fires between the two times. Unlike a timer, a sampler does not affect the order of events.
        None removes the sampler.
        """
        self._sampler = sampler
        self._sample_at = inf if sampler is None else _whole_second(self.now)

    def _sample(self, until: int) -> None:
        # The time is already past the second that was due if a callback has called `glide`.
        second = _whole_second(self.now)
        self._sample_at = _whole_second(until)
        if self._sampler is not None and second < until:
            self._sampler(second, until)

    def call_at(self, when: int, callback: Callable[..., object], *args: Any) -> Timer:
        """Call ``callback(*args)`` at lab time ``when`` (microseconds), or now if that time has passed."""
        timer = [when if when > self.now else self.now, self._seq, callback, args]
        self._seq += 1
        heappush(self._heap, timer)
        return timer

    def call_after(self, delay: int, callback: Callable[..., object], *args: Any) -> Timer:
        """Call ``callback(*args)`` after ``delay`` microseconds."""
        timer = [self.now + delay if delay > 0 else self.now, self._seq, callback, args]
        self._seq += 1
        heappush(self._heap, timer)
        return timer

    def call_soon(self, callback: Callable[..., object], *args: Any) -> Timer:
        """Call ``callback(*args)`` at the current instant, after the callbacks that are already due."""
        timer = [self.now, self._seq, callback, args]
        self._seq += 1
        heappush(self._heap, timer)
        return timer

    def cancel(self, timer: Timer | None) -> None:
        """Cancel a timer. Do nothing if it is None, has fired or is already cancelled."""
        if timer is None or timer[2] is None:
            return
        timer[2] = None
        timer[3] = ()
        self._cancelled += 1
        if self._cancelled > 1_000 and self._cancelled * 2 > len(self._heap):
            self._sweep()

    def _sweep(self) -> None:
        # Cancelled timers hold memory until they are due. Filter in place, because run_until may be using the heap.
        self._heap[:] = [timer for timer in self._heap if timer[2] is not None]
        heapify(self._heap)
        self._cancelled = 0

    def next_time(self) -> int | None:
        """Return the lab time of the next timer, or None if none is pending."""
        heap = self._heap
        while heap and heap[0][2] is None:
            heappop(heap)
            self._cancelled -= 1
        return heap[0][0] if heap else None

    def step(self) -> bool:
        """Advance to the next timer and fire it. Return False if none is pending."""
        if self.next_time() is None:
            return False
        timer = heappop(self._heap)
        self.now = timer[0]
        callback, args = timer[2], timer[3]
        timer[2] = None
        self.fired += 1
        callback(*args)
        return True

    def run_until(self, when: int, between: Callable[[], None] | None = None) -> None:
        """Fire all timers that are due up to and including ``when``, then set the clock to ``when``.

        ``between()`` is called whenever an instant has ended, before time moves on.

        Raises ClockStalled if callbacks loop without time advancing.
        """
        with Isolated():  # The timers belong to the cluster, and not to the command that waits for them.
            self._run_until(when, between)

    def _run_until(self, when: int, between: Callable[[], None] | None) -> None:
        self.runs += 1
        self._goal = when
        heap = self._heap
        at, limit = self.now, self.fired + STALL_LIMIT
        while heap and heap[0][0] <= when:
            if between is not None and heap[0][0] != self.now:
                between()
                if not heap or heap[0][0] > when:
                    break
            if heap[0][0] > self._sample_at and heap[0][2] is not None:
                self._sample(heap[0][0])
            timer = heappop(heap)
            callback = timer[2]
            if callback is None:
                self._cancelled -= 1
                continue
            if timer[0] != at:
                at, limit = timer[0], self.fired + STALL_LIMIT
            elif self.fired >= limit:
                raise ClockStalled(
                    f"the clock cannot advance past {self.rfc3339()}: {callback!r} and other callbacks keep "
                    "triggering each other"
                )
            self.now = at
            timer[2] = None
            self.fired += 1
            callback(*timer[3])
        if between is not None:
            between()
        if when > self.now:
            if when > self._sample_at:
                self._sample(when)
            self.now = when

    def glide(self, when: int) -> bool:
        """Advance the clock to ``when`` from inside a callback, instead of rescheduling the callback.

        Return False and leave the time unchanged if another timer is due by then, or if the current run ends before
        ``when``.
        """
        following = self.next_time()
        if when > self._goal or (following is not None and following <= when):
            return False
        self.now = max(self.now, when)
        return True

    def postpone(self, when: int) -> None:
        """Move all earlier timers to ``when``, in their order, so that a periodic task runs once for the whole gap.

        The journal does not record this, so it is only for a fork that is thrown away.
        """
        for timer in sorted((one for one in self._heap if one[0] < when), key=lambda one: one[:2]):
            timer[0], timer[1] = when, self._seq
            self._seq += 1
        heapify(self._heap)

    def run_for(self, delay: int) -> None:
        """Run for ``delay`` microseconds of virtual time."""
        self.run_until(self.now + delay)

    @property
    def planned(self) -> int:
        """The total number of timers ever scheduled."""
        return self._seq

    @property
    def pending(self) -> int:
        """The number of pending timers."""
        return len(self._heap) - self._cancelled

    def set_epoch(self, epoch: int) -> None:
        """Set the calendar: lab time 0 is ``epoch`` (Unix microseconds) from now on. Timers are not touched."""
        self._epochs.append((self.now, self.epoch))
        self.epoch = epoch
        self._rfc3339 = (-1, "")

    def unix_at(self, when: int) -> int:
        """Convert a lab time to Unix microseconds, using the epoch that was in effect at that time."""
        for until, epoch in self._epochs:
            if when <= until:
                return epoch + when
        return self.epoch + when

    @property
    def unix_us(self) -> int:
        """The current time in Unix microseconds."""
        return self.epoch + self.now

    def rfc3339(self) -> str:
        """Return the current time as metav1.Time, in whole seconds: ``2026-01-01T00:00:00Z``."""
        second = (self.epoch + self.now) // SECOND
        if self._rfc3339[0] != second:
            self._rfc3339 = (second, rfc3339(second * SECOND))
        return self._rfc3339[1]

    def rfc3339_micro(self) -> str:
        """Return the current time as metav1.MicroTime: ``2026-01-01T00:00:00.000000Z``."""
        return f"{self.rfc3339()[:-1]}.{(self.epoch + self.now) % SECOND:06}Z"


def _whole_second(time: int) -> int:
    """Round a lab time up to a whole second."""
    return time + -time % SECOND
