"""Create a Job with completions, parallelism and limits."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Process a batch"
DOMAINS = {"ckad": "design"}
LESSONS = ("workload-resources", "pods")
TASK = """
Create the Job `{app}-import` in the namespace `{ns}`. Its container uses the image `busybox:1.37` and runs
`sh -c "sleep 2; echo imported"`.

- The Job completes after {count} successful Pods, and runs {replicas} at a time.
- It is marked as failed after {retries} retries, or after {deadline} seconds in total.
- Its Pods have the label `batch={app}`.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: {app}-import
spec:
  completions: {count}
  parallelism: {replicas}
  backoffLimit: {retries}
  activeDeadlineSeconds: {deadline}
  template:
    metadata:
      labels:
        batch: {app}
    spec:
      restartPolicy: Never
      containers:
      - name: import
        image: busybox:1.37
        command: [sh, -c, "sleep 2; echo imported"]
EOF
"""
EXPLANATION = """
`kubectl create job --dry-run=client -o yaml` prints a manifest to start from. `completions`, `parallelism`,
`backoffLimit` and `activeDeadlineSeconds` belong in the Job's `spec`. A Pod has a field `activeDeadlineSeconds` too,
but that one limits only a single Pod.
"""


def own(random: Random) -> Own:
    return values(
        random, count=random.randint(4, 6), retries=random.randint(2, 5), deadline=random.randrange(120, 301, 30)
    )


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("1s")


@check("The Job completes with the right number of Pods", points=2, answers=("journal",))
def completes(case: Case) -> None:
    state = State(case)
    job = state.get("Job", "{app}-import")
    state.equal("spec.completions", job.spec.completions, "{count}")
    state.equal("spec.parallelism", job.spec.parallelism, "{replicas}")
    state.image(job.spec.template.spec.containers[0], BUSYBOX)
    state.command(job.spec.template.spec.containers[0], "sleep 2; echo imported")
    done = state.eventually(lambda: state.get("Job", "{app}-import").status.succeeded == case.own["count"])
    state.expect(done, "the Job does not complete")
    state.expect("imported" in state.kubectl("logs job/{app}-import").stdout, "the Job's Pods do not print `imported`")


@check("The Job has a retry limit and a deadline", points=1, answers=("journal",))
def limits(case: Case) -> None:
    state = State(case)
    spec = state.get("Job", "{app}-import").spec
    state.equal("spec.backoffLimit", spec.backoffLimit, "{retries}")
    state.equal("spec.activeDeadlineSeconds", spec.activeDeadlineSeconds, "{deadline}")


@check("Its Pods have the label", points=1, answers=("journal",))
def label(case: Case) -> None:
    state = State(case)
    path = "spec.template.metadata.labels.batch"
    state.equal(path, field(state.get("Job", "{app}-import"), path), "{app}")
