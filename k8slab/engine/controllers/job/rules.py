"""The rules of the Job controller, with which walkthroughs explain its decisions."""

from __future__ import annotations

from k8slab.base.sim.decisions import N_, Field, Rule

# --- Pods

START = Rule(
    "job/start",
    N_(
        "{object} needs {completions:Pod} to succeed (completions), has {succeeded} so far, and may run {parallelism} "
        "at a time (parallelism)"
    ),
    {"completions": Field("spec.completions"), "parallelism": Field("spec.parallelism")},
    writes="Pod",
)
WORK_QUEUE = Rule(
    "job/work-queue",
    N_("{object} has no completions, so it runs {parallelism:Pod} (parallelism) until one succeeds"),
    {"completions": Field("spec.completions"), "parallelism": Field("spec.parallelism")},
    writes="Pod",
)
RETRY = Rule(
    "job/retry",
    N_("{object} is not complete, and counts {failed:Pod} as failed, which is within its backoffLimit of {limit}"),
    {"limit": Field("spec.backoffLimit")},
    writes="Pod",
)
SURPLUS = Rule(
    "job/surplus",
    N_("{object} needs {wanted:Pod} now (parallelism is {parallelism}), and has {active} active"),
    {"parallelism": Field("spec.parallelism"), "completions": Field("spec.completions")},
    writes="Pod",
)
SUSPEND = Rule(
    "job/suspend",
    N_("{object} is suspended (spec.suspend), which stops its active Pods"),
    {"suspend": Field("spec.suspend")},
    writes="Pod",
)
UNTRACK = Rule(
    "job/untrack",
    N_("no Job needs to count the Pod any more, so its finalizer batch.kubernetes.io/job-tracking is removed"),
    {"finalizers": Field("metadata.finalizers")},
    writes="Pod",
)
TOO_MANY_SUCCEEDED = Rule(
    "job/too-many-succeeded",
    N_("it counts {succeeded:Pod} as succeeded, and completions is only {completions}"),
    {"completions": Field("spec.completions")},
    writes="Event",
)

# --- the end, which explains both the deletion of active Pods and the Job's condition

COMPLETE = Rule(
    "job/complete",
    N_("{object} needs {completions:Pod} to succeed, and has {succeeded}"),
    {"completions": Field("spec.completions", default=1)},
    writes="*",
)
SUCCESS_POLICY = Rule(
    "job/success-policy",
    N_("the indexes of {object} that have succeeded meet a rule of its successPolicy"),
    {"rules": Field("spec.successPolicy.rules")},
    writes="*",
)
BACKOFF_LIMIT = Rule(
    "job/backoff-limit",
    N_("{object} counts {failed:Pod} as failed, which is more than its backoffLimit of {limit}"),
    {"limit": Field("spec.backoffLimit")},
    writes="*",
)
RESTART_LIMIT = Rule(
    "job/restart-limit",
    N_(
        "{object} has used up its backoffLimit of {limit}; with restartPolicy {policy}, restarts of containers count "
        "as retries"
    ),
    {"limit": Field("spec.backoffLimit"), "policy": Field("spec.template.spec.restartPolicy")},
    writes="*",
)
TOO_LONG = Rule(
    "job/deadline-exceeded",
    N_("{object} has not finished within {seconds}s (activeDeadlineSeconds)"),
    {"seconds": Field("spec.activeDeadlineSeconds")},
    writes="*",
)
FAILURE_POLICY = Rule(
    "job/failure-policy",
    N_("a failed Pod matches a FailJob rule in the podFailurePolicy of {object}, so there is no retry"),
    {"rules": Field("spec.podFailurePolicy.rules")},
    writes="*",
)
MAX_FAILED_INDEXES = Rule(
    "job/max-failed-indexes",
    N_("more indexes of {object} have failed than its maxFailedIndexes of {most} allows"),
    {"most": Field("spec.maxFailedIndexes")},
    writes="*",
)
FAILED_INDEXES = Rule(
    "job/failed-indexes",
    N_(
        "all indexes of {object} have ended, and at least one has failed with no retry left (backoffLimitPerIndex is "
        "{limit})"
    ),
    {"limit": Field("spec.backoffLimitPerIndex")},
    writes="*",
)
#: The rule for each reason of the condition with which a Job ends.
ENDINGS = {
    "CompletionsReached": COMPLETE,
    "SuccessPolicy": SUCCESS_POLICY,
    "BackoffLimitExceeded": BACKOFF_LIMIT,
    "DeadlineExceeded": TOO_LONG,
    "PodFailurePolicy": FAILURE_POLICY,
    "MaxFailedIndexesExceeded": MAX_FAILED_INDEXES,
    "FailedIndexes": FAILED_INDEXES,
}

# --- waiting

BACK_OFF = Rule(
    "job/back-off",
    N_(
        "the Job has counted a Pod as failed; the back-off starts at 10s and doubles with each failure in a row, and "
        "backoffLimit is {limit}"
    ),
    {"limit": Field("spec.backoffLimit")},
)
DELETED_BACK_OFF = Rule(
    "job/deleted-back-off",
    N_(
        "a Pod that is deleted before it succeeds counts as failed; the back-off starts at 10s and doubles with each "
        "failure in a row, and backoffLimit is {limit}"
    ),
    {"limit": Field("spec.backoffLimit")},
)
INDEX_BACK_OFF = Rule(
    "job/index-back-off",
    N_(
        "the Job has counted a Pod as failed; the back-off starts at 10s and doubles with each failure of its index, "
        "and backoffLimitPerIndex is {limit}"
    ),
    {"limit": Field("spec.backoffLimitPerIndex")},
)
DEADLINE = Rule(
    "job/deadline",
    N_("a Job fails if it is active for more than {seconds}s (activeDeadlineSeconds)"),
    {"seconds": Field("spec.activeDeadlineSeconds")},
)
SUSPENDED = Rule(
    "job/suspended",
    N_("{object} is suspended (spec.suspend)"),
    {"suspend": Field("spec.suspend")},
    sentence=N_("{actor} starts no Pod of {objects}."),
    until=N_("you set spec.suspend to false"),
)
NO_PARALLELISM = Rule(
    "job/no-parallelism",
    N_("its parallelism is {parallelism}"),
    {"parallelism": Field("spec.parallelism")},
    sentence=N_("{actor} starts no Pod of {objects}."),
    until=N_("you raise spec.parallelism"),
)
AT_PARALLELISM = Rule(
    "job/at-parallelism",
    N_("it needs {completions:Pod} to succeed, but may run only {parallelism} at a time (parallelism)"),
    {"completions": Field("spec.completions"), "parallelism": Field("spec.parallelism")},
    sentence=N_("{actor} does not create the next Pod of {objects} yet."),
    until=N_("an active Pod ends"),
)
TERMINATING = Rule(
    "job/terminating",
    N_("with podReplacementPolicy {policy}, a terminating Pod is not replaced"),
    {"policy": Field("spec.podReplacementPolicy")},
    sentence=N_("{actor} does not create the next Pod of {objects} yet."),
    until=N_("that Pod has ended"),
)
MANAGED_ELSEWHERE = Rule(
    "job/managed-elsewhere",
    N_("spec.managedBy leaves it to the controller {manager}"),
    {"manager": Field("spec.managedBy")},
    sentence=N_("{actor} starts no Pod of {objects}."),
    until=N_("that controller finishes it"),
)

# --- the TTL-after-finished controller

TTL_RUNS = Rule(
    "job/ttl-runs",
    N_("a finished Job is kept for {seconds}s (ttlSecondsAfterFinished)"),
    {"seconds": Field("spec.ttlSecondsAfterFinished")},
)
TTL_EXPIRED = Rule(
    "job/ttl-expired",
    N_("{object} finished at least {seconds}s ago (ttlSecondsAfterFinished)"),
    {"seconds": Field("spec.ttlSecondsAfterFinished")},
    writes="Job",
)
