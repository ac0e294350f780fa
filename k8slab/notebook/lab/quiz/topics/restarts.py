"""Experiments with a Pod's restart policy."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.base.i18n import N_
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Work

_POLICIES = ("Always", "OnFailure", "Never")


def of_pod(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Let a Pod's only container end again and again."""
    spec = work.pod_spec(key)
    if len(spec["containers"]) != 1 or spec.get("activeDeadlineSeconds") or spec["containers"][0].get("restartPolicy"):
        return
    # After ten minutes of running, the kubelet forgets its backoff, so no delay adds up.
    minutes, ends, code = rng.choice((20, 30, 40)), rng.randint(2, 6), rng.choice((0, 0, 1))
    changes = [Change(key, at("spec.restartPolicy"), one) for one in _POLICIES]
    yield Experiment(
        N_("Restarts"),
        [key],
        [f"Suppose that the container runs for {minutes} minutes and exits with code {code}, whatever its command."],
        f"What does `RESTARTS` show after {ends * minutes + minutes // 2} minutes?",
        "The number of restarts that the Pod gets to is {value}.",
        partial(_restarts, key, minutes, ends, code),
        most=8,
        prepare=lambda trial: trial.replace_programs(key, f"sleep {minutes * 60}; exit {code}"),
        changes=changes,
        causes=[Cause("Which line decides whether the container is restarted?", rng.choice(changes))],
        waits=False,
    )


def _restarts(key: Key, minutes: int, ends: int, code: int, trial: Trial) -> Result:
    trial.advance((ends * minutes + minutes // 2) * 60)
    pod = trial.get(key)
    policy, count = pod.spec.restartPolicy, sum(one.restartCount or 0 for one in pod.status.containerStatuses or ())
    if count != (ends if policy == "Always" or (policy == "OnFailure" and code) else 0):
        raise Unfair("something other than the restart policy has decided")
    reasons = {
        "Always": "With `Always`, which is the default, the kubelet restarts a container even after a success.",
        "OnFailure": "With `OnFailure`, the kubelet restarts a container only if its exit code is not 0.",
        "Never": "With `Never`, the Pod ends with its container.",
    }
    return Result(count, (reasons[policy],))
