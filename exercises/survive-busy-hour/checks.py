"""Public checks of the exercise "Survive the busy hour"."""

from k8slab import Program
from k8slab.course import check, observe, replicas
from k8slab.objects import milli, pod_limits

BUDGET = 2000
SERVICE = (
    "{apiVersion: v1, kind: Service, metadata: {name: search}, spec: {selector: {app: search}, ports: [{port: 80}]}}"
)


def started(case, hangs_after=None):
    """Return a new lab one minute after the learner's manifest was applied."""
    search = Program(ready_after="20s", cpu_per_request="50ms", backlog=100, ports=(80,), unhealthy_after=hangs_after)
    lab = case.applied(programs={"search:1.0": search}, workers=1)
    lab.apply(SERVICE, echo=False)
    lab.run("1m")
    case.expect(observe.pods(lab, "app=search"), "there is no Pod with the label app=search")
    expect_budget(case, lab)
    return lab


def expect_budget(case, lab):
    """Fail the check if the Pods run another image, or their CPU limits exceed the budget."""
    pods = replicas.at_full_scale(lab, replicas.application_pods(lab, "search:1.0"))
    case.expect(
        all(observe.runs_default_command(pod, "search:1.0") for pod in pods),
        "a Pod does not run the image search:1.0 with its default command",
    )
    for container in (one for pod in pods for one in (*pod.spec.containers, *(pod.spec.initContainers or ()))):
        case.expect(milli((container.resources.limits or {}).get("cpu", "0")), "a container has no CPU limit")
    total = sum(map(cpu_limit, pods))
    case.expect(total <= BUDGET, f"the CPU limits can add up to {total}m, but the budget is {BUDGET}m")


def cpu_limit(pod):
    return milli(pod_limits(pod, pod_level=False)["cpu"])


def warm(case):
    """Return a lab whose containers have run for two minutes, so that their probes are active."""
    lab = started(case)
    lab.run("1m")
    replicas.await_autoscalers(lab)
    case.expect(not restarts(lab), "containers are restarted before there is any traffic")
    return lab


def restarts(lab):
    return sum(one.restartCount or 0 for pod in observe.pods(lab) for one in statuses(pod))


def statuses(pod):
    return (*(pod.status.containerStatuses or ()), *(pod.status.initContainerStatuses or ()))


def after_burst(case, rps):
    lab = warm(case)
    lab.traffic("svc/search", rps=rps, timeout="10s")
    lab.run("50s")
    return lab


def expect_no_restarts(case, lab):
    case.expect(
        not restarts(lab),
        "the kubelet restarted containers that were only busy",
        hint="The liveness probe waits in the same queue as the clients. Look at its `timeoutSeconds`.",
    )


def expect_survival(case, lab):
    expect_budget(case, lab)
    expect_no_restarts(case, lab)
    load = lab.loads[-1]
    case.expect(
        load.success >= 0.99,
        f"{load.lost} of {load.requests} requests were lost",
        hint="The Service sends requests only to ready Pods. A Pod must be ready while it is busy, but not while it "
        "starts. The remaining Pods must also have enough CPU.",
    )


def expect_survives_deletion(case, rps, index):
    lab = case.begin(warm)
    lab.traffic("svc/search", rps=rps, timeout="10s")
    lab.run("5s")
    pods = observe.pods(lab, "app=search")
    largest = [pod for pod in pods if cpu_limit(pod) == max(map(cpu_limit, pods))]
    lab.kubectl(f"delete pod {largest[index].metadata.name} --wait=false", echo=False)
    lab.run("35s")
    expect_survival(case, lab)
    # The queues of the other Pods may grow until the replacement is ready.
    observe.eventually(lab, lambda: len(observe.pods(lab, "app=search", ready=True)) >= len(pods), 180)
    expect_survival(case, lab)


def expect_restart_after_hang(case, rps):
    expect_no_restarts(case, case.begin(after_burst, rps))
    observe.expect_restart_after_hang(case, lambda age: started(case, age), "search:1.0", 32)


BURST = "0s=32,5s=32,6s=50,20s=50,21s=32"


@check(
    "It survives a burst within the budget",
    answers=("manifest",),
    hint="Both probes time out while the server is busy.\nAdd `timeoutSeconds: 10` to both probes.",
)
def burst(case):
    expect_survival(case, case.begin(after_burst, BURST))


@check(
    "It survives the deletion of a Pod within the budget",
    answers=("manifest",),
    hint="The other Pods must carry the traffic until the new Pod has started.",
)
def deletion(case):
    expect_survives_deletion(case, 32, 0)


@check(
    "A hung container is restarted within a minute, but a busy one is not",
    answers=("manifest",),
    hint="Keep an `httpGet` liveness probe.",
)
def hang(case):
    expect_restart_after_hang(case, BURST)
