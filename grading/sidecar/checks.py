"""Hidden checks of the exercise "Add a sidecar to a Job"."""

from public_checks import SCRIPT, expect_image, is_running, printed, started

from k8slab.course import check


@check(
    "log prints the file while it is written",
    points=2,
    answers=("manifest",),
    hint="Both containers must mount the same volume, and log must run for as long as the report does.",
)
def shown(case):
    lab = started(case, workers=2, pause=20)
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
    lab.run("81s")
    case.expect("hat 5" in printed(lab), "when the report takes longer, log does not print its last line")


@check(
    "The Job completes when the report finishes",
    points=3,
    answers=("manifest",),
    hint="A sidecar (an init container with restartPolicy: Always) is stopped when the regular containers have exited.",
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
