"""Hidden checks of the exercise "Run a task once"."""

from public_checks import all_pods, expect_retry_after_any_failure, run_report, starts, statuses

from k8slab.course import check, observe


@check(
    "It runs once, to completion",
    points=3,
    answers=("manifest",),
    hint="A Pod's restartPolicy is Always by default. For a task that finishes, use a Job.",
)
def once(case):
    lab = run_report(case, 0, "6m", workers=2)
    case.expect(
        starts(lab) == 1,
        f"the report succeeded, but it was started {starts(lab)} times in 6 minutes",
        hint="A Pod's `restartPolicy` is `Always` by default, and a Deployment allows nothing else. Use a Job.",
    )
    ended = statuses(lab)[0].state.terminated
    case.expect(ended and ended.exitCode == 0, "the report was stopped before it finished")


@check(
    "It is retried after a failure",
    points=2,
    answers=("manifest",),
    hint="A standalone Pod with restartPolicy: Never runs only once. A Job retries up to backoffLimit times.",
)
def again(case):
    lab = run_report(case, 3, "80s", workers=1)
    case.expect(
        starts(lab) > 1,
        "the report failed, and it was not retried",
        hint="A standalone Pod with `restartPolicy: Never` runs only once. A Job retries up to `backoffLimit` times.",
    )
    expect_retry_after_any_failure(case, lab)
    # A container that always restarts does not tell failure from success.
    policies = {pod.spec.restartPolicy for pod in all_pods(lab) if observe.uses(pod, "report:1.0")}
    case.expect("Always" not in policies, "it is restarted whether it fails or succeeds")
