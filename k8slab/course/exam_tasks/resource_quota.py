"""Size a Deployment's requests and limits to fit a ResourceQuota."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.kube.api.resources import amounts
from k8slab.notebook.lab import Lab

TITLE = "Replicas that are missing"
DOMAINS = {"cka": "workloads", "ckad": "configuration"}
LESSONS = ("placement-and-limits", "nodes")
TASK = """
The Deployment `{app}` in the namespace `{ns}` has no Pods. Do not change the namespace's ResourceQuota.

- Set the container's CPU and memory requests so that the {replicas} replicas together use exactly half of what the
  quota allows for requests.
- Set its memory limit to twice its memory request. All replicas must become available.
"""
SOLUTION = """
kubectl -n {ns} describe replicasets | tail -n 3
kubectl -n {ns} describe quota
kubectl -n {ns} set resources deployment {app} --requests=cpu={cpu}m,memory={memory}Mi --limits=memory={limit}Mi
"""
EXPLANATION = """
When a quota covers a resource, admission rejects every Pod that does not state its amount. The error is in the
ReplicaSet's events, because no Pod exists. Half of the quota, divided by {replicas}, is {cpu}m and {memory}Mi.
"""


def own(random: Random) -> Own:
    memory = random.randrange(50, 151, 50)
    return values(random, cpu=random.randrange(100, 251, 50), memory=memory, limit=2 * memory)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    cpu, memory = (2 * own["replicas"] * own[name] for name in ("cpu", "memory"))
    setup.kubectl(
        f"create quota team --hard=requests.cpu={cpu}m,requests.memory={memory}Mi,limits.memory={2 * memory}Mi"
    )
    setup.lab.run("1s")
    setup.deployment(replicas=own["replicas"])
    return setup.done("5s")


@check("The requests use half of the quota", points=2, answers=("journal",))
def requests(case: Case) -> None:
    state = State(case)
    found = field(state.template().containers[0], "resources.requests")
    state.quantity("requests", found, "cpu", "{cpu}m")
    state.quantity("requests", found, "memory", "{memory}Mi")


@check("The replicas are available, with the limit", points=2, answers=("journal",))
def available(case: Case) -> None:
    state = State(case)
    resources = state.available(replicas=case.own["replicas"])[0].spec.containers[0].resources
    request, limit = (amounts(field(resources, name) or {}).get("memory", 0) for name in ("requests", "limits"))
    state.expect(limit and limit == 2 * request, "the memory limit is not twice the memory request")
    state.unchanged("ResourceQuota", "team")
