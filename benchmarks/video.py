"""Videos: the CPU time, size and length of lesson 1's node failure as a GIF and as an MP4."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import av

from benchmarks.measure import Figure, cpu, sized
from benchmarks.replay import node_failure

#: The node fails after the first of these times.
START, END = "40s", sized(None, "50s")


def figures() -> Iterator[Figure]:
    """Export each file once, and read its length from the file."""
    lab = node_failure()
    with tempfile.TemporaryDirectory() as folder:
        for name in ("GIF", "MP4"):
            path = Path(folder) / f"outage.{name.lower()}"
            seconds = cpu(partial(lab.export, path, start=START, end=END))
            yield Figure(f"exporting lesson 1's node failure as {name}", seconds, "s CPU")
            yield Figure("its size", path.stat().st_size / 1e6, "MB")
            with av.open(path) as video:
                yield Figure("its length", (video.duration or 0) / av.time_base, "s")
