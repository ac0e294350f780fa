"""The chart of requests: how long they took over the whole run, and which failed.

What was asked lately is known exactly (``cluster/traffic``). Before that, the loops that ask lately asked as well,
since their Pods ran; who could have answered is in the history.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from itertools import groupby
from statistics import median
from typing import Any, NamedTuple

from k8slab.cluster.cluster import Cluster
from k8slab.cluster.metrics.traffic import Flight, Traffic
from k8slab.sim.clock import SECOND
from k8slab.views.charts.form import DOTS, POINTS, Chart, Line, end_of, seconds, thin

LATELY = 60 * SECOND
"""How long back requests are known one by one (microseconds)."""
_SERVICE = "kubernetes.io/service-name"


class Asked(NamedTuple):
    """A request: when it set out, how long its answer took (microseconds), and whether it was a good one."""

    time: int
    took: int
    good: bool


def requests_chart(cluster: Cluster) -> Chart:
    """How long requests took, as far as the lab knows of them: those of loops, and what was seen."""
    now = cluster.clock.now
    lately = max(0, now - LATELY)
    found, total = Traffic(cluster).between(lately, now, POINTS)
    flights = [one for one in found if not one.probe]
    # What was found is thinned evenly, probes and requests alike.
    rate = total * len(flights) / max(1, len(found)) * SECOND / max(SECOND, now - lately)
    before = list(_earlier(cluster, flights, lately, rate / max(1, len(flights))))
    first = min((one.time for one in before), default=lately)
    room = max(1, round(POINTS * (now - lately) / max(1, now - first)))
    newest = [Asked(one.time, one.took, one.good) for one in flights]
    points = [*before, *thin(newest, room)]
    lines = tuple(
        Line(name, thin([(seconds(one.time), one.took / 1000) for one in points if one.good == good]), not good)
        for name, good in (("answered", True), ("failed", False))
    )
    return Chart(f"Requests, about {rate:.2g} a second", "ms", DOTS, lines, end_of(cluster))


def _earlier(cluster: Cluster, flights: list[Flight], until: int, share: float) -> Iterator[Asked]:
    """What the same clients asked the same Services before; ``share`` is how many a second each flight stands for."""
    past = _Past(cluster)
    pairs = sorted((one.way[:2], one.took) for one in flights if one.way[1:2] and one.way[1].startswith("service/"))
    groups = [(way, [took for _, took in each]) for way, each in groupby(pairs, key=lambda pair: pair[0])]
    begins = {client: past.running_since(client) for (client, _), _ in groups}
    whole = sum((until - begins[client]) / SECOND * share * len(each) for (client, _), each in groups)
    step = max(1.0, whole / POINTS)
    for (client, service), each in groups:
        number = int((until - begins[client]) / SECOND * share * len(each) / step)
        for index in range(number):
            time = begins[client] + (until - begins[client]) * index // number
            good = past.answers(service, time, index)
            yield Asked(time, round(median(each)) if good else 0, good)


class _Past:
    """Who could answer when: endpoints from the history, machines without power from what was done to them."""

    def __init__(self, cluster: Cluster) -> None:
        self._started: dict[str, int] = {}
        self._nodes: dict[str, list[tuple[int, tuple[str, ...]]]] = {}
        self._power: dict[str, list[tuple[int, bool]]] = {}
        for change in cluster.history.changes():
            obj = change.object
            if obj is not None and obj.kind == "Pod" and obj.status is not None and obj.status.phase == "Running":
                name = f"pod/{obj.metadata.namespace}/{obj.metadata.name}"
                self._started.setdefault(name, max(0, change.write.time))
            elif obj is not None and obj.kind == "EndpointSlice":
                self._learn(change.write.time, obj if change.after is not None else None, obj.metadata)
        for entry in (*cluster.told, *cluster.journal):
            if entry.kind == "fault":
                self._switch(entry.time, entry.data["verb"], entry.data["targets"])

    def _learn(self, time: int, piece: Any, meta: Any) -> None:
        name = f"service/{meta.namespace}/{(meta.labels or {}).get(_SERVICE)}"
        ready = [one for one in (piece.endpoints or () if piece else ()) if not one.conditions or one.conditions.ready]
        self._nodes.setdefault(name, []).append((time, tuple(one.nodeName or "" for one in ready)))

    def _switch(self, time: int, verb: str, targets: list[str]) -> None:
        if verb in ("fail_node", "shutdown_node", "recover_node"):
            self._power.setdefault(targets[0], []).append((time, verb == "recover_node"))
        elif verb == "heal":
            for changes in self._power.values():
                changes.append((time, True))

    def running_since(self, pod: str) -> int:
        """Since which lab time a Pod runs."""
        return self._started.get(pod, 0)

    def answers(self, service: str, time: int, turn: int) -> bool:
        """Whether a request to a Service found somebody; they take turns."""
        nodes = _at(self._nodes.get(service, []), time, ())
        return bool(nodes) and _at(self._power.get(nodes[turn % len(nodes)], []), time, True)


def _at(changes: list[tuple[int, Any]], time: int, before: Any) -> Any:
    """What held at a time."""
    index = bisect_right(changes, time, key=lambda change: change[0])
    return changes[index - 1][1] if index else before
