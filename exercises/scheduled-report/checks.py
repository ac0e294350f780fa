"""Public checks of the exercise "A scheduled report and a batch import"."""

from itertools import pairwise

from k8slab import Program
from k8slab.course import check, observe

REPORT, IMPORTER = "report:1.0", "importer:1.0"
#: The least time in seconds that is enough to notice a failed import and read its logs.
LOGS_KEPT = 600


def started(case, resource, name, report="90s", importer="30s", exit_code=0):
    """Return a lab that runs the learner's manifests, with these times for the tasks and this exit code for imports."""
    programs = {
        REPORT: Program(runs_for=report, stop_code=143),
        IMPORTER: Program(runs_for=importer, stop_code=143, exit_code=exit_code),
    }
    lab = case.applied(programs=programs, workers=1)
    found = observe.find(lab, resource, name)
    case.expect(found, f"`kubectl get {resource}` does not list `{name}`")
    job, image = (found.spec.jobTemplate, REPORT) if resource == "cronjobs" else (found, IMPORTER)
    case.expect(
        observe.runs_default_command(job.spec.template, image),
        f"`{name}` must run the image `{image}` without replacing its command",
        hint="A `command` replaces the work that the image does. Leave out `command` and `args`.",
    )
    return lab


def running(lab, image):
    """List the names of the unfinished Pods that use an image."""
    return [pod.metadata.name for pod in observe.pods(lab) if observe.uses(pod, image)]


def follow(lab, image):
    """Read the history of the Pods that use an image.

    Returns:
        The minutes at which they were created, the most that ran at once, and the number that succeeded.
    """
    minutes, active, succeeded, peak = [], set(), set(), 0
    for change in lab.history.changes():
        pod = change.object
        if not change.write.key.startswith("/registry/pods/default/") or not observe.uses(pod, image):
            continue
        if change.before is None:
            minutes.append(change.write.time / 60e6)
            active.add(pod.metadata.uid)
        if change.after is None or observe.has_ended(pod):
            active.discard(pod.metadata.uid)
        if pod.status.phase == "Succeeded":
            succeeded.add(pod.metadata.uid)
        peak = max(peak, len(active))
    return minutes, peak, len(succeeded)


def expect_counted(case, code):
    """Expect that the import retries, and then gives up, if every Pod exits with this code."""
    lab = started(case, "jobs", "import", exit_code=code)
    lab.run("5m")
    # Two Pods run at a time, so a fourth may have started before the third fails.
    case.expect(
        len(follow(lab, IMPORTER)[0]) in (3, 4),
        f"with the exit code {code}, the import does not give up at the third failure",
        hint="Every failure counts, whatever its exit code. Remove `podFailurePolicy`.",
    )


@check(
    "A report starts every five minutes",
    points=2,
    answers=("manifest",),
    hint="The first field of `schedule` is the minute. `5` means at five minutes past, and `*/5` every five minutes.",
)
def on_schedule(case):
    lab = started(case, "cronjobs", "report")
    lab.run("66m")
    minutes, _, succeeded = follow(lab, REPORT)
    gaps = {round(later - earlier) for earlier, later in pairwise(minutes)}
    case.expect(len(minutes) >= 13, f"expected at least 13 reports in 66 minutes, but found {len(minutes)}")
    case.expect(gaps == {5}, "the reports do not start five minutes apart")
    case.expect(succeeded, "the reports start, but none of them succeeds")
    is_complete = observe.runs_all_year(lab.get("cronjob/report").spec.schedule)
    case.expect(is_complete, "the schedule leaves out some hours, days or months")


@check(
    "Slow reports never overlap, and are allowed to finish",
    points=2,
    answers=("manifest",),
    hint="Choose the `concurrencyPolicy` that leaves a running Job alone, and starts no second one.",
)
def no_overlap(case):
    lab = started(case, "cronjobs", "report", report="12m")
    lab.run("20m")
    minutes, peak, succeeded = follow(lab, REPORT)
    case.expect(minutes, "no report started in 20 minutes")
    case.expect(succeeded, "a report that takes 12 minutes was stopped before it had finished")
    case.expect(peak == 1, f"{peak} reports ran at the same time")


@check(
    "The import handles six files, two at a time",
    points=2,
    answers=("manifest",),
    hint="`completions` is the number of Pods that must succeed, and `parallelism` the number that run at once.",
)
def six_in_pairs(case):
    lab = started(case, "jobs", "import", importer="4m")
    deadline = lab.get("job/import").spec.activeDeadlineSeconds
    lab.run("14m")
    observe.eventually(lab, lambda: not running(lab, IMPORTER), 720)
    _, peak, succeeded = follow(lab, IMPORTER)
    case.expect(
        succeeded == 6 or not deadline,
        "when each file takes four minutes, the import does not finish",
        hint="The task sets no time limit. Remove `activeDeadlineSeconds`.",
    )
    case.expect(succeeded == 6, f"expected 6 successful import Pods, but found {succeeded}")
    case.expect(peak == 2, f"expected 2 import Pods at a time, but found {peak}")


@check(
    "The import gives up at the third failure",
    points=2,
    answers=("manifest",),
    hint="`backoffLimit` counts the retries, so the Job gives up one failure later than that number.",
)
def gives_up(case):
    lab = started(case, "jobs", "import", importer="1h")
    case.expect(
        lab.get("job/import").spec.template.spec.restartPolicy == "Never",
        "a failed import would restart in the same Pod",
        hint="With `restartPolicy: Never`, each attempt gets a new Pod.",
    )
    seconds = lab.get("job/import").spec.ttlSecondsAfterFinished
    case.expect(
        seconds is None or seconds >= LOGS_KEPT,
        f"the Pods and their logs would be deleted {seconds} seconds after the import ends",
        hint="Remove `ttlSecondsAfterFinished`, so that the log of a failed attempt is kept.",
    )
    policy = lab.get("job/import").spec.podFailurePolicy
    lab.run("20s")
    for failures in range(3):
        pods = running(lab, IMPORTER)
        case.expect(pods, f"the import stopped too early, with a failure count of {failures}")
        # The Job controller counts a deleted Pod as failed, so this causes exactly one failure at a time.
        # The Pods take turns, because an Indexed Job can count the failures of each index separately.
        lab.kubectl(f"delete pod {pods[failures % len(pods)]}", echo=False)
        lab.run("1m")
    case.expect(not running(lab, IMPORTER), "the import is still running after three failures")
    for rule in policy.rules if policy else ():
        if codes := rule.onExitCodes:
            expect_counted(case, codes.values[-1] + (codes.operator == "NotIn"))
