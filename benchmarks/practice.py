"""Incidents and exam tasks: the time until the learner's lab is ready."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial

from benchmarks.measure import Figure, cpu, detail, sized

SEEDS, LEVELS = sized((range(1, 5), (1, 2, 3)), (range(1, 2), (1,)))


def _slowest(what: str, makers: dict[str, Callable[[], object]]) -> Figure:
    times = {name: cpu(make) for name, make in makers.items()}
    name = max(times, key=times.__getitem__)
    detail(name, times[name], "s CPU")
    return Figure(f"creating the lab of the slowest of {len(times)} {what}", times[name], "s CPU")


def figures() -> Iterator[Figure]:
    """Create each lab once. The first one that needs a module also pays for its import."""
    from k8slab.course.exam_tasks import templates
    from k8slab.course.incidents import Incident

    incidents = {f"seed {seed}, level {level}": partial(Incident, seed, level) for level in LEVELS for seed in SEEDS}
    yield _slowest("incidents", incidents)
    tasks = list(templates().items())
    yield _slowest("exam tasks", {name: template.draw(1).lab for name, template in sized(tasks, tasks[:1])})
