"""Experiments with volumes: which files outlive a container or a Pod, and what happens to claims."""

# i18n: results

from __future__ import annotations

import posixpath
import shlex
from collections.abc import Iterator
from functools import partial
from random import Random
from typing import Any

from k8slab.base.i18n import N_
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.explain.analysis.real_images import mount_at
from k8slab.kube.api import quantity
from k8slab.notebook.lab.quiz.experiment import (
    Case,
    Cause,
    Change,
    Experiment,
    Result,
    Unfair,
    at,
    counted,
    drawn,
    numbered,
    scaled,
)
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import Manifest, Work

_FILES, _CLAIMS = N_("Volumes"), "Claims and storage classes"
_MODES = ("ReadWriteOnce", "ReadWriteMany", "ReadOnlyMany")


def of_files(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Write files in a container, and then restart it or replace its Pod."""
    spec, prefix = work.pod_spec(key), f"{POD_SPECS[key.kind]}."
    volumes = {one["name"]: (path, one) for path, one in matches(spec, "volumes[]", prefix)}
    writable = [name for name, (_path, one) in volumes.items() if "emptyDir" in one or "persistentVolumeClaim" in one]
    writable += [name for _path, name in matches(work[key], "spec.volumeClaimTemplates[].metadata.name")]
    for place, container in matches(spec, "containers[]", prefix):
        mounts = [
            (path, one) for path, one in matches(container, "volumeMounts[]", f"{place}.") if one["name"] in writable
        ]
        mounts = [(path, one) for path, one in mounts if not one.get("readOnly")]
        if not mounts:
            continue
        is_restart = key.kind == "Pod" or rng.random() < 0.4
        inside, outside, changes = [], ["/tmp/a.txt", "/opt/b.txt"], []
        for path, mount in mounts:
            folder = mount["mountPath"].rstrip("/")
            inside += [f"{folder}/c.txt", f"{folder}/d.txt", f"{folder}/old/e.txt"]
            outside += [posixpath.join(posixpath.dirname(folder), "f.txt"), f"{folder}-old/g.txt"]
            changes.append(Change(key, at(f"{path}.mountPath"), f"{folder}-old"))
            where, volume = volumes.get(mount["name"], ("", {}))
            if "persistentVolumeClaim" in volume:
                changes.append(Change(key, at(where), {"name": mount["name"], "emptyDir": {}}))
        case = partial(_file_case, container["name"])
        cases = drawn(rng, [*map(case, inside)], [*map(case, outside)], 4)
        action = (
            "Then the container is killed, and the kubelet restarts it."
            if is_restart
            else "Then you delete its Pod, and wait for the new one."
        )
        shown = [key, *(one for one in work.named(key) if one.kind == "PersistentVolumeClaim")]
        yield Experiment(
            _FILES,
            shown,
            [f"In the container `{container['name']}`, you write these files:", *numbered(cases), action],
            "How many of the files are still there?",
            "",
            partial(_kept_files, key, container["name"], cases, is_restart),
            most=len(cases),
            changes=changes,
        )
        path, mount = rng.choice(mounts)
        file = f"{mount['mountPath'].rstrip('/')}/c.txt"
        where, volume = volumes.get(mount["name"], ("", {}))
        # With a single mount, the question would give its own answer away.
        if ("emptyDir" in volume and not is_restart) or len(container["volumeMounts"]) < 2:
            continue
        moved = Change(key, at(f"{path}.mountPath"), "/mnt/elsewhere")
        yield Experiment(
            _FILES,
            shown,
            [
                f"In the container `{container['name']}`, you write the file `{file}`.",
                action,
                "The file is still there.",
            ],
            "",
            "",
            partial(_kept_files, key, container["name"], [case(file)], is_restart),
            causes=[Cause("Which mount puts this file on a volume? Name its `mountPath`.", moved, [(key, at(path))])],
            expected=1,
        )


def _sh(trial: Trial, pod: Any, container: str, script: str) -> str:
    return trial.kubectl(pod.metadata.namespace, "exec", pod.metadata.name, "-c", container, "--", "sh", "-c", script)


def _file_case(container: str, file: str) -> Case:
    def test(trial: Trial) -> tuple[bool, str]:
        pod = trial.subject
        is_kept = "yes" in _sh(trial, pod, container, f"test -f {shlex.quote(file)} && echo yes || true")
        mount = mount_at(next(one for one in pod.spec.containers if one.name == container), file)
        volume = next((one for one in pod.spec.volumes or () if mount and one.name == mount.name), None)
        if volume is None:
            expected, reason = False, "It is lost: it was on none of the Pod's volumes."
        elif volume.persistentVolumeClaim:
            expected, reason = True, "It is kept: it is on a PersistentVolume."
        elif volume.emptyDir is not None and is_kept:
            expected, reason = True, "It is kept: an `emptyDir` lives as long as its Pod."
        elif volume.emptyDir is not None:
            expected, reason = False, "It is lost: an `emptyDir` is deleted with its Pod."
        else:
            raise Unfair("the file is on another type of volume")
        if is_kept != expected:
            raise Unfair("something other than the volumes has decided")
        return is_kept, reason

    return Case(f"`{file}`", test)


def _kept_files(key: Key, container: str, cases: list[Case], is_restart: bool, trial: Trial) -> Result:
    before = trial.pods(key)
    pod, files = before[-1], [case.sentence.strip("`") for case in cases]
    for file in files:
        _sh(trial, pod, container, f"mkdir -p {shlex.quote(posixpath.dirname(file))} && echo 1 > {shlex.quote(file)}")
    if is_restart:
        status = next(one for one in pod.status.containerStatuses if one.name == container)
        trial.lab.node(pod.spec.nodeName).run(f"crictl stop {status.containerID.partition('://')[2]}")
    else:
        trial.kubectl(key.namespace, "delete", "pod", pod.metadata.name)

    def successor() -> Any:
        for one in trial.ready(key):
            is_new = all(one.metadata.uid != old.metadata.uid for old in before)
            if is_new or (
                one.metadata.uid == pod.metadata.uid and any(s.restartCount for s in one.status.containerStatuses)
            ):
                return one
        return None

    if not trial.wait(successor):
        raise Unfair("the container does not come back")
    trial.subject = successor()
    return counted(trial, cases)


def of_claim_templates(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Scale a StatefulSet down, and count its claims."""
    if not field(work[key], "spec.volumeClaimTemplates"):
        return
    count, replicas = scaled(work, key, rng)
    fewer, path = rng.randint(1, count - 1), at("spec.persistentVolumeClaimRetentionPolicy.whenScaled")
    deletes = field(work[key], "spec.persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete"
    switch = Change(key, path, "Retain" if deletes else "Delete")
    yield Experiment(
        _CLAIMS,
        [key],
        [f"Later you scale it down to {fewer}."],
        "When the removed Pods are gone, how many claims of the StatefulSet exist?",
        "When the removed Pods are gone, the number of claims of the StatefulSet is {value}.",
        partial(_claims_left, key, fewer),
        replicas=replicas,
        changes=[switch],
        causes=[Cause("Which line decides what happens to the other claims?", switch)],
    )


def _claims_left(key: Key, fewer: int, trial: Trial) -> Result:
    spec = trial.get(key).spec
    trial.kubectl(key.namespace, "scale", f"statefulset/{key.name}", f"--replicas={fewer}")
    trial.advance(600)
    starts = tuple(f"{one.metadata.name}-{key.name}-" for one in spec.volumeClaimTemplates)
    count = sum(
        str(one.metadata.name).startswith(starts) for one in trial.lab.list("persistentvolumeclaims", key.namespace)
    )
    deletes = field(spec, "persistentVolumeClaimRetentionPolicy.whenScaled") == "Delete"
    if count != len(starts) * (fewer if deletes else spec.replicas):
        raise Unfair("the Pods have not ended yet")
    reason = (
        "With `whenScaled: Delete`, a Pod's claims are deleted with it."
        if deletes
        else "By default, a StatefulSet keeps the claims when it is scaled down, so that the data survives."
    )
    return Result(count, ("Each Pod gets one claim for each of the `volumeClaimTemplates`.", reason))


def _claim(name: str, storage_class: str, size: str = "1Gi", mode: str = _MODES[0]) -> Manifest:
    spec = {"accessModes": [mode], "storageClassName": storage_class, "resources": {"requests": {"storage": size}}}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": name, "namespace": "default"},
        "spec": spec,
    }


def of_storage_class(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create, use and delete claims of a StorageClass."""
    if key.name == "standard":
        return
    count = rng.randint(3, 8)
    used = rng.randint(1, count - 1)
    waits = work[key].get("volumeBindingMode") == "WaitForFirstConsumer"
    binding = Change(key, ("volumeBindingMode",), "Immediate" if waits else "WaitForFirstConsumer")
    reclaiming = Change(key, ("reclaimPolicy",), "Delete" if work[key].get("reclaimPolicy") == "Retain" else "Retain")
    common = partial(Experiment, _CLAIMS, [key], most=count)
    created = [
        "The StorageClass's provisioner is installed.",
        f"You create {count} PersistentVolumeClaims of this class, and Pods that mount {used} of them.",
    ]
    yield common(
        created,
        "Two minutes later, how many claims are `Bound`?",
        "",
        partial(_bound, key, count, used),
        changes=[binding],
    )
    yield common(
        [*created, "Two minutes later, you delete those Pods and their claims."],
        "After two more minutes, how many PersistentVolumes exist?",
        "",
        partial(_volumes_left, key, count, used),
        changes=[binding, reclaiming],
    )


def _bound(key: Key, count: int, used: int, trial: Trial) -> Result:
    for number in range(count):
        trial.create(_claim(f"data-{number}", key.name))
    for number in range(used):
        volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{number}"}}]
        pod = tool_pod(f"user-{number}", "default", volumes=volumes)
        pod["spec"]["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        trial.create(pod)
    trial.advance(120)
    bound = sum(one.status.phase == "Bound" for one in trial.lab.list("persistentvolumeclaims", "default"))
    waits = trial.get(key).volumeBindingMode == "WaitForFirstConsumer"
    if bound != (used if waits else count):
        raise Unfair("the lab does not have the provisioner")
    if waits:
        return Result(
            bound, ("With `WaitForFirstConsumer`, a claim gets its volume only when a Pod that uses it is scheduled.",)
        )
    return Result(
        bound, ("With the binding mode `Immediate`, which is the default, every claim gets a volume at once.",)
    )


def _volumes_left(key: Key, count: int, used: int, trial: Trial) -> Result:
    before = _bound(key, count, used, trial)
    trial.kubectl("default", "delete", "pod", *(f"user-{number}" for number in range(used)))
    trial.kubectl("default", "delete", "pvc", *(f"data-{number}" for number in range(used)))
    trial.advance(120)
    left, retains = len(trial.lab.list("persistentvolumes")), trial.get(key).reclaimPolicy == "Retain"
    if left != int(before.value) - (0 if retains else used):
        raise Unfair("something other than the reclaim policy has decided")
    reason = (
        "With `Retain`, a volume stays as `Released` when its claim is deleted."
        if retains
        else "With the reclaim policy `Delete`, which is the default, a volume is deleted with its claim."
    )
    return Result(left, (*before.explanation, reason))


def of_volume(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Offer a PersistentVolume to claims of several sizes, modes and classes."""
    spec = work[key].get("spec", {})
    size, modes, name = field(spec, "capacity.storage"), spec.get("accessModes") or [], spec.get("storageClassName", "")
    if not size or not modes or spec.get("claimRef") or spec.get("volumeMode") == "Block" or name == "standard":
        return
    smaller, larger = (quantity.from_value(int(quantity.value(size) * factor), quantity.BINARY) for factor in (0.5, 2))
    case = partial(_binding_case, key)
    fitting = [case(name, one, mode) for one in (smaller, size, "1Mi") for mode in modes]
    others = [case(name, one, mode) for one in (smaller, size) for mode in _MODES if mode not in modes]
    cases = drawn(rng, fitting, [*others, case(name, larger, modes[0]), case("archive", size, modes[0])], 4)
    storage = at("spec.capacity.storage")
    changes = [Change(key, storage, one) for one in (smaller, larger)]
    changes += [Change(key, at("spec.accessModes[0]"), mode) for mode in _MODES if mode not in modes]
    sentences = [
        "You create each of these PersistentVolumeClaims alone, while the volume is `Available`:",
        *numbered(cases),
    ]
    question = "How many of them are bound to this volume?"
    yield Experiment(
        _CLAIMS, [key], sentences, question, "", partial(counted, cases=cases), most=len(cases), changes=changes
    )
    missing = next((mode for mode in _MODES if mode not in modes), modes[0])
    for one, change in (
        (case(name, larger, modes[0]), changes[1]),
        (case(name, size, missing), Change(key, at("spec.accessModes"), [missing])),
    ):
        run, cause = partial(counted, cases=[one]), Cause("Which line keeps it from this volume?", change)
        yield Experiment(
            _CLAIMS, [key], ["This claim stays `Pending`:", one.sentence], "", "", run, causes=[cause], expected=0
        )


def _binding_case(key: Key, storage_class: str, size: str, mode: str) -> Case:
    def test(trial: Trial) -> tuple[bool, str]:
        alone, spec = Trial(trial.lab.fork(), {}), trial.get(key).spec
        alone.create(_claim("data", storage_class, size, mode))
        alone.advance(60)
        reason = ""
        if storage_class != (spec.storageClassName or ""):
            reason = "It is not bound: it asks for another class."
        elif mode not in spec.accessModes:
            reason = "It is not bound: the volume lacks this access mode."
        elif quantity.compare(size, spec.capacity["storage"]) > 0:
            reason = "It is not bound: the volume is too small."
        if (field(alone.get(key), "spec.claimRef.name") == "data") == bool(reason):
            raise Unfair("something other than the class, the mode and the size has decided")
        return not reason, reason or "It is bound: the class and the mode match, and the volume is large enough."

    return Case(f'`storageClassName: "{storage_class}"`, `{mode}`, `{size}`', test)
