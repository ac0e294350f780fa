"""A workload controller's hold ends with its cause, and a scale-down's reason fits the Pod that it deletes."""

import pytest

from k8slab.base.sim.activity import HOLD
from tests.explain.walkthrough.rules import cases_autoscaler, cases_jobs, cases_workloads
from tests.explain.walkthrough.rules.cases_workloads import BAD, GOOD, patch, workload
from tests.explain.walkthrough.rules.harness import told
from tests.explain.walkthrough.situations import played

CASES = {case.rule.key: case for module in (cases_workloads, cases_jobs, cases_autoscaler) for case in module.CASES}
#: For a rule's situation, a command that removes the cause of the hold.
FIXES = {
    "replicaset/keeps-pods": "delete pods -l app=web",
    "deployment/keeps-old": "rollout undo deployment/web",
    "deployment/paused": "rollout resume deployment/web",
    "statefulset/outdated-not-ready": "delete pod web-0",
    "statefulset/partition": patch("statefulset web", updateStrategy={"rollingUpdate": {"partition": 0}}),
    "statefulset/on-delete": "delete pods -l app=web",
    "daemonset/no-node": "label node worker-1 disk=ssd",
    "daemonset/update-waits": f"set image daemonset/web app={GOOD}",
    "job/suspended": patch("job task", suspend=False),
    "job/at-parallelism": patch("job task", parallelism=2),
    "cronjob/suspended": patch("cronjob report", suspend=False, schedule="0 5 * * *"),
    "cronjob/forbid": patch("cronjob report", concurrencyPolicy="Allow"),
}
KINDS = "replicasets,deployments,statefulsets,daemonsets,cronjobs,jobs,horizontalpodautoscalers"


def open_holds(lab):
    waits = lab.cluster.trace.log.waits.values()
    return {one.decision.rule.key for one in waits if one.what == HOLD} & CASES.keys()


def holding(key):
    lab = CASES[key].situation(CASES[key].value)
    assert key in open_holds(lab)
    return lab


@pytest.mark.parametrize("key", FIXES)
def test_a_hold_ends_with_its_cause(key):
    lab = holding(key)
    lab.kubectl(FIXES[key], echo=False)
    lab.run("40s")
    assert open_holds(lab) == set()


@pytest.mark.parametrize("key", [*FIXES, "autoscaler/at-maximum"])
def test_a_hold_ends_with_its_object(key):
    lab = holding(key)
    lab.kubectl(f"delete {KINDS} --all", echo=False)
    lab.run("20s")
    assert open_holds(lab) == set()


def test_each_deleted_pod_has_the_reason_that_chose_it():
    lab = played(
        workload("ReplicaSet", replicas=2), "12s", f"set image rs/web app={BAD}", "scale rs web --replicas=3", "5s"
    )
    (pending,) = [pod.metadata.name for pod in lab.list("pods", "default") if pod.status.phase == "Pending"]
    lab.kubectl("scale rs web --replicas=1", echo=False)
    lab.run("1s")
    deleted = {one.rule: one.objects for one in told(lab).entries if one.rule.endswith("-first")}
    assert deleted.pop("replicaset/pending-first") == (("Pod", "default", pending),)
    assert [(rule, len(objects)) for rule, objects in deleted.items()] == [("replicaset/newest-first", 1)]


def test_a_changed_schedule_replaces_the_wait():
    lab = cases_jobs.cron_job(["true"], "5s", patch("cronjob report", schedule="0 5 * * *"), "1s")
    assert "its schedule is 0 5 * * *" in told(lab).entries[-1].reason


def test_a_new_template_is_named_without_its_environment_values():
    lab = played(workload("Deployment"), "1s", "set env deployment/web TOKEN=swordfish", "1s")
    (entry,) = [one for one in told(lab).entries if one.rule == "deployment/new-template"]
    assert "spec.containers[0].env" in entry.reason
    assert "swordfish" not in repr((entry.reason, entry.decided_by))
