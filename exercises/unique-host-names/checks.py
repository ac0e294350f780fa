"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import observe
from k8slab.course.stages import website_operator
from k8slab.course.stages.bystanders import (
    SECOND_NAMESPACE,
)
from k8slab.course.stages.component_checks import (
    component_check,
    expect_steps,
    stress,
)
from k8slab.course.stages.website_operator import delete, expect_status, is_gone, records, started, website

ASK_AGAIN = "The waiting Website has not changed, so `reconcile` is not called for it. Ask for another call."


def problem(lab, wanted):
    found = ", ".join(f"{host}={data.get('website')}" for host, data in records(lab).items())
    return None if found == wanted else f"the records are [{found}] instead of [{wanted}]"


def expect_records(case, lab, wanted, hint):
    case.expect(not problem(lab, wanted), problem(lab, wanted), hint)


def published(case):
    lab = started(case)
    website(lab)
    expect_records(
        case, lab, "shop.example=default/shop", "Name the record after the host, and put the Website into its data."
    )
    return lab


def move(lab):
    website(lab, host="store.example")


@component_check("A record follows the host of its Website", points=2)
def follows(case):
    lab = published(case)
    move(lab)
    hint = "The spec no longer has the earlier host. List the records, and find those that name this Website."
    expect_records(case, lab, "store.example=default/shop", hint)
    # The operator sees the next host only together with the deletion.
    website(lab, host="last.example", wait="0s")
    delete(lab)
    expect_records(case, lab, "", hint)
    case.expect(
        not observe.find(lab, "websites", "shop"),
        "the Website is never deleted",
        "Remove your finalizer after the cleanup.",
    )


def expect_published(case, lab, name, wanted, namespace="default"):
    found = (lab.client.get("websites", name, namespace).status or {}).get("published")
    reason = f"`status.published` of the Website `{name}` is {found} instead of {wanted}"
    case.expect(found is wanted, reason, "Set it in every reconcile, from the data of the record.")


@component_check("The first Website keeps the host, and the next one waits", points=2)
def conflicts(case):
    lab = published(case)
    record = observe.find(lab, "configmaps", "shop.example", "dns")
    # One Website has the same name in another namespace, and the name of the other is a part of that name.
    for name, namespace in (("shop", SECOND_NAMESPACE), ("sho", "default")):
        website(lab, name, namespace=namespace)
        expect_record_kept(case, lab, record)
        expect_published(case, lab, name, False, namespace)
        delete(lab, name, namespace=namespace)
        hint = "Remove your finalizer also from a Website that has no record."
        case.expect(not observe.find(lab, "websites", name, namespace), "the Website is never deleted", hint)
        expect_record_kept(case, lab, record)
    website(lab, "rival", replicas=1, wait="121s")
    lab.kubectl("label website shop team=shop", echo=False)
    lab.run("1s")
    expect_record_kept(case, lab, record)
    expect_published(case, lab, "shop", True)
    expect_published(case, lab, "rival", False)
    hint = "A Website that waits for its host still needs its Deployment and its status."
    case.expect(observe.find(lab, "deployments", "rival"), "the Website gets no Deployment", hint)
    expect_status(case, lab, "rival", readyReplicas=1, observedGeneration=1)
    delete(lab, wait="31s")
    expect_records(case, lab, "shop.example=default/rival", ASK_AGAIN)
    expect_published(case, lab, "rival", True)
    expect_move_to_taken_host(case)
    expect_handover(case)


def expect_record_kept(case, lab, record):
    hint = "Another Website asked for the same host. Change or delete a record only if its data names your Website."
    expect_records(case, lab, "shop.example=default/shop", hint)
    is_same = observe.find(lab, "configmaps", "shop.example", "dns") == record
    case.expect(is_same, "the record `shop.example` is changed or deleted while its Website keeps the host", hint)


def expect_handover(case):
    """Free a host after a long wait, and again just after the last Website has looked, which is the worst moment."""
    lab = published(case)
    website(lab, "second", wait="0s")
    website(lab, "third", wait="3m")

    def holder(lab):
        return records(lab).get("shop.example", {}).get("website", "").removeprefix("default/")

    for _ in range(2):
        earlier = holder(lab)
        delete(lab, earlier, wait="0s")
        case.expect(
            lab.run_until(lambda lab, earlier=earlier: holder(lab) not in ("", earlier), "31s"),
            "a Website has waited for minutes, and does not get the host within 30 seconds after it becomes free",
            "Ask for another call within 30 seconds, however long the Website has waited.",
        )
        lab.run("1s")


def expect_move_to_taken_host(case):
    lab = published(case)
    website(lab, host="test.example", namespace=SECOND_NAMESPACE)
    hint = "Identify a Website by its namespace and its name."
    expect_records(case, lab, f"shop.example=default/shop, test.example={SECOND_NAMESPACE}/shop", hint)
    website(lab, namespace=SECOND_NAMESPACE)
    expect_records(case, lab, "shop.example=default/shop", "Delete the earlier record even if the new host is taken.")
    expect_published(case, lab, "shop", False, SECOND_NAMESPACE)
    website(lab, host="store.example", wait="31s")
    expect_records(case, lab, f"shop.example={SECOND_NAMESPACE}/shop, store.example=default/shop", ASK_AGAIN)


@component_check(
    "The controller keeps the rules of stage 8, and passes the stress test",
    points=2,
    hint="Decide from the current state in every reconcile, and do not catch API errors.",
)
def survives(case):
    def has_moved(lab):
        expect_published(case, lab, "shop", True)
        return problem(lab, "store.example=default/shop")

    def move_and_delete(lab):
        # A crashed operator is down for a second, so it misses the later steps.
        for host in ("store.example", "last.example"):
            website(lab, host=host, wait="400ms")
        delete(lab)

    published(case)
    expect_steps(case, website_operator)
    stress(case, published(case), move, has_moved, max_runs=24)
    stress(case, published(case), move_and_delete, is_gone, max_runs=18)
