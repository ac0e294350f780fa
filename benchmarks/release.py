"""A release from git's history, as the peer of this checkout."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from statistics import median

from benchmarks.measure import Figure, number, with_bytecode

ROOT = Path(__file__).parents[1]


class Release:
    """The package of a commit, unpacked in a working folder. Both it and this checkout get cached bytecode.

    ``more`` names further folders to unpack.
    """

    def __init__(self, version: str, commit: str, folder: Path, *more: str) -> None:
        self.version, self.folder, self.tree = version, folder, folder / "release"
        self.tree.mkdir()
        archive = subprocess.run(["git", "archive", commit, "k8slab", *more], cwd=ROOT, capture_output=True, check=True)
        subprocess.run(["tar", "x"], cwd=self.tree, input=archive.stdout, check=True)
        for tree in (ROOT, self.tree):
            python(tree, folder, "-m", "compileall", "-q", str(tree / "k8slab"))

    def compare(self, name: str, measure: Callable[[Path, Path], float], repeats: int = 3) -> Figure:
        """Measure both trees in turn, and compare their medians. ``measure`` takes a tree and the working folder."""
        pairs = [(measure(ROOT, self.folder), measure(self.tree, self.folder)) for _ in range(repeats)]
        now, then = map(median, zip(*pairs, strict=True))
        return Figure(name, now, "s CPU", f"k8slab {self.version}: {number(then)} s CPU, a ratio of {now / then:.2f}")


def python(tree: Path, folder: Path, *arguments: str) -> str:
    """Run Python in a folder with the package of a tree, and return its standard output."""
    environment = with_bytecode(str(folder / "bytecode")) | {"PYTHONPATH": os.fspath(tree)}
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False).stdout
