"""Raft with three members in memory, and what three control plane nodes cost an idle cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from random import Random

from benchmarks.measure import Figure, cpu, sized
from k8slab import Lab
from k8slab.kube.raft.group import Group

WRITES, CLIENTS = sized(50_000, 100), 100


class _Writes:
    """Clients that write through the leader of three members, each as soon as it has its answer."""

    def __init__(self, clients: int) -> None:
        self.clients, self.done = clients, 0
        self.group = Group("abc", Random, self._applied)
        self.group.nodes["a"].campaign(asked=True)
        self.group.work("a")
        self.group.settle()

    def _applied(self, name: str, entry: object) -> None:
        self.done += name == "a"

    def run(self) -> None:
        leader, wanted = self.group.nodes["a"], self.done + WRITES
        while self.done < wanted:
            for number in range(self.clients):
                leader.propose(number)
            self.group.work("a")
            self.group.settle()


class _Idle:
    """An idle hour."""

    def __init__(self, control_planes: int) -> None:
        self.lab = Lab(control_planes=control_planes)
        self.lab.run("10m")

    def run(self) -> None:
        self.lab.run("1h")


def _in_turn(*works: Callable[[], object]) -> list[float]:
    """Return the least CPU seconds of each function. They alternate, so that other load affects all alike."""
    rounds = [[cpu(work, 1) for work in works] for _ in range(sized(30, 1))]
    return [min(times) for times in zip(*rounds, strict=True)]


def figures() -> Iterator[Figure]:
    """Measure writes per second, and the cost of idle control plane nodes."""
    many = WRITES / cpu(_Writes(CLIENTS).run, 3)
    yield Figure(f"writes that three Raft members commit for {CLIENTS} clients", many, "per second")
    yield Figure("writes that they commit for one client", WRITES / cpu(_Writes(1).run, 2), "per second")
    one, three = _in_turn(_Idle(1).run, _Idle(3).run)
    yield Figure("an idle hour of three control plane nodes", three * 1000, "ms CPU", f"one node: {one * 1000:.3g} ms")
