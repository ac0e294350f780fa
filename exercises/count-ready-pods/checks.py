"""Public checks of this exercise. You can run them as often as you like."""

from itertools import pairwise

from k8slab.course import observe
from k8slab.course.stages.bystanders import (
    OTHER_TEAM,
    SECOND_NAMESPACE,
    UNREADY,
)
from k8slab.course.stages.component_checks import (
    component_check,
    create_pod,
    disturb,
    new_lab,
    stress,
)
from k8slab.objects import to_dict


def numbers(lab, namespace="default"):
    """Return the numbers that the learner's watcher printed for a namespace."""
    lines = [line.text.split() for one in lab.controllers.values() for line in one.lines]
    return [words[1] for words in lines if len(words) == 2 and words[0] == namespace]


def wrong_number(lab, namespace="default"):
    """Describe how the last printed number is wrong, or return None if it is right."""
    ready, printed = len(observe.pods(lab, namespace=namespace, ready=True)), numbers(lab, namespace)
    if not printed:
        return f"no line such as `{namespace} {ready}` is printed" if ready else None
    if printed[-1] != str(ready):
        return f"the last line is `{namespace} {printed[-1]}` instead of `{namespace} {ready}`"
    return None


def expect_number(case, lab, hint, namespace="default"):
    problem = wrong_number(lab, namespace)
    case.expect(problem is None, problem, hint)


def start_pods(lab, *names, namespace="default"):
    for name in names:
        lab.kubectl(f"run {name} --image=nginx:1.29 -n {namespace}", echo=False)
    lab.run("10s")


def started(case):
    lab = new_lab(case)
    start_pods(lab, "a", "b")
    expect_number(case, lab, "Keep a set of the ready Pods of each namespace, and print its size.")
    return lab


def expect_only_ready(case, lab):
    create_pod(lab, "unready", **UNREADY)
    lab.run("10s")
    hint = "A running Pod is not always ready. Test its `Ready` condition, not its phase or its containers."
    expect_number(case, lab, hint)
    for status in ("True", "False"):
        condition = {"type": UNREADY["readinessGates"][0]["conditionType"], "status": status}
        others = [to_dict(one) for one in lab.get("pod/unready").status.conditions if one.type != condition["type"]]
        lab.client.patch("pods", "unready", {"status": {"conditions": [*others, condition]}}, "default", "status")
        lab.run("10s")
        expect_number(case, lab, "A Pod can become ready, and unready again. Test it at every event.")
    # The kubelet of a failed node cannot report that the terminating Pod has stopped, so the Pod stays ready.
    lab.fail_node("worker-1")
    lab.kubectl("delete pod a --wait=false", echo=False)
    lab.run("1s")
    expect_number(case, lab, "A Pod with a `deletionTimestamp` is terminating, and does not count.")
    lab.client.patch(
        "pods", "b", {"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}, "default", "status"
    )
    lab.run("1s")
    expect_number(case, lab, 'A Pod is ready only if the `status` of its condition is `"True"`.')


def expect_namespaces(case, lab):
    lab.kubectl("create namespace shop", echo=False)
    lab.run("1s")
    start_pods(lab, "b", namespace="shop")
    hint = "Count each namespace separately. A name alone does not identify a Pod."
    expect_number(case, lab, hint, "shop")
    start_pods(lab, "c")
    expect_number(case, lab, hint)
    expect_number(case, lab, "Count the Pods of every namespace, also those that exist at the start.", "kube-system")
    lab.kubectl("delete pod b -n shop --wait=false", echo=False)
    lab.run("10s")
    expect_number(case, lab, "Print the number also when it drops to 0.", "shop")
    start_pods(lab, "d")
    expect_number(case, lab, hint)
    # Two namespaces reach the same number one after the other.
    for namespace in ("shop", SECOND_NAMESPACE):
        start_pods(lab, "b", namespace=namespace)
        expect_number(case, lab, hint, namespace)


def expect_only_changes(case, lab):
    start_pods(lab, "e", namespace=OTHER_TEAM)
    lab.kubectl("label pod b team=shop", echo=False)
    lab.kubectl("delete pod a --wait=false", echo=False)
    lab.run("10s")
    repeated = any(first == second for first, second in pairwise(["0", *numbers(lab)]))
    hint = "Compare the number before and after the event. Every namespace starts at 0."
    case.expect(not repeated, "a line is printed although the number has not changed", hint)


@component_check("Each namespace has the right number, which is printed only when it changes", points=3)
def counts(case):
    for expect in (expect_only_ready, expect_namespaces, expect_only_changes):
        expect(case, started(case))


@component_check(
    "The watcher passes the stress test",
    points=2,
    hint="Do not rely on seeing each event exactly once. Store the state that an event reports.",
)
def survives(case):
    def scenario(lab):
        start_pods(lab, "c")
        lab.kubectl("delete pod a --wait=false", echo=False)

    lab = started(case)
    disturb(lab, "missed", 10)
    lab.kubectl("delete pod a --wait=false", echo=False)
    lab.run("20s")
    expect_number(case, lab, "After missed events, a `DELETED` event can hold a Pod that still looks ready.")
    stress(case, started(case), scenario, wrong_number, max_runs=12)
