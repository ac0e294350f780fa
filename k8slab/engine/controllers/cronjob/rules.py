"""The rules of the CronJob controller, with which walkthroughs explain its decisions."""

from __future__ import annotations

from k8slab.base.sim.decisions import N_, Field, Rule

DUE = Rule(
    "cronjob/due",
    N_("a run of {object} is due by its schedule {schedule}"),
    {"schedule": Field("spec.schedule"), "zone": Field("spec.timeZone")},
    writes="Job",
)
REPLACE = Rule(
    "cronjob/replace",
    N_("the next run of {object} is due while an earlier Job is still active, and concurrencyPolicy is {policy}"),
    {"policy": Field("spec.concurrencyPolicy")},
    writes="Job",
)
HISTORY = Rule(
    "cronjob/history-limit",
    N_("{object} has {count:Job} with the condition {condition}, and keeps the newest {limit} ({setting})"),
    {"limit": Field("spec.{setting}")},
    writes="Job",
)
NOT_DUE = Rule(
    "cronjob/not-due",
    N_("its schedule is {schedule}"),
    {"schedule": Field("spec.schedule"), "zone": Field("spec.timeZone")},
)
SUSPENDED = Rule(
    "cronjob/suspended",
    N_("{object} is suspended (spec.suspend)"),
    {"suspend": Field("spec.suspend")},
    sentence=N_("{actor} starts no Job for {objects}."),
    until=N_("you set spec.suspend to false"),
)
FORBID = Rule(
    "cronjob/forbid",
    N_("an earlier Job is still active, and concurrencyPolicy is {policy}"),
    {"policy": Field("spec.concurrencyPolicy")},
    sentence=N_("{actor} does not start the run of {objects} that is due."),
    until=N_("the active Job has finished"),
)
TOO_LATE = Rule(
    "cronjob/too-late",
    N_("it could not start within {seconds}s of its scheduled time (startingDeadlineSeconds)"),
    {"seconds": Field("spec.startingDeadlineSeconds")},
    sentence=N_("{actor} skips a run of {objects}."),
    until=N_("the next run is due"),
)
NEVER = Rule(
    "cronjob/never",
    N_("its schedule {schedule} names a date that does not occur"),
    {"schedule": Field("spec.schedule")},
    sentence=N_("{actor} starts no Job for {objects}."),
    until=N_("you change the schedule"),
    is_stuck=True,
)
INVALID_SCHEDULE = Rule(
    "cronjob/invalid-schedule",
    N_("{schedule} is not a valid schedule"),
    {"schedule": Field("spec.schedule")},
    sentence=N_("{actor} starts no Job for {objects}."),
    until=N_("you change the schedule"),
    is_stuck=True,
)
UNKNOWN_ZONE = Rule(
    "cronjob/unknown-zone",
    N_("the controller does not know the time zone {zone}"),
    {"zone": Field("spec.timeZone")},
    sentence=N_("{actor} starts no Job for {objects}."),
    until=N_("you change spec.timeZone"),
    is_stuck=True,
)
MANY_MISSED = Rule(
    "cronjob/many-missed",
    N_("more than 100 runs were due without starting, and only the latest can still start"),
    {"schedule": Field("spec.schedule"), "seconds": Field("spec.startingDeadlineSeconds")},
    writes="Event",
)
UNEXPECTED_JOB = Rule(
    "cronjob/unexpected-job",
    N_(
        "{job} names it as its owner but is not in its status.active, as after kubectl create job --from, so "
        "concurrencyPolicy ignores that Job"
    ),
    {"owner": Field("metadata.ownerReferences[0].name", "job"), "active": Field("status.active")},
    writes="Event",
)
