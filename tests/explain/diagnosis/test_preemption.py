"""Preemption is fixed by priority or by suspending a Job, not by lower requests."""

import pytest

from k8slab import Lab

BATCH = """
apiVersion: {version}
kind: {kind}
metadata: {{name: batch}}
spec: {spec}
"""
POD = "containers: [{name: main, image: nginx, resources: {requests: {cpu: '5'}}}], priorityClassName: urgent"
JOB = f"{{template: {{spec: {{{POD}, restartPolicy: Never}}}}}}"
SERVER = f"{{selector: {{matchLabels: {{a: b}}}}, template: {{metadata: {{labels: {{a: b}}}}, spec: {{{POD}}}}}}}"


@pytest.mark.parametrize(
    ("version", "kind", "spec", "command"),
    [
        ("batch/v1", "Job", JOB, "kubectl patch job batch "),
        ("batch/v1", "CronJob", f"{{schedule: '0 0 1 1 *', jobTemplate: {{spec: {JOB}}}}}", "kubectl patch job now "),
        ("apps/v1", "Deployment", SERVER, "kubectl create priorityclass priority-1500 --value=1500"),
    ],
)
def test_the_fix_leaves_the_requests_alone(version, kind, spec, command):
    lab = Lab(workers=1)
    for line in (
        "create priorityclass urgent --value=500",
        "create deployment web --image=nginx --replicas=0",
        "set resources deployment web --requests=cpu=5",
        "scale deployment web --replicas=1",
    ):
        lab.kubectl(line, echo=False)
    lab.run("30s")
    lab.apply(BATCH.format(version=version, kind=kind, spec=spec), echo=False)
    if kind == "CronJob":
        lab.kubectl("create job now --from=cronjob/batch", echo=False)
    lab.run("1m")
    (finding,) = lab.diagnose("deployment/web").findings
    assert finding.fix.commands[0].startswith(command) and finding.lesson == "scheduler"
