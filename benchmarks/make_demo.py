"""`make demo` with pip in a fresh copy of the last commit, beside release 1.2.0 in the same run."""

from __future__ import annotations

import os
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, Times, compared

ROOT = Path(__file__).parents[1]
VERSION, COMMIT = "1.2.0", "86e49256"
REPEATS = 2


def figures() -> Iterator[Figure]:
    """Install and run the demo of both commits in turn."""
    pairs = [(_make_demo("HEAD"), _make_demo(COMMIT)) for _ in range(REPEATS)]
    yield from compared("`make demo` in a fresh clone, with pip", f"k8slab {VERSION}", pairs)


def _make_demo(commit: str) -> Times:
    with tempfile.TemporaryDirectory() as name:
        (tree := Path(name, "k8slab")).mkdir()
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
        subprocess.run(["tar", "x"], cwd=tree, input=archive.stdout, check=True)
        # Each run has empty caches, as on a new user's machine, and none of the options of `make bench`.
        caches = {"PIP_CACHE_DIR": f"{name}/pip", "npm_config_cache": f"{name}/npm", "XDG_CACHE_HOME": f"{name}/cache"}
        environment = {**os.environ, **caches, "MAKEFLAGS": ""}
        command = ["make", "demo", "UV=", f"PYTHON={sys.executable}"]
        start, cpu_before = time.perf_counter(), _cpu_of_children()
        done = subprocess.run(command, cwd=tree, env=environment, capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(f"error: `make demo` failed in commit {commit}:\n{done.stderr}")
        return Times(time.perf_counter() - start, _cpu_of_children() - cpu_before)


def _cpu_of_children() -> float:
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
