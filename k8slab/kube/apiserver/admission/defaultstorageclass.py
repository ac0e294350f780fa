"""DefaultStorageClass admission: a PersistentVolumeClaim without a class gets the default StorageClass."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.storageclasses import default_class, has_class
from k8slab.kube.apiserver.admission.plugin import Plugin

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class DefaultStorageClass(Plugin):
    """Admission plugin that sets the default StorageClass."""

    name = "DefaultStorageClass"
    resources = frozenset({("", "persistentvolumeclaims")})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Set the default class if the claim has none. An empty name is an explicit choice and is kept."""
        if has_class(obj):
            return obj
        found = default_class(call.peek_all("storageclasses", group="storage.k8s.io"))
        if found is None:
            return obj
        call.steps += (rules.DEFAULT_STORAGE_CLASS.on(found),)
        return obj.replace(spec=obj.spec.replace(storageClassName=found.metadata.name))
