"""`make demo` without uv on the PATH, in a fresh copy of the last commit, beside release 1.2.0 in the same run."""

from __future__ import annotations

import resource
import subprocess
import sys
import time
from collections.abc import Iterator

from benchmarks.fresh_clone import fresh_clone
from benchmarks.measure import Figure, Times, compared, sized

VERSION, COMMIT = "1.2.0", "86e49256"
REPEATS = sized(2, 1)


def figures() -> Iterator[Figure]:
    """Install and run the demo of both commits in turn."""
    pairs = [(_make_demo("HEAD"), _make_demo(COMMIT)) for _ in range(REPEATS)]
    yield from compared("`make demo` in a fresh clone, without uv", f"k8slab {VERSION}", pairs)


def _make_demo(commit: str) -> Times:
    with fresh_clone(commit) as (tree, environment):
        command = ["make", "demo", f"PYTHON={sys.executable}"]
        start, cpu_before = time.perf_counter(), _cpu_of_children()
        done = subprocess.run(command, cwd=tree, env=environment, capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(f"error: `make demo` failed in commit {commit}:\n{done.stderr}")
        return Times(time.perf_counter() - start, _cpu_of_children() - cpu_before)


def _cpu_of_children() -> float:
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
