"""Experiments with Jobs and CronJobs. The question states how long a Pod works, and how it ends."""

# i18n: results

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import partial
from random import Random
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.explain.analysis.fields import condition, field
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Work

_JOBS, _CRON_JOBS = "Jobs", "CronJobs"
_MINUTE, _HOUR = 60, 3600
#: A CronJob is watched for one of these numbers of minutes, and for at most this many Jobs.
_SPANS: tuple[int, ...] = (10, 30, 60, 180, 360, 720, 1440, 2880)
_MAX_JOBS = 12
#: These fields change how a Job counts, in ways that the explanations do not cover.
_SPECIAL = ("suspend", "podFailurePolicy", "successPolicy", "backoffLimitPerIndex", "managedBy")


def _running(key: Key, script: str, trial: Trial) -> None:
    trial.replace_programs(key, script)


def _created(trial: Trial, kind: str) -> list[Any]:
    """List the objects of a kind that controllers have created, even if they are gone."""
    found = (one.after for one in trial.lab.history.changes(trial.revision) if one.before is None)
    return [one for one in found if getattr(one, "kind", "") == kind and one.metadata.ownerReferences]


def of_job(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Run a Job whose Pods fail, and one whose Pods take a while."""
    spec = work[key].get("spec", {})
    if any(spec.get(name) for name in _SPECIAL) or spec.get("completions", 1) > 20 or spec.get("parallelism", 1) > 20:
        return
    common = partial(Experiment, _JOBS, [key], waits=False)
    if work.pod_spec(key).get("restartPolicy") == "Never" and spec.get("parallelism", 1) == 1:
        changes = [Change(key, at("spec.backoffLimit"), value) for value in (0, 1, 2, 3, 4, 5)]
        yield common(
            ["Suppose that every Pod fails immediately, whatever its command."],
            "How many Pods does the Job create before it gives up?",
            "The number of Pods that the Job creates before it gives up is {value}.",
            partial(_attempts, key),
            prepare=partial(_running, key, "exit 1"),
            changes=changes,
            causes=[Cause("Which line sets that number?", rng.choice(changes))],
        )
    minutes, rounds = rng.choice((4, 6, 10)), rng.randint(1, 3)
    changes = [
        Change(key, at(f"spec.{name}"), value) for name in ("completions", "parallelism") for value in (2, 3, 4, 5, 7)
    ]
    yield common(
        [f"Suppose that every Pod runs for {minutes} minutes and succeeds, whatever its command."],
        f"How many Pods has the Job created after {rounds * minutes - minutes // 2} minutes?",
        "",
        partial(_progress, key, minutes, rounds),
        prepare=partial(_running, key, f"sleep {minutes * _MINUTE}"),
        changes=changes,
        obvious=[1, spec.get("completions", 1)],
    )


def _attempts(key: Key, trial: Trial) -> Result:
    limit = trial.get(key).spec.backoffLimit
    if limit > 8 or trial.get(key).spec.activeDeadlineSeconds:
        raise Unfair("the answer depends on the delays between the attempts")
    trial.advance(_HOUR)
    count = len(_created(trial, "Pod"))
    if count != limit + 1:
        raise Unfair("something other than the limit has decided")
    return Result(
        count,
        (
            f"`backoffLimit` is {limit}. It counts the retries after the first attempt, and its default is 6.",
            "With `restartPolicy: Never`, each attempt is a new Pod.",
        ),
    )


def _progress(key: Key, minutes: int, rounds: int, trial: Trial) -> Result:
    spec = trial.get(key).spec
    trial.advance((rounds * minutes - minutes // 2) * _MINUTE)
    count, parallel = len(_created(trial, "Pod")), spec.parallelism
    if count != min(parallel * rounds, spec.completions or parallel):
        raise Unfair("something other than the parallelism has decided")
    if spec.completions is None:
        return Result(
            count, ("Without `completions`, the Job starts `parallelism` Pods, and no more once one has succeeded.",)
        )
    return Result(
        count,
        (
            f"`parallelism` is {parallel}, so up to that many Pods start every {minutes} minutes.",
            f"The Job creates no more Pods than its `completions`, which is {spec.completions}.",
        ),
    )


def of_cron_job(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Watch a CronJob for a while, with Jobs that succeed and with Jobs that never end."""
    spec = work[key].get("spec", {})
    job = field(spec, "jobTemplate.spec", {})
    if (
        spec.get("suspend")
        or spec.get("timeZone") not in (None, "UTC", "Etc/UTC")
        or any(job.get(name) for name in _SPECIAL)
    ):
        return
    words = str(spec.get("schedule")).split()
    fields_set = [index for index, word in enumerate(words[:3]) if word.isdecimal()]
    # A schedule with a fixed minute needs hours, and one with a fixed hour needs days.
    spans = _SPANS[6:] if 1 in fields_set else _SPANS[3:7] if 0 in fields_set else _SPANS[:4]
    if every := re.fullmatch(r"\*(?:/(\d+))?", words[0]):
        spans = tuple(one for one in spans if one <= _MAX_JOBS * int(every[1] or 1)) or spans
    minutes, start = rng.choice(spans), rng.randint(1, 58)
    common = partial(Experiment, _CRON_JOBS, [key], waits=False, held=[key], most=_MAX_JOBS)
    watch = partial(_watch, key, start, minutes)
    succeeding = partial(_running, key, "true")
    watched = (
        f"You watch the CronJob for {minutes} minutes."
        if minutes < 180
        else f"You watch the CronJob for {minutes // 60} hours."
    )
    schedules = [
        "*/20 * * * *",
        "0,45 * * * *",
        "10 */2 * * *",
        "30 1-4 * * *",
        "0 */5 * * *",
        "0 6,18 * * *",
        "*/4 * * * *",
    ]
    yield common(
        ["Suppose that each Job succeeds within seconds.", watched],
        "How many Jobs does it create?",
        "",
        partial(_scheduled, key, watch),
        prepare=succeeding,
        changes=[Change(key, at("spec.schedule"), one) for one in schedules],
        obvious=[0, minutes, minutes // 60],
    )
    history = [Change(key, at("spec.successfulJobsHistoryLimit"), value) for value in (0, 1, 2, 4, 5)]
    if job.get("ttlSecondsAfterFinished") is None:
        yield common(
            ["Suppose that each Job succeeds within seconds.", watched],
            "How many Jobs exist at the end?",
            "The number of Jobs that exist at the end is {value}.",
            partial(_kept, key, watch),
            prepare=succeeding,
            changes=history,
            causes=[Cause("Which line removes the others?", history[-1])],
            obvious=[0, minutes, minutes // 60],
        )
    if not job.get("activeDeadlineSeconds"):
        policies = [Change(key, at("spec.concurrencyPolicy"), one) for one in ("Allow", "Forbid", "Replace")]
        yield common(
            ["Suppose that no Job ever ends.", watched],
            "How many Jobs does it create?",
            "The number of Jobs that it creates is {value}.",
            partial(_overlapping, key, watch),
            prepare=partial(_running, key, "sleep infinity"),
            changes=policies,
            causes=[Cause("Which line keeps it from creating more?", policies[0])],
            obvious=[0, minutes, minutes // 60],
        )


def _watch(key: Key, start: int, minutes: int, trial: Trial) -> tuple[list[Any], tuple[str, ...]]:
    """Apply a CronJob in the middle of a minute, and return the Jobs that it creates and the sentence with the time."""
    trial.advance(start * _MINUTE + 30 - trial.lab.now)
    clock = trial.lab.cluster.clock
    time = datetime.fromtimestamp((clock.epoch + clock.now) // SECOND, UTC)
    trial.since = trial.lab.now
    trial.apply(key)
    for _step in range(4):
        trial.advance(minutes * _MINUTE / 4)
        if len(jobs := _created(trial, "Job")) > _MAX_JOBS:
            raise Unfair("there are too many Jobs to count")
    if field(trial.get(key), "spec.schedule").split()[4:] not in ([], ["*"]):
        raise Unfair("the question does not name the day of the week")
    return jobs, (f"It is {time:%Y-%m-%d %H:%M:%S} in the cluster's time zone.",)


def _times(jobs: list[Any]) -> str:
    times = ", ".join(str(one.metadata.creationTimestamp)[11:16] for one in jobs)
    return f"The Jobs are created at {times}." if jobs else "The schedule has no time in that period."


def _scheduled(key: Key, watch: partial[tuple[list[Any], tuple[str, ...]]], trial: Trial) -> Result:
    jobs, facts = watch(trial)
    return Result(
        len(jobs),
        (
            "The fields of a schedule are the minute, the hour, the day, the month and the day of the week.",
            _times(jobs),
        ),
        facts,
    )


def _kept(key: Key, watch: partial[tuple[list[Any], tuple[str, ...]]], trial: Trial) -> Result:
    jobs, facts = watch(trial)
    left, limit = trial.lab.list("jobs", key.namespace), trial.get(key).spec.successfulJobsHistoryLimit
    if len(left) != min(len(jobs), limit) or not all(condition(one, "Complete", "True") for one in left):
        raise Unfair("a Job is still running")
    return Result(
        len(left), (_times(jobs), f"`successfulJobsHistoryLimit` is {limit}, so no more than that are kept."), facts
    )


def _overlapping(key: Key, watch: partial[tuple[list[Any], tuple[str, ...]]], trial: Trial) -> Result:
    jobs, facts = watch(trial)
    reasons = {
        "Allow": "With the `concurrencyPolicy` `Allow`, which is the default, Jobs run side by side.",
        "Forbid": "With the `concurrencyPolicy` `Forbid`, no Job is created while another one runs.",
        "Replace": "With the `concurrencyPolicy` `Replace`, each new Job takes the place of the running one.",
    }
    return Result(len(jobs), (_times(jobs), reasons[trial.get(key).spec.concurrencyPolicy]), facts)
