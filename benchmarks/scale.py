"""Large clusters: rolling out and updating 10,000 Pods, idle nodes, memory.

Each part runs in its own process, so that it does not collect another's garbage. `python -m benchmarks.scale NAME` runs
one part in this process.
"""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Callable, Iterator

from benchmarks.lab import _deployment
from benchmarks.measure import Figure, cpu, detail, peak_mebibytes, sized

PODS, NODES = sized((10_000, 500), (10, 2))
IDLE_NODES, IDLE_MINUTES = sized(5_000, 5), 10
CREATED = sized(150_000, 15)
KWOK = "kwok's published limit: 60 s"


def rollout() -> dict[str, float]:
    """CPU seconds from apply to all Ready, and of a rolling update to another image."""
    from k8slab import Lab

    lab = Lab(workers=NODES)
    first = cpu(lambda: _apply(lab, "nginx:1.29"))
    return {"rollout": first, "update": cpu(lambda: _apply(lab, "nginx:1.28"))}


def _apply(lab: object, image: str) -> None:
    wanted = _deployment(PODS)
    wanted["spec"]["template"]["spec"]["containers"][0]["image"] = image
    lab.apply(wanted, echo=False)
    generation = lab.get("deployment/web").metadata.generation

    def is_done(lab: object) -> bool:
        status = lab.get("deployment/web").status
        numbers = {status.replicas, status.readyReplicas, status.updatedReplicas} if status is not None else set()
        return numbers == {PODS} and status.observedGeneration == generation

    if not lab.run_until(is_done, "3h"):
        raise AssertionError(f"{lab.get('deployment/web').status} after three hours")


def idle() -> dict[str, float]:
    """CPU seconds to make a lab of many nodes, and for ten quiet minutes of it."""
    from k8slab import Lab

    labs: list[Lab] = []
    start = cpu(lambda: labs.append(Lab(workers=IDLE_NODES)))
    labs[0].run("1m")
    before = labs[0].history.revision
    spent = cpu(lambda: labs[0].run(f"{IDLE_MINUTES}m"))
    return {"start": start, "idle": spent, "revisions": labs[0].history.revision - before}


def _pod(number: int, namespace: str) -> dict:
    container = {"name": "c", "image": "nginx:1.29", "resources": {"requests": {"cpu": "50m", "memory": "64Mi"}}}
    metadata = {"name": f"p-{number}", "namespace": namespace, "labels": {"app": "web"}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


def memory() -> dict[str, float]:
    """Peak memory of a process that creates many Pods through the API, with all history and the journal."""
    from k8slab import Lab

    lab = Lab(workers=0, components=["kube-apiserver", "kube-controller-manager"])
    for number in range(CREATED):
        lab.client.create(_pod(number, "default"))
    if len(lab.list("pods")) != CREATED:
        raise AssertionError("Pods are missing")
    return {"memory": peak_mebibytes()}


PARTS: dict[str, Callable[[], dict[str, float]]] = {part.__name__: part for part in (rollout, idle, memory)}


def _measured(name: str) -> dict[str, float]:
    command = [sys.executable, "-m", "benchmarks.scale", name]
    return json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)


def figures() -> Iterator[Figure]:
    """Measure each part in a new process."""
    rolled = _measured("rollout")
    yield Figure(f"rolling out {PODS:,} Pods on {NODES} nodes", rolled["rollout"], "s CPU", KWOK)
    detail("a rolling update of those Pods", rolled["update"], "s CPU")
    quiet = _measured("idle")
    yield Figure(f"creating a lab of {IDLE_NODES:,} nodes", quiet["start"], "s CPU")
    detail("10 idle minutes of that lab", quiet["idle"], "s CPU")
    detail("revisions in those minutes", quiet["revisions"])
    yield Figure(f"peak memory of {CREATED:,} Pods, with history and journal", _measured("memory")["memory"], "MiB")


if __name__ == "__main__":
    print(json.dumps(PARTS[sys.argv[1]]()))
