"""Rules for PersistentVolumeClaims that are not bound, and for volumes that no longer hold an application's data."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.api import quantity
from k8slab.api.selector import from_label_selector
from k8slab.api.storageclasses import default_class
from k8slab.diagnosis.commands import choice, describe, fix, guess, kubectl, listing, merge, patch, shown
from k8slab.diagnosis.fields import field
from k8slab.diagnosis.findings import Finding, because, expected, problem, waiting
from k8slab.diagnosis.graph import Key, key_of, named_by
from k8slab.diagnosis.near_misses import absence, closest, is_misspelling, is_only_spelling, listed, names
from k8slab.diagnosis.observer import Observer
from k8slab.diagnosis.rules.template import Template, containers
from k8slab.i18n import _

_LESSON = "storage"


def claim(view: Observer, obj: Any) -> list[Finding]:
    """Return the reasons why a PersistentVolumeClaim is not bound; empty if it is bound."""
    phase, name = field(obj, "status.phase"), obj.metadata.name
    if phase == "Bound":
        return []
    symptom = _("the PersistentVolumeClaim `{name}` is {phase}").format(name=name, phase=phase or "Pending")
    found = _unbound(view, obj) if view.graph.knows("StorageClass") else []
    if not found and (warnings := view.warnings(obj)):
        cause = _("its controller reports: {message}").format(message=warnings[0])
        found = [problem(obj, "spec", cause, _LESSON, describe(obj, "Warning"))]
    return because(symptom, found) or [waiting(obj, symptom)]


def _unbound(view: Observer, obj: Any) -> list[Finding]:
    graph, wanted = view.graph, obj.spec.storageClassName or ""
    storage_class, evidence = graph.get("StorageClass", "", wanted), describe(obj, "Warning", "Normal")
    users = [
        pod for pod in graph.all("Pod", obj.metadata.namespace) if key_of(obj) in (one.target for one in named_by(pod))
    ]
    if obj.spec.volumeName and graph.is_missing(key := Key("PersistentVolume", "", obj.spec.volumeName)):
        cause = _("the {kind} `{name}` does not exist").format(kind=key.kind, name=key.name)
        return [problem(obj, "spec.volumeName", cause, _LESSON, *absence(graph, key), evidence, listing(key.kind, ""))]
    if field(storage_class, "volumeBindingMode") == "WaitForFirstConsumer" and not users:
        return [expected(obj, _("its StorageClass `{name}` binds it only when a Pod uses it").format(name=wanted))]
    is_static = (
        storage_class is None or storage_class.provisioner == "kubernetes.io/no-provisioner" or obj.spec.volumeName
    )
    volumes = [one for one in graph.all("PersistentVolume") if obj.spec.volumeName in (None, "", one.metadata.name)]
    rated = [
        [*_mismatches(obj, one)] for one in volumes if obj.spec.volumeName or field(one, "status.phase") != "Bound"
    ]
    if is_static and rated and len(best := min(rated, key=len)) <= (2 if storage_class or not wanted else 1):
        return best
    classes, default = names(graph, "StorageClass"), default_class(graph.all("StorageClass"))
    other = closest(wanted, classes) or field(default, "metadata.name") or next(iter(classes), "")
    use = (
        other
        and other != wanted
        and guess(
            _("Use the {kind} `{name}`.").format(kind="StorageClass", name=other),
            patch(obj, {"spec.storageClassName": other}),
        )
    )
    use = use and choice(other, is_only_spelling(wanted, other, classes), use)
    parts = (evidence, listing("StorageClass", "", other), use)
    if storage_class is None:
        key = Key("StorageClass", "", wanted)
        cause = _("the {kind} `{name}` does not exist").format(kind=key.kind, name=wanted)
        if not wanted:
            cause = _("it has no StorageClass, and no PersistentVolume without one is available")
        advice = fix(_("Name a StorageClass that exists, or create a matching PersistentVolume."))
        return [problem(obj, "spec.storageClassName", cause, _LESSON, *absence(graph, key), *parts, advice)]
    if is_static:
        cause = _("its StorageClass `{name}` creates no volumes, and no matching PersistentVolume is available").format(
            name=wanted
        )
        return [
            problem(obj, "spec.storageClassName", cause, _LESSON, *parts, fix(_("Create a matching PersistentVolume.")))
        ]
    if (
        view.warnings(obj, "ExternalProvisioning")
        and not view.warnings(obj, "Provisioning")
        and not view.is_new(obj, 30)
    ):
        cause = _("the provisioner `{provisioner}` of the StorageClass `{name}` is not running")
        advice = fix(_("Install that provisioner, or use another StorageClass."))
        return [
            problem(
                storage_class,
                "provisioner",
                cause.format(provisioner=storage_class.provisioner, name=wanted),
                _LESSON,
                *parts,
                advice,
            )
        ]
    if "ReadWriteMany" in obj.spec.accessModes and (failures := view.warnings(obj, "ProvisioningFailed")):
        cause = _("its controller reports: {message}").format(message=failures[0])
        once = fix(
            _("Request `ReadWriteOnce`, or use a StorageClass for shared volumes."),
            patch(obj, {"spec.accessModes": ["ReadWriteOnce"]}),
        )
        return [problem(obj, "spec.accessModes", cause, _LESSON, evidence, once)]
    return []


def _mismatches(obj: Any, volume: Any) -> Iterator[Finding]:
    """Yield the reasons why a claim cannot be bound to a volume."""
    name, spec, evidence = volume.metadata.name, volume.spec, listing("PersistentVolume", "", volume.metadata.name)
    holder = spec.claimRef
    if field(volume, "status.phase") == "Released":
        cause = _("the PersistentVolume `{name}` is Released: its `claimRef` still names a deleted claim").format(
            name=name
        )
        free = fix(
            _("Remove `claimRef`. The new claim then gets the old data."), merge(volume, {"spec": {"claimRef": None}})
        )
        yield problem(volume, "spec.claimRef", cause, _LESSON, evidence, free)
    elif holder and (holder.namespace, holder.name) != key_of(obj)[1:]:
        cause = _("the PersistentVolume `{name}` is reserved for the claim `{claim}`").format(
            name=name, claim=holder.name
        )
        yield problem(obj, "spec.volumeName", cause, _LESSON, evidence, fix(_("Create a matching PersistentVolume.")))
    size, capacity = field(obj, "spec.resources.requests.storage", 0), field(spec, "capacity.storage", 0)
    own_class, other_class = obj.spec.storageClassName or "", spec.storageClassName or ""
    is_selected = not obj.spec.selector or from_label_selector(obj.spec.selector).matches(volume.metadata.labels)
    for path, fits, wanted, offered in (
        ("storageClassName", own_class == other_class, own_class, other_class),
        ("resources.requests.storage", quantity.compare(size, capacity) <= 0, size, capacity),
        ("accessModes", set(obj.spec.accessModes) <= set(spec.accessModes), obj.spec.accessModes, spec.accessModes),
        ("volumeMode", obj.spec.volumeMode == spec.volumeMode, obj.spec.volumeMode, spec.volumeMode),
        ("selector", is_selected, field(obj, "spec.selector.matchLabels"), volume.metadata.labels),
    ):
        if not fits:
            cause = _("its `{field}` asks for {wanted}, but the PersistentVolume `{name}` has {offered}")
            value = ({"matchLabels": offered} if offered else None) if path == "selector" else offered
            match = fix(
                _("Make the claim match the volume, or create a volume that matches."),
                patch(obj, {f"spec.{path}": value}),
            )
            yield problem(
                obj,
                f"spec.{path}",
                cause.format(field=path, name=name, wanted=_text(wanted), offered=_text(offered)),
                _LESSON,
                evidence,
                choice(name, obj.spec.volumeName == name or is_misspelling(_text(wanted), _text(offered)), match),
            )


def _text(value: Any) -> str:
    values = [f"{key}={text}" for key, text in value.items()] if hasattr(value, "items") else value
    return listed(values if isinstance(values, list | tuple) else [values or '""'])


def volume(view: Observer, obj: Any) -> list[Finding]:
    """Return the diagnosis of a PersistentVolume that is Released or Failed; otherwise an empty list."""
    phase, name = field(obj, "status.phase"), obj.metadata.name
    if phase == "Failed":
        cause = _("its controller reports: {message}").format(message=obj.status.message)
        return [problem(obj, "spec.persistentVolumeReclaimPolicy", cause, _LESSON, describe(obj, "Message"))]
    text = _("the PersistentVolume `{name}` is Released: its `claimRef` still names a deleted claim")
    return [expected(obj, text.format(name=name))] if phase == "Released" else []


def moved_data(template: Template) -> list[Finding]:
    """Return a diagnosis if the last rollout changed a workload's volumes or mounts.

    Such a change explains why a server has lost its data.
    """
    mounts = [f"{path}.volumeMounts" for path, _container in containers(template.spec)]
    path = next((one for one in ("volumes", *mounts) if template.has_changed(one)), "")
    if not path:
        return []
    cause = _("the last rollout of `{name}` changed `{field}`, so it no longer finds its files")
    cause = cause.format(name=template.owner.metadata.name, field=path.rpartition(".")[2])
    restore = fix(
        _("Restore the previous value. The data is still on the old volume."),
        template.change({path: field(template.history[0], path)}),
    )
    evidence = (
        describe(template.source, " from ", "EmptyDir", "ClaimName"),
        shown(kubectl("rollout history", template.owner)),
    )
    return [template.problem(path, cause, _LESSON, *evidence, restore)]
