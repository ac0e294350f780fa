"""Public checks of the exercise "Run a task once"."""

from k8slab import Program
from k8slab.course import check, observe


def run_report(case, exit_code, duration, workers):
    """Apply the manifest to a lab on which report:1.0 exits with this code. Return the lab after ``duration``."""
    report = Program(runs_for="20s", ports=(), exit_code=exit_code)
    lab = case.applied(programs={"report:1.0": report}, workers=workers)
    case.expect(not lab.list("cronjobs"), "a CronJob runs on a schedule, not once", hint="For a single run, use a Job.")
    lab.run(duration)
    pods = [pod for pod in all_pods(lab) if observe.uses(pod, "report:1.0")]
    case.expect(pods, "no Pod uses the image report:1.0")
    case.expect(
        all(observe.runs_default_command(pod, "report:1.0") for pod in pods),
        "the program in report:1.0 did not run, because the manifest replaces its command",
        hint="Remove `command` and `args` from the container.",
    )
    case.expect(statuses(lab), "the container was never started")
    return lab


def all_pods(lab):
    """Return the last state of every Pod, including those that a Job has cleaned up."""
    changes = (change for change in lab.cluster.history.changes() if "/pods/" in change.write.key)
    return {change.object.metadata.uid: change.object for change in changes}.values()


def statuses(lab):
    """Return the last status of every container that used report:1.0."""
    started = (pod.status for pod in all_pods(lab) if pod.status)
    found = (
        one for status in started for one in (*(status.initContainerStatuses or ()), *(status.containerStatuses or ()))
    )
    return [one for one in found if one.image.endswith("report:1.0")]


def starts(lab):
    return sum(1 + status.restartCount for status in statuses(lab))


def expect_retry_after_any_failure(case, lab):
    """Expect a retry after the exit codes that a Job's `podFailurePolicy` treats differently."""
    policies = [job.spec.podFailurePolicy for job in lab.list("jobs") if job.spec.podFailurePolicy]
    for codes in (rule.onExitCodes for one in policies for rule in one.rules if rule.onExitCodes):
        code = codes.values[-1] + (codes.operator == "NotIn")
        retried = starts(run_report(case, code, "80s", workers=1)) > 1
        case.expect(retried, f"the report failed with the exit code {code}, and it was not retried")


@check(
    "It runs once, to completion",
    answers=("manifest",),
    hint="A Job (`apiVersion: batch/v1`) runs a Pod until it succeeds.\n"
    "`kubectl create job report --image=report:1.0 --dry-run=client -o yaml` prints a manifest to start from.",
)
def once(case):
    lab = run_report(case, 0, "3m", workers=1)
    case.expect(
        starts(lab) == 1,
        f"the report succeeded, but it was started {starts(lab)} times in 3 minutes",
        hint="A Pod's `restartPolicy` is `Always` by default, and a Deployment allows nothing else. Use a Job.",
    )
    ended = statuses(lab)[0].state.terminated
    case.expect(ended and ended.exitCode == 0, "the report was stopped before it finished")


@check(
    "It is retried after a failure",
    answers=("manifest",),
    hint="A Job creates a new Pod when one fails.\n"
    "`kubectl create job report --image=report:1.0 --dry-run=client -o yaml` prints a manifest to start from.",
)
def again(case):
    lab = run_report(case, 1, "80s", workers=1)
    case.expect(
        starts(lab) > 1,
        "the report failed, and it was not retried",
        hint="A standalone Pod with `restartPolicy: Never` runs only once. A Job retries up to `backoffLimit` times.",
    )
    expect_retry_after_any_failure(case, lab)
