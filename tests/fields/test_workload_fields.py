"""The effects of the fields of workloads and autoscalers, as the API reference describes them."""

import pytest

from tests.fields.manifests import SLEEPER, apply, kubectl, manifest, names, started, template, workload

SUCCEEDS, FAILS = ({"command": [word]} for word in ("true", "false"))


def job(container=None, **spec):
    return workload("Job", template(container, restartPolicy="Never"), **spec)


def cron_job(container=SUCCEEDS, **spec):
    jobs = {"metadata": {"labels": {"report": "daily"}}, "spec": job(container, backoffLimit=0)["spec"]}
    return manifest("CronJob", "web", "batch/v1", spec={"schedule": "* * * * *", "jobTemplate": jobs, **spec})


def updated(lab, kind, version="2", wait="1m"):
    """Change a workload's template, and return the names of the Pods that have the change after a while."""
    kubectl(lab, f"set env {kind}/web VERSION={version}")
    lab.run(wait)
    return [each.metadata.name for each in lab.list("pods", namespace="default") if each.spec.containers[0].env]


def conditions(lab):
    return {each.type: each.reason for each in lab.get("job/web").status.conditions or ()}


def test_a_paused_deployment_keeps_its_pods():
    lab = started(workload("Deployment"))
    kubectl(lab, "rollout pause deployment/web")
    assert updated(lab, "deployment") == []


@pytest.mark.parametrize("kind", ["DaemonSet", "StatefulSet"])
def test_on_delete_replaces_no_pod_and_the_history_is_limited(kind):
    assert updated(started(workload(kind, updateStrategy={"type": "OnDelete"})), kind) == []
    lab = started(workload(kind, revisionHistoryLimit=1))
    for version in "234":
        assert len(updated(lab, kind, version)) == 1
    assert {each.revision for each in lab.list("controllerrevisions", namespace="default")} == {3, 4}


def test_a_daemon_set_replaces_as_many_pods_as_may_be_unavailable():
    strategy = {"rollingUpdate": {"maxUnavailable": 2}}
    lab = started(workload("DaemonSet", updateStrategy=strategy, minReadySeconds=60), workers=3, wait="90s")
    assert len(updated(lab, "daemonset", wait="30s")) == 2


@pytest.mark.parametrize("kind", ["DaemonSet", "ReplicationController"])
def test_a_pod_is_available_after_its_minimum_time(kind):
    lab = started(workload(kind, minReadySeconds=60), wait="30s")
    field = "numberAvailable" if kind == "DaemonSet" else "availableReplicas"
    assert not getattr(lab.get(f"{kind}/web").status, field)
    lab.run("1m")
    assert getattr(lab.get(f"{kind}/web").status, field) == 1


def test_a_stateful_set_numbers_from_its_start_and_updates_from_its_partition():
    assert names(started(workload("StatefulSet", replicas=2, ordinals={"start": 5}))) == ["web-5", "web-6"]
    lab = started(workload("StatefulSet", replicas=2, updateStrategy={"rollingUpdate": {"partition": 1}}))
    assert updated(lab, "statefulset") == ["web-1"]


def test_a_job_of_another_controller_gets_no_pod():
    assert names(started(job(managedBy="example.com/queue"))) == []


def test_a_finished_job_is_deleted_after_its_time_to_live():
    lab = started(job(SUCCEEDS, ttlSecondsAfterFinished=60))
    assert names(lab, "jobs") == ["web"]
    lab.run("1m")
    assert names(lab, "jobs") == []


@pytest.mark.parametrize(("policy", "pods"), [("Failed", 1), ("TerminatingOrFailed", 2)])
def test_the_replacement_policy_says_whether_a_job_waits_for_a_terminating_pod(policy, pods):
    lab = started(job(podReplacementPolicy=policy))
    kubectl(lab, "delete pods --all --wait=false --grace-period=100")
    lab.run("30s")
    assert len(names(lab)) == pods


@pytest.mark.parametrize(("name", "reason"), [("main", "PodFailurePolicy"), ("other", "BackoffLimitExceeded")])
def test_a_failure_rule_looks_at_its_container(name, reason):
    rule = {"action": "FailJob", "onExitCodes": {"containerName": name, "operator": "In", "values": [1]}}
    pods = template(containers=[SLEEPER | FAILS, SLEEPER | SUCCEEDS | {"name": "other"}], restartPolicy="Never")
    lab = started(workload("Job", pods, backoffLimit=0, podFailurePolicy={"rules": [rule]}))
    assert conditions(lab)["Failed"] == reason


@pytest.mark.parametrize(("status", "failure"), [("True", None), ("False", "BackoffLimitExceeded")])
def test_a_failure_rule_can_ignore_an_eviction(status, failure):
    rule = {"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget", "status": status}]}
    lab = started(job(backoffLimit=0, podFailurePolicy={"rules": [rule]}))
    kubectl(lab, "drain worker-1 --ignore-daemonsets")
    lab.run("30s")
    assert conditions(lab).get("Failed") == failure


def test_a_success_policy_counts_indexes():
    script = {"command": ["sh", "-c", "[ $JOB_COMPLETION_INDEX = 1 ] || sleep 3600"]}
    for count, reason in ((1, "SuccessPolicy"), (2, None)):
        policy = {"rules": [{"succeededCount": count}]}
        lab = started(job(script, completionMode="Indexed", completions=3, parallelism=3, successPolicy=policy))
        assert conditions(lab).get("Complete") == reason


def test_a_cron_job_labels_its_jobs_and_keeps_some_that_failed():
    lab = started(cron_job(FAILS, failedJobsHistoryLimit=2), wait="4m30s")
    assert [each.metadata.labels.get("report") for each in lab.list("jobs")] == ["daily"] * 2


def test_a_schedule_is_in_its_time_zone():
    # The lab's clock starts at midnight UTC, which is 09:00 in Tokyo.
    assert len(names(started(cron_job(schedule="1 9 * * *", timeZone="Asia/Tokyo"), wait="2m"), "jobs")) == 1


@pytest.mark.parametrize(("deadline", "jobs"), [(10, 0), (100, 1)])
def test_a_missed_run_starts_only_within_its_deadline(deadline, jobs):
    lab = started(cron_job(suspend=True, startingDeadlineSeconds=deadline), wait="90s")
    apply(lab, cron_job(suspend=False, startingDeadlineSeconds=deadline), wait="5s")
    assert len(names(lab, "jobs")) == jobs


def autoscaled(metric, **spec):
    """Return the replicas of a Deployment with one busy and one idle container, after its autoscaler's first look."""
    resources = {"resources": {"requests": {"cpu": "100m"}, "limits": {"cpu": "150m"}}}
    busy = {"name": "busy", "image": "polinux/stress", "command": ["stress", "--cpu", "1"], **resources}
    lab = started(workload("Deployment", template(containers=[busy, SLEEPER | resources])), wait="90s")
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": 2, "metrics": [metric], **spec}
    apply(lab, manifest("HorizontalPodAutoscaler", "web", "autoscaling/v2", spec=spec), wait="20s")
    return lab.get("deployment/web").spec.replicas


def container_metric(name):
    source = {"container": name, "name": "cpu", "target": {"type": "Utilization", "averageUtilization": 100}}
    return {"type": "ContainerResource", "containerResource": source}


def test_an_autoscaler_can_watch_one_container():
    assert (autoscaled(container_metric("busy")), autoscaled(container_metric("main"))) == (2, 1)


def test_an_autoscaler_keeps_its_replicas_within_its_own_tolerance():
    assert autoscaled(container_metric("busy"), behavior={"scaleUp": {"tolerance": "0.6"}}) == 1
