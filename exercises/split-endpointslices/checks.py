"""Public checks of this exercise. You can run them as often as you like."""

from collections import Counter

from k8slab.course import observe
from k8slab.course.stages import endpointslices
from k8slab.course.stages.bystanders import (
    SECOND_NAMESPACE,
    UNREADY,
)
from k8slab.course.stages.component_checks import (
    component_check,
    create_pod,
    expect_steps,
    new_lab,
    stress,
)
from k8slab.course.stages.endpointslices import LABELS, expose, pod_names, slices
from k8slab.objects import is_controlled_by


def started(case, target, **ports):
    """Return a lab with the Service `web` and one Pod for each keyword, whose value is a port's name and number."""
    lab = new_lab(case, ["endpointslice"])
    idle = {"image": "nginx:1.29", "command": ["sleep", "infinity"]}
    for name, (port, number) in ports.items():
        listed = [
            {"name": "metrics", "containerPort": 9100},
            {"name": port, "containerPort": number},
            {"containerPort": 9200},
        ]
        containers = [idle | {"name": "first"}, idle | {"name": "web", "ports": listed}, idle | {"name": "last"}]
        create_pod(lab, name, labels=LABELS, containers=containers)
    lab.run("10s")
    expose(lab, targetPort=target)
    return lab


def three_pods(case):
    return started(case, 80, **dict.fromkeys("abc", ("http", 80)))


def problem(lab, unready=(), **wanted):
    """Describe how the EndpointSlices differ from the wanted port of each ready Pod, or return None.

    `unready` has the ports of the other Pods.
    """
    names = pod_names(lab)
    found = ", ".join(sorted(f"{names.get(ip, ip)}:{port}" for ip, port in observe.endpoints(lab, "web", 80)))
    right = ", ".join(f"{name}:{port}" for name, port in wanted.items())
    if found != right:
        return f"the ready endpoints are [{found}] instead of [{right}]"
    if not all(is_controlled_by(one, lab.get("service/web")) for one in slices(lab)):
        return "the EndpointSlice has no owner reference"
    if any(len(one.endpoints or ()) > 2 for one in slices(lab)):
        return "an EndpointSlice has more than 2 endpoints"
    fewest = sum((count + 1) // 2 for count in Counter([*wanted.values(), *unready]).values())
    count = len(slices(lab))
    return f"the number of EndpointSlices is {count} instead of {fewest}" if count != fewest else None


def remove_pod(lab):
    lab.kubectl("label pod a app=debug --overwrite", echo=False)
    lab.run("1s")


def expect_cleanup_elsewhere(case, lab):
    """Shrink a Service in another namespace from three Pods to two."""
    for name in "xyz":
        create_pod(lab, name, SECOND_NAMESPACE, LABELS)
    lab.run("10s")
    expose(lab, "shop", SECOND_NAMESPACE)
    lab.kubectl(f"label pod x app- -n {SECOND_NAMESPACE}", echo=False)
    lab.run("2s")
    count = len(lab.list("endpointslices", namespace=SECOND_NAMESPACE, selector="kubernetes.io/service-name=shop"))
    case.expect(
        count == 1,
        f"in another namespace, a Service with two Pods has {count} EndpointSlices instead of 1",
        "Use the namespace of the request in every call.",
    )


@component_check("The Pods fill as few EndpointSlices of 2 endpoints as possible", points=2)
def sizes(case):
    lab = three_pods(case)
    found = problem(lab, a=80, b=80, c=80)
    case.expect(
        not found, found, "Cut the list of the Service's Pods into parts of 2, and give each part its own name."
    )
    remove_pod(lab)
    found = problem(lab, b=80, c=80)
    case.expect(
        not found, found, "A Pod has left the Service. Delete each owned EndpointSlice that you did not just apply."
    )
    create_pod(lab, "d", labels=LABELS)
    for name in "efg":
        create_pod(lab, name, labels=LABELS, **UNREADY)
    lab.run("10s")
    found = problem(lab, [80] * 3, b=80, c=80, d=80)
    case.expect(
        not found, found, "Three Pods are not ready. They share the EndpointSlices, with `ready` set to `False`."
    )
    lab.kubectl("label pods b d e f g app-", echo=False)
    lab.run("2s")
    found = problem(lab, c=80)
    case.expect(
        not found, found, "A Pod has left the Service. Delete each owned EndpointSlice that you did not just apply."
    )
    expect_cleanup_elsewhere(case, lab)


@component_check("A named target port is looked up in each Pod", points=2)
def named_ports(case):
    lab = started(case, "http", a=("http", 80), b=("http", 8080), c=("admin", 81), d=("http", 80))
    found = problem(lab, a=80, b=8080, d=80)
    hint = "Group the Pods by the number of their port `http`, and leave out the Pod `c`, which has no such port."
    case.expect(not found, found, f"{hint}\nThe port can be in any container.")
    for target, wanted in (("metrics", dict.fromkeys("abcd", 9100)), ("admin", {"c": 81})):
        expose(lab, targetPort=target)
        found = problem(lab, **wanted)
        case.expect(not found, found, f"The `targetPort` is now `{target}`. Group the Pods again, in parts of 2.")


@component_check(
    "The controller keeps the rules of stage 6, and passes the stress test",
    points=2,
    hint="Decide from the current state in every reconcile, and do not catch API errors.",
)
def survives(case):
    found = problem(three_pods(case), a=80, b=80, c=80)
    case.expect(not found, found)
    expect_steps(case, endpointslices)
    stress(case, three_pods(case), remove_pod, lambda lab: problem(lab, b=80, c=80), max_runs=24)
