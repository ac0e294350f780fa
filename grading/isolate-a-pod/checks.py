"""Hidden checks of the exercise "Isolate a faulty Pod"."""

from public_checks import expect_others_kept, faulty, original, routing

from k8slab.course import check, observe


@check(
    "The faulty Pod runs, but no longer belongs to the Deployment",
    points=2,
    answers=("journal",),
    hint="A ReplicaSet releases a Pod whose labels no longer match its selector.",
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
    "The Service sends no requests to the faulty Pod",
    points=2,
    answers=("journal",),
    hint="The Service selects Pods by a different label than the Deployment does: see `kubectl describe service web`.",
)
def no_error(case):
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


@check(
    "Four healthy replicas answer the Service's requests",
    points=2,
    answers=("journal",),
    hint="The Deployment replaces a Pod that no longer matches its selector. It needs no change.",
)
def full(case):
    lab = case.replay()
    pod = faulty(lab)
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
