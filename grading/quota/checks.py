"""Hidden checks of the exercise "Find the missing replica"."""

from public_checks import cpu_requests, expect_replaced, replicas

from k8slab.course import check, observe


@check(
    "All four replicas are ready, even after one was deleted",
    points=3,
    answers=("journal",),
    hint="`kubectl describe replicaset --show-events` names the quota that blocks the Pod. "
    "Lower the CPU request of each replica.",
)
def four(case):
    lab = case.replay()
    expect_replaced(case, lab)


@check(
    "The quota is unchanged, and all four replicas fit in it",
    points=2,
    answers=("journal",),
    hint="Another team manages the quota. Lower the shop's requests instead.",
)
def kept(case):
    lab = case.replay()
    quota = observe.find(lab, "resourcequotas", "kitchen")
    case.expect(quota, "the ResourceQuota kitchen was deleted")
    is_scoped = quota.spec.scopes or quota.spec.scopeSelector
    case.expect(quota.spec.hard == {"requests.cpu": "3500m"} and not is_scoped, "the ResourceQuota kitchen was changed")
    case.expect(sum(cpu_requests(replicas(case, lab))) <= 3500, "the replicas request more than the quota allows")


@check(
    "Each replica requests at least 200m of CPU",
    answers=("journal",),
    hint="These web servers need at least 200m of CPU, and never more than 500m.",
)
def enough(case):
    lab = case.replay()
    smallest = min(cpu_requests(replicas(case, lab)))
    case.expect(smallest >= 200, f"a replica requests only {smallest}m of CPU, but needs at least 200m")
