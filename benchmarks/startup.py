"""Start-up: a new process creates a lab and a Deployment, and lists its Pods, beside release 1.1.0 in the same run.

`python -m benchmarks.startup OTHER` compares this checkout with the one in the directory OTHER instead. They run in
turns, so that other load on the machine affects both alike.
"""

from __future__ import annotations

import resource
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from statistics import median

from benchmarks.measure import Figure, detail, number, show, sized, with_bytecode
from benchmarks.release import ROOT, Release

VERSION, COMMIT = "1.1.0", "6b8401f8"
ROUNDS, COLD_ROUNDS = sized((25, 3), (1, 1))
PROGRAM = """
import sys
from k8slab import Lab
lab = Lab()
print(sum(name.split(".")[0] == "k8slab" for name in sys.modules))
lab.kubectl("create deployment web --image=nginx --replicas=3", echo=False)
lab.run("10s")
assert lab.kubectl("get pods", echo=False).stdout.count("Running") == 3
"""


def _run(checkout: Path, cache: str, is_cold: bool = False) -> tuple[float, int]:
    """Return the CPU seconds of one process, and the number of k8slab's modules that `Lab()` loaded."""
    if is_cold:
        shutil.rmtree(Path(cache, *checkout.parts[1:], "k8slab"))
    environment = {**with_bytecode(cache), "PYTHONPATH": str(checkout)}
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    modules = subprocess.check_output([sys.executable, "-c", PROGRAM], cwd=checkout, env=environment)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, int(modules)


def compare(other: Path, peer: str) -> Iterator[Figure]:
    """Yield the medians with and without k8slab's cached bytecode, each with the median ratio of neighbouring runs."""
    cases = (
        ("a new process creates a lab and a Deployment, and lists its Pods", ROUNDS, False),
        ("the same before k8slab's bytecode is cached", COLD_ROUNDS, True),
    )
    with tempfile.TemporaryDirectory() as cache:
        detail("modules of k8slab that Lab() loads", _run(ROOT, cache)[1])
        detail(f"the same in {peer}", _run(other, cache)[1])
        for name, count, is_cold in cases:
            rounds = [[_run(checkout, cache, is_cold)[0] for checkout in (ROOT, other)] for _ in range(count)]
            ours, theirs = map(median, zip(*rounds, strict=True))
            ratio = median(now / then for now, then in rounds)
            yield Figure(name, ours, "s CPU", f"{peer}: {number(theirs)} s CPU, a ratio of {ratio:.2f}")


def figures() -> Iterator[Figure]:
    """Compare this checkout with the release from git's history."""
    with tempfile.TemporaryDirectory() as folder:
        yield from compare(Release(VERSION, COMMIT, Path(folder).resolve()).tree, f"k8slab {VERSION}")


if __name__ == "__main__":
    given = Path(sys.argv[1]).resolve() if sys.argv[1:] else None
    if given is not None and not (given / "k8slab/__init__.py").is_file():
        sys.exit(f"error: {given} is not a checkout of k8slab: it has no k8slab/__init__.py")
    show(figures() if given is None else compare(given, "the other checkout"))
