"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

#: The scenario creates its objects in the lab's first minute, so a later object is a re-created one.
FIRST_MINUTE = "2026-01-01T00:01"


def expect_needed(case):
    needed = str(case.answer("needed")).strip()
    case.expect(needed in list("012"), "`needed` must be 0, 1 or 2, because two members are down")
    case.expect(needed != "0", "one of three members is not a quorum")
    case.expect(needed != "2", "etcd does not need all three members for a quorum")


def write(lab, name):
    return lab.kubectl(f"create configmap {name}", echo=False)


def running(lab):
    return [member.name for member in lab.etcd.members if member.role in ("leader", "follower")]


def writable(case):
    """Return the learner's lab once it accepts a write. Crashed components restart within five minutes."""
    lab = case.replay()
    if not observe.eventually(lab, lambda: lab.etcd.leader and write(lab, "test-write").exit_code == 0):
        case.expect(False, f"kubectl reports: {write(lab, 'test-write').stderr.strip()}")
    return lab


def expect_original(case, lab):
    shop = observe.find(lab, "deployments", "shop")
    is_original = shop and shop.metadata.creationTimestamp < FIRST_MINUTE
    hint = "The data is still on the nodes. Repair the manifests, and do not delete anything."
    case.expect(is_original, "the original Deployment `shop` is gone", hint)


def expect_tolerates_failure(case, lab):
    hint = "A member that is down counts as a failure already. Repair every member."
    observe.eventually(lab, lambda: len(running(lab)) == 3)
    case.expect(len(running(lab)) == 3, "not all etcd members are running", hint)
    lab.fail_node("control-plane-2")
    lab.run("10s")
    accepts = observe.eventually(lab, lambda: write(lab, "after-the-failure").exit_code == 0)
    hint = "Every control plane node needs a running API server too."
    case.expect(accepts, "the cluster rejects writes after `control-plane-2` fails", hint)


@check(
    "`needed` is the number of additional members that a quorum requires",
    task=1,
    answers=("needed",),
    hint="A quorum is more than half of all members. How many is that out of three, and how many are running?",
)
def counted(case):
    expect_needed(case)


@check(
    "The cluster accepts writes again, and has lost nothing",
    points=3,
    task=2,
    answers=("journal",),
    hint="On the nodes where etcd is down, check that `/etc/kubernetes/manifests/etcd.yaml` exists and is correct.\n"
    "`crictl ps -a` and `crictl logs ID` show why a container exits. Compare with the file on `control-plane-2`.\n"
    "Correct the typo in the file. If the file is missing, look for it under `/etc/kubernetes` and move it back.",
)
def writes(case):
    expect_original(case, writable(case))


@check("The cluster tolerates the failure of a control plane node", points=2, task=2, answers=("journal",))
def safe(case):
    expect_tolerates_failure(case, writable(case))
