"""Public checks of this exercise. You can run them as often as you like."""

import json

from k8slab.course import observe
from k8slab.course.stages import deployment
from k8slab.course.stages.bystanders import SECOND_NAMESPACE
from k8slab.course.stages.component_checks import (
    active_pods,
    add_finalizer,
    component_check,
    expect_steps,
    stress,
)
from k8slab.course.stages.deployment import expect_size, expect_status, rollout_problem, size, started, states, update

RECREATED = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "nginx:1.28"}]}
"""
#: The replicas, `maxSurge` and `maxUnavailable` of a Deployment, with the fewest ready Pods and the most Pods.
LIMITS = (
    (5, "25%", "35%", 4, 7),
    (4, "50%", "25%", 3, 6),
    (2, "100%", "5%", 2, 4),
    (5, 2, 2, 3, 7),
    (2, 0, 1, 1, 2),
    (1, 2, 2, 0, 3),
)


@component_check("A rolling update uses `maxSurge` and `maxUnavailable`", points=2)
def limits(case):
    for replicas, surge, unavailable, fewest, most in LIMITS:
        lab = started(case, replicas, json.dumps({"rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}))
        since = lab.history.revision
        update(lab, "missing", "5s")
        old, new, room = size(lab, "1.28"), size(lab, "missing"), min(replicas, most - fewest)
        hint = f"Round `maxSurge` up and `maxUnavailable` down. In this Deployment, they are {surge} and {unavailable}."
        case.expect(
            (old, new) == (fewest, room),
            f"a broken update of {replicas} replicas stops at {old} old and {new} new Pods, not {fewest} and {room}",
            hint,
        )
        update(lab, "1.29")
        problem = rollout_problem(lab, since, fewest, most)
        case.expect(
            not problem, problem, "This update follows a broken one. Keep only the available old Pods that are needed."
        )


def recreate_problem(lab, since):
    if any(len({pod.spec.containers[0].image for pod in pods}) > 1 for pods in states(lab, "pods", since)):
        return "a new Pod is created while an old Pod still exists"
    return rollout_problem(lab, since, 0, lab.get("deployment/web").spec.replicas)


@component_check("`Recreate` waits until the old Pods have disappeared", points=2)
def recreates(case):
    # By name, one of the empty ReplicaSets is listed before the one with the last Pod, and the other after it.
    expect_recreate_elsewhere(case, expect_recreate(case, ("bad", "typo"), "10s"))
    # A short wait ends just after a reconcile, which is the worst moment for a timer. A long one shows a backoff.
    for wait in ("1s", "62s"):
        expect_recreate(case, (), wait)


def expect_recreate(case, skipped, wait):
    """Expect a `Recreate` update to nginx:1.29, after `skipped` tags that never get a Pod. Return the lab."""
    lab = started(case, 2, "{type: Recreate}")
    since = lab.history.revision
    case.expect(active_pods(lab), "no Pod is created", "With `Recreate`, `spec.strategy.rollingUpdate` is `None`.")
    # A finalizer keeps the old Pod terminating.
    name = active_pods(lab)[0].metadata.name
    add_finalizer(lab, name)
    for tag in skipped:
        update(lab, tag, "1s")
    update(lab, "1.29", wait)
    lab.client.patch("pods", name, {"metadata": {"finalizers": None}}, "default")
    lab.run_until(lambda lab: not observe.find(lab, "pods", name), "1m")
    lab.run("10.5s")
    case.expect(
        size(lab, "1.29"),
        "10 seconds after the last old Pod has disappeared, the new ReplicaSet has not been scaled up",
        "No event about the Deployment shows this. Ask for another call within 10 seconds while an old Pod is left.",
    )
    lab.run("500ms")
    problem = recreate_problem(lab, since)
    hint = (
        "A ReplicaSet's status leaves out terminating Pods. List the Pods, and ask for another call while any is left."
    )
    case.expect(not problem, problem, hint)
    lab.kubectl("scale deployment web --replicas=3", echo=False)
    lab.run("15s")
    expect_size(case, lab, "1.29", 3, "Wait only for the Pods of the old ReplicaSets.")
    expect_status(case, lab, replicas=3, updatedReplicas=3, readyReplicas=3, availableReplicas=3)
    return lab


def expect_recreate_elsewhere(case, lab):
    """Expect that a `Recreate` update also waits for a terminating Pod in another namespace."""
    lab.kubectl(f"apply -f - -n {SECOND_NAMESPACE}", RECREATED, echo=False)
    lab.run("10s")
    for pod in active_pods(lab, namespace=SECOND_NAMESPACE):
        add_finalizer(lab, pod.metadata.name, SECOND_NAMESPACE)
    lab.kubectl(f"set image deployment/web web=nginx:1.29 -n {SECOND_NAMESPACE}", echo=False)
    lab.run("11s")
    case.expect(
        not any(observe.uses(pod, "nginx:1.29") for pod in active_pods(lab, namespace=SECOND_NAMESPACE)),
        "in another namespace, a new Pod is created while an old Pod still exists",
        "Use the namespace of the request in every call.",
    )


@component_check(
    "The controller keeps the rules of stage 5, and passes the stress test",
    points=2,
    hint="Decide from the current state in every reconcile, and do not catch API errors.",
)
def survives(case):
    expect_steps(case, deployment)
    lab = started(case, 1, "{type: Recreate}")
    since = lab.history.revision
    stress(case, lab, lambda lab: update(lab, "1.29", "1s"), lambda lab: recreate_problem(lab, since), max_runs=24)
