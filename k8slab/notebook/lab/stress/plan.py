"""The disturbances to try, derived from the writes and watch events of the undisturbed run."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from k8slab.base.sim.clock import MILLISECOND, MINUTE, SECOND
from k8slab.engine.cluster.extensions.disturbances import (
    CONFLICT,
    CRASH,
    LAG,
    MISSED,
    REPEAT,
    TIMEOUT,
    Disturbance,
    Interceptor,
    Received,
)
from k8slab.kube.client.informer import FIRST_BACKOFF

KINDS = (CRASH, CONFLICT, TIMEOUT, REPEAT, MISSED, LAG)
LAGS = (100 * MILLISECOND, 1 * SECOND, 5 * SECOND)
MAX_SILENCE, CLOSE = 2 * MINUTE, 2 * SECOND


def plan(interceptors: Mapping[str, Interceptor], steps: Sequence[int]) -> dict[str, list[Disturbance]]:
    """Return the disturbances of each kind, the smallest first. `steps` are the lab times of the scenario's inputs."""
    found = [one for name, seen in interceptors.items() for one in _disturbances(name, seen, steps)]
    found.sort(key=size)
    return {kind: [one for one in found if one.kind == kind] for kind in KINDS}


def size(disturbance: Disturbance | None) -> int:
    """Return how long a disturbance holds events back. One that affects a single write or event has the size 0."""
    if disturbance is None:
        return 0
    # After a watch has failed, an informer waits before it lists again.
    return disturbance.duration + (FIRST_BACKOFF if disturbance.kind == MISSED else 0)


def limited(planned: Mapping[str, list[Disturbance]], max_runs: int) -> dict[str, list[Disturbance]]:
    """Return at most `max_runs` disturbances. The kinds get equal shares, each sampled evenly."""
    chosen = {}
    for index, kind in enumerate(sorted(planned, key=lambda kind: len(planned[kind]))):
        every = planned[kind]
        count = min(len(every), max_runs // (len(planned) - index))
        chosen[kind] = [every[(2 * number + 1) * len(every) // (2 * count)] for number in range(count)]
        max_runs -= count
    return {kind: chosen[kind] for kind in planned}


def single_events(repeated: Disturbance, events: Iterable[Received]) -> Iterator[Disturbance]:
    """Yield a disturbance for each one of the events that `repeated` repeats together."""
    for number, event in enumerate(events, 1):
        if (event.kind, event.type) == (repeated.resource, repeated.type):
            yield Disturbance(REPEAT, repeated.component, number, resource=event.kind, type=event.type)


def _disturbances(name: str, seen: Interceptor, steps: Sequence[int]) -> Iterator[Disturbance]:
    renewed: set[str] = set()
    for number, write in enumerate(seen.writes, 1):
        # All renewals of a Lease test the same code, so only the first is disturbed.
        if write.changed and not (write.is_renewal and write.name in renewed):
            if write.is_renewal:
                renewed.add(write.name)
            yield from (Disturbance(kind, name, number) for kind in (CRASH, CONFLICT, TIMEOUT))
    yield from (Disturbance(CRASH, name, at=time) for time in steps)
    for kind, type in dict.fromkeys((event.kind, event.type) for event in seen.events):
        yield Disturbance(REPEAT, name, resource=kind, type=type)
    for (kind, start), duration in _intermediate_states(seen.events).items():
        yield Disturbance(MISSED, name, at=start, duration=duration, resource=kind)
    for kind in dict.fromkeys(event.kind for event in seen.events):
        yield from (Disturbance(LAG, name, duration=lag, resource=kind) for lag in LAGS)


def _intermediate_states(events: Sequence[Received]) -> dict[tuple[str, int], int]:
    """Return how long a watch must be silent from an event on, by kind and time, to miss that state of the object.

    The silence lasts until the object's next event, and covers those that follow it closely.
    """
    following: dict[str, tuple[int, int]] = {}  # by UID: the time of the next event, and of the last one close to it
    found: dict[tuple[str, int], int] = {}
    for event in reversed(events):
        time, end = following.get(event.uid, (None, event.time))
        # Every heartbeat replaces the one before, so Leases would add many runs that all test the same.
        if time is not None and end - event.time <= MAX_SILENCE and event.kind != "Lease":
            found.setdefault((event.kind, event.time), end - event.time)
        following[event.uid] = (event.time, end if time is not None and time - event.time <= CLOSE else event.time)
    return dict(reversed(found.items()))
