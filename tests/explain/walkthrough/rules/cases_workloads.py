"""The rules of the controllers of workloads."""

from k8slab import Lab
from k8slab.engine.controllers.replicaset import replicaset
from tests.explain.walkthrough.rules.harness import Case


def deployment(replicas):
    lab = Lab(workers=1)
    lab.kubectl(f"create deployment web --image=nginx --replicas={replicas}", echo=False)
    lab.run("1s")
    return lab


CASES = [
    Case(replicaset.TOO_FEW, deployment, "spec.replicas", 2, 0, "creates 2 Pods.* should have 2 Pods, and has 0"),
]
