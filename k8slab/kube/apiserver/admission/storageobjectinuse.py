"""StorageObjectInUseProtection: adds the finalizers that block deletion of volumes and claims in use."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.apiserver.admission.plugin import Plugin
from k8slab.kube.apiserver.meta import with_meta

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

FINALIZERS = {
    "PersistentVolumeClaim": "kubernetes.io/pvc-protection",
    "PersistentVolume": "kubernetes.io/pv-protection",
}


class StorageObjectInUseProtection(Plugin):
    """Admission plugin that adds protection finalizers to new PersistentVolumes and claims."""

    name = "StorageObjectInUseProtection"
    resources = frozenset({("", "persistentvolumeclaims"), ("", "persistentvolumes")})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Add the pv-protection or pvc-protection finalizer."""
        present, wanted = obj.metadata.finalizers or (), FINALIZERS[obj.kind]
        return obj if wanted in present else with_meta(obj, finalizers=(*present, wanted))
