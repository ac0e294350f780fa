"""The transformers that apply to all objects: namespace, names, labels, annotations, images and replicas."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.items import Item, Items
from k8slab.programs.kubectl.kustomize.kustomization import Image, Kustomization, Labels, Replica
from k8slab.programs.kubectl.kustomize.paths import TEMPLATES, change

_UNNAMED = ("CustomResourceDefinition", "APIService", "Namespace")
_SCALED = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")
_BINDINGS = ("RoleBinding", "ClusterRoleBinding")
_AFFINITY = tuple(
    f"spec/template/spec/affinity/{kind}/{when}/labelSelector/matchLabels"
    for kind in ("podAffinity", "podAntiAffinity")
    for when in (
        "preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm",
        "requiredDuringSchedulingIgnoredDuringExecution",
    )
)
_SPREAD = "spec/template/spec/topologySpreadConstraints/labelSelector/matchLabels"
_MADE_SELECTORS = {
    "Service": "spec/selector",
    "ReplicationController": "spec/selector",
    **dict.fromkeys(("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"), "spec/selector/matchLabels"),
}
"""The selectors that are created if the object does not have them."""
_SELECTORS = {
    "Deployment": (*_AFFINITY, _SPREAD),
    "StatefulSet": (*_AFFINITY, _SPREAD),
    "Job": ("spec/selector/matchLabels",),
    "CronJob": ("spec/jobTemplate/spec/selector/matchLabels",),
    "PodDisruptionBudget": ("spec/selector/matchLabels",),
    "NetworkPolicy": (
        "spec/podSelector/matchLabels",
        "spec/ingress/from/podSelector/matchLabels",
        "spec/egress/to/podSelector/matchLabels",
    ),
}


def set_namespace(items: Items, namespace: str) -> None:
    """Move all namespaced objects to a namespace."""
    for item in items:
        kind = item.id.kind
        item.remember()
        if kind == "Namespace":
            item.metadata["name"] = namespace
        elif not item.id.clustered:
            item.metadata["namespace"] = namespace
        if kind == "APIService":
            change(item.object, "spec/service/namespace", lambda _: namespace)
        if kind in _BINDINGS:
            for subject in item.object.get("subjects") or ():
                if isinstance(subject, dict) and subject.get("name") == "default":
                    subject["namespace"] = namespace
    _reject_duplicates(items)


def _reject_duplicates(items: Items) -> None:
    seen: dict[Any, Item] = {}
    for item in items:
        if seen.setdefault(item.id.key, item) is not item:
            raise CommandError(f"namespace transformation produces ID conflict: {item.id}")


def add_affixes(items: Items, prefix: str, suffix: str) -> None:
    """Add a prefix and a suffix to object names."""
    for item in items:
        if item.id.kind in _UNNAMED:
            continue
        if prefix:
            item.prefixes.append(prefix)
        if suffix:
            item.suffixes.append(suffix)
        item.rename(f"{prefix}{item.id.name}{suffix}")


def add_labels(items: Items, labels: Labels) -> None:
    """Add labels to the objects and, if requested, to their Pod templates and selectors."""
    add = _Adding(labels.pairs)
    for item in items:
        kind = item.id.kind
        change(item.object, "metadata/labels", add, create=True)
        if labels.include_selectors or labels.include_templates:
            for path in _templates(kind, "labels"):
                change(item.object, path, add, create=True)
            if kind == "StatefulSet":
                change(item.object, "spec/volumeClaimTemplates[]/metadata/labels", add, create=True)
        if labels.include_selectors:
            _select(item, add)
        for place in labels.fields:
            if all(not value or value == getattr(item.id, part) for part, value in _kind_of(place).items()):
                change(item.object, place.path, add, place.create)


def _kind_of(place: Any) -> dict[str, str]:
    return {"group": place.group, "version": place.version, "kind": place.kind}


def _select(item: Item, add: _Adding) -> None:
    kind = item.id.kind
    if kind in _MADE_SELECTORS:
        change(item.object, _MADE_SELECTORS[kind], add, create=True)
    for path in _SELECTORS.get(kind, ()):
        change(item.object, path, add)


def _templates(kind: str, field: str) -> list[str]:
    """Return the paths of the labels or annotations in a kind's templates. A CronJob has two templates."""
    above = ("spec/jobTemplate",) if kind == "CronJob" else ()
    return [f"{path}/metadata/{field}" for path in (*above, *TEMPLATES.get(kind, ())) if kind != "PodTemplate"]


class _Adding:
    """A callable that adds labels or annotations to a map."""

    def __init__(self, pairs: dict[str, str]) -> None:
        self.pairs = pairs

    def __call__(self, before: Any) -> dict[str, Any]:
        return {**(before or {}), **self.pairs}


def annotate(items: Items, annotations: dict[str, str]) -> None:
    """Write annotations to the objects and their Pod templates."""
    add = _Adding(annotations)
    for item in items:
        for path in ("metadata/annotations", *_templates(item.id.kind, "annotations")):
            change(item.object, path, add, create=True)


def set_replicas(items: Items, replica: Replica) -> None:
    """Set the replica count of a named workload. Raises CommandError if there is none."""
    found = items.where(lambda item: item.id.kind in _SCALED and any(replica.name == each.name for each in item.ids))
    if not found:
        kinds = " ".join(f"{kind}.[noVer].[noGrp]" for kind in _SCALED)
        raise CommandError(
            f"resource with name {replica.name} does not match a config with the following GVK [{kinds}]"
        )
    for item in found:
        change(item.object, "spec/replicas", lambda _: replica.count, create=True)


def set_image(items: Items, image: Image) -> None:
    """Change an image wherever containers use it."""
    for item in items:
        if item.id.kind != "CustomResourceDefinition":
            _change_images(item.object, image)


def _change_images(value: Any, image: Image) -> None:
    if isinstance(value, list):
        for each in value:
            _change_images(each, image)
    if not isinstance(value, dict):
        return
    for key, inner in value.items():
        if key in ("containers", "initContainers") and isinstance(inner, list):
            for container in inner:
                if isinstance(container, dict) and isinstance(container.get("image"), str):
                    container["image"] = _changed(container["image"], image)
        _change_images(inner, image)


def _changed(given: str, image: Image) -> str:
    """Apply an image override to `name:tag@digest`. A new tag or digest replaces both."""
    found = re.fullmatch(re.escape(image.name) + r"(?::([a-zA-Z0-9_.{}-]*))?(?:@(sha256:[a-zA-Z0-9_.{}-]*))?", given)
    if found is None:
        return given
    tag, digest = found[1] or "", found[2] or ""
    if image.new_tag or image.digest:
        tag, digest = image.new_tag, image.digest
    elif image.tag_suffix:
        tag += image.tag_suffix
    return (image.new_name or image.name) + (f":{tag}" if tag else "") + (f"@{digest}" if digest else "")


def apply_all(items: Items, wanted: Kustomization) -> None:
    """Apply the namespace, name affixes, labels and annotations, in kustomize's order."""
    if wanted.namespace:
        set_namespace(items, wanted.namespace)
    if wanted.name_prefix or wanted.name_suffix:
        add_affixes(items, wanted.name_prefix, wanted.name_suffix)
    for labels in wanted.labels:
        add_labels(items, labels)
    if wanted.common_labels:
        add_labels(items, Labels(pairs=wanted.common_labels, include_selectors=True))
    if wanted.common_annotations:
        annotate(items, wanted.common_annotations)
