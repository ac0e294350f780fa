"""`lab.quiz`: the time until the first question, and for a whole quiz, about a small and a large application."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from statistics import median

from benchmarks.measure import Figure, cpu, sized
from k8slab import Lab
from k8slab.notebook.lab.quiz.questions import ask
from tests.shared_data import MISSING, SHARED

MAX_FIRST = 2
SEEDS = sized(5, 1)


def _ask(lab: Lab, count: int, seed: int) -> None:
    if len(list(ask(lab, count, seed))) != count:
        raise RuntimeError("the lab gives too few questions")


def _labs() -> Iterator[tuple[str, Lab]]:
    lab = Lab()
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=3", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    yield "a Deployment and its Service", lab
    if not SHARED.is_dir():
        print(f"skipped: {MISSING}")
        return
    lab = Lab()
    lab.apply((SHARED / "manifests/online-boutique.yaml").read_text(encoding="utf-8"), echo=False)
    yield "Online Boutique", lab


def figures() -> Iterator[Figure]:
    """Measure some seeds, because each draws other experiments."""
    for name, lab in _labs():
        first = [cpu(partial(_ask, lab, 1, seed), 1) for seed in range(SEEDS)]
        target = f"the target is at most {MAX_FIRST}"
        yield Figure(f"the first question about {name}, in the median", median(first), "s CPU", target)
        yield Figure("with the slowest seed", max(first), "s CPU")
        yield Figure("four questions", cpu(partial(_ask, lab, 4, 0), 1), "s CPU")
