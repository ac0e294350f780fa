"""Public checks of this exercise. You can run them as often as you like."""

import re

from k8slab.course import check, observe

#: The scenario creates its objects in the lab's first minute, so a later object is a re-created one.
FIRST_MINUTE = "2026-01-01T00:01"
#: Pods, Events and Leases are not in this list, because they come and go in a healthy cluster.
LASTING = (
    "namespaces nodes deployments daemonsets services configmaps secrets serviceaccounts "
    "roles rolebindings clusterroles clusterrolebindings"
)


def writable(case):
    """Return the learner's lab if it accepts writes. If etcd is still full, the first write raises the alarm again."""
    lab = case.replay()
    observe.eventually(lab, lambda: lab.kubectl("get namespaces", echo=False).exit_code == 0)
    for name in ("first-write", "second-write"):
        answer = lab.kubectl(f"create configmap {name}", echo=False)
        if answer.exit_code:
            case.expect(False, f"kubectl reports: {answer.stderr.strip()}", advice(lab))
    return lab


def advice(lab):
    """Name the step that is missing, from the size of the database."""
    pki = "/etc/kubernetes/pki/etcd"
    command = f"etcdctl --cacert={pki}/ca.crt --cert={pki}/server.crt --key={pki}/server.key endpoint status -w json"
    sizes = re.findall(r'"dbSize(?:InUse)?":(\d+)', lab.node("control-plane-1").sh(command, echo=False).stdout)
    if len(sizes) != 2:
        return "etcd is not responding. Start again: you do not need to change its manifest or its data directory."
    size, in_use = map(int, sizes)
    if in_use > 2**30:
        return "The old revisions are still there. Compact up to the current revision first."
    if size > 2**30:
        return "The history is compacted, but the file is as large as before. Defragment it, and then clear the alarm."
    return "There is enough space now, but the alarm is still active."


def expect_original(case, lab):
    shop = observe.find(lab, "deployments", "shop")
    is_original = shop and shop.metadata.creationTimestamp < FIRST_MINUTE
    hint = "You do not need to delete anything. Compaction discards only old revisions."
    case.expect(is_original, "the original Deployment `shop` is gone", hint)
    lost = set(case.measured(original_objects)) - set(objects(lab))
    case.expect(not lost, f"objects were lost, such as {min(lost, default=None)}", hint)


def original_objects(case):
    """List the objects of a new cluster like the scenario's."""
    lab = case.lab(workers=2)
    found = objects(lab)
    case.labs.pop()
    return found


def objects(lab):
    return [
        f"`{resource}/{one.metadata.name}`" + (f" in `{one.metadata.namespace}`" if one.metadata.namespace else "")
        for resource in LASTING.split()
        for one in lab.list(resource)
    ]


@check(
    "The cluster accepts writes again",
    points=2,
    answers=("journal",),
    hint="`etcdctl $tls endpoint status -w json` shows the current `revision`.\n"
    "On `control-plane-1`, run `etcdctl $tls compact REVISION`, then `etcdctl $tls defrag`, and then "
    "`etcdctl $tls alarm disarm`.",
)
def writes(case):
    writable(case)


@check("The original Deployment `shop` and all other objects still exist", answers=("journal",))
def shop(case):
    expect_original(case, case.replay())
