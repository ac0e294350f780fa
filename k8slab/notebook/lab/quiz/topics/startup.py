"""Experiments with a workload's start: a fault that keeps its Pods unready, and the loss of what they depend on."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.base.i18n import N_
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.notebook.lab.quiz.experiment import Change, Experiment, Result, Unfair, at, scaled
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import SCALABLE, Work

#: The fields of a Pod spec that name something, so that a typo in them keeps the Pod from starting.
_NAMES = (
    "containers[].env[].valueFrom.configMapKeyRef.key",
    "containers[].env[].valueFrom.secretKeyRef.key",
    "containers[].envFrom[].configMapRef.name",
    "containers[].envFrom[].secretRef.name",
    "volumes[].configMap.name",
    "volumes[].secret.secretName",
    "volumes[].persistentVolumeClaim.claimName",
    "serviceAccountName",
)
_PORTS = ("containers[].readinessProbe.httpGet.port", "containers[].readinessProbe.tcpSocket.port")
#: The seconds after which the Pods are counted.
_WATCHED = 180


def of_faults(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Start a workload in which one name, port or amount is wrong."""
    spec, prefix = work.pod_spec(key), f"{POD_SPECS[key.kind]}."
    faults = []
    for pattern in _NAMES:
        faults += [Change(key, at(path), name[:-1] or "x") for path, name in matches(spec, pattern, prefix)]
    for pattern in _PORTS:
        ports = matches(spec, pattern, prefix)
        faults += [Change(key, at(path), port + 1) for path, port in ports if isinstance(port, int)]
    for path, resources in matches(spec, "containers[].resources", prefix):
        if field(resources, "requests.cpu") and not field(resources, "limits.cpu"):
            faults.append(Change(key, at(f"{path}.requests.cpu"), "100"))
        if field(resources, "limits.memory") and not field(resources, "requests.memory"):
            faults.append(Change(key, at(f"{path}.limits.memory"), "8Mi"))
    for name, value in (spec.get("nodeSelector") or {}).items():
        faults.append(Change(key, at(f"{prefix}nodeSelector", name), f"{value}s"))
    # A wrong image is the easiest fault to find, so it is only one among the others.
    if not faults or rng.random() < 0.15:
        for path, image in matches(spec, "containers[].image", prefix):
            faults.append(Change(key, at(path), _misspelled(image)))
    told = "After three minutes, the number of ready Pods is {value}."
    run = partial(_ready_after_start, key)
    yield Experiment(
        "Starting Pods",
        [key],
        [],
        "",
        told,
        run,
        faults=faults,
        waits=False,
        places_pods=True,
        prepare=Trial.label_nodes,
    )


def _misspelled(image: str) -> str:
    """Swap the second and the third letter of an image's name."""
    start = image.rfind("/") + 2
    return image[:start] + image[start : start + 2][::-1] + image[start + 2 :]


def _ready_after_start(key: Key, trial: Trial) -> Result:
    trial.advance(_WATCHED)
    return Result(len(trial.ready(key)), ())


def of_dependencies(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Stop a workload that another one calls."""
    count, replicas = scaled(work, key, rng, least=2)
    for other in work.needed([key]):
        if other.kind not in SCALABLE:
            continue
        containers = work.pod_spec(key).get("containers") or ()
        probes = [at(path) for path, _probe in matches(work[key], "spec.template.spec.containers[].readinessProbe")]
        services = work.services_of(other)
        # What a program answers to an HTTP probe without its dependency is not in the manifest.
        if any(field(one, f"{name}.httpGet") for one in containers for name in ("readinessProbe", "livenessProbe")):
            continue
        yield Experiment(
            N_("Probes"),
            [key, *services],
            [f"You scale `{other.name}`, which is behind the Service, to 0 replicas."],
            f"Five minutes later, how many Pods of `{key.name}` are ready?",
            "",
            partial(_ready_without, key, other),
            most=count,
            replicas=replicas,
            changes=[Change(key, path, None) for path in probes],
        )


def _ready_without(key: Key, other: Key, trial: Trial) -> Result:
    before, revision = trial.ready(key), trial.lab.history.revision
    trial.require_known_programs(key)
    trial.kubectl(other.namespace, "scale", f"{other.kind.lower()}/{other.name}", "--replicas=0")
    trial.advance(300)
    ready = trial.ready(key)
    if any(one.restartCount for pod in trial.pods(key) for one in pod.status.containerStatuses):
        raise Unfair("a container that restarts is ready only at times")
    reason = "Only a Pod's own probes decide whether it is ready, and none of them tests the dependency."
    if not ready:
        reason = "The readiness probe tests the dependency, so it fails in every Pod."
    return Result(len(ready), (reason,), course=trial.course(key, before, revision))
