"""What the board shows besides nodes and Pods: workloads, Services, components, timers, load generators and an outage.

A still picture draws the facts of one moment. The live board and a replay get the same facts, and then their changes.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import islice
from operator import itemgetter
from typing import Any

from k8slab.base.sim.activity import END, WAIT, Activity, Sizes, Subject
from k8slab.explain.views.board.components import Component, Outage, component_names, component_of, outage_of
from k8slab.explain.views.board.load_generators import LoadPod, is_load_generator
from k8slab.explain.views.board.pod_index import Roster
from k8slab.explain.views.board.services import SLICES, Endpoints, Losses, ServiceEndpoints, ServiceLoss
from k8slab.explain.views.board.timers import Timer, timer_of
from k8slab.explain.views.board.workloads import WORKLOADS, Workload, Workloads

#: The prefixes of the store's keys that `Overview.take` reads.
PREFIXES = (*WORKLOADS, SLICES)
Fact = Workload | ServiceEndpoints | ServiceLoss | Component | Timer | LoadPod | Outage
#: A lab time, a fact's key, and the fact from then on. None means that it no longer holds.
FactChange = tuple[int, str, Fact | None]


class Overview:
    """The facts at a revision and a lab time, which then follow the cluster. The caller holds the lab's lock.

    Args:
        roster: the Pods at that revision.
        shows_causes: whether to include the endpoints, components and timers, which could give away a cause.
        records: as for `advance`.

    Attributes:
        facts: the current facts by key.
    """

    def __init__(
        self, cluster: Any, revision: int, time: int, roster: Roster, shows_causes: bool, records: Sizes | None = None
    ) -> None:
        self._cluster, self._log, self._shows_causes = cluster, cluster.trace.log, shows_causes
        self.facts: dict[str, Fact] = {}
        self._changes: list[FactChange] = []
        self._timers: dict[str, Timer] = {}
        self._components: set[str] = set()
        self._time = time
        self._activities = self._stops = self._outages = self._inputs = 0  # the numbers of records that were read
        stored = (kv.value for prefix in WORKLOADS for kv in cluster.store.range(prefix, revision=revision))
        self._workloads, self._losses = Workloads(stored, roster), Losses(cluster)
        self._update(time, self._workloads.all())
        for pod in filter(is_load_generator, roster.pods):
            self._set_load(time, pod, exists=True)
        self._endpoints = Endpoints()
        if shows_causes:
            for kv in cluster.store.range(SLICES, revision=revision):
                self._take_slice(time, None, kv.value)
            # A wait may be older than the oldest activity that is kept.
            self._take_waits(one for one in self._log.waits.values() if one.recorded < time)
        self.advance(time, records)

    @property
    def behind(self) -> bool:
        """True if an input may have changed a fact without a write, as a crash does while the clock is paused."""
        return self._inputs != len(self._cluster.journal)

    def take_pod(self, time: int, event: Any, old_state: int, new_state: int) -> None:
        """Take a Pod's change from the store's log, with the states that the board shows before and after it."""
        if changed := self._workloads.take_pod(event, old_state, new_state):
            self._update(time, changed)
        if bool(old_state) != bool(new_state):
            pod = event.kv.value if new_state else event.prev.value
            if is_load_generator(pod):
                self._set_load(time, pod, exists=bool(new_state))

    def _set_load(self, time: int, pod: Any, exists: bool) -> None:
        fact = LoadPod(pod.metadata.namespace, pod.metadata.name)
        self._set(time, f"load/{fact.namespace}/{fact.name}", fact if exists else None)

    def take(self, time: int, event: Any) -> None:
        """Take a change under one of the `PREFIXES` from the store's log."""
        before, after = event.prev and event.prev.value, event.kv.value
        if not event.kv.key.startswith(SLICES):
            self._update(time, self._workloads.take(before, after))
        elif self._shows_causes:
            self._take_slice(time, before, after)

    def _take_slice(self, time: int, before: Any, after: Any) -> None:
        for service, endpoints in self._endpoints.take(before, after):
            self._set(time, "/".join(("endpoints", *service)), endpoints)

    def advance(self, time: int, records: Sizes | None = None) -> list[FactChange]:
        """Move on to a lab time, after the store's changes up to it. Return the changes since the last call.

        Records beyond ``records`` are left for the next call, because a scenario's next step may have the same time.
        """
        log = self._log
        records = records or log.sizes
        if self._shows_causes:
            self._read_components(time, records.stops)
            self._read_timers(time, records.activities)
        for at, cause in _until(log.outages[self._outages : records.outages], time):
            self._outages += 1
            self._set(at, "outage", outage_of(cause, self._shows_causes))
        for at, service, loss in self._losses.between(self._time, time):
            self._set(at, "/".join(("service", *service)), loss)
        self._time, self._inputs = time, len(self._cluster.journal)
        # Only the last of a fact's changes at one instant can be seen.
        last = {(at, key): (at, key, fact) for at, key, fact in self._changes}
        self._changes = []
        return sorted(last.values(), key=itemgetter(0))

    def _set(self, time: int, key: str, fact: Fact | None) -> None:
        if fact == self.facts.get(key):
            return
        self._changes.append((max(time, self._time), key, fact))
        if fact is None:
            del self.facts[key]
        else:
            self.facts[key] = fact

    def _update(self, time: int, workloads: Iterable[Subject]) -> None:
        for subject in dict.fromkeys(workloads):
            self._set(time, "/".join(("workload", *subject)), self._workloads.row(subject))

    def _read_components(self, time: int, stops: int) -> None:
        for name in component_names(self._cluster):
            if name not in self._components:
                self._components.add(name)
                self._set(self._time, f"component/{name}", component_of(self._cluster, name, False))
        for at, name, is_stopped in _until(self._log.stops[self._stops : stops], time):
            self._stops += 1
            self._set(at, f"component/{name}", component_of(self._cluster, name, is_stopped))

    def _read_timers(self, time: int, count: int) -> None:
        log = self._log
        unread = [*islice(reversed(log.activities), log.count - self._activities)][::-1]
        first = log.count - len(unread)
        due = [one for number, one in enumerate(unread, first) if number < count and one.recorded <= time]
        self._activities = first + len(due)
        self._take_waits(due)
        for key, timer in list(self._timers.items()):
            if timer.until <= time:
                self._set_timer(timer.until, key, None)

    def _take_waits(self, activities: Iterable[Activity]) -> None:
        for one in activities:
            if one.kind in (WAIT, END):
                what, subject, container = one.wait_key
                timer = timer_of(one, self._workloads.workload_of(subject))
                self._set_timer(one.recorded, "/".join(("timer", what, *subject, container)), timer)

    def _set_timer(self, time: int, key: str, timer: Timer | None) -> None:
        earlier = self._timers.pop(key, None)
        if earlier is not None and earlier.until < time:
            self._set(earlier.until, key, None)
        if timer is not None:
            self._timers[key] = timer
        self._set(time, key, timer)


def _until(records: list[Any], time: int) -> list[Any]:
    """Return the records whose time, their first item, is not after a lab time."""
    return [one for one in records if one[0] <= time]
