"""The default registry strategy: per-resource hooks that run before an object is stored or deleted.

Follows `staging/src/k8s.io/apiserver/pkg/registry/rest` (RESTCreateStrategy and its siblings) and the strategies in
`pkg/registry`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.base import KubeStruct
from k8slab.kube.apiserver.meta import has_field
from k8slab.kube.apiserver.registry.objectwarnings import object_warnings
from k8slab.kube.rules.validation import validate_create, validate_status_update, validate_update

if TYPE_CHECKING:
    from k8slab.errors import FieldError
    from k8slab.kube.apiserver.interfaces import Context
    from k8slab.kube.etcd.store import KeyValue

BACKGROUND, FOREGROUND, ORPHAN = "Background", "Foreground", "Orphan"


class Strategy:
    """The create, update and delete rules of one resource.

    Strategies are stateless and get their context from `call`.
    """

    counts_generations = False
    """Whether metadata.generation starts at 1 and increases with each change of the desired state."""
    unconditional_update = True
    """Whether an update without a resourceVersion overwrites the stored object."""
    create_on_update = False
    """Whether an update of a missing object creates it."""
    returns_deleted = False
    """Whether a successful deletion returns the object instead of a Status."""
    collects_garbage = True
    """Whether dependents are garbage collected when such an object is deleted."""
    default_propagation = BACKGROUND
    keeps_status_on_create = False
    """Whether the status of a new object is stored."""
    status_keeps_labels = False
    """Whether a write to /status leaves the labels unchanged."""

    version: Any = None
    """For custom resources, the version's settings from the CRD (`crd.version.Version`)."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Reset fields that a client may not set, and fill in server-chosen ones. The status is already defaulted."""
        return obj

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the old values of fields that a write to the main resource may not change."""
        if has_field(obj, "status") and obj.status is not old.status:
            return obj.replace(status=old.status)
        return obj

    def prepare_status(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the old values of all fields except status and metadata."""
        kept = {
            name: getattr(old, name)
            for name in old.__struct_fields__
            if name not in ("apiVersion", "kind", "metadata", "status")
        }
        obj = obj.replace(**kept)
        if self.status_keeps_labels and obj.metadata.labels != old.metadata.labels:
            obj = obj.replace(metadata=obj.metadata.replace(labels=old.metadata.labels))
        return obj

    def wanted_changed(self, obj: Any, old: Any) -> bool:
        """Return whether a write changed the desired state, which increases the generation."""
        return any(
            getattr(obj, name) != getattr(old, name)
            for name in old.__struct_fields__
            if name not in ("apiVersion", "kind", "metadata", "status")
        )

    def allocate(self, obj: Any, old: Any, call: Context) -> Any:
        """Allocate cluster-unique values, such as IP addresses and ports, before validation."""
        return obj

    def validate_create(self, obj: Any, call: Context) -> list[FieldError]:
        """Return the validation errors of a new object."""
        return validate_create(obj)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Return the validation errors of an update."""
        return validate_update(obj, old)

    def validate_status(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Return the validation errors of a status update."""
        return validate_status_update(obj, old)

    def warnings(self, obj: Any, old: Any, call: Context) -> tuple[str, ...]:
        """Return the API warnings for a valid object."""
        return object_warnings(obj, old) if isinstance(obj, KubeStruct) else ()

    def begin_deletion(self, call: Context, kv: KeyValue) -> Any:
        """Run a resource-specific first step of deletion. Returns None if the resource has no such step."""
        return None

    def grace(self, obj: Any, requested: int | None) -> int | None:
        """Return the deletion grace period in seconds, or None if the resource has no graceful deletion."""
        return None
