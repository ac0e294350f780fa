"""Public checks of the exercise "Survive the ticket sale"."""

from k8slab import Program
from k8slab.course import check, observe, replicas

SERVICE = (
    "{apiVersion: v1, kind: Service, metadata: {name: tickets}, spec: {selector: {app: tickets}, ports: [{port: 80}]}}"
)
TICKETS = Program(ready_after="20s", cpu_per_request="50ms", capacity=10, backlog=50, ports=(80,))


def running(lab):
    return replicas.application_pods(lab, "tickets:1.0")


def after_sale(case, normal, sale, duration):
    """Apply the learner's manifest, and send normal traffic and then a sale. Return the lab."""
    lab = case.applied(programs={"tickets:1.0": TICKETS}, workers=2)
    lab.apply(SERVICE, echo=False)
    lab.run("2m")
    pods = observe.pods(lab, "app=tickets")
    case.expect(pods, "there is no Pod with the label app=tickets")
    case.expect(
        all(observe.runs_default_command(pod, "tickets:1.0") for pod in pods),
        "a Pod does not run the image tickets:1.0 with its default command",
    )
    replicas.await_autoscalers(lab)
    lab.traffic("svc/tickets", rps=normal, timeout="4s", duration="90s")
    count = len(running(lab))
    case.expect(
        count <= 3,
        f"in normal traffic, {count} replicas run",
        hint="Look at `minReplicas`. A very low target also adds replicas in normal traffic.",
    )
    lab.traffic("svc/tickets", rps=sale, timeout="4s")
    lab.run(duration)
    return lab


def expect_survival(case, lab):
    load = lab.loads[-1]
    case.expect(
        load.success >= 0.99,
        f"{load.lost} of {load.requests} requests were lost",
        hint="A lower target makes the autoscaler act earlier. A new Pod should be ready as soon as it has started.",
    )


def expect_survival_after_quiet(case):
    """Open a sale when there is little traffic, so that the autoscaler starts from its minimum."""
    load = after_sale(case, 1, "0s=1,10s=1,100s=50", "130s").loads[-1]
    case.expect(
        load.success >= 0.99,
        f"in a sale after a quiet period, {load.lost} of {load.requests} requests were lost",
        hint="With little traffic, only `minReplicas` Pods run when the sale opens. Raise it, or lower the target.",
    )


def expect_maximum(case, lab):
    expect_survival(case, lab)
    most = len(replicas.at_full_scale(lab, running(lab)))
    case.expect(most <= 8, f"there can be up to {most} replicas", hint="`maxReplicas` must not be more than 8.")
    initial = sum(one.spec.replicas for one in lab.at(0).list("deployments", "default"))
    case.expect(initial <= 8, f"the Deployment starts with {initial} replicas", hint="Remove its `replicas`.")
    lab.loads[-1].stop()
    lab.traffic("svc/tickets", rps=6, timeout="4s")
    case.expect(
        observe.eventually(lab, lambda: len(running(lab)) <= 3, 1200),
        f"after 20 minutes of normal traffic, {len(running(lab))} replicas still run",
        hint="The autoscaler must scale down after a sale. Look at its target and at `behavior.scaleDown`.",
    )


SALE = (6, "0s=6,90s=50", "2m")


@check(
    "It survives a sale, with at most 3 replicas before it",
    answers=("manifest",),
    hint="The autoscaler acts too late, and the readiness probe waits too long.\n"
    "Set `minReplicas` to 3 and the target to 30%, and remove `initialDelaySeconds`.",
)
def survives(case):
    expect_survival(case, case.begin(after_sale, *SALE))
    expect_survival_after_quiet(case)


@check("It survives with at most 8 replicas, and scales down afterwards", answers=("manifest",))
def bounded(case):
    expect_maximum(case, case.begin(after_sale, *SALE))
