"""The history of the CPU and memory that nodes and Pods use, and of overloaded Pods, for the board.

The values are those of `kubectl top`. They are sampled at whole seconds of lab time, and only changes are stored. The
recorder sets no timer and runs no script, because either could change the cluster's history.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.metrics.server import RESOLUTION
from k8slab.engine.kubelet import Kubelet
from k8slab.engine.kubelet.pod.container import RUNNING, Container
from k8slab.engine.kubelet.processes.cpu_shares import (
    SYSTEM_CPU,
    ceiling,
    limit_of,
    shared,
    system_memory,
    within_limits,
)
from k8slab.kube.api import quantity

MAX_NODES, MAX_PODS = 150, 1000
"""The size of the largest cluster whose usage is sampled. Overload is recorded at any size."""
LONG_WAIT = SECOND // 2
"""The waiting time from which a server with a backlog counts as overloaded, although its load has fallen."""

NODE, POD, OVERLOAD = "node", "pod", "overload"
Key = tuple[str, str]
"""What a series measures (`NODE`, `POD` or `OVERLOAD`), and the name of the node or ``namespace/name`` of the Pod."""


class Usage(NamedTuple):
    """CPU usage in millicores, and memory usage in bytes."""

    cpu: int
    memory: int


#: The value of an `OVERLOAD` series while the Pod is overloaded. Only its presence matters.
_OVERLOADED = Usage(1, 1)
_UNKNOWN = Usage(-1, -1)


class Sample(NamedTuple):
    """The usage at one time, by node name and by ``namespace/name``. It omits what is not known."""

    nodes: Mapping[str, Usage]
    pods: Mapping[str, Usage]
    overloaded: frozenset[str]


class Change(NamedTuple):
    """A series' value from a lab time on. None means that the usage is unknown, or that the Pod is not overloaded."""

    time: int
    key: Key
    value: Usage | None


class _Series:
    """The changes of one value, in arrays because each fork copies them."""

    __slots__ = ("cpu", "memory", "times")

    def __init__(self) -> None:
        self.times, self.cpu, self.memory = array("q"), array("q"), array("q")

    def value(self, index: int) -> Usage | None:
        return None if index < 0 or self.cpu[index] < 0 else Usage(self.cpu[index], self.memory[index])

    def at(self, time: int) -> Usage | None:
        return self.value(bisect_right(self.times, time) - 1)

    def append(self, time: int, value: Usage | None) -> None:
        cpu, memory = value or _UNKNOWN
        self.times.append(time)
        self.cpu.append(cpu)
        self.memory.append(memory)


class UsageHistory:
    """The recorder of a cluster's usage. The caller of its methods holds the lab's lock.

    Args:
        cluster: the cluster, whose clock calls `sample` from now on.
    """

    def __init__(self, cluster: Any) -> None:
        self._cluster = cluster
        self._series: dict[Key, _Series] = {}
        self._latest: dict[str, dict[Key, Usage]] = {}  # the last sample by node; "" has the overloaded Pods
        self._states: dict[str, object] = {}  # by node: what its last sample depended on
        self._varying: dict[str, None] = {}  # the nodes whose usage may differ at the next scrape
        self._loads: Mapping[str, float] = {}
        self._servers: dict[str, tuple[str, str, Container]] = {}  # by container ID: its node, Pod and container
        self._activity = self._scraped_activity = (-1, -1, -1)
        self._scrape = -RESOLUTION
        self._inputs = 0
        cluster.clock.sample_with(self.sample)

    # -- reading ------------------------------------------------------------------------------------------------------

    def at(self, time: int) -> Sample:
        """Return the usage at a lab time. The present is measured, and the past is that of the last sample."""
        if time >= self._cluster.clock.now:
            return _sample(self._present())
        return _sample({key: value for key, series in self._series.items() if (value := series.at(time))})

    def of(self, kind: str, name: str, node: str, time: int) -> Usage | None:
        """Return the usage of one node or Pod on ``node`` at a lab time. The present is known at any cluster size."""
        cluster = self._cluster
        if time < cluster.clock.now:
            series = self._series.get((kind, name))
            return series.at(time) if series else None
        loads = cluster.metrics.loads.at(time)
        if kind == OVERLOAD:
            return _overloaded(self._find_servers(loads), loads).get((kind, name))
        return self._measure(node, time, loads)[0].get((kind, name))

    def changes(self, start: int, end: int) -> Iterator[Change]:
        """Yield the nodes' usage and the overloaded Pods at ``start``, and their changes up to ``end``.

        The changes of each series are in order.
        """
        now = self._cluster.clock.now
        present = self._present() if end >= now else None
        for key in dict.fromkeys((*self._series, *(present or ()))):
            if key[0] == POD:
                continue
            series = self._series.get(key)
            if series is not None and start < now:
                first = bisect_right(series.times, start)
                yield Change(start, key, series.value(first - 1))
                for index in range(first, bisect_right(series.times, end)):
                    yield Change(series.times[index], key, series.value(index))
            if present is not None:
                yield Change(now, key, present.get(key))

    def change_times(self, start: int, end: int) -> dict[Key, Sequence[int]]:
        """Return the times after ``start`` and up to ``end`` at which each series has changed."""
        times = ((key, series.times) for key, series in self._series.items())
        return {key: each[bisect_right(each, start) : bisect_right(each, end)] for key, each in times}

    def _present(self) -> dict[Key, Usage]:
        cluster = self._cluster
        loads = cluster.metrics.loads.at(cluster.clock.now)
        found = _overloaded(self._find_servers(loads), loads)
        for node in self._sampled_nodes():
            found |= self._measure(node, cluster.clock.now, loads)[0]
        return found

    # -- recording ----------------------------------------------------------------------------------------------------

    def stop(self) -> None:
        """Stop recording, also in later forks. The past usage becomes unknown, and the present is still measured."""
        self._cluster.clock.sample_with(None)
        self._series.clear()

    def sample(self, time: int, until: int) -> None:
        """Record the usage from the whole second ``time`` until just before ``until``, while no timer fires."""
        cluster = self._cluster
        loads = cluster.metrics.loads.at(time)
        servers = self._find_servers(loads)
        self._store("", time, _overloaded(servers, loads))
        loaded = {
            node for name, (node, _, _) in (self._servers | servers).items() if loads.get(name) != self._loads.get(name)
        }
        self._loads, self._servers = loads, servers
        self._inputs = cluster.senders.inputs()
        kubelets = [cluster.kubelets[node] for node in self._states if node in cluster.kubelets]
        activity = len(cluster.trace.writes), self._inputs, sum(each.usage_changes for each in kubelets)
        if activity != self._activity:
            self._activity = activity
            nodes = self._sampled_nodes()
            for node in [each for each in self._states if each not in nodes]:
                del self._states[node]
                self._varying.pop(node, None)
                self._store(node, time, {})
            self._states |= {node: None for node in nodes if node not in self._states}
        self._record_nodes(time, loaded)
        while (self._varying or self._scraped_activity != activity) and self._scrape + RESOLUTION < until:
            self._record_nodes(self._scrape + RESOLUTION, set())

    def _record_nodes(self, time: int, loaded: set[str]) -> None:
        """Measure the nodes whose containers or loads have changed, and at a scrape those that may have changed."""
        is_scrape, is_active = time >= self._scrape + RESOLUTION, self._scraped_activity != self._activity
        if is_scrape:
            self._scrape, self._scraped_activity = time - time % RESOLUTION, self._activity
        for node, before in self._states.items():
            state = self._state(node)
            if state != before or node in loaded or (is_scrape and (is_active or node in self._varying)):
                self._states[node] = state
                values, varies = self._measure(node, time, self._loads)
                self._store(node, time, values)
                if varies:
                    self._varying[node] = None
                else:
                    self._varying.pop(node, None)

    def _state(self, node: str) -> object:
        """Return a value that changes when a node's container starts or stops, or after an input."""
        kubelet = self._cluster.kubelets.get(node)
        if kubelet is None:
            return ()
        running = kubelet.eviction.bounds  # by container ID, oldest first
        return kubelet.registered, len(running), next(reversed(running), ""), self._inputs

    def _store(self, group: str, time: int, values: dict[Key, Usage]) -> None:
        before = self._latest.get(group, {})
        if values == before:
            return
        self._latest[group] = values
        for key in before:
            # A StatefulSet's Pod keeps its name on another node, which may have been stored first.
            if key not in values and not any(key in other for other in self._latest.values()):
                self._series[key].append(time, None)
        for key, value in values.items():
            if value != before.get(key):
                if key not in self._series:
                    self._series[key] = _Series()
                self._series[key].append(time, value)

    def forget(self, horizon: int) -> None:
        """Drop the samples that were replaced before a lab time."""
        for key, series in list(self._series.items()):
            old = max(0, bisect_left(series.times, horizon) - 1)
            del series.times[:old], series.cpu[:old], series.memory[:old]
            if series.times[-1] < horizon and series.value(0) is None:
                del self._series[key]

    # -- measuring ----------------------------------------------------------------------------------------------------

    def _sampled_nodes(self) -> Mapping[str, Kubelet]:
        kubelets: Mapping[str, Kubelet] = self._cluster.kubelets
        is_small = len(kubelets) <= MAX_NODES and sum(len(each.workers) for each in kubelets.values()) <= MAX_PODS
        return kubelets if is_small else {}

    def _find_servers(self, loads: Mapping[str, float]) -> dict[str, tuple[str, str, Container]]:
        """Return the node, Pod and container for each container ID that has a load."""
        if all(name in self._servers for name in loads):
            return {name: self._servers[name] for name in loads}
        return {
            container.id: (node, _name(worker), container)
            for node, kubelet in self._cluster.kubelets.items()
            for worker in kubelet.workers.values()
            for container in worker.containers
            if container.id in loads
        }

    def _measure(self, node: str, time: int, loads: Mapping[str, float]) -> tuple[dict[Key, Usage], bool]:
        """Return what metrics-server reports for a node and its Pods, and whether the next scrape may differ."""
        kubelet = self._cluster.metrics.measured(node)
        if kubelet is None or not kubelet.registered:
            return {}, False
        scrape = time - time % RESOLUTION
        running = [(w, c) for w in kubelet.workers.values() for c in w.containers if c.state == RUNNING]
        cpus, memories, varies = [], [], False
        for _, container in running:
            cpu, memory, cost, is_steady = container.process.sample_usage(scrape)
            cpu += round((loads.get(container.id, 0.0) + container.demand.rate(scrape)) * cost / 1000)
            cpus.append(min(cpu, limit_of(container) or cpu) if container.started_at <= scrape else 0)
            memories.append(memory)
            varies = varies or not is_steady or container.demand.is_felt_after(scrape)
        capacity = quantity.milli(kubelet.node.cpu) - SYSTEM_CPU
        if sum(cpus) > capacity or any(container.pod_resources is not None for _, container in running):
            cpus = shared(within_limits(running, cpus), capacity)
        found = {(NODE, node): Usage(SYSTEM_CPU + sum(cpus), system_memory(kubelet.memory_capacity) + sum(memories))}
        # metrics-server reports a Pod only after two scrapes of all its containers.
        young = {id(worker) for worker, container in running if container.started_at > scrape - RESOLUTION}
        for (worker, _), cpu, memory in zip(running, cpus, memories, strict=True):
            if id(worker) not in young:
                key = POD, _name(worker)
                others = found.get(key)
                found[key] = Usage(others.cpu + cpu, others.memory + memory) if others else Usage(cpu, memory)
        return found, varies or bool(young)


def _name(worker: Any) -> str:
    return f"{worker.pod.metadata.namespace}/{worker.pod.metadata.name}"


def _overloaded(servers: Mapping[str, tuple[str, str, Container]], loads: Mapping[str, float]) -> dict[Key, Usage]:
    return {
        (OVERLOAD, pod): _OVERLOADED
        for name, (_, pod, container) in servers.items()
        if container.state == RUNNING and container.id == name and _is_overloaded(container, loads[name])
    }


def _is_overloaded(container: Container, load: float) -> bool:
    """Return whether a server gets as many requests as it can serve or more, or still has a long queue of them."""
    queue = container.queue
    if queue is None:
        return load >= ceiling(container)
    rate: float = queue.rate
    return bool(max(load, queue.offered) >= rate or queue.length > max(1, rate * LONG_WAIT / SECOND))


def _sample(values: Mapping[Key, Usage]) -> Sample:
    nodes, pods = ({name: value for (each, name), value in values.items() if each == kind} for kind in (NODE, POD))
    return Sample(nodes, pods, frozenset(name for kind, name in values if kind == OVERLOAD))
