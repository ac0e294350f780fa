"""`lab.chaos`: the guestbook's report, and how the cost grows with the number of runs."""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import partial
from importlib.resources import files

from benchmarks.measure import Figure, cpu, detail, sized
from k8slab import Lab

RUNS = sized((1, 4, 16), (1,))


def figures() -> Iterator[Figure]:
    """Measure whole reports, including the preparation and the HTML."""
    lab = Lab()
    lab.apply(files("k8slab.notebook.demo").joinpath("guestbook.yaml").read_text(), echo=False)
    lab.run("1m")
    start = time.process_time()
    report = lab.chaos(fixes=False)
    took = time.process_time() - start
    yield Figure(f"the guestbook's chaos report without fixes ({len(report.runs)} runs)", took, "s CPU")
    yield Figure("the lab time of those runs, divided by that", report.lab_seconds / took, "times")
    detail("the same report with fixes", cpu(lab.chaos), "s CPU")
    yield from _growth()


def _growth() -> Iterator[Figure]:
    lab, targets = Lab(), [f"svc/web-{number}" for number in range(max(RUNS))]
    for name in (one.removeprefix("svc/") for one in targets):
        lab.kubectl(f"create deployment {name} --image=nginx --replicas=2", echo=False)
        lab.kubectl(f"expose deployment {name} --port=80", echo=False)
    lab.run("1m")
    for count in RUNS:
        took = cpu(partial(lab.chaos, targets[:count], experiments="rollout", fixes=False))
        yield Figure(f"one chaos run in a report of {count}", took / count, "s CPU")
