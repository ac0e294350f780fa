"""The manifest that a person would write for a stored object: no status, no assigned values and no defaults."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import Any

from k8slab.course.checks.answers import field
from k8slab.kube.api.codec import from_dict, to_dict
from k8slab.kube.rules.defaults import set_defaults
from k8slab.programs.kubectl import lastapplied

Manifest = dict[str, Any]

#: The prefixes of the labels and annotations that kubectl and the control plane add.
_ADDED_KEYS = (
    "kubectl.kubernetes.io/last-applied",
    "kubectl.kubernetes.io/restartedAt",
    "deployment.kubernetes.io/",
    "deprecated.daemonset.",
    "batch.kubernetes.io/",
    "controller-uid",
    "pv.kubernetes.io/",
    "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/",
    "kubernetes.io/metadata.name",
    "topology.kubernetes.io/",
)
#: The fields of `spec` that admission, the scheduler or a controller assigns. Their values hold only in one cluster.
_ASSIGNED = {
    "Pod": ("nodeName", "priority", "preemptionPolicy", "serviceAccount", "ephemeralContainers"),
    "Service": ("clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"),
    "PersistentVolumeClaim": ("volumeName",),
    "Job": ("selector",),
    "Namespace": ("finalizers",),
}
_ADDED_TOLERATIONS = [
    {"key": f"node.kubernetes.io/{taint}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 300}
    for taint in ("not-ready", "unreachable")
]


def clean_manifest(stored: Any) -> Manifest:
    """Return the manifest of an object. A default value stays only if the last applied manifest had the field."""
    data = json.loads(json.dumps(to_dict(stored)))
    applied = {}
    with suppress(ValueError, RecursionError):
        applied = json.loads(field(data, "metadata", "annotations", lastapplied.ANNOTATION) or "{}")
    metadata = {key: data["metadata"].get(key) for key in ("name", "namespace", "labels", "annotations")}
    manifest = {"apiVersion": data["apiVersion"], "kind": data["kind"], "metadata": metadata}
    manifest |= {key: value for key, value in data.items() if key not in (*manifest, "status")}
    _remove_assigned(manifest)
    expected = _with_defaults(manifest)
    _remove_defaults(manifest, applied, lambda: _with_defaults(manifest) == expected)
    for mapping in list(mappings_in(manifest.get("spec"))):
        # A person writes the name of a container or a port first.
        for name in [name for name in mapping if name != "name"] if "name" in mapping else ():
            mapping[name] = mapping.pop(name)
    return manifest


def mappings_in(value: Any) -> Iterator[dict[str, Any]]:
    """Yield each mapping in JSON data, the outer ones first."""
    if isinstance(value, dict):
        yield value
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from mappings_in(inner)


def _remove_assigned(manifest: Manifest) -> None:
    kind, spec = manifest["kind"], manifest.get("spec")
    for metadata in (manifest["metadata"], field(spec, "template", "metadata") or {}):
        for name in ("labels", "annotations"):
            entries = metadata.get(name) or {}
            metadata[name] = {key: value for key, value in entries.items() if not key.startswith(_ADDED_KEYS)}
        for name in [name for name, value in metadata.items() if not value]:
            del metadata[name]
    if not isinstance(spec, dict):
        return
    for name in _ASSIGNED.get(kind, ()):
        spec.pop(name, None)
    if kind == "Pod":
        _remove_admitted(spec)
    if kind == "Service":
        # The value "None" makes a Service headless, so it is no address.
        if spec.get("clusterIP") != "None":
            spec.pop("clusterIP", None)
        for port in spec.get("ports") or ():
            port.pop("nodePort", None)


def _remove_admitted(spec: dict[str, Any]) -> None:
    """Remove the tolerations and the service account's token that admission gives each Pod."""
    if spec.get("serviceAccountName") == "default":
        del spec["serviceAccountName"]
    for mapping in list(mappings_in(spec)):
        for name in mapping.keys() & {"tolerations", "volumes", "volumeMounts"}:
            if isinstance(mapping[name], list):
                mapping[name] = [one for one in mapping[name] if not _is_admitted(one)]
            if mapping[name] == []:
                del mapping[name]


def _is_admitted(item: dict[str, Any]) -> bool:
    return item in _ADDED_TOLERATIONS or item.get("name", "").startswith("kube-api-access-")


def _with_defaults(manifest: Manifest) -> Manifest:
    return to_dict(set_defaults(from_dict(manifest, strict=False, unstructured=True)))


def _remove_defaults(value: Any, applied: Any, is_same: Callable[[], bool]) -> None:
    """Remove each field in `value` that `applied` lacks, and without which the whole manifest means the same."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            is_applied = isinstance(applied, list) and index < len(applied)
            _remove_defaults(item, applied[index] if is_applied else None, is_same)
    if not isinstance(value, dict):
        return
    applied = applied if isinstance(applied, dict) else {}
    for name in list(value):
        if name not in ("apiVersion", "kind", "metadata", "replicas") and applied.get(name) in (None, {}):
            before = dict(value)
            del value[name]
            if is_same():
                continue
            # This restores the order of the fields too.
            value.clear()
            value.update(before)
        _remove_defaults(value[name], applied.get(name), is_same)
