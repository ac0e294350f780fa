"""The clock and the store, beside SimPy."""

from __future__ import annotations

from collections.abc import Iterator

from benchmarks.measure import Figure, cpu, detail, sized
from k8slab.base.sim.clock import Clock
from k8slab.kube.etcd.store import Store

EVENTS, WRITES = sized((200_000, 50_000), (2_000, 500))


class _Ticker:
    def __init__(self, clock: Clock) -> None:
        self.clock, self.left = clock, EVENTS

    def tick(self) -> None:
        self.left -= 1
        if self.left:
            self.clock.call_after(10, self.tick)


def _clock() -> None:
    ticker = _Ticker(Clock())
    ticker.tick()
    ticker.clock.run_for(10 * EVENTS)


def _simpy() -> None:
    import simpy

    environment = simpy.Environment()

    def ticks():
        for _ in range(EVENTS):
            yield environment.timeout(10)

    environment.process(ticks())
    environment.run()


def _puts() -> None:
    store = Store()
    for number in range(WRITES):
        store.put(f"/registry/pods/default/p{number % 5000}", number)


def figures() -> Iterator[Figure]:
    """Measure timers and writes per second."""
    ours, theirs = EVENTS / cpu(_clock, 3) / 1e6, EVENTS / cpu(_simpy, 3) / 1e6
    yield Figure("timers fired by the clock", ours, "million/s", f"SimPy: {theirs:.3g} million/s")
    detail("writes to the store, with history", WRITES / cpu(_puts, 3), "per second")
