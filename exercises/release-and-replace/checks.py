"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course.stages import replicaset
from k8slab.course.stages.bystanders import (
    SECOND_NAMESPACE,
    UNREADY,
)
from k8slab.course.stages.component_checks import (
    active_pods,
    add_finalizer,
    component_check,
    create_pod,
    created,
    expect_steps,
)
from k8slab.course.stages.replicaset import expect_pods, expect_status, owned, scale, started


def running(case, replicas):
    lab = started(case)
    scale(lab, replicas, wait="10s")
    expect_pods(case, lab, replicas, "Keep the rules of stage 3.")
    return lab


def relabel(lab, label="app=debug"):
    """Change the label of one Pod, and return its name."""
    name = owned(lab)[0]
    lab.kubectl(f"label pod {name} {label} --overwrite", echo=False)
    return name


@component_check("A Pod that no longer matches the selector is released")
def releases(case):
    lab = running(case, 2)
    for label in ("app=debug", "track=canary", "app-"):
        expect_release(case, lab, label)
    name = relabel(lab, "team=shop")
    lab.run("1s")
    hint = "Compare the labels with the selector, not with the template."
    case.expect(name in owned(lab), "a Pod with an additional label is released, although it still matches", hint)
    expect_release_elsewhere(case, lab)


def expect_release_elsewhere(case, lab):
    """Relabel two Pods at once in another namespace."""
    scale(lab, 2, namespace=SECOND_NAMESPACE)
    names = [pod.metadata.name for pod in active_pods(lab, namespace=SECOND_NAMESPACE)]
    lab.kubectl(["label", "pod", *names, "app=debug", "--overwrite", "-n", SECOND_NAMESPACE], echo=False)
    lab.run("1s")
    case.expect(
        not any(pod.metadata.ownerReferences for pod in active_pods(lab, "app=debug", SECOND_NAMESPACE)),
        "in another namespace, a Pod that no longer matches the selector is not released",
        "Use the namespace of the request in every call.",
    )


def expect_release(case, lab, label):
    add_finalizer(lab, owned(lab)[0])
    name = relabel(lab, label)
    lab.run("1s")
    case.expect(
        any(pod.metadata.name == name for pod in active_pods(lab)),
        "a Pod whose label was changed is deleted",
        "Remove only its owner reference. The Pod must keep running.",
    )
    case.expect(
        not lab.get(f"pod/{name}").metadata.ownerReferences,
        "a Pod whose labels no longer match the selector keeps its owner reference",
        'A list with the selector does not contain this Pod. Look for it in `client.owned(rs, "pods")`.',
    )
    expect_pods(case, lab, 2, "A released Pod does not count, and needs a replacement.")


@component_check("A finished Pod is replaced")
def replaces(case):
    lab = running(case, 2)
    for phase in ("Failed", "Succeeded"):
        lab.client.patch("pods", owned(lab)[0], {"status": {"phase": phase}}, "default", "status")
        lab.run("10s")
        case.expect(
            len(owned(lab)) == 2,
            f"a Pod in the phase `{phase}` is not replaced by exactly one Pod",
            "Skip finished Pods where you skip terminating ones.",
        )
        expect_status(case, lab, replicas=2)


@component_check("Unready Pods are deleted first")
def keeps_ready(case):
    lab = started(case)
    # The unready Pods are neither the first nor the last by name or age.
    for name in "abcde":
        spec = {"b": {"containers": [{"name": "web", "image": "nginx:no-such-tag"}]}, "d": UNREADY}.get(name, {})
        create_pod(lab, name, labels={"app": "web"}, **spec)
        lab.run("2s")
    scale(lab, 5, wait="10s")
    scale(lab, 4)
    hint = "Delete only the surplus, even if more Pods are unready."
    case.expect(not created(lab, "Pod"), "your controller deletes too many Pods, and then replaces them", hint)
    scale(lab, 3)
    case.expect(
        owned(lab) == ["a", "c", "e"],
        "three of five Pods are ready, but after scaling down to three, these are not the Pods that remain",
        "Sort the Pods by `is_ready` before you choose the ones to delete.",
    )


@component_check(
    "The controller keeps the rules of stage 3, and passes the stress test",
    points=2,
    hint="Decide from the current state in every reconcile, and do not catch API errors.",
)
def survives(case):
    def scenario(lab):
        relabel(lab)
        lab.run("10s")
        scale(lab, 0)

    releases.function(case)
    expect_steps(case, replicaset)
    case.stress(running(case, 1), scenario, max_runs=50)
