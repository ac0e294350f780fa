"""`lab.diagnose`: its cost for a lesson's cluster with three mistakes, and how that grows with the cluster."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from benchmarks.measure import Figure, cpu, detail, sized
from k8slab import Lab


def _lab(applications: int) -> Lab:
    """Create a lab with some Deployments and their Services, of which three in ten are broken."""
    lab = Lab(workers=max(3, applications // 10))
    for index in range(applications):
        name, mistake = f"app-{index}", index % 10
        image = {0: "ngnix:1.29", 1: "postgres:17"}.get(mistake, "nginx:1.29")
        lab.kubectl(f"create deployment {name} --image={image} --replicas=2", echo=False)
        lab.kubectl(f"expose deployment {name} --port=80 --target-port={8080 if mistake == 2 else 80}", echo=False)
    lab.run("2m")
    return lab


def _unmatched(applications: int) -> Lab:
    """Create a lab in which a third of the Services' selectors match nothing."""
    lab = Lab(workers=max(3, applications // 10))
    for index in range(applications):
        name = f"app-{index}"
        lab.kubectl(f"create deployment {name} --image=nginx:1.29", echo=False)
        lab.kubectl(f"expose deployment {name} --port=80 --selector=app={name}{'' if index % 3 else 'x'}", echo=False)
    lab.run("1m")
    return lab


def figures() -> Iterator[Figure]:
    """Measure after a first diagnosis, which imports the rules."""
    labs = {count: _lab(count) for count in sized((10, 100), (10,))}
    detail("the first diagnosis in a process", cpu(labs[10].diagnose), "s CPU")
    for count, lab in labs.items():
        detail(f"{count} applications, without trying fixes", cpu(partial(lab.diagnose, verify=False), 3), "s CPU")
        yield Figure(f"diagnosing {count} applications and trying the fixes", cpu(lab.diagnose), "s CPU")
    costs: dict[str, list[float]] = {"diagnosis": [], "map": []}
    for count in sized((30, 300), (1, 10)):
        lab = _unmatched(count)
        # The first map in a process imports the widgets, which would hide how its cost grows.
        str(labs[10].map())
        for name, function in (("diagnosis", lab.diagnose), ("map", lambda lab=lab: str(lab.map()))):
            costs[name].append(cpu(function, 3))
            detail(f"{count} applications, a third without endpoints: the {name}", costs[name][-1], "s CPU")
    for name, (small, large) in costs.items():
        detail(f"the cost of the {name} with ten times the applications", large / small, "times")
