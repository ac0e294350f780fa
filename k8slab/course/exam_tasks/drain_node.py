"""Drain a node that a PodDisruptionBudget protects."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Prepare a node for maintenance"
DOMAINS = {"cka": "architecture"}
LESSONS = ("kubeadm", "scaling-and-updates", "outage-zone")
TASK = """
The node `{node}` will get a new disk.

- Mark it unschedulable, and evict all Pods from it except those of DaemonSets. Pods without a controller and temporary
  data may be lost.
- The Deployment `{app}` in the namespace `{ns}` must be available on the other worker, with at least {replicas}
  replicas. You may scale it up, but do not change or delete its PodDisruptionBudget.
"""
SOLUTION = """
kubectl cordon {node}
kubectl -n {ns} get poddisruptionbudgets
kubectl -n {ns} scale deployment {app} --replicas=$(({replicas} + 1))
kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force
"""
EXPLANATION = """
The PodDisruptionBudget requires {replicas} available Pods, which was all of them, so every eviction was refused. With
one more replica on the other worker, the Pods can move one at a time. `--force` is for the Pod without a controller,
and `--delete-emptydir-data` for its volume.
"""


def own(random: Random) -> Own:
    node, other = random.sample(("worker-1", "worker-2"), 2)
    return values(random, node=node, other=other)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    setup.kubectl("cordon {other}", "create pdb {app} --selector=app={app} --min-available={replicas}")
    setup.deployment(replicas=own["replicas"])
    setup.pod("scratch", pod="volumes: [{name: cache, emptyDir: {}}]")
    setup.lab.run("15s")
    setup.kubectl("uncordon {other}")
    return setup.done("1s")


@check("The node is drained", points=2, answers=("journal",))
def drained(case: Case) -> None:
    state = State(case)
    state.expect(state.get("Node", "{node}", None).spec.unschedulable, "the node `{node}` is schedulable")
    for pod in state.lab.list("pods", fields=state.fill("spec.nodeName={node}")):
        is_daemon = any(one.kind == "DaemonSet" for one in pod.metadata.ownerReferences or ())
        state.expect(is_daemon, f"the Pod `{pod.metadata.name}` is still on `{{node}}`")


@check("The application has moved, and keeps its budget", points=2, answers=("journal",))
def moved(case: Case) -> None:
    state = State(case)
    pods = state.available()
    for pod in pods:
        state.equal("nodeName", pod.spec.nodeName, "{other}")
    state.expect(len(pods) >= case.own["replicas"], "the Deployment has fewer than {replicas} replicas")
    state.unchanged("PodDisruptionBudget", "{app}")
    state.not_replaced("PodDisruptionBudget")
