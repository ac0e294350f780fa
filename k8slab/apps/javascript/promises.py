"""Promises, timers, and the loop that comes back to them."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Generator
from heapq import heappop, heappush
from typing import Any, Protocol

from k8slab.apps.javascript.values import UNDEFINED, Thing, Thrown

PENDING, DONE, FAILED = "pending", "fulfilled", "rejected"


class Clock(Protocol):
    """The time of who runs a script: offsets in microseconds."""

    now: int

    def sleep(self, delay: int) -> None:
        """Let time pass."""


class Promise(Thing):
    """A value that may come later."""

    def __init__(self, loop: Loop) -> None:
        super().__init__(kind="Promise")
        self.loop, self.state, self.value = loop, PENDING, UNDEFINED  # type: Loop, str, Any
        self.waiting: list[Callable[[], None]] = []
        self.heard = False

    def settle(self, state: str, value: Any) -> None:
        """The value is there, or why there is none."""
        if self.state != PENDING:
            return
        if state == DONE and isinstance(value, Promise):
            value.after(lambda: self.settle(value.state, value.value))
            return
        self.state, self.value = state, value
        self.loop.jobs.extend(self.waiting)
        self.loop.failures.extend([self] if state == FAILED else [])

    def after(self, job: Callable[[], None]) -> None:
        """Do something when it is settled."""
        self.heard = True
        (self.waiting if self.state == PENDING else self.loop.jobs).append(job)


class Loop:
    """What a script has still to do.

    Args:
        clock: its time.
        turn: called at each turn of the script's loops.
    """

    def __init__(self, clock: Clock, turn: Callable[[], None]) -> None:
        self.clock, self.turn = clock, turn
        self.jobs: deque[Callable[[], None]] = deque()
        self.ticks: deque[Callable[[], None]] = deque()
        """Callbacks of `process.nextTick`, which run before promises."""
        self.timers: list[tuple[int, int, Callable[[], None], int]] = []
        self.failures: list[Promise] = []
        self.stopped: set[int] = set()
        self.made = 0

    def task(self, walk: Generator[Any, Any, Any]) -> Promise:
        """Begin an asynchronous function."""
        promise = Promise(self)
        self._step(promise, walk, None)
        return promise

    def _step(self, promise: Promise, walk: Generator[Any, Any, Any], awaited: Promise | None) -> None:
        try:
            if awaited is not None and awaited.state == FAILED:
                waits = walk.throw(Thrown(awaited.value))
            else:
                waits = walk.send(awaited.value if awaited is not None else None)
        except StopIteration as end:
            promise.settle(DONE, end.value)
        except Thrown as thrown:
            promise.settle(FAILED, thrown.value)
        else:
            waits.after(lambda: self._step(promise, walk, waits))

    def set_timer(self, action: Callable[[], None], delay: int, repeated: bool) -> int:
        """Do something later; returns the timer's number."""
        self.made += 1
        delay = max(delay, 1000) if delay or repeated else 0
        heappush(self.timers, (self.clock.now + delay, self.made, action, delay if repeated else 0))
        return self.made

    def settle(self) -> None:
        """Do all that can be done at once. Raises Thrown for a failure that nobody hears of."""
        while self.ticks or self.jobs:
            for queue in (self.ticks, self.jobs):
                while queue:
                    queue.popleft()()
        failures, self.failures = self.failures, []
        for promise in failures:
            if not promise.heard:
                raise Thrown(promise.value)

    def run(self, until: Callable[[], bool] = lambda: False) -> None:
        """Go on until nothing is left to do."""
        self.settle()
        while self.timers and not until():
            at, number, action, period = heappop(self.timers)
            if number in self.stopped:
                continue
            self.clock.sleep(max(0, at - self.clock.now))
            self.turn()
            if period:
                heappush(self.timers, (at + period, number, action, period))
            action()
            self.settle()
