"""Experiments with PodDisruptionBudgets: how many evictions one allows."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field
from k8slab.explain.analysis.graph import Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, scaled
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import SCALABLE, Work


def of_budget(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Evict all Pods of a budget at once, as a drain does."""
    workloads = work.selected(key.namespace, field(work[key], "spec.selector.matchLabels", {}))
    names = [one for one in ("minAvailable", "maxUnavailable") if field(work[key], f"spec.{one}") is not None]
    if len(workloads) != 1 or workloads[0].kind not in SCALABLE or len(names) != 1:
        return
    (count, replicas), path = scaled(work, workloads[0], rng, least=4), ("spec", names[0])
    opened = Change(key, path, 0 if names[0] == "minAvailable" else "100%")
    yield Experiment(
        "Disruption budgets",
        [key, workloads[0]],
        ["You request the eviction of all these Pods at once, as a drain of their node would."],
        "How many evictions are allowed before any new Pod is ready?",
        "Before any new Pod is ready, the number of allowed evictions is {value}.",
        partial(_evictions, key, workloads[0], names[0]),
        most=count,
        replicas=replicas,
        changes=[Change(key, path, value) for value in (1, 2, 3, "30%", "50%", "60%", "70%")],
        causes=[Cause("Apart from the number of replicas, which line makes a drain wait?", opened)],
    )


def _evictions(key: Key, workload: Key, name: str, trial: Trial) -> Result:
    pods, budget, revision = trial.ready(workload), trial.get(key), trial.lab.history.revision
    needed, allowed = budget.status.desiredHealthy or 0, 0
    for pod in pods:
        try:
            trial.lab.client.evict(pod)
        except K8sLabError:
            break
        allowed += 1
    if allowed != max(len(pods) - needed, 0):
        raise Unfair("the budget selects other Pods too")
    trial.advance(60)
    value = getattr(budget.spec, name)
    reason = (
        f"`{name}` is {value} of {len(pods)}, rounded up." if isinstance(value, str) else f"`{name}` is set to {value}."
    )
    conclusion = (
        f"So the number of Pods that must stay ready is {needed}, and the API server refuses further evictions."
    )
    return Result(allowed, (reason, conclusion), course=trial.course(workload, pods, revision))
