"""Fix a resource request and a node selector that no node satisfies."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Two Deployments without a node"
DOMAINS = {"cka": "troubleshooting", "ckad": "observability"}
LESSONS = ("scheduler", "nodes")
TASK = """
The Pods of two Deployments in the namespace `{ns}` are Pending. Fix the Deployments, and do not change any node.

- Make `{app}` available. Its container was meant to request {cpu} millicores of CPU.
- Make `{app2}` available. It must still select nodes with fast disks by their label.
"""
SOLUTION = """
kubectl -n {ns} get events --field-selector reason=FailedScheduling
kubectl -n {ns} set resources deployment {app} --requests=cpu={cpu}m
kubectl get nodes --show-labels
kubectl -n {ns} patch deployment {app2} \\
  -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":null,"disktype":"ssd"}}}}}'
"""
EXPLANATION = """
The `FailedScheduling` events say why each node was rejected. `{app}` requested {cpu} whole CPUs, because the unit `m`
was missing. `{app2}` selected `disk=ssd`, but the label on `{node}` is `disktype=ssd`.
"""


def own(random: Random) -> Own:
    return values(random, cpu=random.randrange(100, 401, 50), node=f"worker-{random.randint(1, 2)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    setup.kubectl("label node {node} disktype=ssd")
    setup.deployment(container="resources: {requests: {cpu: {cpu}}}")
    setup.deployment("{app2}", pod="nodeSelector: {disk: ssd}")
    return setup.done("5s")


@check("The Deployment `{app}` is available with the right request", points=2, answers=("journal",))
def request(case: Case) -> None:
    state = State(case)
    state.quantity("requests", field(state.available()[0].spec.containers[0], "resources.requests"), "cpu", "{cpu}m")


@check("The Deployment `{app2}` is available on fast disks", points=2, answers=("journal",))
def selector(case: Case) -> None:
    state = State(case)
    spec = state.available("{app2}")[0].spec
    state.unchanged("Node")
    rules = repr((spec.nodeSelector, field(spec, "affinity.nodeAffinity")))
    state.expect("disktype" in rules, "`{app2}` does not select nodes by the label `disktype`")
    state.confined("{app2}", "{node}")
