"""Public checks of the exercise "Fit six Pods on two nodes"."""

from k8slab.course import check, observe
from k8slab.objects import amounts, pod_requests

#: The number of replicas of each Deployment, and the CPU request of each in millicores.
EXPECTED = {"till": (4, 1000), "oven": (1, 4500), "press": (1, 6500)}


def expect_running(case, lab, name):
    ready, replicas = observe.deployed(lab, name), EXPECTED[name][0]
    case.expect(len(ready) == replicas, f"the number of running Pods of {name} is {len(ready)}, not {replicas}")
    wanted = lab.get("deployment", name).spec.replicas
    case.expect(wanted == replicas, f"{name} must keep {replicas} replicas, but has {wanted}")
    for pod in ready:
        node = pod.spec.nodeName
        case.expect(node in ("worker-1", "worker-2"), f"{name} runs on {node}, not on one of the two worker nodes")


def expect_request(case, lab, name):
    for pod in observe.deployed(lab, name, ready=False):
        cpu, expected = amounts(pod_requests(pod)).get("cpu", 0), EXPECTED[name][1]
        case.expect(cpu == expected, f"{name} requests {cpu}m of CPU, but its request must stay {expected}m")


def expect_taint(case, lab):
    taints = {(one.key, one.effect) for one in lab.get("node/control-plane-1").spec.taints or ()}
    case.expect(
        ("node-role.kubernetes.io/control-plane", "NoSchedule") in taints,
        "the control plane node no longer has its taint",
        hint="Run `kubectl taint node control-plane-1 node-role.kubernetes.io/control-plane:NoSchedule`.",
    )


@check(
    "All six Pods run on the two worker nodes",
    answers=("journal",),
    hint="`press` fits beside one Pod of `till`, and `oven` beside three. The scheduler never moves a running Pod, "
    "but it does schedule its replacement.\n"
    "Scale `till` to 0 replicas, wait until `press` runs, and scale `till` back to 4.",
)
def all_run(case):
    lab = case.replay()
    for name in EXPECTED:
        expect_running(case, lab, name)
    expect_taint(case, lab)


@check(
    "Their CPU requests are unchanged",
    answers=("journal",),
    hint="The applications need that much CPU. Change where they run instead.",
)
def requests(case):
    lab = case.replay()
    for name in EXPECTED:
        expect_request(case, lab, name)
