"""Hidden checks of the exercise "Probes for a slow application"."""

from public_checks import expect_restart_after_hang, pods, restarts, started

from k8slab.course import check, observe


@check(
    "It starts without a restart, even when it needs two minutes",
    points=2,
    answers=("manifest",),
    hint="A startup probe allows periodSeconds times failureThreshold. That must be more than two minutes.",
)
def comes_up(case):
    lab = started(case, "118s")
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
    points=2,
    answers=("manifest",),
    hint="Only a liveness probe notices a hang, and a long period or a high threshold makes it react slowly.",
)
def restarted(case):
    expect_restart_after_hang(case, "55s")


@check(
    "Its Pod is not ready until it has started",
    answers=("manifest",),
    hint="Without a startup probe or a readiness probe, a running container is ready at once.",
)
def patient(case):
    lab = started(case, "118s")
    for _ in range(4):
        lab.run("28s")
        case.expect(
            not any(map(observe.is_ready, pods(lab))), "the Pod is ready while the application is still starting"
        )
