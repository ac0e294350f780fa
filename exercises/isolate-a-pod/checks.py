"""Public checks of the exercise "Isolate a faulty Pod"."""

from k8slab.course import check, observe


def original(case, kind):
    """Return the Deployment or the Service as the scenario creates it."""
    found = case.prepared().get(kind, "web")
    case.labs.pop()
    return found


def routing(service):
    return service.spec.type, service.spec.selector, service.spec.ports


def faulty(lab):
    """Return the faulty Pod, or None if it is gone. A Pod that the learner created does not count."""
    pod = observe.showing(lab, "ERROR")
    return pod if pod and pod.metadata.generateName else None


def expect_others_kept(case, lab):
    """Expect that no healthy Pod has left the Deployment."""
    released = [pod for pod in observe.pods(lab) if pod.metadata.generateName and not pod.metadata.ownerReferences]
    for name, page in observe.pages(lab, released).items():
        case.expect(
            "ERROR" in page,
            f"the healthy Pod {name} was also taken out of the Deployment",
            hint="Undo that change, or start again with a new cluster.",
        )


@check(
    "The faulty Pod runs, but no longer belongs to the Deployment",
    answers=("journal",),
    hint="A ReplicaSet releases a Pod whose labels no longer match its selector.\n"
    "Run `kubectl label pod NAME app-` with the name of the faulty Pod.",
)
def alone(case):
    pod = faulty(case.replay())
    case.expect(
        pod,
        "the faulty Pod is no longer running, so the developers cannot examine it",
        hint="A deleted Pod cannot be restored. Start again with a new cluster, and change its labels instead.",
    )
    case.expect(not pod.metadata.ownerReferences, "the faulty Pod still belongs to the Deployment's ReplicaSet")


@check(
    "The Service sends requests to four healthy replicas only",
    answers=("journal",),
    hint="`kubectl describe service web` shows the selector and the endpoints.\n"
    "Run `kubectl label pod NAME site-` with the name of the faulty Pod.",
)
def served(case):
    lab = case.replay()
    service, pod = observe.find(lab, "services", "web"), faulty(lab)
    case.expect(
        service and routing(service) == routing(original(case, "service")),
        "the Service was changed, but only the Pod may be changed",
        hint="Undo that change, or start again with a new cluster.",
    )
    case.expect(
        not pod or pod.metadata.name not in observe.sent_to(lab, "web"),
        "the Service still sends requests to the faulty Pod",
        hint="The Service selects Pods by a different label than the Deployment does.",
    )
    case.expect("nginx" in observe.fetch(lab, "http://web"), "http://web does not return the shop's page")
    deployment = observe.find(lab, "deployments", "web")
    case.expect(
        deployment and deployment.spec == original(case, "deployment").spec,
        "the Deployment was changed, but only the Pod may be changed",
        hint="Undo that change, or start again with a new cluster.",
    )
    healthy = {one.metadata.name for one in observe.deployed(lab, "web") if one != pod} & observe.sent_to(lab, "web")
    case.expect(
        len(healthy) == 4,
        f"the number of healthy replicas behind the Service is {len(healthy)}, not 4",
        hint="The Deployment creates a replacement only when the faulty Pod no longer matches its selector.",
    )
    expect_others_kept(case, lab)
