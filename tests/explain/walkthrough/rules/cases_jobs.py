"""The rules of the controllers of Jobs and CronJobs."""

import json

from k8slab.engine.controllers.cronjob import rules as cron
from k8slab.engine.controllers.job import rules
from tests.explain.walkthrough.rules.cases_workloads import on_pod, patch
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.explain.walkthrough.situations import job, played

SUCCEEDS, FAILS, SLEEPS = ["true"], ["false"], ["sleep", "600"]


def run(command, *steps, **spec):
    return played(job(command, **spec), *(steps or ["8s"]), workers=1)


def indexed(command, **spec):
    return run(command, completionMode="Indexed", completions=2, parallelism=2, **spec)


def restarting(limit):
    manifest = job(FAILS, backoffLimit=limit)
    manifest["spec"]["template"]["spec"]["restartPolicy"] = "OnFailure"
    return played(manifest, "20s", workers=1)


def exit_code_rules(code):
    return [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [code]}}]


def changed(**spec):
    return run(SLEEPS, "3s", patch("job task", **spec), "3s", parallelism=2, completions=2)


def with_pod_deleted(policy):
    return run(SLEEPS, "3s", on_pod("delete pod POD --wait=false"), "3s", podReplacementPolicy=policy)


def force_deleted(finalizers):
    keep = on_pod(f"patch pod POD --type=merge -p '{json.dumps({'metadata': {'finalizers': finalizers}})}'")
    return run(SLEEPS, "3s", keep, on_pod("delete pod POD --wait=false --force --grace-period=0"), "3s")


JOBS = [
    Case(
        rules.START,
        lambda n: run(SLEEPS, completions=3, parallelism=n),
        "spec.parallelism",
        2,
        0,
        "creates 2 Pods.*needs 3 Pods.*2 at a time",
    ),
    Case(
        rules.WORK_QUEUE,
        lambda n: run(SLEEPS, completions=n, parallelism=2),
        "spec.completions",
        None,
        2,
        "creates 2 Pods.*until one succeeds",
    ),
    Case(
        rules.RETRY,
        lambda n: run(FAILS, "16s", backoffLimit=n),
        "spec.backoffLimit",
        1,
        0,
        "creates Pod.*1 Pod as failed.*backoffLimit of 1",
    ),
    Case(
        rules.SURPLUS,
        lambda n: changed(parallelism=n),
        "spec.parallelism",
        1,
        2,
        "deletes Pod.*needs 1 Pod now.*has 2 active",
    ),
    Case(rules.SUSPEND, lambda value: changed(suspend=value), "spec.suspend", True, False, "deletes 2 Pods.*suspended"),
    Case(
        rules.UNTRACK,
        force_deleted,
        "metadata.finalizers",
        ["batch.kubernetes.io/job-tracking"],
        None,
        "completes the deletion.*job-tracking",
        ACTION,
    ),
    Case(
        rules.COMPLETE,
        lambda n: run(SUCCEEDS, completions=n),
        "spec.completions",
        1,
        20,
        "as Complete.*needs 1 Pod to succeed.*has 1",
    ),
    Case(
        rules.SUCCESS_POLICY,
        lambda given: indexed(SUCCEEDS, successPolicy=given and {"rules": given}),
        "spec.successPolicy.rules",
        [{"succeededCount": 1}],
        None,
        "as Complete.*successPolicy",
        ("job/task", "spec.successPolicy", None),
    ),
    Case(
        rules.BACKOFF_LIMIT,
        lambda n: run(FAILS, backoffLimit=n),
        "spec.backoffLimit",
        0,
        1,
        "as Failed.*1 Pod as failed.*backoffLimit of 0",
    ),
    Case(rules.RESTART_LIMIT, restarting, "spec.backoffLimit", 1, 6, "deletes Pod.*restarts of containers count"),
    Case(
        rules.TOO_LONG,
        lambda s: run(SLEEPS, activeDeadlineSeconds=s),
        "spec.activeDeadlineSeconds",
        5,
        60,
        "deletes Pod.*within 5s",
    ),
    Case(
        rules.FAILURE_POLICY,
        lambda given: run(FAILS, podFailurePolicy={"rules": given}),
        "spec.podFailurePolicy.rules",
        exit_code_rules(1),
        exit_code_rules(42),
        "as Failed.*FailJob rule",
    ),
    Case(
        rules.MAX_FAILED_INDEXES,
        lambda n: indexed(FAILS, backoffLimitPerIndex=0, maxFailedIndexes=n),
        "spec.maxFailedIndexes",
        1,
        2,
        "as Failed.*maxFailedIndexes of 1",
    ),
    Case(
        rules.FAILED_INDEXES,
        lambda n: indexed(FAILS, backoffLimitPerIndex=n),
        "spec.backoffLimitPerIndex",
        0,
        1,
        "as Failed.*all indexes",
    ),
    Case(
        rules.BACK_OFF,
        lambda n: run(FAILS, backoffLimit=n),
        "spec.backoffLimit",
        1,
        0,
        "before it creates another Pod.*starts at 10s",
    ),
    Case(
        rules.INDEX_BACK_OFF,
        lambda n: indexed(FAILS, backoffLimitPerIndex=n),
        "spec.backoffLimitPerIndex",
        1,
        0,
        "before it creates another Pod.*failure of its index",
    ),
    Case(
        rules.DEADLINE,
        lambda s: run(SLEEPS, activeDeadlineSeconds=s),
        "spec.activeDeadlineSeconds",
        60,
        None,
        "more than 60s",
    ),
    Case(
        rules.SUSPENDED,
        lambda value: run(SLEEPS, suspend=value),
        "spec.suspend",
        True,
        False,
        "starts no Pod.*suspended",
    ),
    Case(
        rules.NO_PARALLELISM,
        lambda n: run(SLEEPS, parallelism=n),
        "spec.parallelism",
        0,
        1,
        "starts no Pod.*parallelism is 0",
    ),
    Case(
        rules.AT_PARALLELISM,
        lambda n: run(SLEEPS, completions=2, parallelism=n),
        "spec.parallelism",
        1,
        2,
        "does not create the next Pod.*only 1 at a time",
    ),
    Case(
        rules.TERMINATING,
        with_pod_deleted,
        "spec.podReplacementPolicy",
        "Failed",
        "TerminatingOrFailed",
        "terminating Pod is not replaced",
    ),
    Case(
        rules.MANAGED_ELSEWHERE,
        lambda name: run(SLEEPS, managedBy=name),
        "spec.managedBy",
        "example.com/queue",
        "kubernetes.io/job-controller",
        "starts no Pod.*example.com/queue",
    ),
    Case(
        rules.TTL_RUNS,
        lambda s: run(SUCCEEDS, ttlSecondsAfterFinished=s),
        "spec.ttlSecondsAfterFinished",
        60,
        0,
        "kept for 60s",
    ),
    Case(
        rules.TTL_EXPIRED,
        lambda s: run(SUCCEEDS, ttlSecondsAfterFinished=s),
        "spec.ttlSecondsAfterFinished",
        0,
        60,
        "deletes Job task.*0s ago",
    ),
]


def cron_job(command, *steps, **spec):
    spec = {"schedule": "* * * * *", "jobTemplate": {"spec": job(command)["spec"]}, **spec}
    return played(
        {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "report"}, "spec": spec}, *steps, workers=1
    )


def overlapping(policy):
    return cron_job(SLEEPS, "125s", concurrencyPolicy=policy)


def resumed_late(deadline):
    return cron_job(
        SUCCEEDS, "90s", patch("cronjob report", suspend=False), "1s", suspend=True, startingDeadlineSeconds=deadline
    )


CRON_JOBS = [
    Case(
        cron.DUE,
        lambda s: cron_job(SUCCEEDS, "65s", schedule=s),
        "spec.schedule",
        "* * * * *",
        "0 5 * * *",
        "creates Job report-.*is due",
    ),
    Case(cron.REPLACE, overlapping, "spec.concurrencyPolicy", "Replace", "Allow", "deletes Job.*still active.*Replace"),
    Case(
        cron.HISTORY,
        lambda n: cron_job(SUCCEEDS, "70s", successfulJobsHistoryLimit=n),
        "spec.successfulJobsHistoryLimit",
        0,
        1,
        "deletes Job.*1 Job with the condition Complete.*newest 0",
    ),
    Case(
        cron.NOT_DUE,
        lambda s: cron_job(SUCCEEDS, "1s", schedule=s or "* * * * *", suspend=not s),
        "spec.schedule",
        "0 5 * * *",
        "",
        r"next run.*0 5 \* \* \*",
        ("cronjob/report", "spec.suspend", True),
    ),
    Case(
        cron.SUSPENDED,
        lambda value: cron_job(SUCCEEDS, "1s", suspend=value),
        "spec.suspend",
        True,
        False,
        "starts no Job.*suspended",
    ),
    Case(
        cron.FORBID,
        overlapping,
        "spec.concurrencyPolicy",
        "Forbid",
        "Allow",
        "does not start the run.*Forbid.*until the active Job has finished",
    ),
    Case(cron.TOO_LATE, resumed_late, "spec.startingDeadlineSeconds", 10, 100, "skips a run.*within 10s"),
]

CASES = [*JOBS, *CRON_JOBS]
