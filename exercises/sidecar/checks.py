"""Public checks of the exercise "Add a sidecar to a Job"."""

from k8slab.course import check, observe

SCRIPT = 'for n in 1 2 3 4 5; do echo "hat $n" >> /var/log/report.log; sleep 5; done'


def started(case, workers, pause=5):
    """Apply the manifest with ``pause`` seconds between the report's lines. Return the lab once the report runs."""
    lab = case.applied(workers=workers)
    job = observe.find(lab, "jobs", "report")
    case.expect(job, "there is no Job named report")
    spec = job.spec.template.spec
    names = [one.name for one in (*spec.containers, *(spec.initContainers or ()))]
    case.expect("report" in [one.name for one in spec.containers], "report is not one of the Pod's containers")
    case.expect("log" in names, "the Pod has no container named log")
    if pause != 5:
        applied = job.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]
        lab.kubectl("delete job report --cascade=foreground", echo=False)
        lab.apply(applied.replace("report.log; sleep 5; done", f"report.log; sleep {pause}; done"), echo=False)
    case.expect(
        lab.run_until(lambda lab: is_running(lab, "report"), "1m"),
        "the container report did not start within a minute",
        hint="An ordinary init container must exit before the others start. Give it `restartPolicy: Always`.",
    )
    return lab


def is_running(lab, name):
    for pod in observe.pods(lab, selector="job-name=report"):
        statuses = (*(pod.status.initContainerStatuses or ()), *(pod.status.containerStatuses or ()))
        if any(status.name == name and status.state.running for status in statuses):
            return True
    return False


def expect_image(case, lab):
    spec = lab.get("job/report").spec.template.spec
    log = next(one for one in (*spec.containers, *(spec.initContainers or ())) if one.name == "log")
    case.expect(observe.is_image(log.image, "busybox:1.37"), "log must use the image busybox:1.37")


def printed(lab):
    return lab.kubectl("logs job/report -c log", echo=False).stdout


@check(
    "`log` prints the file while it is written",
    answers=("manifest",),
    hint="`kubectl logs job/report -c log` shows what the container prints.\n"
    "Add an `emptyDir` volume under the Pod's `volumes`, and list it under `volumeMounts` in both containers, "
    "with `mountPath: /var/log`.",
)
def shown(case):
    lab = started(case, workers=1, pause=15)
    expect_image(case, lab)
    lab.run("2s")
    # A line that the manifest cannot know shows that log reads the file.
    line = f"cap {case.seed * 7}"
    lab.kubectl(f"exec job/report -c report -- sh -c 'echo {line} >> /var/log/report.log'", echo=False)
    lab.run("15s")
    case.expect(
        "hat 1" in printed(lab) and line in printed(lab),
        "while the report is running, log does not print what is written to the file",
        hint="Both containers must mount the same `emptyDir` volume at `/var/log`.",
    )
    lab.run("56s")
    case.expect("hat 5" in printed(lab), "when the report takes longer, log does not print its last line")


@check(
    "The Job completes when the report finishes",
    answers=("manifest",),
    hint="The kubelet stops a sidecar container when the regular containers have exited.\n"
    "A sidecar is an item in `initContainers` with `restartPolicy: Always`.",
)
def complete(case):
    lab = started(case, workers=1)
    spec = lab.get("job/report").spec
    deadline = spec.activeDeadlineSeconds or spec.template.spec.activeDeadlineSeconds
    case.expect(
        not deadline,
        f"a report that takes more than {deadline} seconds would be terminated",
        hint="The Job must complete however long the report takes. Remove `activeDeadlineSeconds`.",
    )
    report = next(one for one in spec.template.spec.containers if one.name == "report")
    words = " ".join((*(report.command or ()), *(report.args or ()))).split()
    case.expect(words[1:] == ["-c", *SCRIPT.split()], "the command of the container report was changed")
    lab.run("15s")
    case.expect(is_running(lab, "log"), "log is not running while the report runs")
    # The report needs 10 more seconds, and a sidecar that ignores SIGTERM is killed 30 seconds later.
    lab.run("50s")
    jobs = (
        change.object for change in lab.cluster.history.changes() if change.write.key.endswith("/jobs/default/report")
    )
    case.expect(
        any(job.status and job.status.succeeded for job in jobs),
        "the report has finished, but the Job is not complete",
        hint="A Pod finishes only when all its regular containers have exited. Make `log` a sidecar container.",
    )
