"""Public checks of the exercise "Probes for a slow application"."""

from k8slab import Program
from k8slab.course import check, observe


def started(case, ready_after, hangs_after=None):
    """Apply the manifest to a lab on which stock needs this long to start. Return the lab once its Pods run."""
    stock = Program(ready_after=ready_after, ports=(80,), unhealthy_after=hangs_after)
    lab = case.applied(programs={"stock:1.0": stock}, workers=1)
    lab.run("2s")
    case.expect(pods(lab), "there is no Deployment named stock, or it has no Pod")
    case.expect(
        all(observe.runs_default_command(pod, "stock:1.0") for pod in pods(lab)),
        "the Pod does not run the image stock:1.0 with its default command",
    )
    lab.run_until(lambda lab: all(pod.status.phase == "Running" for pod in pods(lab)), "3m")
    return lab


def pods(lab):
    return observe.deployed(lab, "stock", ready=False)


def restarts(lab):
    return max(map(observe.restarts, pods(lab)))


def expect_restart_after_hang(case, ready_after):
    """Let the application hang at any time after the two minutes that its start may take."""
    observe.expect_restart_after_hang(case, lambda age: started(case, ready_after, age), "stock:1.0", 120)


@check(
    "It starts without a restart, even when it needs two minutes",
    answers=("manifest",),
    hint="A startup probe delays the liveness probe until the application has started.\n"
    "Copy the `livenessProbe`, rename the copy to `startupProbe`, and add `failureThreshold: 36` to it.",
)
def comes_up(case):
    lab = started(case, "117s")
    lab.run("3m")
    case.expect(
        not restarts(lab),
        "when the application needs two minutes to start, it is restarted",
        hint="A probe allows `initialDelaySeconds` plus `periodSeconds` times `failureThreshold`. That must be more "
        "than 120 seconds.",
    )
    case.expect(all(map(observe.is_ready, pods(lab))), "a minute after the application started, its Pod is not ready")


@check(
    "It is restarted within a minute when it hangs",
    answers=("manifest",),
    hint="Keep the liveness probe as it was.",
)
def restarted(case):
    expect_restart_after_hang(case, "58s")


@check(
    "Its Pod is not ready until it has started",
    answers=("manifest",),
    hint="Without a startup probe or a readiness probe, a running container is ready at once.",
)
def patient(case):
    lab = started(case, "117s")
    for _ in range(4):
        lab.run("28s")
        case.expect(
            not any(map(observe.is_ready, pods(lab))), "the Pod is ready while the application is still starting"
        )
