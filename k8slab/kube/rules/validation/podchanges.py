"""Validation of the Pod subresources that add ephemeral containers and resize resources.

Follows `ValidatePodEphemeralContainersUpdate` and `ValidatePodResize` in `pkg/apis/core/validation/validation.go`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.errors import FieldError
from k8slab.kube.api.core_v1 import Container, Pod, ResourceRequirements
from k8slab.kube.api.resources import qos_class
from k8slab.kube.rules.validation.gostruct import difference
from k8slab.kube.rules.validation.metadata import Errors, object_meta_update
from k8slab.kube.rules.validation.pods import MIRROR, annotation_changes, metadata_and_spec

RESIZABLE = frozenset({"cpu", "memory"})
ONLY_AMOUNTS = "only cpu and memory resources are mutable"
NO_RESOURCES = ResourceRequirements()


def ephemeral(new: Pod, old: Pod, errors: Errors) -> None:
    """Validate an update of ephemeral containers, which can only be added."""
    object_meta_update(new.metadata, old.metadata, errors)
    metadata_and_spec(new, new.spec, errors)
    annotation_changes(new, old, errors)
    if MIRROR in (old.metadata.annotations or {}):
        errors[:] = [FieldError.forbidden("", "static pods do not support ephemeral containers")]
        return
    now = {each.name: each for each in new.spec.ephemeralContainers or ()}
    for each in old.spec.ephemeralContainers or ():
        text = f'existing ephemeral containers "{each.name}" may not be '
        if each.name not in now:
            errors.append(FieldError.forbidden("spec.ephemeralContainers", f"{text}removed\n"))
        elif now[each.name] != each:
            text += f"changed\n{difference(each, now[each.name])}"
            errors.append(FieldError.forbidden("spec.ephemeralContainers", text))


def resize(new: Pod, old: Pod, errors: Errors) -> None:
    """Validate an in-place resize: only CPU and memory may change, and the QoS class must stay the same."""
    object_meta_update(new.metadata, old.metadata, errors)
    metadata_and_spec(new, new.spec, errors)
    if MIRROR in (old.metadata.annotations or {}):
        errors[:] = [FieldError.forbidden("", "static pods cannot be resized")]
        return
    if old.spec.os is not None and old.spec.os.name == "windows":
        errors[:] = [FieldError.forbidden("", "windows pods cannot be resized")]
        return
    quality = (old.status and old.status.qosClass) or qos_class(old)
    if quality != qos_class(new):
        text = "Pod QOS Class may not change as a result of resizing"
        errors.append(FieldError.invalid("spec", quality, text))
    if not _can_resize(old):
        errors.append(FieldError.forbidden("spec", "Pod running on node without support for resize"))
    if _amounts(old.spec.resources) or _amounts(new.spec.resources):
        _of_pod(new.spec.resources, old.spec.resources, errors)
    misplaced = list(_misplaced(new, old))
    errors += misplaced
    if not misplaced:
        _of_containers(new, old, errors)


def _can_resize(pod: Pod) -> bool:
    """Return whether the Pod's kubelet supports resizing, in which case it reports running containers' resources."""
    statuses = (pod.status and pod.status.containerStatuses) or ()
    running = (each for each in statuses if each.state is not None and each.state.running is not None)
    return next((each.resources is not None for each in running), True)


def _amounts(resources: ResourceRequirements | None) -> bool:
    return resources is not None and bool(resources.requests or resources.limits)


def _of_pod(new: ResourceRequirements | None, old: ResourceRequirements | None, errors: Errors) -> None:
    """Validate a resize of the Pod-level resources."""
    if old is not None and new is None:
        errors.append(FieldError.forbidden("spec.resources", "pod-level resources cannot be removed"))
        return
    _removed(new, old, "spec.resources", "pod-level resource", errors)
    if _immutable_parts(new) != _immutable_parts(old):
        errors.append(FieldError.forbidden("spec", f"{ONLY_AMOUNTS} at pod-level"))


def _misplaced(new: Pod, old: Pod) -> Iterator[FieldError]:
    for kind in ("containers", "initContainers"):
        now, before = (getattr(pod.spec, kind) or () for pod in (new, old))
        if len(now) != len(before):
            yield FieldError.forbidden(f"spec.{kind}", f"{kind} may not be added or removed on resize")
            continue
        for index, (mine, theirs) in enumerate(zip(now, before, strict=True)):
            if mine.name != theirs.name:
                text = f"{kind} may not be renamed or reordered on resize"
                yield FieldError.forbidden(f"spec.{kind}[{index}].name", text)


def _of_containers(new: Pod, old: Pod, errors: Errors) -> None:
    starting = list(zip(new.spec.initContainers or (), old.spec.initContainers or (), strict=True))
    regular = list(zip(new.spec.containers, old.spec.containers, strict=True))
    for index, (mine, theirs) in enumerate(starting):
        if theirs.restartPolicy == "Always":
            _removed(mine.resources, theirs.resources, f"spec.initContainers[{index}].resources", "resource", errors)
    for index, (mine, theirs) in enumerate(regular):
        _removed(mine.resources, theirs.resources, f"spec.containers[{index}].resources", "resource", errors)
    for mine, theirs in regular:
        if _others_changed(mine, theirs):
            errors.append(FieldError.forbidden("spec", ONLY_AMOUNTS))
    for mine, theirs in starting:
        if mine.restartPolicy != "Always" and mine != theirs:
            errors.append(FieldError.forbidden("spec", "resources for non-sidecar init containers are immutable"))
        elif mine.restartPolicy == "Always" and _others_changed(mine, theirs):
            text = "only cpu and memory resources for sidecar containers are mutable"
            errors.append(FieldError.forbidden("spec", text))


def _removed(
    new: ResourceRequirements | None, old: ResourceRequirements | None, path: str, what: str, errors: Errors
) -> None:
    for kind in ("requests", "limits"):
        now, before = (getattr(each or NO_RESOURCES, kind) or {} for each in (new, old))
        if before.keys() - now.keys():
            errors.append(FieldError.forbidden(f"{path}.{kind}", f"{what} {kind} cannot be removed"))


def _others_changed(new: Container, old: Container) -> bool:
    """Return whether anything other than CPU and memory changed in a container."""
    same = new.replace(resources=old.resources) == old
    return not same or _immutable_parts(new.resources) != _immutable_parts(old.resources)


def _immutable_parts(given: ResourceRequirements | None) -> list[Any]:
    """Return the immutable parts of resource requirements: claims, and resources other than CPU and memory."""
    resources = given or NO_RESOURCES
    lists = [
        {key: value for key, value in (each or {}).items() if key not in RESIZABLE}
        for each in (resources.limits, resources.requests)
    ]
    return [*lists, resources.claims or None]
