"""Jobs that succeed or fail, and CronJobs.

A real control plane runs on the real clock. Its Jobs therefore retry at most twice, and its CronJobs are due only on
29 February. A patch of `status.lastScheduleTime` makes a CronJob catch up on the last such day.
"""

from tests.sequences.draft import SHELL_IMAGE, Draft
from tests.sequences.steps import Manifest, patch

#: The script of an Indexed Job in which only index 0 succeeds.
EXIT_WITH_INDEX = "exit $JOB_COMPLETION_INDEX"
LEAP_DAY = "0 0 29 2 *"
INVALID_SCHEDULES = ("* * * *", "* * * * * *", "61 * * * *", "daily", "@often", "*/0 * * * *", f"TZ=UTC {LEAP_DAY}", "")


def job_spec(draft: Draft, template: Manifest) -> Manifest:
    """Return the spec of a Job, and give the template its restart policy and command."""
    template["spec"]["restartPolicy"] = "Never"
    variants = [_succeeding, _succeeding, _running, _running, _failing, _restarting, _with_policy, _failing_indexes]
    if draft.has_kubelets:
        variants += [_taking_time] * 6
    return {"template": template, "backoffLimit": 0} | draft.pick(*variants)(draft, template["spec"])


def _run(pod: Manifest, script: str) -> None:
    pod["containers"][0] |= {"image": SHELL_IMAGE, "command": ["sh", "-c", script]}


def _running(draft: Draft, _pod: Manifest) -> Manifest:
    choices: list[Manifest] = [
        {},
        {"completions": 3},
        {"suspend": True},
        {"completions": 2, "completionMode": "Indexed"},
        {"completions": 4, "parallelism": 2},
        {"parallelism": 2},
        {"parallelism": 0},
    ]
    return draft.pick(*choices)


def _succeeding(draft: Draft, pod: Manifest) -> Manifest:
    _run(pod, "exit 0")
    return _running(draft, pod)


def _failing(draft: Draft, pod: Manifest) -> Manifest:
    """Return the fields of a Job that fails. It has one Pod at a time, because parallel failures race."""
    _run(pod, "exit 1")
    return {"backoffLimit": draft.pick(0, 1, 1, 2)}


def _restarting(draft: Draft, pod: Manifest) -> Manifest:
    pod["restartPolicy"] = "OnFailure"
    return _failing(draft, pod)


def _with_policy(draft: Draft, pod: Manifest) -> Manifest:
    _run(pod, draft.pick(*["exit 42"] * 5, "exit 1"))
    codes = {"operator": draft.pick(*["In"] * 5, "NotIn"), "values": [42]}
    rules: list[Manifest] = [{"action": draft.pick(*["FailJob"] * 5, "Count"), "onExitCodes": codes}]
    if draft.chance(0.4):
        rules.insert(0, {"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]})
    return {"backoffLimit": 1, "podFailurePolicy": {"rules": rules}}


def _failing_indexes(draft: Draft, pod: Manifest) -> Manifest:
    _run(pod, EXIT_WITH_INDEX)
    fail_index = {"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [2]}}
    extras: list[Manifest] = [{}, {"maxFailedIndexes": draft.pick(0, 1)}, {"podFailurePolicy": {"rules": [fail_index]}}]
    fields = {"completionMode": "Indexed", "completions": 3, "backoffLimitPerIndex": draft.pick(0, 0, 1)}
    return fields | {"backoffLimit": None} | draft.pick(*extras)


def _taking_time(draft: Draft, pod: Manifest) -> Manifest:
    _run(pod, draft.pick("sleep 3", "sleep 3", "sleep 100", "exit 1"))
    pod["restartPolicy"] = draft.pick("Never", "OnFailure")
    fields = {"completions": draft.pick(1, 3), "parallelism": draft.pick(1, 2), "backoffLimit": 6}
    return fields | draft.pick({}, {"backoffLimit": 1}, {"activeDeadlineSeconds": 20}, {"ttlSecondsAfterFinished": 5})


def job_settings(draft: Draft) -> list[Manifest]:
    return [
        {"suspend": True},
        {"suspend": False},
        {"parallelism": draft.pick(0, 1, 3)},
        {"completions": 5},
        {"ttlSecondsAfterFinished": 0},
        {"activeDeadlineSeconds": 1},
        {"backoffLimit": draft.pick(0, 1)},
    ]


def job_mistakes(draft: Draft) -> list[tuple[str, object]]:
    """Return fields of a Job's spec with values that are invalid, at least together with some other fields."""
    codes = {"operator": "In", "values": draft.pick([0], [], [2, 1], [1, 1])}
    rule = draft.pick(
        {"action": "FailJob", "onExitCodes": codes},
        {"action": "FailJob", "onExitCodes": {"containerName": "other", "operator": "In", "values": [1]}},
        {"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [1]}},
        {"action": "Retry", "onPodConditions": [{"type": "DisruptionTarget"}]},
        {"action": "FailJob"},
    )
    return [
        ("podFailurePolicy", {"rules": [rule]}),
        ("podFailurePolicy", {"rules": [rule]}),
        ("backoffLimit", -1),
        ("backoffLimitPerIndex", 0),
        ("maxFailedIndexes", 5),
        ("completionMode", "indexed"),
        ("podReplacementPolicy", draft.pick("TerminatingOrFailed", "Never")),
    ]


def cron_job_spec(draft: Draft, template: Manifest) -> Manifest:
    spec: Manifest = {
        "schedule": "* * * * *" if draft.has_kubelets else LEAP_DAY,
        "concurrencyPolicy": draft.pick("Allow", "Forbid", "Replace"),
        "jobTemplate": {"spec": job_spec(draft, template)},
    }
    if draft.chance(0.5):
        spec |= draft.pick(*_history_limits(draft), {"suspend": True})
    return spec


def _history_limits(draft: Draft) -> list[Manifest]:
    return [{"successfulJobsHistoryLimit": draft.pick(0, 1)}, {"failedJobsHistoryLimit": draft.pick(0, 2)}]


def cron_job_settings(draft: Draft) -> list[Manifest]:
    return [
        {"suspend": True},
        {"suspend": False},
        {"schedule": draft.pick("30 4 29 2 *", "0 0 29 FEB ?")},
        {"schedule": draft.pick(*INVALID_SCHEDULES)},
        {"timeZone": draft.pick("Europe/Berlin", "Mars/Olympus", "Local")},
        {"concurrencyPolicy": draft.pick("Forbid", "Replace", "forbid")},
        {"startingDeadlineSeconds": draft.pick(60, -1)},
        *_history_limits(draft),
    ]


def cron_job_mistakes(draft: Draft) -> list[tuple[str, object]]:
    return [
        ("spec.schedule", draft.pick(*INVALID_SCHEDULES)),
        ("spec.schedule", draft.pick(*INVALID_SCHEDULES)),
        ("spec.successfulJobsHistoryLimit", -1),
        ("spec.jobTemplate", {}),
        ("metadata.name", "a" * 53),
    ]


def use_cron_job(draft: Draft) -> None:
    """Start one of the CronJob's Jobs, or read or delete them."""
    run = f"create job run{draft.pick(1, 2, 3, 4)} --from={draft.target}"
    overdue = {"status": {"lastScheduleTime": "2020-01-01T00:00:00Z"}}
    catch_up = patch(draft.target, overdue, "--subresource=status --type=merge")
    other = f"create cronjob other --image={SHELL_IMAGE} --schedule='{draft.pick(LEAP_DAY, *INVALID_SCHEDULES[:2])}'"
    draft.add(*[run] * 5, *[catch_up] * 2, other, "get cronjobs,jobs", "delete jobs --all --wait=false")
