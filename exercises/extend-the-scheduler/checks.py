"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course.stages import scheduler
from k8slab.course.stages.component_checks import (
    component_check,
    expect_steps,
    stress,
)
from k8slab.course.stages.scheduler import container, expect_all_requests, node_of, place, started
from k8slab.objects import value


def large(lab, **requests):
    """Return a container that requests more than half of a worker's memory."""
    allocatable = value(lab.get("node/worker-1").status.allocatable["memory"])
    return container("app", memory=f"{int(allocatable * 0.6) // 2**20}Mi", **requests)


def expect_other_filters(case, lab, **spec):
    """Expect that a Pod whose selector or tolerations match worker-1 must still pass the other filters."""
    hint = "A node must pass every filter, even if the Pod's selector or tolerations match it."
    case.expect(not place(lab, "huge", cpu=9, **spec), "a Pod that requests 9 CPUs is bound to a node with 8", hint)
    lab.kubectl("cordon worker-1", echo=False)
    case.expect(not place(lab, "cordoned", **spec), "a Pod is bound to `worker-1`, which is cordoned", hint)
    lab.kubectl("taint node worker-1 broken=fan:NoSchedule", echo=False)
    lab.kubectl("uncordon worker-1", echo=False)
    case.expect(not place(lab, "tainted", **spec), "a Pod is bound to `worker-1`, which has a taint", hint)


@component_check("Pods get only nodes that match their node selector")
def selector(case):
    lab = started(case, workers=3)
    lab.kubectl("label node worker-1 disk=ssd rack=a", echo=False)
    lab.kubectl("label node worker-2 disk=hdd rack=b", echo=False)
    lab.kubectl("label node worker-3 disk=ssd rack=b", echo=False)
    for name in "ab":
        case.expect(
            place(lab, name, nodeSelector={"disk": "ssd", "rack": "b"}) == "worker-3",
            "a Pod is not bound to the only node that has both labels of its `nodeSelector`",
            "Compare the value of every key in the selector with the node's labels.",
        )
    case.expect(place(lab, "plain"), "a Pod without a `nodeSelector` is not bound", "Its `nodeSelector` is `None`.")
    case.expect(
        not place(lab, "gpu", nodeSelector={"gpu": "true"}),
        "a Pod is bound although no node has the label of its `nodeSelector`",
        "Compare the value of every key in the selector with the node's labels.",
    )
    lab.kubectl("label node worker-2 gpu=true", echo=False)
    lab.run("20s")
    hint = "A node without the label does not match. Try again later, as in stage 2."
    case.expect(node_of(lab, "gpu") == "worker-2", "a waiting Pod is not bound after a node got its label", hint)
    expect_other_filters(case, lab, nodeSelector={"rack": "a"})


@component_check("Pods get tainted nodes only if they tolerate the taints")
def tolerations(case):
    lab = started(case, workers=1)
    lab.kubectl("taint node worker-1 team=shop:NoSchedule", echo=False)
    matching = (
        {"key": "team", "value": "shop", "effect": "NoSchedule"},
        {"key": "team", "operator": "Exists"},
        {"key": "team", "operator": "Equal", "value": "shop"},
    )
    for number, toleration in enumerate(matching):
        case.expect(
            place(lab, f"tolerant-{number}", tolerations=[toleration]) == "worker-1",
            f"a Pod with the toleration `{toleration}` is not bound to a node with the taint `team=shop:NoSchedule`",
            "With the operator `Exists`, the value does not matter. A toleration without an effect matches any effect.",
        )
    others = {"key": "zone", "value": "bank", "effect": "NoExecute"}
    for number, field in ((0, "key"), (0, "value"), (0, "effect"), (1, "key"), (1, "effect"), (2, "value")):
        case.expect(
            not place(lab, f"other-{field}-{number}", tolerations=[matching[number] | {field: others[field]}]),
            f"a Pod is bound to a tainted node, although its toleration has another `{field}` than the taint",
            "Compare the key, the effect and the value.",
        )
    lab.kubectl("taint node worker-1 repair:NoExecute", echo=False)
    case.expect(
        not place(lab, "half", tolerations=[matching[0]]),
        "a Pod is bound to a node with two taints, although it tolerates only one",
        "Each taint needs a matching toleration.",
    )
    both = [matching[0], {"key": "repair"}]
    case.expect(
        place(lab, "both", tolerations=both),
        "a Pod is not bound to a node with two taints, although it tolerates both",
        "Look for a match among all tolerations. A `NoExecute` taint can be tolerated too, and may have no value.",
    )
    expect_other_filters(case, lab, tolerations=both)


@component_check("Memory must fit too, and finished Pods use no resources")
def room(case):
    lab = started(case, workers=1)
    for name, command in (("succeeded", "true"), ("failed", "false"), ("running", "sleep infinity")):
        containers = [large(lab, cpu=5) | {"command": command.split()}]
        case.expect(
            place(lab, name, containers=containers, restartPolicy="Never"),
            "a Pod is not bound, although every other Pod on the node has finished",
            "Leave out the Pods whose `status.phase` is `Succeeded` or `Failed`.",
        )
        lab.run("10s")
    for resource, one in (("memory", large(lab)), ("cpu", container("app", cpu=5))):
        case.expect(
            not place(lab, resource, containers=[one]),
            f"a Pod is bound to a node that has too little `{resource}` left",
            "For both resources, add the requests of the new Pod to those of the node's other Pods.",
        )
    expect_all_requests(case, "memory", "Mi")


@component_check(
    "The scheduler keeps the rules of stage 2, and passes the stress test",
    points=2,
    hint="The test needs the memory filter. Keep nothing in `self`, and do not catch API errors.",
)
def survives(case):
    def scenario(lab):
        place(lab, "small", nodeName="worker-2")
        for name in "ab":
            place(lab, name, containers=[large(lab)])

    def one_on_each_worker(lab):
        nodes = [node_of(lab, name) for name in "ab"]
        if not all(nodes):
            return "a Pod stays `Pending` although a worker has room for it"
        return nodes[0] != nodes[1] or f"`{nodes[0]}` gets two Pods that each request more than half of its memory"

    expect_steps(case, scheduler)
    lab = started(case)
    place(lab, "tiny", nodeName="worker-2")
    stress(case, lab, scenario, one_on_each_worker, max_runs=15)
