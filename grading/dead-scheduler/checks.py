"""Hidden checks: the scheduler works again, including for new Pods."""

from public_checks import expect_scheduler

from k8slab.course import check, observe


def with_new_pods(case):
    """Return the learner's lab once three new Pods run, or after the kubelet's longest restart delay."""
    lab = case.replay()
    lab.kubectl("create deployment newcomers --image=nginx:1.29 --replicas=3", echo=False)
    observe.eventually(lab, lambda: observe.rolled_out(lab, "newcomers"))
    return lab


@check(
    "`program` names the component that is down",
    answers=("program",),
    hint="A Pending Pod without any events means that nothing has tried to find a node for it.",
)
def right_program(case):
    expect_scheduler(case)


@check(
    "All four replicas of `shop` are running",
    points=2,
    answers=("journal",),
    hint="`kubectl -n kube-system get pods` shows the component's state. Its manifest is in "
    "`/etc/kubernetes/manifests`.",
)
def shop_runs(case):
    lab = case.begin(with_new_pods)
    observe.eventually(lab, lambda: len(observe.deployed(lab, "shop")) >= 4, 30)
    ready = len(observe.deployed(lab, "shop"))
    case.expect(ready >= 4, f"{ready} of 4 replicas are ready")


@check(
    "New Pods are assigned to nodes automatically",
    points=3,
    answers=("journal",),
    hint="Repair the component that assigns Pods to nodes. Setting `nodeName` by hand does not help other Pods.",
)
def scheduled(case):
    ready = len(observe.deployed(case.begin(with_new_pods), "newcomers"))
    case.expect(ready == 3, f"{ready} of 3 new Pods are running")
