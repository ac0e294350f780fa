"""A whole lab: start-up, a rollout on many nodes, idle time, the demo."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator

from benchmarks.measure import Figure, cpu, detail, peak_mebibytes, sized, wall

NODES, PODS = sized((500, 5000), (2, 10))
IDLE_NODES = sized(100, 2)


def _deployment(replicas: int) -> dict:
    labels = {"app": "web"}
    container = {"name": "web", "image": "nginx:1.29", "resources": {"requests": {"cpu": "100m", "memory": "100Mi"}}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web"},
        "spec": {
            "replicas": replicas,
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
        },
    }


def _import_seconds() -> float:
    command = [sys.executable, "-c", "import k8slab"]
    bare = wall(lambda: subprocess.run([sys.executable, "-c", "pass"], check=True), 5)
    return wall(lambda: subprocess.run(command, check=True), 5) - bare


def _rollout(nodes: int, pods: int) -> None:
    from k8slab import Lab

    lab = Lab(workers=nodes)
    lab.apply(_deployment(pods), echo=False)
    if not lab.run_until(lambda lab: (lab.get("deployment/web").status.readyReplicas or 0) == pods, "30m"):
        raise AssertionError(f"{lab.get('deployment/web').status} after 30 minutes")


def figures() -> Iterator[Figure]:
    """Measure the steps of a start-up, the demo, and a large rollout."""
    from k8slab import Lab
    from k8slab.engine.cluster.cluster import Cluster

    lab = Lab(workers=3)
    Lab(workers=3)
    detail("import k8slab", _import_seconds(), "s")
    detail("booting a cluster of three workers", cpu(lambda: Cluster(**lab.cluster.setup), 5), "s CPU")
    detail("the same from the cache of booted clusters", cpu(lambda: Lab(workers=3), 5), "s CPU")
    detail("lab.fork()", cpu(lab.fork, 5), "s CPU")
    demo = [sys.executable, "-m", "k8slab.cli", "demo"]
    detail("k8slab demo", wall(lambda: subprocess.run(demo, check=True, capture_output=True)), "s")
    idle = Lab(workers=IDLE_NODES)
    detail(f"10 idle minutes of {IDLE_NODES} nodes", cpu(lambda: idle.run("10m")), "s CPU")
    yield Figure(f"creating {NODES} nodes and rolling out {PODS:,} Pods", cpu(lambda: _rollout(NODES, PODS)), "s CPU")
    detail("peak memory", peak_mebibytes(), "MiB")
