"""PersistentVolumeClaimResize admission: expanding a claim requires a StorageClass that allows it
(`storage/persistentvolume/resize`).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.quantity import compare
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class"
NOT_BOUND = "Only bound persistent volume claims can be expanded"
NOT_DYNAMIC = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


class PersistentVolumeClaimResize(Plugin):
    """Admission plugin for the expansion of PersistentVolumeClaims."""

    name = "PersistentVolumeClaimResize"
    resources = frozenset({("", "persistentvolumeclaims")})
    operations = frozenset({"UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Refuse growth of claims that are not bound, or whose class does not allow it."""
        if call.subresource or compare(_storage(obj), _storage(old)) <= 0:
            return
        if old.status is None or old.status.phase != "Bound":
            raise refuse(call, obj, NOT_BOUND)
        name = _class_of(obj)
        found = call.peek("storageclasses", name, group="storage.k8s.io") if name else None
        if name != _class_of(old) or found is None:
            raise refuse(call, obj, NOT_DYNAMIC, because=rules.NO_CLASS_TO_EXPAND.on(obj))
        if not found.allowVolumeExpansion:
            raise refuse(call, obj, NOT_DYNAMIC, because=rules.NO_EXPANSION.on(found, sent=obj))


def _storage(claim: Any) -> Any:
    resources = claim.spec.resources
    return ((resources.requests if resources is not None else None) or {}).get("storage", "0")


def _class_of(claim: Any) -> str:
    annotated = (claim.metadata.annotations or {}).get(CLASS_ANNOTATION)
    return annotated if annotated is not None else claim.spec.storageClassName or ""
