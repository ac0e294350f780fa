"""Experiments with the ConfigMaps and Secrets that a workload's Pods use."""

# i18n: results

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from functools import partial
from random import Random
from typing import Any, NamedTuple

from k8slab.base.i18n import N_
from k8slab.explain.analysis.behaviour.stored_data import processes
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Path, Result, Unfair, at, scaled
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Manifest, Work

IDEA = N_("Configuration")
#: A kubelet refreshes a volume within its sync period and the lifetime of its cache, which are a minute each.
_REFRESH = 300


class _Use(NamedTuple):
    """One key of a ConfigMap or a Secret, as a container gets it: in the variable or the file `place`.

    `reference` is the field that names the `source`, and `mount` is the volume mount of a file.
    """

    source: Key
    entry: str
    container: str
    place: str
    reference: Path
    mount: Path = ()


def of_settings(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Change or delete a ConfigMap or a Secret, and replace some of the Pods."""
    uses = [one for one in _uses(work, key) if not work[one.source].get("immutable")]
    if not uses:
        return
    use, (count, replicas) = rng.choice(uses), scaled(work, key, rng)
    deleted, source = rng.randint(2, count - 1), use.source.name
    common = partial(Experiment, IDEA, [key, use.source], replicas=replicas, most=count)
    changes, causes = [], []
    if use.mount:
        mount = _at(work[key], use.mount)
        if mount.get("subPath"):
            changes = [Change(key, use.mount, {"name": mount["name"], "mountPath": posixpath.dirname(use.place)})]
            causes = [
                Cause(
                    "Which line keeps the new value from the other Pods?",
                    changes[0],
                    field=(key, (*use.mount, "subPath")),
                )
            ]
        else:
            changes = [
                Change(key, use.mount, mount | {"mountPath": use.place, "subPath": posixpath.basename(use.place)})
            ]
        question = f"Five minutes later, in how many Pods does the file `{use.place}` have the new value?"
    else:
        question = f"Five minutes later, in how many Pods does the variable `{use.place}` have the new value?"
    yield common(
        [
            f"You change the key `{use.entry}` of the {use.source.kind} `{source}`.",
            f"Then you delete {deleted} of the Pods.",
        ],
        question,
        "Five minutes later, the number of Pods with the new value is {value}.",
        partial(_after_change, key, use, deleted),
        changes=changes,
        causes=causes,
    )
    is_optional = _at(work[key], use.reference).get("optional")
    switch = Change(key, (*use.reference, "optional"), None if is_optional else True)
    naming = (*use.reference, "secretName" if use.mount and use.source.kind == "Secret" else "name")
    others = [(key, one.reference) for one in uses if one.source == use.source]
    yield common(
        [f"You delete the {use.source.kind} `{source}`.", f"Then you delete {deleted} of the Pods."],
        "Five minutes later, how many Pods are ready?",
        "Five minutes later, the number of ready Pods is {value}.",
        partial(_after_deletion, key, use, deleted),
        changes=[switch],
        causes=[]
        if is_optional
        else [Cause("Which line of the workload keeps the new Pods from starting?", switch, others, (key, naming))],
    )


def _at(manifest: Manifest, path: Path) -> Manifest:
    found: Any = manifest
    for step in path:
        found = found[step]
    return dict(found)


def _uses(work: Work, key: Key) -> Iterator[_Use]:
    def entries(kind: str, name: str) -> Iterator[tuple[Key, str]]:
        source = Key(kind, key.namespace, name)
        manifest = work.manifests.get(source, {})
        yield from ((source, one) for part in ("data", "stringData") for one in manifest.get(part) or ())

    spec, prefix = work.pod_spec(key), f"{POD_SPECS[key.kind]}."
    for place, container in matches(spec, "containers[]", prefix):
        name = container["name"]
        for kind, word in (("ConfigMap", "configMap"), ("Secret", "secret")):
            for path, variable in matches(container, "env[]", f"{place}."):
                named = field(variable, f"valueFrom.{word}KeyRef", {})
                for source, entry in entries(kind, named.get("name", "")):
                    if entry == named.get("key"):
                        yield _Use(source, entry, name, variable["name"], at(f"{path}.valueFrom.{word}KeyRef"))
            for path, group in matches(container, "envFrom[]", f"{place}."):
                for source, entry in entries(kind, field(group, f"{word}Ref.name", "")):
                    yield _Use(source, entry, name, group.get("prefix", "") + entry, at(f"{path}.{word}Ref"))
            for path, volume in matches(spec, "volumes[]", prefix):
                named = volume.get(word) or {}
                files = {one["key"]: one["path"] for one in named.get("items") or ()}
                for source, entry in entries(kind, named.get("name") or named.get("secretName", "")):
                    file = files.get(entry) if files else entry
                    for where, mount in matches(container, "volumeMounts[]", f"{place}."):
                        if file and mount["name"] == volume["name"] and mount.get("subPath", file) == file:
                            full = (
                                mount["mountPath"] if "subPath" in mount else posixpath.join(mount["mountPath"], file)
                            )
                            yield _Use(source, entry, name, full, at(f"{path}.{word}"), at(where))


def _value(trial: Trial, pod: Any, use: _Use) -> str | None:
    for spec, process in processes(trial.lab.cluster, pod):
        if spec.name == use.container:
            found = process.files_at(trial.lab.cluster.clock.now) if use.mount else process.env
            return None if found.get(use.place) is None else str(found[use.place])
    return None


def _delete_pods(trial: Trial, key: Key, count: int) -> None:
    # A StatefulSet creates its Pods in order, so the last ones are deleted.
    names = [pod.metadata.name for pod in trial.pods(key)[-count:]]
    trial.kubectl(key.namespace, "delete", "pod", "--wait=false", *names)
    trial.advance(_REFRESH)


def _after_change(key: Key, use: _Use, deleted: int, trial: Trial) -> Result:
    before = trial.pods(key)
    old = _value(trial, before[0], use)
    if old is None:
        raise Unfair("the container does not get the key")
    # A line break keeps most files valid, and a digit most variables.
    patch = {"stringData" if use.source.kind == "Secret" else "data": {use.entry: old + ("\n" if use.mount else "1")}}
    trial.lab.client.patch(use.source.kind, use.source.name, patch, key.namespace)
    trial.advance(2)
    _delete_pods(trial, key, deleted)
    pods = trial.ready(key)
    count = sum(_value(trial, pod, use) != old for pod in pods)
    mounts = (one for container in pods[0].spec.containers for one in container.volumeMounts or ()) if pods else ()
    is_fixed = not use.mount or any(one.subPath and one.mountPath == use.place for one in mounts)
    if len(pods) != len(before) or count != (deleted if is_fixed else len(pods)):
        raise Unfair("something other than the way of passing the value has decided")
    if not use.mount:
        return Result(
            count, ("A container gets its variables when it starts, so only the new Pods have the new value.",)
        )
    if is_fixed:
        return Result(count, ("A file with a `subPath` is never updated, so only the new Pods have the new value.",))
    return Result(count, ("The kubelet updates the files of a mounted volume in running Pods too.",))


def _after_deletion(key: Key, use: _Use, deleted: int, trial: Trial) -> Result:
    before, revision = trial.ready(key), trial.lab.history.revision
    trial.kubectl(key.namespace, "delete", use.source.kind.lower(), use.source.name)
    _delete_pods(trial, key, deleted)
    count, course = len(trial.ready(key)), trial.course(key, before, revision)
    is_optional = _at(trial.manifests[key], use.reference).get("optional")
    if count != len(before) - (0 if is_optional else deleted):
        raise Unfair("the result depends on what the program does without the value")
    if is_optional:
        trial.require_known_programs(key)
        return Result(count, ("With `optional: true`, a container starts without the value.",), course=course)
    reasons = (
        "The running containers are not affected.",
        f"The kubelet does not start a new one without `{use.source.name}`.",
    )
    return Result(count, reasons, course=course)
