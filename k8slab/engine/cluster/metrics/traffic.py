"""Traffic between Pods, for diagrams. Reading it changes nothing in the cluster.

Requests have three sources. Individual requests are recorded by the network (``runtime/recent_requests.py``) while an
observer is attached. Endless loops (``cluster/metrics/load.py``) and probes with a known outcome are not simulated one
by one, so their request times are derived from their rates and periods.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet import Kubelet
from k8slab.engine.kubelet.pod.container import RUNNING
from k8slab.engine.kubelet.prober.probes import LIVENESS, READINESS
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, REFUSED
from k8slab.programs.runtime.recent_requests import Sighting, Sightings

WORDS = {REFUSED: "connection refused", NO_NAME: "no such name", NO_ANSWER: "no answer"}
"""The descriptions of connection errors, shown instead of a status."""


class Flight(NamedTuple):
    """A request in flight.

    ``time`` is the lab time at which it is sent, and ``took`` is its latency in microseconds. ``way`` lists its stops:
    ``pod/<namespace>/<name>``, ``kubelet/<node>`` or ``service/<namespace>/<name>``. ``title`` describes the request
    and ``detail`` the response.
    """

    time: int
    way: tuple[str, ...]
    title: str
    detail: str
    good: bool
    took: int = 0
    probe: bool = False


class Traffic:
    """An observer of a cluster's requests between `open` and `close`."""

    def __init__(self, cluster: Any) -> None:
        self._cluster = cluster
        self._seen = Sightings()

    def open(self) -> None:
        """Start recording requests on all nodes, including nodes that joined since the last call."""
        for kubelet in self._kubelets():
            kubelet.world.sightings = self._seen

    def close(self) -> None:
        """Stop recording requests."""
        for kubelet in self._kubelets():
            kubelet.world.sightings = None

    def between(self, since: int, until: int, most: int) -> tuple[list[Flight], int]:
        """Return the requests sent between two lab times, evenly sampled down to ``most``, and their total."""
        pods = _Pods(self._kubelets())
        # A loop runs request by request while a user types in its container. Its requests are counted below.
        loops = {(worker.ip, *target) for one in self._kubelets() for worker, _, target, _ in _loops(one)}
        recent = [one for one in self._seen.newest if since < one.time <= until]
        found = [self._sighted(one, pods) for one in recent if (one.client, one.host, one.port, one.path) not in loops]
        total = len(found)
        for kubelet in self._kubelets():
            for worker, container, target, rate in _loops(kubelet):
                number = int(until * rate / SECOND) - int(since * rate / SECOND)
                total += number
                found += self._looped(worker, container, target, rate, since, until, max(1, number // most + 1), pods)
            found_probes = list(_probes(kubelet, since, until))
            total += len(found_probes)
            found += found_probes
        found.sort(key=lambda one: (one.time, one.way))
        if len(found) > most:
            found = [found[index * len(found) // most] for index in range(most)]
        return found, total

    def switches(self) -> dict[str, tuple[tuple[str, bool], ...]]:
        """Return each probed Pod's readiness and liveness probes, and whether each is free of injected faults."""
        found: dict[str, dict[str, bool]] = {}
        for kubelet in self._kubelets():
            for worker in kubelet.workers.values():
                name = f"pod/{worker.pod.metadata.namespace}/{worker.pod.metadata.name}"
                for probe in (probe for container in worker.containers for probe in container.probes):
                    kinds = found.setdefault(name, {})
                    kinds[probe.kind] = kinds.get(probe.kind, True) and not probe.broken
        shown = (READINESS, LIVENESS)
        return {name: tuple((kind, kinds[kind]) for kind in shown if kind in kinds) for name, kinds in found.items()}

    def _kubelets(self) -> list[Kubelet]:
        return list(self._cluster.kubelets.values())

    def _sighted(self, one: Sighting, pods: _Pods) -> Flight:
        service = f"service/{one.namespace}/{one.host.partition('.')[0]}" if not one.host[:1].isdigit() else ""
        way = (pods.at(one.client), service, pods.at(one.address))
        return _flight(one.time, way, one.method, one.host, one.port, one.path, one.status, one.took)

    def _looped(
        self, worker: Any, container: Any, target: Any, rate: float, since: int, until: int, step: int, pods: _Pods
    ) -> Iterator[Flight]:
        """Yield every ``step``-th request of an endless loop."""
        host, port, path = target
        pod, world = worker.pod, worker.kubelet.world
        there = world.targets(worker, host, port)
        service = world.service(worker, host)
        name = f"service/{service.metadata.namespace}/{service.metadata.name}" if service is not None else ""
        answers = [(pods.at(address), *world.look(worker, address, number, path)) for address, number in there]
        nobody = ("", REFUSED if service is not None else NO_NAME, "")
        for number in range(int(since * rate / SECOND) + 1, int(until * rate / SECOND) + 1, step):
            served, status, _ = answers[number % len(answers)] if answers else nobody
            way = (f"pod/{pod.metadata.namespace}/{pod.metadata.name}", name, served)
            yield _flight(int(number * SECOND / rate), way, "GET", host, port, path, status, pods.latency(served))


class _Pods:
    """An index of Pods by IP address."""

    def __init__(self, kubelets: list[Kubelet]) -> None:
        workers = [worker for kubelet in kubelets for worker in kubelet.workers.values() if worker.ip]
        self._names = {one.ip: f"pod/{one.pod.metadata.namespace}/{one.pod.metadata.name}" for one in workers}
        self._workers = {self._names[one.ip]: one for one in workers}

    def at(self, address: str) -> str:
        return self._names.get(address, "")

    def latency(self, pod: str) -> int:
        worker = self._workers.get(pod)
        programs = [one.process.program for one in worker.containers if one.state == RUNNING] if worker else []
        return max((program.latency for program in programs), default=0)


def _flight(
    time: int, way: tuple[str, ...], method: str, host: str, port: int, path: str, status: int, took: int
) -> Flight:
    address = f"{host}{'' if port == 80 else f':{port}'}{path}"
    answer = WORDS.get(status) or (f"status {status}" if status > 0 else "not HTTP")
    return Flight(time, tuple(filter(None, way)), f"{method} {address}", answer, 0 < status < 400, took)


def _loops(kubelet: Kubelet) -> Iterator[tuple[Any, Any, Any, float]]:
    for identity, (worker, container) in list(kubelet.senders.items()):
        if container.state == RUNNING and container.id == identity and not container.stopping:
            for target, rate in container.process.sends().items():
                if rate > 0:
                    yield worker, container, target, rate


def _probes(kubelet: Kubelet, since: int, until: int) -> Iterator[Flight]:
    for worker in kubelet.workers.values():
        meta = worker.pod.metadata
        for container in worker.containers:
            for probe in container.probes:
                good = probe.last is not False
                for time in probe.turns(since, until):
                    way = (kubelet.name, f"pod/{meta.namespace}/{meta.name}")
                    yield Flight(time, way, f"{probe.kind} probe", "succeeds" if good else "fails", good, 0, True)
