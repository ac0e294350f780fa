"""Public checks of the exercise "Survive the nightly report"."""

from k8slab.course import check, observe, replicas
from k8slab.objects import milli, pod_requests


def others(lab):
    """Return the settings that the learner must not change."""
    classes = [one for one in lab.list("priorityclasses") if one.metadata.name in ("standard", "critical")]
    workloads = [lab.get("cronjob/report"), lab.get("deployment/payments")]
    workloads += [one for kind in ("deployments", "daemonsets") for one in lab.list(kind, namespace="kube-system")]
    return [one.spec for one in workloads], [(one.value, one.globalDefault) for one in classes]


def started(case):
    """Return the exercise's lab after the learner's manifest has rolled out."""
    lab = case.prepared()
    given = others(lab)
    case.apply(lab)
    if lab.get("deployment/payments").spec.replicas == 3:
        # The learner has tried the task's own scale-up on the lab.
        lab.kubectl("scale deployment payments --replicas=0", echo=False)
    case.expect(others(lab) == given, "your manifest changes another workload or an existing PriorityClass")
    lab.run("10s")
    is_done = observe.eventually(lab, lambda: observe.rolled_out(lab, "shop"), 90)
    case.expect(is_done, "the shop's rollout did not finish")
    replicas.await_autoscalers(lab)
    pods = replicas.at_full_scale(lab, replicas.application_pods(lab, "shop:1.0"))
    for pod in pods:
        is_kept = observe.uses(pod, "shop:1.0") and milli(pod_requests(pod).get("cpu", "0")) == 3000
        case.expect(is_kept, "the shop's image or CPU request has changed")
    case.expect(len(pods) <= 4, f"the shop can request {3 * len(pods)} CPUs, but your budget is 12")
    return lab


def start_report(lab):
    lab.kubectl("create job tonight --from=cronjob/report", echo=False)
    lab.run("15s")


def expect_serving(case, rps):
    lab = case.begin(started)
    load = lab.traffic("svc/shop", rps=rps)
    start_report(lab)
    case.expect(
        load.stop().success > 0.99,
        f"at {rps} requests per second, the shop lost {load.lost} of {load.requests} requests",
        hint="The shop needs four replicas, and its running Pods need at least the report's priority.",
    )
    running = len(observe.pods(lab, "job-name=tonight", ready=True))
    case.expect(running >= 2, f"the report runs {running} Pods instead of two")


def expect_room_after_drain(case):
    lab = case.begin(started)
    start_report(lab)
    nodes = [pod.spec.nodeName for pod in observe.deployed(lab, "shop")]
    case.expect(len(nodes) == 4, f"during the report, the shop has {len(nodes)} ready replicas")
    for node in sorted(set(nodes)):
        case.labs.append(lab.fork())
        expect_drain(case, case.labs[-1], node)


def expect_drain(case, lab, node):
    drain = lab.kubectl(f"drain {node} --ignore-daemonsets --timeout=1m", echo=False)
    case.expect(not drain.exit_code, f"the drain of `{node}` did not finish")
    case.expect(
        observe.eventually(lab, lambda: len(observe.deployed(lab, "shop")) == 4, 60),
        f"a minute after the drain of `{node}`, the shop does not have four ready replicas",
        hint="To take room from the report, the shop needs a higher priority, and must be allowed to preempt.",
    )


@check("The shop keeps serving when the report starts", points=2, answers=("manifest",))
def serves(case):
    expect_serving(case, 80)


@check("After a drain, the shop takes room from the report", points=2, answers=("manifest",))
def takes_room(case):
    expect_room_after_drain(case)


@check("payments takes room from the report first, and then from the shop", points=2, answers=("manifest",))
def payments_first(case):
    lab = case.begin(started)
    start_report(lab)
    since = lab.history.revision
    lab.kubectl("scale deployment payments --replicas=3", echo=False)
    case.expect(
        observe.eventually(lab, lambda: len(observe.deployed(lab, "payments")) == 3, 60),
        "`payments` did not get three ready replicas",
        hint="The shop's priority must be lower than that of `payments`.",
    )
    case.expect(
        replicas.fewest_ready(lab, "shop:1.0", since) >= 3,
        "the shop gave up more than one replica",
        hint="The shop's priority must be higher than that of the report.",
    )
