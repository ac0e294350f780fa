"""Create a CronJob, and start it once by hand."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A nightly report"
DOMAINS = {"ckad": "design"}
LESSONS = ("workload-resources",)
TASK = """
Create the CronJob `{app}-report` in the namespace `{ns}`. Its container uses the image `busybox:1.37` and runs `date`.

- It runs every day at {hour}:{minute}.
- A run is skipped while the previous one is still active. It keeps {kept} successful Jobs and no failed ones.
- Start it once now, as the Job `{app}-manual`.
"""
SOLUTION = """
kubectl -n {ns} create cronjob {app}-report --image=busybox:1.37 --schedule='{minute} {hour} * * *' -- date
kubectl -n {ns} patch cronjob {app}-report -p '{"spec":{"concurrencyPolicy":"Forbid",
  "successfulJobsHistoryLimit":{kept},"failedJobsHistoryLimit":0}}'
kubectl -n {ns} create job {app}-manual --from=cronjob/{app}-report
"""
EXPLANATION = """
A schedule's fields are minute, hour, day of the month, month and day of the week. `concurrencyPolicy: Forbid` skips a
run, while `Replace` would stop the old one. `kubectl create job --from` copies the CronJob's Job template.
"""


def own(random: Random) -> Own:
    return values(random, hour=random.randint(20, 23), minute=random.randrange(10, 60, 5), kept=random.randint(4, 7))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("The CronJob has the schedule", points=2, answers=("journal",))
def schedule(case: Case) -> None:
    state = State(case)
    spec = state.get("CronJob", "{app}-report").spec
    state.schedule(spec.schedule, "{minute} {hour} * * *")
    state.equal("suspend", bool(spec.suspend), False)
    container = spec.jobTemplate.spec.template.spec.containers[0]
    state.image(container, BUSYBOX)
    state.command(container, "date")


@check("It has the concurrency policy and the history limits", points=1, answers=("journal",))
def policies(case: Case) -> None:
    state = State(case)
    spec = state.get("CronJob", "{app}-report").spec
    state.equal("concurrencyPolicy", spec.concurrencyPolicy, "Forbid")
    state.equal("successfulJobsHistoryLimit", spec.successfulJobsHistoryLimit, "{kept}")
    state.equal("failedJobsHistoryLimit", spec.failedJobsHistoryLimit, 0)


@check("A Job from it has completed", points=1, answers=("journal",))
def manual(case: Case) -> None:
    state = State(case)
    state.get("CronJob", "{app}-report")
    job = state.get("Job", "{app}-manual")
    is_from_it = "cronjob.kubernetes.io/instantiate" in (job.metadata.annotations or {})
    state.expect(is_from_it, "the Job `{app}-manual` was not created from the CronJob")
    state.expect(job.status.succeeded, "the Job `{app}-manual` has not completed")
    state.expect("UTC" in state.kubectl("logs job/{app}-manual").stdout, "the Job does not print the date")
