"""The runs of ``k8slab chaos`` on all cores. Each run starts from the same fork, so the result is that of one core."""

from __future__ import annotations

import multiprocessing
import os
import signal
import sys
from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import suppress

from k8slab.explain.analysis.assumptions import on_command_line
from k8slab.explain.chaos.application import Application
from k8slab.explain.chaos.experiments import Disruption
from k8slab.explain.chaos.measurement import Outcome
from k8slab.explain.chaos.suite import execute, in_turn

#: Starting a process pays off only if it gets this many runs.
RUNS_PER_PROCESS = 3
#: Windows cannot wait for more processes.
MOST_PROCESSES = 61
_application: Application


def cores() -> int:
    """Return the number of cores that this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def on_all_cores(app: Application, runs: Sequence[Disruption]) -> Iterator[Outcome]:
    """Yield the outcomes of some runs in their order. If no process can be started or one is killed, use this one."""
    done, count = 0, min(cores(), len(runs) // RUNS_PER_PROCESS, MOST_PROCESSES)
    # A forked process needs no imports and no copy of the lab, but it is safe only on Linux.
    method = "fork" if sys.platform == "linux" else "spawn"
    if count > 1:
        with (
            suppress(OSError, NotImplementedError, BrokenProcessPool),
            ProcessPoolExecutor(count, multiprocessing.get_context(method), _adopt, (app,)) as pool,
        ):
            for outcome in pool.map(_execute, runs):
                done += 1
                yield outcome
    yield from in_turn(app, runs[done:])


def _adopt(app: Application) -> None:
    global _application  # noqa: PLW0603
    _application = app
    # Ctrl-C reaches all processes, and only the first should report it.
    signal.signal(signal.SIGINT, signal.SIG_IGN)


def _execute(run: Disruption) -> Outcome:
    with on_command_line():
        return execute(_application, run)
