"""Request data for the traffic diagram: which clients call which targets, and the requests of `lab.traffic`."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from itertools import accumulate
from typing import Any

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.metrics.traffic import Flight, Traffic
from k8slab.explain.views.board.services import service_of
from k8slab.explain.views.diagram import Box, Diagram
from k8slab.explain.views.diagram.traffic import traffic_diagram, workload_of

#: The sample size and the recent period (microseconds) of the requests in which the diagram finds its initial
#: connections.
SAMPLE, RECENT = 2000, 30 * SECOND
#: The lab time per dot of a load (microseconds), and the maximum number of dots at once.
DOT_EVERY, MAX_DOTS = SECOND // 8, 20
#: Multiples of this number are spread evenly between 0 and 1, so few dots still represent all outcomes.
_GOLDEN = 0.6180339887


class Connections:
    """An observer that collects a cluster's requests for the traffic diagram.

    It is active from `open` to `close`. The caller holds the lab's lock.

    Attributes:
        changed: whether a connection was seen that the last diagram does not have.
    """

    def __init__(self, cluster: Any) -> None:
        self._cluster, self._traffic = cluster, Traffic(cluster)
        self._calls: dict[tuple[str, str], None] = {}
        self._counted: dict[str, dict[tuple[str, str], int]] = {}
        self._dots = 0
        self.changed = False

    def open(self) -> None:
        """Start recording the cluster's requests for the traffic diagram."""
        self._counted = {name: _outcomes(load) for name, load in self._loads()}
        self._traffic.open()
        self.learn_recent()

    def learn_recent(self) -> None:
        """Add the connections of the latest requests. Those of loops are known without recording."""
        now = self._cluster.clock.now
        self._learn(self._traffic.between(max(0, now - RECENT), now, SAMPLE)[0])

    def close(self) -> None:
        """Stop recording the cluster's requests."""
        self._traffic.close()

    def diagram(self, snapshot: Any, namespace: str, time: int) -> Diagram:
        """Return the traffic diagram for a cluster snapshot taken at a lab time (microseconds)."""
        clients, calls = [], list(self._calls)
        for name, load in self._loads(time):
            source = load.source.place.rpartition("/")[2]
            note = _("{rate} requests/s from {source}").format(rate=f"{load.rate:g}", source=source)
            clients.append(Box(name, _("Load generator"), note, f"lab.traffic\n{load.target.geturl()}\n{note}"))
            service = self._service_of(load)
            calls += [(name, target) for target in ([service] if service else load.result().answered)]
        self.changed = False
        switches = self._traffic.switches() if time == self._cluster.clock.now else {}
        return traffic_diagram(snapshot, namespace, switches, calls, clients)

    def between(self, since: int, until: int, most: int) -> tuple[list[Flight], int]:
        """Return a sample of the requests since the last call, and their total number."""
        self._traffic.open()  # Nodes may have joined.
        flights, total = self._traffic.between(since, until, most)
        self._learn(flights)
        for name, load in self._loads():
            before, self._counted[name] = self._counted.get(name, {}), _outcomes(load)
            new = {outcome: number - before.get(outcome, 0) for outcome, number in self._counted[name].items()}
            flights += self._sample(name, load, new, since, until)
            total += sum(new.values())
        return flights, total

    def _learn(self, flights: list[Flight]) -> None:
        snapshot = self._cluster.snapshot()
        for client, target in dict.fromkeys(one.way[:2] for one in flights if not one.probe and len(one.way) > 1):
            pod = snapshot.get("pods", *client.split("/")[1:]) if client.startswith("pod/") else None
            if pod is not None and (workload_of(pod), target) not in self._calls:
                self._calls[workload_of(pod), target] = None
                self.changed = True

    def _loads(self, time: int | None = None) -> Iterator[tuple[str, Any]]:
        time = self._cluster.clock.now if time is None else time
        for number, load in enumerate(self._cluster.senders.loads):
            if load.began <= time and (load.ended is None or time < load.ended):
                yield f"label/load/{number}", load

    def _service_of(self, load: Any) -> str:
        """Return the diagram ID of the Service that a load generator targets, or ""."""
        service = service_of(self._cluster, load)
        return "/".join(("service", *service)) if service else ""

    def _sample(self, name: str, load: Any, new: dict[tuple[str, str], int], since: int, until: int) -> list[Flight]:
        outcomes, limits = list(new), list(accumulate(new.values()))
        number = min(sum(new.values()), MAX_DOTS, max(1, (until - since) // DOT_EVERY))
        service, flights = self._service_of(load), []
        for index in range(number):
            self._dots += 1
            place, problem = outcomes[bisect_right(limits, self._dots * _GOLDEN % 1 * limits[-1])]
            way, time = tuple(filter(None, (name, service, place))), since + (until - since) * index // number
            flights.append(
                Flight(
                    time, way, f"GET {load.target.geturl()}", translate_engine(problem) or _("answered"), not problem
                )
            )
        return flights


def _outcomes(load: Any) -> dict[tuple[str, str], int]:
    """Count a load generator's requests by where they ended and why they failed ("" if answered)."""
    tally = load.result()
    lost = {(loss.place, loss.why): loss.requests for loss in tally.losses}
    return {(place, ""): number for place, number in tally.answered.items()} | lost
