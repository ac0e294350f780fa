"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course.stages import expectations, replicaset
from k8slab.course.stages.bystanders import (
    SECOND_NAMESPACE,
)
from k8slab.course.stages.component_checks import (
    active_pods,
    add_finalizer,
    component_check,
    count,
    disturb,
    expect_steps,
)
from k8slab.course.stages.replicaset import scale, scenario, started


def scaled_down(case):
    """Return a lab whose ReplicaSet went from three Pods to one while the cache was five seconds behind."""
    lab = started(case)
    writes = disturb(lab, "lag", 5)
    scale(lab, 3, wait="15s")
    case.expect(
        count(writes, "create") == 3, "the controller does not create exactly 3 Pods", "Keep the rules of stage 4."
    )
    # The finalizers keep the Pods terminating. The events about them reach the cache after the deletions are sent.
    for pod in active_pods(lab):
        add_finalizer(lab, pod.metadata.name)
    scale(lab, 1)
    is_stale = lab.get("replicaset/web").status.replicas == 3
    lab.run("15s")
    case.expect(
        count(writes, "delete") == 2,
        f"scaling from 3 Pods to 1 needs 2 delete requests, but your controller sends {count(writes, 'delete')}",
        "Remember each Pod that you delete. Forget it only when an event shows the deletion, not at any event.",
    )
    case.expect(is_stale, "`status.replicas` is not the number of Pods in the cache", "Keep the rules of stage 4.")
    return lab


def unseen_deletion(case, seconds):
    """Return a lab and the controller's writes after scaling from 2 Pods to 1, and then to 3, with a broken watch."""
    lab = started(case)
    scale(lab, 2, wait="10s")
    writes = disturb(lab, "missed", seconds)
    scale(lab, 1)
    scale(lab, 3)
    hint = "Neither create nor delete Pods of a ReplicaSet while you expect a deletion."
    case.expect(not count(writes, "create"), "the ReplicaSet is scaled up before the cache shows a deletion", hint)
    return lab, writes


@component_check("Each Pod is deleted once, and the controller continues while it terminates")
def deletes_once(case):
    lab = scaled_down(case)
    scale(lab, 2)
    case.expect(
        len(active_pods(lab)) == 2,
        "the ReplicaSet cannot be scaled up while its deleted Pods are still terminating",
        "An event in which the Pod has a `deletionTimestamp` fulfills the expectation.",
    )
    lab, _ = unseen_deletion(case, 10)
    scale(lab, 1, namespace=SECOND_NAMESPACE)
    case.expect(
        active_pods(lab, namespace=SECOND_NAMESPACE),
        "an expected deletion also blocks another ReplicaSet",
        "Store the ReplicaSet's UID with each expected deletion.",
    )
    lab.run("25s")
    case.expect(
        len(active_pods(lab)) == 3,
        "a deleted Pod disappears while the watch is broken, and the controller still waits after the watch is back",
        "A `DELETED` event fulfills the expectation, even if its Pod has no `deletionTimestamp`.",
    )


@component_check("An expectation expires after 5 minutes", points=2)
def expires(case):
    lab = started(case)
    disturb(lab, "missed", 10)
    scale(lab, 1)
    for pod in active_pods(lab):
        lab.client.delete("pods", pod.metadata.name, "default", grace_period_seconds=0)
    lab.run("290s")
    hint = "Store `now` with each expectation, and compare its age with `timedelta(minutes=5)`."
    case.expect(not active_pods(lab), "the controller stops waiting for a Pod before 5 minutes have passed", hint)
    lab.run("75s")
    case.expect(
        len(active_pods(lab)) == 1,
        "a Pod is created and deleted while the watch is broken, and after 6 minutes it has not been replaced",
        f'No event starts the next reconcile, so return a delay such as `"30s"` while you expect something.\n{hint}',
    )
    for has_events in (False, True):
        expect_deletion_expires(case, has_events, hint)


def expect_deletion_expires(case, has_events, hint):
    """Expect that a deletion expires on time, with or without events about the ReplicaSet."""
    lab, writes = unseen_deletion(case, 900)

    def wait(seconds):
        lab.run(seconds)
        if has_events:
            lab.kubectl(f"label replicaset web waited={seconds} --overwrite", echo=False)
        lab.run("1s")

    wait(290)
    case.expect(
        not count(writes, "create"), "the controller stops waiting for a Pod before 5 minutes have passed", hint
    )
    wait(60 if has_events else 72)
    case.expect(
        count(writes, "create"),
        "the cache never shows a deletion, and the controller does not stop waiting after 5 minutes",
        "Expected deletions expire too, and also need another call of `reconcile`.",
    )
    before = count(writes, "create")
    wait(40)
    reason = "after one expectation has expired, the controller does not wait for the next one"
    case.expect(count(writes, "create") == before <= 2, reason, hint)
    if has_events:
        # An event has started this expectation, so the controller's timer was already running.
        for pod in active_pods(lab):
            lab.client.delete("pods", pod.metadata.name, "default", grace_period_seconds=0)
        lab.run("320s")
        case.expect(
            count(writes, "create") > before,
            "an expectation begins between two retries, and after 6 minutes its Pod has not been replaced",
            "An earlier delay that is still running takes the place of a new one. Return at most a minute.",
        )


@component_check(
    "The controller keeps the rules of stage 4, and passes the stress test",
    points=2,
    hint="Expect a write only after its request has succeeded, and do not catch API errors.",
)
def survives(case):
    scaled_down(case)
    for stage in (expectations, replicaset):
        expect_steps(case, stage, with_stress_test=False)
    # Both stages end with this scenario, but try fewer disturbances.
    case.stress(started(case), scenario, max_runs=50)
