"""Experiments with updates of Deployments and StatefulSets."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random
from typing import Any

from k8slab.engine.controllers.deployment.arithmetic import fenceposts
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at, scaled
from k8slab.notebook.lab.quiz.trial import STARTING, Trial
from k8slab.notebook.lab.quiz.work import Work

IDEA = "Rolling updates"
_DEFAULTS = "Unless a manifest sets them, `maxUnavailable` and `maxSurge` are 25%."
_MISSING_TAG = "registry.invalid/missing:1"
_TYPE, _PARTITION = at("spec.strategy.type"), at("spec.updateStrategy.rollingUpdate.partition")
_UNAVAILABLE, _SURGE = (at(f"spec.strategy.rollingUpdate.{name}") for name in ("maxUnavailable", "maxSurge"))


def of_deployment(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Update a Deployment, with an image that works and with one that does not exist."""
    if field(work[key], "spec.paused"):
        return
    count, replicas = scaled(work, key, rng)
    values: list[int | str] = [0, 1, 2, 3, "10%", "30%", "40%", "50%", "60%"]
    if field(work[key], "spec.strategy.type") == "Recreate":
        fewer = more = [Change(key, _TYPE, "RollingUpdate")]
        deciding = [Cause("Which line decides that?", fewer[0])]
    else:
        fewer = [Change(key, _UNAVAILABLE, value) for value in values]
        more = [Change(key, _SURGE, value) for value in values]
        question = "Apart from the number of replicas, which line decides that?"
        deciding = [Cause(question, Change(key, _UNAVAILABLE, "100%"), [(key, _TYPE)])]
    common = partial(Experiment, IDEA, [key], replicas=replicas, most=count)
    yield common(
        ["You start an update with `kubectl rollout restart`, and the new Pods become ready."],
        "What is the lowest number of ready Pods during the update?",
        "The lowest number of ready Pods during the update is {value}.",
        partial(_fewest_ready, key),
        changes=fewer,
        causes=deciding,
    )
    yield common(
        ["You change the first container's image to one that does not exist."],
        "Five minutes later, how many Pods have `ErrImagePull` or `ImagePullBackOff`?",
        "",
        partial(_waiting, key),
        changes=[*fewer, *more],
    )


def _limits(deployment: Any) -> tuple[int, int, list[str]]:
    """Return how many Pods an update may add and take away, and the sentences that derive the second number."""
    count = deployment.spec.replicas
    if deployment.spec.strategy.type == "Recreate":
        return 0, count, ["The strategy `Recreate` deletes all old Pods before it creates a new one."]
    surge, unavailable = fenceposts(deployment)
    value = deployment.spec.strategy.rollingUpdate.maxUnavailable
    if isinstance(value, int):
        return surge, unavailable, [f"`maxUnavailable` is set to {value}."]
    exact = f"{int(value.rstrip('%')) * count / 100:g}"
    if unavailable > float(exact):
        return surge, unavailable, ["Both limits come to 0, so Kubernetes lets one Pod be unavailable."]
    return (
        surge,
        unavailable,
        [_DEFAULTS, f"`maxUnavailable` is {value} of {count}, or {exact}, rounded down to {unavailable}."],
    )


def _fewest_ready(key: Key, trial: Trial) -> Result:
    before, revision = trial.ready(key), trial.lab.history.revision
    _surge, unavailable, reasons = _limits(trial.get(key))
    trial.kubectl(key.namespace, "rollout", "restart", f"deployment/{key.name}")
    trial.advance(2)
    trial.await_ready([key])
    course = trial.course(key, before, revision)
    fewest = min(value for _time, value in course)
    if fewest != max(len(before) - unavailable, 0):
        raise Unfair("something other than the strategy has decided")
    conclusion = f"So the number of ready Pods falls from {len(before)} to {fewest}, and no further."
    if not unavailable:
        conclusion = "So an old Pod is deleted only after a new one has become ready."
    return Result(fewest, (*reasons, conclusion), course=course)


def _break_image(trial: Trial, key: Key) -> list[Any]:
    """Give a workload an image that does not exist, and return the Pods that have it five minutes later."""
    name = trial.get(key).spec.template.spec.containers[0].name
    trial.kubectl(key.namespace, "set", "image", f"{key.kind.lower()}/{key.name}", f"{name}={_MISSING_TAG}")
    trial.advance(STARTING)
    return [pod for pod in trial.pods(key) if pod.spec.containers[0].image == _MISSING_TAG]


def _waiting(key: Key, trial: Trial) -> Result:
    deployment = trial.get(key)
    count, (surge, unavailable, reasons) = deployment.spec.replicas, _limits(deployment)
    waiting = len(_break_image(trial, key))
    if waiting != min(surge + unavailable, count):
        raise Unfair("something other than the strategy has decided")
    if deployment.spec.strategy.type == "Recreate":
        return Result(waiting, (*reasons, "Then all new Pods are created at once."))
    value = deployment.spec.strategy.rollingUpdate.maxSurge
    if isinstance(value, int):
        reasons.append(f"`maxSurge` is set to {value}.")
    else:
        reasons.append(f"`maxSurge` is {value} of {count}, rounded up to {surge}.")
    reasons.append(f"So the new ReplicaSet gets {surge} + {unavailable} Pods, but no more than the number of replicas.")
    return Result(waiting, (*reasons, "None of them becomes ready, so the update stops there."))


def of_stateful_set(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Update a StatefulSet, with an image that works and with one that does not exist."""
    if field(work[key], "spec.updateStrategy.rollingUpdate.maxUnavailable"):
        return
    count, replicas = scaled(work, key, rng)
    strategy = at("spec.updateStrategy.type")
    changes = [Change(key, _PARTITION, value) for value in range(count)]
    if field(work[key], "spec.updateStrategy.type") == "OnDelete":
        changes = [Change(key, strategy, "RollingUpdate")]
    common = partial(Experiment, IDEA, [key], replicas=replicas, most=count)
    yield common(
        ["You start an update with `kubectl rollout restart`, and the new Pods become ready."],
        "When the update has ended, how many Pods have been replaced?",
        "When the update has ended, the number of replaced Pods is {value}.",
        partial(_updated, key),
        changes=changes,
        causes=[Cause("Apart from the number of replicas, which line decides that?", changes[0], [(key, strategy)])],
        obvious=[count],
    )
    yield common(
        ["You change the first container's image to one that does not exist."],
        "Five minutes later, how many Pods are ready?",
        "",
        partial(_left_ready, key),
    )


def _updated(key: Key, trial: Trial) -> Result:
    old = {pod.metadata.uid for pod in trial.pods(key)}
    spec = trial.get(key).spec
    partition = field(spec, "updateStrategy.rollingUpdate.partition", 0)
    reason = f"Only the Pods whose ordinal is at least the `partition` of {partition} are updated. Ordinals start at 0."
    if spec.updateStrategy.type == "OnDelete":
        partition, reason = len(old), "With `OnDelete`, a Pod gets the new template only when you delete it."
    trial.kubectl(key.namespace, "rollout", "restart", f"statefulset/{key.name}")

    def count() -> int:
        return sum(pod.metadata.uid not in old for pod in trial.ready(key))

    trial.wait(lambda: count() >= len(old) - partition, 3 * STARTING)
    trial.advance(60)
    if count() != max(len(old) - partition, 0) or field(spec, "ordinals.start"):
        raise Unfair("something other than the strategy has decided")
    return Result(count(), (reason,))


def _left_ready(key: Key, trial: Trial) -> Result:
    before = len(trial.ready(key))
    waiting = _break_image(trial, key)
    if len(waiting) != 1 or len(trial.ready(key)) != before - 1:
        raise Unfair("something other than the order of the update has decided")
    reason = f"A StatefulSet replaces one Pod at a time, and begins with `{waiting[0].metadata.name}`."
    return Result(before - 1, (reason, "That Pod never becomes ready, so the others keep the old image."))
