"""Walkthroughs: what their records add to a large rollout, and how long the kernel needs to open one."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, wall
from benchmarks.release import Release, python
from benchmarks.replay import node_failure

VERSION, COMMIT = "1.2.0", "86e49256"
REPEATS = 7
#: The program that prints the CPU time of the rollout, after the imports and the start of the lab.
_ROLLOUT = """
import time
from k8slab import Lab

lab = Lab(workers=50)
start = time.process_time()
lab.kubectl("create deployment web --image=nginx:1.29 --replicas=1500", echo=False)
lab.run("2m")
assert lab.get("deployment/web").status.readyReplicas == 1500
print(time.process_time() - start)
"""


def figures() -> Iterator[Figure]:
    """Measure the rollout beside the last release without walkthroughs, and then a first press of **Step through**."""
    with tempfile.TemporaryDirectory() as name:
        release = Release(VERSION, COMMIT, Path(name))
        yield release.compare("rolling out 1,500 Pods on 50 nodes", _rollout, REPEATS)
    view = node_failure().view()
    seconds = wall(view._step_through)
    if not view.walkthrough:
        raise AssertionError("the walkthrough has no steps")
    yield Figure("opening the walkthrough of lesson 1's node failure, in the kernel", seconds, "s")


def _rollout(tree: Path, folder: Path) -> float:
    return float(python(tree, folder, "-c", _ROLLOUT))
