"""The challenge: a binding that enforces a policy in one namespace."""

from k8slab.course import check


def accepts(case, namespace, replicas):
    """Return whether the API server would accept a Deployment of this size. A missing namespace is created."""
    lab = case.replay()
    lab.kubectl(f"create namespace {namespace}", echo=False)
    lab.run("5s")
    command = f"create deployment trial -n {namespace} --image=nginx:1.29 --replicas={replicas} --dry-run=server"
    return "created" in lab.kubectl(command, echo=False).stdout


@check(
    "`shop` rejects Deployments with more than five replicas",
    answers=("journal",),
    hint="Bind the policy `max-replicas` with the action `Deny`.",
)
def rejects(case):
    case.expect(not accepts(case, "shop", 6), "a Deployment with six replicas was accepted")


@check(
    "Other Deployments are still accepted",
    answers=("journal",),
    hint="Limit the binding with a `namespaceSelector`.",
)
def nothing_else(case):
    case.expect(accepts(case, "shop", 5), "a Deployment with five replicas was rejected in `shop`")
    case.expect(accepts(case, "default", 6), "a Deployment with six replicas was rejected in `default`")
    case.expect(accepts(case, "new-team", 6), "a Deployment with six replicas was rejected in a new namespace")
