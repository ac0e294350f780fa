"""Public checks of this exercise. You can run them as often as you like."""

import re

from k8slab.course import check, observe

OTHERS = ("controller", "api", "etcd", "kubelet", "proxy")


def expect_scheduler(case):
    program = case.answer("program", str).lower()
    is_right = re.search(r"scheduler(?![a-z])", program) and not any(other in program for other in OTHERS)
    case.expect(is_right, f"`{program}` is not the component that is down")


def repaired(case):
    """Return the learner's lab once a new Pod has a node, or after the kubelet's longest restart delay."""
    lab = case.replay()
    answer = lab.kubectl("run scheduling-test --image=nginx:1.29", echo=False)
    case.expect(answer.exit_code == 0, f"kubectl reports: {answer.stderr.strip()}")
    observe.eventually(lab, lambda: lab.get("pod/scheduling-test").spec.nodeName)
    return lab


@check(
    "`program` names the component that is down",
    task=1,
    answers=("program",),
    hint="Run `kubectl describe pod NAME` on a Pending Pod. Which component should have reported an event?\n"
    "There are no events at all, so nothing has tried to find a node for the Pod.\n"
    'The scheduler assigns Pods to nodes: `program = "kube-scheduler"`.',
)
def right_program(case):
    expect_scheduler(case)


@check(
    "All four replicas of `shop` are running",
    points=2,
    task=2,
    answers=("journal",),
    hint="Run `kubectl -n kube-system get pods`. Is the component's Pod there, and is it running?\n"
    "If the Pod exists, `kubectl -n kube-system logs` and `describe` show why it does not start.\n"
    "On `control-plane-1`, correct the typo in its manifest in `/etc/kubernetes/manifests` everywhere it occurs. "
    "If the file is missing, look for it under `/etc/kubernetes` and move it back.",
)
def shop_runs(case):
    lab = repaired(case)
    observe.eventually(lab, lambda: len(observe.deployed(lab, "shop")) >= 4, 30)
    ready = len(observe.deployed(lab, "shop"))
    wanted = observe.find(lab, "deployments", "shop")
    hint = "" if wanted and wanted.spec.replicas >= 4 else "The Deployment `shop` must keep its four replicas."
    case.expect(ready >= 4, f"{ready} of 4 replicas are ready", hint)


@check(
    "A new Pod is assigned to a node automatically",
    points=3,
    task=2,
    answers=("journal",),
    hint="Repair the component that assigns Pods to nodes. Setting `nodeName` by hand does not help other Pods.",
)
def scheduled(case):
    case.expect(repaired(case).get("pod/scheduling-test").spec.nodeName, "a new Pod stays Pending")
