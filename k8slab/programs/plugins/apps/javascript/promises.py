"""Promises, timers and the event loop."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Generator
from heapq import heappop, heappush
from typing import Any, Protocol

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, Thrown

PENDING, DONE, FAILED = "pending", "fulfilled", "rejected"


class Clock(Protocol):
    """The clock of the process that runs a script, in microseconds since its start."""

    now: int

    def sleep(self, delay: int) -> None:
        """Advance the clock by `delay` microseconds."""


class Promise(Thing):
    """A JavaScript promise."""

    def __init__(self, loop: Loop) -> None:
        super().__init__(kind="Promise")
        self.loop, self.state, self.value = loop, PENDING, UNDEFINED  # type: Loop, str, Any
        self.waiting: list[Callable[[], None]] = []
        self.heard = False

    def settle(self, state: str, value: Any) -> None:
        """Fulfil or reject the promise, if it is still pending."""
        if self.state != PENDING:
            return
        if state == DONE and isinstance(value, Promise):
            value.after(lambda: self.settle(value.state, value.value))
            return
        self.state, self.value = state, value
        self.loop.jobs.extend(self.waiting)
        self.loop.failures.extend([self] if state == FAILED else [])

    def after(self, job: Callable[[], None]) -> None:
        """Schedule a job to run once the promise is settled."""
        self.heard = True
        (self.waiting if self.state == PENDING else self.loop.jobs).append(job)


class Loop:
    """A script's event loop.

    Args:
        clock: the script's clock.
        turn: called on each iteration of the script's loops.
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
        """Start an async function, and return its promise."""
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
        """Schedule a timer, and return its ID."""
        self.made += 1
        delay = max(delay, 1000) if delay or repeated else 0
        heappush(self.timers, (self.clock.now + delay, self.made, action, delay if repeated else 0))
        return self.made

    def settle(self) -> None:
        """Run all pending ticks and promise jobs. Raises Thrown for an unhandled rejection."""
        while self.ticks or self.jobs:
            for queue in (self.ticks, self.jobs):
                while queue:
                    queue.popleft()()
        failures, self.failures = self.failures, []
        for promise in failures:
            if not promise.heard:
                raise Thrown(promise.value)

    def run(self, until: Callable[[], bool] = lambda: False) -> None:
        """Run the event loop until no timer is left or `until()` is true."""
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
