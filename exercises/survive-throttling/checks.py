"""Public checks of the exercise "Survive a burst with the same CPU budget"."""

from k8slab import Program
from k8slab.course import check, observe, replicas
from k8slab.objects import milli, pod_limits

BUDGET = 2000
SERVICE = (
    "{apiVersion: v1, kind: Service, metadata: {name: quotes}, spec: {selector: {app: quotes}, ports: [{port: 80}]}}"
)
PROGRAMS = {
    "quotes:1.0": Program(cpu_per_request="28ms", backlog=50, ports=(80,)),
    "metrics:1.0": Program(cpu=10, ports=(9100,)),
}


def started(case):
    """Return a new lab in which the learner's Pods have had time to start."""
    lab = case.applied(programs=PROGRAMS, workers=1)
    lab.apply(SERVICE, echo=False)
    lab.run("20s")
    case.expect(observe.pods(lab, "app=quotes"), "there is no Pod with the label app=quotes")
    observe.eventually(lab, lambda: all(map(observe.is_ready, observe.pods(lab))), 120)
    replicas.await_autoscalers(lab)
    return lab


def expect_budget(case, lab):
    """Fail the check if a container is missing, or the CPU limits break the rules."""
    total = 0
    for pod in replicas.at_full_scale(lab, replicas.application_pods(lab, "quotes:1.0")):
        case.expect(
            all(observe.runs_default_command(pod, image) for image in PROGRAMS),
            "each Pod must run quotes:1.0 and metrics:1.0 with their default commands",
        )
        for container in (*pod.spec.containers, *(pod.spec.initContainers or ())):
            limit = milli((container.resources.limits or {}).get("cpu", "0"))
            case.expect(limit, "a container has no CPU limit")
            if observe.is_image(container.image, "metrics:1.0"):
                case.expect(limit >= 50, f"the container {container.name} has a CPU limit below 50m")
        total += milli(pod_limits(pod, pod_level=False)["cpu"])
    case.expect(total <= BUDGET, f"the CPU limits can add up to {total}m, but the budget is {BUDGET}m")


def send(case, rps, duration):
    """Send traffic to the learner's Pods. Return the lab and the results."""
    lab = case.begin(started)
    expect_budget(case, lab)
    load = lab.traffic("svc/quotes", rps=rps, timeout="2s", retries=2, duration=duration)
    expect_budget(case, lab)
    case.expect(
        load.success >= 0.99,
        f"{load.lost} of {load.requests} requests were lost",
        hint="Only the limits of the `quotes` containers serve requests. Every Pod also needs a `metrics` container.",
    )
    return lab, load


def expect_fast(case, rps):
    median = round(send(case, rps, "15s")[1].percentile(50))
    case.expect(
        median <= 100,
        f"the median response time is {median} ms",
        hint="A request runs in one container, so its speed depends on that container's limit, not on the total.",
    )


def expect_survival(case, rps):
    lab = send(case, rps, "35s")[0]
    fewest = replicas.fewest_ready(lab, "quotes:1.0", lab.at(lab.now - 35).revision)
    case.expect(len(observe.pods(lab, "app=quotes", ready=True)) >= 2, "only one replica is ready")
    case.expect(fewest >= 2, "during the burst, fewer than two replicas were ready")


@check(
    "The median response time is at most 100 ms, within the budget",
    answers=("manifest",),
    hint="Fewer and larger replicas are throttled less.\nRun 3 replicas, with limits of 600m and 50m.",
)
def fast(case):
    expect_fast(case, 20)


@check(
    "Two or more replicas survive a burst, within the budget",
    answers=("manifest",),
    hint="Give the CPU to the container that uses it.",
)
def burst(case):
    expect_survival(case, "0s=20,5s=20,6s=60,20s=60,21s=20")
