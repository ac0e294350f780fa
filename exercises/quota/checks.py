"""Public checks of the exercise "Find the missing replica"."""

from k8slab.course import check, observe
from k8slab.objects import amounts, pod_requests


def replicas(case, lab):
    found = observe.deployed(lab, "shop")
    case.expect(len(found) == 4, f"`shop` needs 4 ready replicas, but has {len(found)}")
    return found


def cpu_requests(pods):
    """Return each Pod's CPU request in millicores."""
    return [amounts(pod_requests(pod)).get("cpu", 0) for pod in pods]


def expect_replaced(case, lab):
    """Delete all replicas, because a running Pod can request less than its Deployment's template."""
    lab.kubectl(["delete", "pod", *(pod.metadata.name for pod in replicas(case, lab))], echo=False)
    lab.run("1m")
    case.expect(len(observe.deployed(lab, "shop")) == 4, "after a Pod was deleted, its replacement could not start")


@check(
    "All four replicas are ready, and request at least 200m of CPU",
    answers=("journal",),
    hint="The ReplicaSet creates the Pods. `kubectl describe replicaset --show-events` shows its events.\n"
    "`exceeded quota` shows the namespace's quota, how much of it is already used, and what the next Pod "
    "needs.\n"
    "Run `kubectl set resources deployment shop --requests=cpu=500m`.",
)
def four(case):
    lab = case.replay()
    smallest = min(cpu_requests(replicas(case, lab)))
    case.expect(smallest >= 200, f"a replica requests only {smallest}m of CPU, but needs at least 200m")
    expect_replaced(case, lab)


@check(
    "The other team's objects are unchanged",
    answers=("journal",),
    hint="Undo your change, or start again with a new cluster. Then lower the shop's requests instead.",
)
def kept(case):
    lab = case.replay()
    quota = observe.find(lab, "resourcequotas", "kitchen")
    case.expect(quota, "the ResourceQuota kitchen was deleted")
    is_scoped = quota.spec.scopes or quota.spec.scopeSelector
    case.expect(quota.spec.hard == {"requests.cpu": "3500m"} and not is_scoped, "the ResourceQuota kitchen was changed")
