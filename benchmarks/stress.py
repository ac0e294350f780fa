"""`lab.stress`: 100 disturbed runs of a learner's ReplicaSet controller."""

from __future__ import annotations

from typing import Any

from benchmarks.measure import Figure, cpu, sized
from k8slab import Client, Lab

RUNS = sized(100, 2)


def reconcile(client: Client, request: Any) -> None:
    """Create or delete Pods until a ReplicaSet has its desired replicas, and update its status."""
    rs = client.find("replicasets", request.name, request.namespace)
    if rs is None:
        return
    pods = [pod for pod in client.owned(rs, "pods") if not pod.metadata.deletionTimestamp]
    metadata = {"generateName": f"{request.name}-", "labels": dict(rs.spec.template.metadata.labels)}
    for _ in range(rs.spec.replicas - len(pods)):
        new = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": rs.spec.template.spec}
        client.create(client.controlled(new, rs))
    for pod in pods[rs.spec.replicas :]:
        client.delete("pods", pod.metadata.name, request.namespace)
    client.set_status(rs, replicas=len(pods))


def scenario(lab: Lab) -> None:
    """Create three replicas, and scale them down to one."""
    labels = {"app": "web"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": "nginx:1.29"}]}}
    spec = {"replicas": 3, "selector": {"matchLabels": labels}, "template": template}
    lab.apply({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web"}, "spec": spec})
    lab.run("10s")
    lab.patch("replicaset/web", {"spec": {"replicas": 1}})


def stress() -> None:
    """Test the controller on one seed after another, until there have been `RUNS` disturbed runs."""
    left = RUNS
    while left:
        lab = Lab(workers=2, network="builtin", seed=left)
        lab.faults.pause("replicaset")
        lab.controller(reconcile, watch="replicasets", owns="pods")
        report = lab.stress(scenario, max_runs=left)
        assert report.passed, report
        left -= report.runs


def figures() -> list[Figure]:
    """Measure the runs, with their labs and undisturbed runs."""
    return [Figure(f"{RUNS} disturbed runs of a ReplicaSet controller", cpu(stress), "s CPU")]
