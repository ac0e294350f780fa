"""Public checks of the exercise "Defaults and a budget for a namespace"."""

from k8slab import ApiError
from k8slab.course import check, observe
from k8slab.objects import amounts

NAMESPACE = "research"


def emptied(case):
    """Return the learner's lab without their test Pods, which would use up the quota."""
    lab = case.replay()
    case.expect(observe.find(lab, "namespaces", NAMESPACE, None), "the namespace `research` was deleted")
    lab.kubectl(f"delete all --all -n {NAMESPACE} --now", echo=False)
    lab.run("40s")
    return lab


def create(lab, *resources):
    """Create a Pod with one container for each set of resources. Return the Pod, or None if it is rejected."""
    containers = [{"name": f"c{n}", "image": "nginx:1.29", "resources": one} for n, one in enumerate(resources)]
    metadata = {"generateName": "test-", "namespace": NAMESPACE}
    try:
        return lab.client.create(
            {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}}
        )
    except ApiError:
        return None


def cpu(request, limit):
    """Return a container's resources with this CPU request and limit."""
    return {"requests": {"cpu": request}, "limits": {"cpu": limit}}


def expect_rejected(case, lab, reason, *resources, **spec):
    """Expect that a Pod is rejected, also with the fields by which the scope of a quota can leave it out."""
    pod = observe.trial_pod(NAMESPACE, *({"resources": one} for one in resources), **spec)
    case.expect(observe.rejection(lab, pod), reason)
    variant = observe.admitted_variant(lab, pod)
    case.expect(
        not variant,
        f"the limits do not apply to a Pod with `{variant}`",
        "A quota with `scopes` or a `scopeSelector` counts only some Pods. Leave these fields out.",
    )


@check(
    "A container without resource settings gets the default requests and limits",
    points=2,
    task=1,
    answers=("journal",),
    hint="Create a LimitRange in `research`. `defaultRequest` sets the requests, and `default` sets the limits.",
)
def defaults(case):
    pod = create(case.begin(emptied), {})
    case.expect(pod, "a Pod without resource settings is rejected")
    for field, expected in (
        ("requests", {"cpu": "250m", "memory": "128Mi"}),
        ("limits", {"cpu": "500m", "memory": "256Mi"}),
    ):
        found = getattr(pod.spec.containers[0].resources, field, None) or {}
        for name, value in expected.items():
            case.expect(name in found, f"the container gets no `{field}.{name}`")
            case.expect(
                amounts(found)[name] == amounts(expected)[name],
                f"the container's `{field}.{name}` is {found[name]}, but should be {value}",
            )


@check(
    "A container's CPU limit can be up to 1",
    task=1,
    answers=("journal",),
    hint="Set `max` in the LimitRange, in the item with `type: Container`.",
)
def maximum(case):
    lab = case.begin(emptied)
    reason, allowed, too_high = (
        "a container with a CPU limit of 1001m is accepted",
        cpu("100m", "100m"),
        cpu("1", "1001m"),
    )
    for resources in ([cpu("100m", "1001m")], [allowed, too_high]):
        expect_rejected(case, lab, reason, *resources)
    expect_rejected(case, lab, reason, allowed, initContainers=[{"resources": too_high}])
    case.expect(
        create(lab, cpu("100m", "1"), cpu("100m", "1")), "a Pod whose two containers each have a limit of 1 is rejected"
    )


@check(
    "The Pods can request 2 CPUs in total",
    points=2,
    task=2,
    answers=("journal",),
    hint="Create a ResourceQuota in `research` that limits `requests.cpu`, not `limits.cpu`.",
)
def cpu_budget(case):
    lab = case.begin(emptied)
    # Both rounds request the same, with other limits, so no quota on `limits.cpu` can pass both.
    for one, request, limit in ((lab.fork(), 200, "1"), (lab, 500, "500m")):
        for used in range(0, 2000, request):
            reason = f"a request of {request}m is rejected when only {used}m is in use"
            case.expect(create(one, cpu(f"{request}m", limit)), reason)
        expect_rejected(case, one, "another Pod is accepted although 2 CPUs are already requested", cpu("1m", "1m"))


@check(
    "There can be up to 12 Pods",
    task=2,
    answers=("journal",),
    hint="Add `pods` to the `hard` limits of the ResourceQuota.",
)
def pod_budget(case):
    lab = case.begin(emptied)
    small = {field: {"cpu": "1m", "memory": "16Mi"} for field in ("requests", "limits")}
    error = observe.rejection(lab, observe.trial_pod(NAMESPACE, {"resources": small}))
    case.expect(not error, f"a very small Pod is rejected: {error}", "The task sets no minimum for a container.")
    accepted = sum(create(lab, cpu("100m", "100m")) is not None for _ in range(14))
    case.expect(accepted == 12, f"{accepted} of 14 small Pods were accepted, instead of 12")
    nothing = {field: {"cpu": "0", "memory": "0"} for field in ("requests", "limits")}
    for resources in (cpu("100m", "100m"), nothing):
        expect_rejected(case, lab, "a 13th Pod is accepted if it requests nothing", resources)
