"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import observe
from k8slab.course.stages import node_controller
from k8slab.course.stages.bystanders import (
    SECOND_NAMESPACE,
)
from k8slab.course.stages.component_checks import (
    component_check,
    create_pod,
    expect_steps,
    stress,
)
from k8slab.course.stages.node_controller import is_evicted, ready, start_pod, started

DAEMON_SET = """
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: monitor, namespace: kube-system}
spec:
  selector: {matchLabels: {app: monitor}}
  template:
    metadata: {labels: {app: monitor}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      tolerations: [{operator: Exists}]
      containers: [{name: monitor, image: "nginx:1.29"}]
"""


@component_check("Eviction stops while more than half of the nodes are unreachable", points=2)
def large_outage(case):
    lab = started(case, workers=3, web=60)
    for number in (1, 2, 3):
        start_pod(lab, f"web-{number}", None, node=f"worker-{number}")
    lab.run("10s")
    for number in (1, 2, 3):
        lab.fail_node(f"worker-{number}")
    lab.run("130s")
    hint = "Before you evict, count the nodes for which `unreachable_taint(node)` finds a taint."
    case.expect(not is_evicted(lab, "web"), "a Pod is evicted while 3 of 4 nodes are unreachable", hint)
    case.expect(
        all(ready(lab.get(f"pod/web-{number}")) == "False" for number in (1, 2, 3)),
        "during a large outage, a Pod on a failed node is still ready",
        "Stop only the eviction. Keep marking the nodes and their Pods.",
    )
    lab.recover_node("worker-3")
    lab.run("40s")
    hint = "Exactly half is not more than half. Count the nodes again in every reconcile."
    case.expect(is_evicted(lab, "web"), "a Pod is not evicted while 2 of 4 nodes are unreachable", hint)
    lab = started(case, workers=2, control_planes=3, web=20)
    last = lab.list("nodes", selector="node-role.kubernetes.io/control-plane")[-1].metadata.name
    for name in (last, "worker-1", "worker-2"):
        lab.fail_node(name)
    lab.run("100s")
    hint = "One of them is a control plane node, which counts too."
    case.expect(not is_evicted(lab, "web"), "a Pod is evicted while 3 of 5 nodes are unreachable", hint)


def unreachable(case, workers=1, **tolerated):
    lab = started(case, workers, **tolerated)
    lab.fail_node("worker-1")
    lab.run("60s")
    return lab


def confirm(lab, value_and_effect="nodeshutdown:NoExecute"):
    lab.kubectl(f"taint node worker-1 node.kubernetes.io/out-of-service={value_and_effect}", echo=False)
    lab.run("10s")


def left_over(lab):
    pods = [pod for namespace in ("default", SECOND_NAMESPACE) for pod in lab.list("pods", namespace)]
    names = [pod.metadata.name for pod in pods if pod.spec.nodeName == "worker-1"]
    return f"the Pod `{names[0]}` still exists on a node that is out of service" if names else None


@component_check("The Pods of a node that is out of service are force-deleted", points=2)
def out_of_service(case):
    lab = unreachable(case, workers=2, terminating=0, tolerant=None)
    case.expect(
        observe.find(lab, "pods", "terminating"),
        "a Pod is force-deleted although its node is only unreachable",
        "The Pod may still be running. Use `grace_period_seconds=0` only if the node is out of service.",
    )
    create_pod(lab, "agent", SECOND_NAMESPACE, nodeName="worker-1", tolerations=[{"operator": "Exists"}])
    lab.apply(DAEMON_SET, echo=False)
    start_pod(lab, "elsewhere", None, node="worker-2")
    lab.fail_node("worker-2")
    lab.run("60s")
    lab.faults.pause("daemonset")  # This controller would replace its force-deleted Pod.
    confirm(lab)
    hint = "Force-delete terminating and tolerant Pods too. Test for this taint before you test for a large outage."
    case.expect(not left_over(lab), left_over(lab), hint)
    case.expect(
        not lab.list("pods", "kube-system", selector="app=monitor"),
        "a DaemonSet's Pod in `kube-system` still exists on a node that is out of service",
        "Force-delete the Pods of every namespace, including those of DaemonSets.",
    )
    hint = "Force-delete only the Pods of a node that is both unreachable and out of service."
    case.expect(not is_evicted(lab, "elsewhere"), "a Pod is force-deleted although its node is only unreachable", hint)
    lab = started(case, web=None)
    confirm(lab, "off:NoSchedule")
    case.expect(not is_evicted(lab, "web"), "a Pod is deleted although its node still sends heartbeats", hint)
    lab.fail_node("worker-1")
    lab.run("70s")
    case.expect(not left_over(lab), left_over(lab), "Only the key of the taint matters, not its value or effect.")


@component_check(
    "The controller keeps the rules of stage 7, and passes the stress test",
    points=2,
    hint="Decide from the current state in every reconcile, and do not catch API errors.",
)
def survives(case):
    expect_steps(case, node_controller)
    stress(case, unreachable(case, a=None, b=None), confirm, left_over, max_runs=24)
