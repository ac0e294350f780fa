"""Registry strategy for CustomResourceDefinitions (`apiextensions-apiserver/pkg/registry/customresourcedefinition`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import FieldError
from k8slab.kube.api.conditions import is_true, set_condition
from k8slab.kube.apiserver.registry.strategy import Strategy

with lazy_imports(globals()):
    from k8slab.kube.api.apiextensions_v1 import CustomResourceDefinitionCondition as Condition
    from k8slab.kube.api.apiextensions_v1 import CustomResourceDefinitionNames as Names
    from k8slab.kube.api.apiextensions_v1 import CustomResourceDefinitionStatus as Status
    from k8slab.kube.apiserver.crd.validation import definition_errors, update_errors

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context
    from k8slab.kube.etcd.store import KeyValue

CLEANUP = "customresourcecleanup.apiextensions.k8s.io"
PENDING = "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"


class DefinitionStrategy(Strategy):
    """Strategy for CRDs: validates changes, tracks stored versions, and delays deletion until instances are gone."""

    counts_generations = True
    unconditional_update = False

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Reset the status: no accepted names, and only the storage version in storedVersions."""
        status = Status(acceptedNames=Names(plural="", kind=""), storedVersions=_with_storage((), obj.spec))
        return obj.replace(status=status)

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the stored status, adding a new storage version to storedVersions."""
        status = old.status
        stored = _with_storage(status.storedVersions or (), obj.spec)
        if stored != status.storedVersions:
            status = status.replace(storedVersions=stored)
        return obj.replace(status=status)

    def validate_create(self, obj: Any, call: Context) -> list[FieldError]:
        """Validate the names, versions and schemas."""
        return definition_errors(obj)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Validate an update. Group and plural are immutable; so are scope and kind once the CRD is established."""
        return update_errors(obj, old, is_true(old.status.conditions, "Established"))

    def begin_deletion(self, call: Context, kv: KeyValue) -> Any:
        """Mark a CRD as terminating, with a finalizer for its objects. Return None if it is already marked."""
        old = kv.value
        if old.metadata.deletionTimestamp:
            return None
        finalizers = old.metadata.finalizers or ()
        if CLEANUP not in finalizers:
            finalizers = (*finalizers, CLEANUP)
        condition = Condition(type="Terminating", status="True", reason="InstanceDeletionPending", message=PENDING)
        conditions = set_condition(old.status.conditions, condition, call.now)
        metadata = old.metadata.replace(deletionTimestamp=call.now, finalizers=finalizers)
        marked = old.replace(metadata=metadata, status=old.status.replace(conditions=conditions))
        if call.options.dry_run:
            return marked
        return call.storage.update(call.endpoint, marked, kv, "delete")


def _with_storage(stored: tuple[str, ...], spec: Any) -> tuple[str, ...]:
    found = [version.name for version in spec.versions or () if version.storage]
    return (*stored, *(name for name in found if name not in stored))
