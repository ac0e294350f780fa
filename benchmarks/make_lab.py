"""The first `make lab` without uv on the PATH, in a fresh copy of the last commit, beside release 1.3.0."""

from __future__ import annotations

import sys
from collections.abc import Iterator

from benchmarks.fresh_clone import fresh_clone
from benchmarks.lab_start import time_start
from benchmarks.measure import Figure, Times, compared, sized

VERSION, COMMIT = "1.3.0", "3371cb50"
REPEATS = sized(2, 1)


def figures() -> Iterator[Figure]:
    """Install and start both commits in turn."""
    pairs = [(_make_lab("HEAD"), _make_lab(COMMIT)) for _ in range(REPEATS)]
    yield from compared("the first `make lab` without uv, until the server answers", f"k8slab {VERSION}", pairs)


def _make_lab(commit: str) -> Times:
    with fresh_clone(commit) as (tree, environment):
        # `make lab` has no option against opening a browser, so the browser is a program that does nothing.
        return time_start(["make", "lab", f"PYTHON={sys.executable}"], tree, environment | {"BROWSER": "true"})
