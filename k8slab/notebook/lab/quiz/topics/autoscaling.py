"""Experiments with HorizontalPodAutoscalers: the number of replicas that one chooses for a use of CPU."""

# i18n: results

from __future__ import annotations

import math
from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.base.i18n import N_
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
from k8slab.kube.api import quantity
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Result, Unfair, at
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import SCALABLE, Work
from k8slab.programs.runtime.program import Program

_REQUEST = "spec.template.spec.containers[0].resources.requests.cpu"
_VALUE = "spec.metrics[0].resource.target.averageValue"
_TARGETS = ("spec.metrics[0].resource.target.averageUtilization", "spec.targetCPUUtilizationPercentage", _VALUE)
_IMAGE = "registry.example.com/steady:1"
#: The autoscaler ignores the CPU of a Pod for up to five minutes after its start.
_WARM_UP = 360


def of_autoscaler(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Let each Pod use a constant amount of CPU, and watch the autoscaler's first decision."""
    manifest, workloads = work[key], [one for one in work.named(key) if one.kind in SCALABLE]
    path = next((one for one in _TARGETS if field(manifest, one)), "")
    if not workloads or not path or len(field(manifest, "spec.metrics", [0])) != 1:
        return
    workload, target = workloads[0], field(manifest, path)
    request = quantity.milli(field(work[workload], _REQUEST, 0))
    least, most = field(manifest, "spec.minReplicas", 1), field(manifest, "spec.maxReplicas", 1)
    is_cpu = field(manifest, "spec.metrics[0].resource.name", "cpu") == "cpu"
    if not request and path != _VALUE:
        return
    if not is_cpu or len(work.pod_spec(workload)["containers"]) != 1 or not least < most or least > 6:
        return
    count = rng.randint(least, min(most - 1, 6))
    aim = quantity.milli(target) if path == _VALUE else request * target / 100
    used = round(aim * rng.choice((1.3, 1.4, 1.6, 1.8, 1.9)) / 10) * 10
    changes = [Change(key, at(path), value) for value in (30, 40, 50, 60, 70, 80)]
    changes += [Change(workload, at(_REQUEST), f"{request * factor // 4}m") for factor in (3, 5)]
    if path == _VALUE:
        changes = [Change(key, at(path), f"{int(aim) * factor // 4}m") for factor in (3, 5)]
    changes.append(Change(key, at("spec.maxReplicas"), count + 1))
    question = "The autoscaler divides the use of CPU by a value, to get a percentage. Which line has that value?"
    yield Experiment(
        N_("Autoscaling"),
        [key, workload],
        [f"Each Pod has been using `{used}m` of CPU for a while, when the autoscaler begins to work."],
        "To how many replicas does it scale in its first step?",
        "In its first step, it scales to {value} replicas.",
        partial(_first_step, key, workload, path, used),
        replicas={workload: count},
        prepare=partial(_use_cpu, workload, used),
        held=[key],
        changes=changes,
        causes=[] if path == _VALUE else [Cause(question, Change(workload, at(_REQUEST), f"{request * 5 // 4}m"))],
    )


def _use_cpu(workload: Key, used: int, trial: Trial) -> None:
    trial.lab.images[_IMAGE] = Program(cpu=used)
    for _path, container in matches(trial.manifests[workload], "spec.template.spec.containers[]"):
        if quantity.milli(field(container, "resources.limits.cpu", "1000")) < used:
            raise Unfair("the limit forbids this use")
        for name in ("command", "args", "readinessProbe", "livenessProbe", "startupProbe"):
            container.pop(name, None)
        container["image"] = _IMAGE


def _first_step(key: Key, workload: Key, path: str, used: int, trial: Trial) -> Result:
    trial.advance(_WARM_UP)
    before, revision, trial.since = trial.get(workload), trial.lab.history.revision, trial.lab.now
    count, request = before.spec.replicas, quantity.milli(field(before, _REQUEST, 0))
    trial.apply(key)
    trial.advance(20)
    versions = (
        one.after
        for one in trial.lab.history.changes(revision)
        if field(one.after, "metadata.uid") == before.metadata.uid
    )
    scaled = next((one.spec.replicas for one in versions if one.spec.replicas != count), count)
    target, most = field(trial.manifests[key], path), field(trial.manifests[key], "spec.maxReplicas")
    if path == _VALUE:
        share, target = used, quantity.milli(target)
        exact, reason = float(used), f"The target is an average of `{target}m` for each Pod, whatever the Pods request."
    else:
        share, exact = used * 100 // request, used * 100 / request
        reason = f"`{used}m` is {share}% of the request of `{request}m`, and the target is {target}%."
    wanted = math.ceil(count * share / target)
    # A learner who does not round the percentage down, as Kubernetes does, must get the same number.
    if scaled <= count or scaled != min(wanted, most) or wanted != math.ceil(count * exact / target):
        raise Unfair("something other than the formula has decided")
    reasons = [reason, f"{count} × {share} / {target} is rounded up to {wanted}."]
    if wanted > most:
        reasons.append(f"`maxReplicas` limits that to {most}.")
    return Result(scaled, tuple(reasons))
