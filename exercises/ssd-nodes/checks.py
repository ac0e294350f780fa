"""Public checks of the exercise "One replica on each SSD node"."""

from k8slab.course import check, observe

FAST = ("ssd", "nvme")
#: The disks of the workers of the public checks. An empty string leaves the node without the label.
DISKS = ("", "ssd", "ssd", "hdd", "nvme")
OTHER_APPLICATION = """
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: disk-monitor}
spec:
  selector: {matchLabels: {app: disk-monitor}}
  template:
    metadata: {labels: {app: disk-monitor}}
    spec: {containers: [{name: monitor, image: "busybox:1.37", command: [sleep, infinity]}]}
"""


def started(case, disks):
    """Return a lab whose workers have these disks, and which runs three replicas of the learner's Deployment."""
    lab = case.lab(workers=len(disks))
    for number, disk in enumerate(disks, 1):
        if disk:
            lab.kubectl(f"label node worker-{number} disk={disk}", echo=False)
    case.apply(lab)
    case.expect(observe.find(lab, "deployments", "search"), "there is no Deployment `search`")
    lab.kubectl("scale deployment search --replicas=3", echo=False)
    lab.run("30s")
    return lab


def nodes_after_scaling(lab, replicas):
    """Scale the Deployment, and list the nodes of its ready Pods."""
    lab.kubectl(f"scale deployment search --replicas={replicas}", echo=False)
    lab.run("30s")
    return [pod.spec.nodeName for pod in observe.deployed(lab, "search")]


def expect_only_fast(case, disks):
    """Expect a Pod on every fast node and on no other node, even when there are too many replicas."""
    lab = case.begin(started, disks)
    nodes = nodes_after_scaling(lab, 7)
    for number, disk in enumerate(disks, 1):
        node = f"worker-{number}"
        case.expect(
            disk in FAST or node not in nodes,
            f"with 7 replicas, a Pod runs on `{node}`, which has no fast disk",
            hint="Use a required node affinity with the operator `In`. "
            "`NotIn` also matches nodes with any other disk, or without the label.",
        )
        case.expect(
            disk not in FAST or node in nodes,
            f"with 7 replicas, no Pod runs on `{node}`, which has `disk={disk}`",
            hint="Select nodes by their `disk` label, and list both values in one expression.",
        )
    expect_beside_others(case, lab, sorted(nodes))
    expect_no_other_disk(case, lab, f"worker-{disks.index('hdd') + 1}")


def expect_no_other_disk(case, lab, node):
    """Give a node an unknown disk, and each slow one that the node affinity names, while Pods wait for a node."""
    query = "get deployment search -o jsonpath={..nodeSelectorTerms[*].matchExpressions[*].values[*]}"
    named = set(lab.kubectl(query, echo=False).stdout.split()) - set(FAST)
    for disk in (f"model-{case.seed}", *sorted(named)):
        lab.kubectl(["label", "node", node, f"disk={disk}", "--overwrite"], echo=False)
        lab.run("15s")
        case.expect(
            all(pod.spec.nodeName != node for pod in observe.deployed(lab, "search", ready=False)),
            f"a Pod runs on a node with `disk={disk}`, which is not a fast disk",
            hint="Use the operator `In`, and list only `ssd` and `nvme`.",
        )


def expect_beside_others(case, lab, fast):
    """Expect that the Pods return to the fast nodes after another application has started on every worker."""
    lab.kubectl("scale deployment search --replicas=0", echo=False)
    lab.apply(OTHER_APPLICATION, echo=False)
    lab.run("10s")
    nodes = nodes_after_scaling(lab, 7)
    for node in fast:
        case.expect(
            node in nodes,
            f"no Pod of `search` runs on `{node}` while another application runs there",
            hint="The `labelSelector` of the `podAntiAffinity` must match only the Pods of `search`. "
            "An empty selector matches every Pod in the namespace.",
        )


@check("The Pods run on both kinds of fast node, and on no others", points=2, answers=("manifest",))
def only_fast(case):
    expect_only_fast(case, (*DISKS, "network"))


@check(
    "No two Pods share a node, even when there are too many replicas",
    points=2,
    answers=("manifest",),
    hint="Add a required `podAntiAffinity` to the Pods' own label, with the `topologyKey` `kubernetes.io/hostname`.",
)
def apart(case):
    lab = case.begin(started, DISKS)
    nodes = nodes_after_scaling(lab, 7)
    case.expect(nodes, "no Pod of `search` is ready")
    case.expect(len(set(nodes)) == len(nodes), "with 7 replicas, some Pods share a node")
    # The waiting Pods are replaced first, so the new ones could join the old ones at once.
    revision = lab.history.revision
    lab.kubectl("rollout restart deployment search", echo=False)
    lab.run("1s")
    case.expect(not observe.shared_node(lab, "search", revision), "during the update, two Pods shared a node")


@check(
    "With one replica on each fast node, an update finishes and keeps two replicas ready",
    points=2,
    answers=("manifest",),
    hint="A new Pod has no node until an old Pod has left. Set `maxUnavailable` so that exactly one can go first.",
)
def updates(case):
    lab = case.begin(started, DISKS)
    fast = [f"worker-{number}" for number, disk in enumerate(DISKS, 1) if disk in FAST]
    case.expect(
        sorted(nodes_after_scaling(lab, 3)) == fast,
        "three replicas do not run on the three fast nodes",
        hint="Get the placement right first.",
    )
    lab.kubectl("rollout restart deployment search", echo=False)
    for _ in range(120):
        lab.run("1s")
        nodes = [pod.spec.nodeName for pod in observe.deployed(lab, "search")]
        case.expect(len(nodes) >= 2, f"during the update, the number of ready replicas fell to {len(nodes)}")
        case.expect(len(set(nodes)) == len(nodes), "during the update, two Pods shared a node")
        if observe.rolled_out(lab, "search"):
            return
    case.expect(False, "the update had not finished after two minutes")
