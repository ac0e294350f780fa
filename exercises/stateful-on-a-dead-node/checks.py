"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

WORKERS = ("worker-1", "worker-2", "worker-3")
#: The scenario creates the volume claim in the lab's first minute.
FIRST_MINUTE = "2026-01-01T00:01"


def is_running(pod):
    return bool(pod) and not pod.metadata.deletionTimestamp and observe.is_ready(pod)


def recovered(case):
    """Return the learner's lab once `db-0` runs. A volume is detached from a silent node after six minutes."""
    lab = case.replay()
    runs = observe.eventually(lab, lambda: is_running(observe.find(lab, "pods", "db-0")), 480)
    case.expect(runs, "`db-0` is not running")
    return lab


def expect_data(case, lab):
    claim = observe.find(lab, "persistentvolumeclaims", "data-db-0")
    hint = "The orders were on the volume of the claim `data-db-0`. Start again, and do not delete it."
    case.expect(claim and claim.metadata.creationTimestamp < FIRST_MINUTE, "the original volume is gone", hint)
    orders = lab.kubectl("exec db-0 -- cat /data/orders", echo=False).stdout
    case.expect("42 orders" in orders, "`/data/orders` is missing", hint)


def expect_never_two(case, lab):
    """Count the containers now, and when the first replacement started, if the kubelet did not end the old Pod."""
    changes = [one for one in lab.history.changes() if one.write.key == "/registry/pods/default/db-0"]
    removal = next((one for one in changes if one.type == "DELETE"), None)
    labs = [lab]
    if removal and "kubelet" not in removal.write.actor:
        start = next(one for one in changes if one.write.revision > removal.write.revision and is_running(one.object))
        labs.append(lab.fork(at=start.write.time / 1e6))
    for one in labs:
        nodes = [name for name in WORKERS if "db-0" in one.node(name).sh("crictl ps", echo=False).stdout]
        case.expect(
            len(nodes) < 2,
            f"`db-0` ran on {' and '.join(nodes)} at the same time",
            "`--force` and the `out-of-service` taint do not stop a container. Use them only if the node is off. "
            "Start again, and check the node first.",
        )


def expect_movable(case, lab):
    node = lab.get("pod/db-0").spec.nodeName
    lab.kubectl(f"drain {node} --ignore-daemonsets --delete-emptydir-data --force --timeout=2m", echo=False)

    def has_moved():
        pod = observe.find(lab, "pods", "db-0")
        return is_running(pod) and pod.spec.nodeName != node

    hint = "Keep the StatefulSet, and do not tie its Pod to one node."
    case.expect(observe.eventually(lab, has_moved, 120), f"`db-0` does not move when `{node}` is drained", hint)


@check(
    "`db-0` is running with its data, and can move to another node",
    points=3,
    answers=("journal",),
    hint="If you can log in to the node, it is not down. Only its kubelet can confirm that the old Pod has stopped.\n"
    "If the kubelet is inactive, run `systemctl start kubelet` on the node. If the node is off, run "
    "`kubectl taint node NAME node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.",
)
def back(case):
    lab = recovered(case)
    expect_data(case, lab)
    expect_movable(case, lab)


@check("Two instances of `db-0` never ran at the same time", points=3, answers=("journal",))
def only_one(case):
    expect_never_two(case, recovered(case))
