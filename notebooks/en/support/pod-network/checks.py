"""The challenge: install a network plugin that enforces NetworkPolicies."""

from k8slab.course import check, observe


def reaches_payments(case, name):
    """Return whether a Deployment's Pod gets a response from payments. Fails the check unless all Pods are ready."""
    lab = case.replay()
    lab.run("1m")
    waiting = [one for one in ("payments", "checkout", "blog") if not observe.deployed(lab, one)]
    case.expect(
        not waiting,
        f"these Deployments have no ready Pod: {', '.join(waiting)}",
        hint="The cluster needs a network plugin. Install one of the two in the table.",
    )
    return lab.kubectl(f"exec deploy/{name} -- curl -sS -m 3 http://payments", echo=False).exit_code == 0


@check("checkout can reach payments", answers=("journal",))
def joined(case):
    case.expect(reaches_payments(case, "checkout"), "checkout gets no response from http://payments")


@check("blog cannot reach payments", answers=("journal",))
def enforced(case):
    case.expect(
        not reaches_payments(case, "blog"),
        "blog gets a response, despite the NetworkPolicy",
        hint="This plugin does not enforce it. Reset the cluster, and choose the other one.",
    )
