"""Helpers for the benchmarks: timing, memory and output."""

from __future__ import annotations

import os
import resource
import socket
import time
from collections.abc import Callable, Iterable, Iterator
from statistics import median
from typing import NamedTuple, TypeVar

Size = TypeVar("Size")

SMALLEST = "K8SLAB_BENCH_SMALLEST"


class Figure(NamedTuple):
    """A measured figure: its name, value and unit, and a peer that is measured in the same run or cited."""

    name: str
    value: float
    unit: str
    peer: str = ""


class Times(NamedTuple):
    """The seconds that one run took: on the wall clock, and as CPU time of all its processes."""

    wall: float
    cpu: float


def sized(full: Size, smallest: Size) -> Size:
    """Return a benchmark's input: the full one, or the smallest if the run only checks that the benchmark works."""
    return smallest if SMALLEST in os.environ else full


def compared(name: str, peer: str, pairs: list[tuple[Times, Times]]) -> Iterator[Figure]:
    """Yield the medians of wall-clock and CPU time, each with its ratio to the peer, which is second in each pair."""
    for title, field, unit in ((name, "wall", "s"), ("CPU time of all its processes", "cpu", "s CPU")):
        ours, theirs = (median(getattr(run, field) for run in runs) for runs in zip(*pairs, strict=True))
        yield Figure(title, ours, unit, f"{peer}: {number(theirs)} {unit}, a ratio of {ours / theirs:.2f}")


def cpu(function: Callable[[], object], repeat: int = 1) -> float:
    """Best CPU seconds of ``repeat`` calls."""
    return min(_once(function) for _ in range(repeat))


def _once(function: Callable[[], object]) -> float:
    start = time.process_time()
    function()
    return time.process_time() - start


def wall(function: Callable[[], object], repeat: int = 1) -> float:
    """Best wall-clock seconds of ``repeat`` calls."""
    best = float("inf")
    for _ in range(repeat):
        start = time.perf_counter()
        function()
        best = min(best, time.perf_counter() - start)
    return best


def peak_mebibytes() -> float:
    """The peak of this process's resident memory."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


def resident() -> int:
    """This process's resident memory now, in bytes."""
    with open("/proc/self/statm", encoding="ascii") as pages:
        return int(pages.read().split()[1]) * resource.getpagesize()


def with_bytecode(cache: str) -> dict[str, str]:
    """Return an environment in which Python caches bytecode in a directory, because an installed package has some."""
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": cache}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    return environment


def free_port() -> int:
    """Return a port that is free now. Two Jupyter servers that start together may both choose their default port."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port: int = free.getsockname()[1]
    return port


def number(value: float) -> str:
    """Format a value with three significant digits, or as a whole number from 100 on."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"


def show(figures: Iterable[Figure]) -> None:
    """Print each figure as soon as it is measured, as a row of the table in README.md."""
    for one in figures:
        print(f"| {one.name} | {number(one.value)} {one.unit} | {one.peer} |".replace("  ", " "), flush=True)


def detail(name: str, value: float, unit: str = "") -> None:
    """Print a value that helps with profiling and is not published."""
    print(f"    {name}: {number(value)} {unit}".rstrip(), flush=True)
