"""Registry strategies for Namespaces, Nodes and storage objects (`pkg/registry/core`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.core_v1 import (
    NamespaceSpec,
    NamespaceStatus,
)
from k8slab.kube.apiserver.meta import with_meta
from k8slab.kube.apiserver.registry.strategy import Strategy

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

NAME_LABEL = "kubernetes.io/metadata.name"


class NamespaceStrategy(Strategy):
    """The registry strategy for Namespaces. A finalizer in the spec keeps a Namespace until it is empty."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Set the phase to Active, and add the `kubernetes` finalizer and the name label."""
        finalizers = tuple((obj.spec.finalizers if obj.spec is not None else None) or ())
        if "kubernetes" not in finalizers:
            finalizers = (*finalizers, "kubernetes")
        obj = obj.replace(spec=NamespaceSpec(finalizers=finalizers), status=NamespaceStatus(phase="Active"))
        return _labelled(obj)

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the finalizers and the status, which change only through /finalize and /status."""
        return _labelled(obj.replace(spec=old.spec, status=old.status))


def _labelled(namespace: Any) -> Any:
    labels = namespace.metadata.labels or {}
    if labels.get(NAME_LABEL) == namespace.metadata.name:
        return namespace
    return with_meta(namespace, labels=labels | {NAME_LABEL: namespace.metadata.name})


class NodeStrategy(Strategy):
    """The registry strategy for Nodes. A kubelet registers its Node together with the status."""

    keeps_status_on_create = True


class PersistentVolumeStrategy(Strategy):
    """The registry strategy for PersistentVolumes."""

    returns_deleted = True

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Record when the volume entered its first phase, Pending."""
        return obj.replace(status=obj.status.replace(lastPhaseTransitionTime=call.clock.rfc3339()))

    def prepare_status(self, obj: Any, old: Any, call: Context) -> Any:
        """Record when the phase changed."""
        obj = super().prepare_status(obj, old, call)
        before = old.status.phase if old.status is not None else None
        if obj.status is not None and obj.status.phase != before:
            now = call.clock.rfc3339()
            if obj.status.lastPhaseTransitionTime in (None, old.status and old.status.lastPhaseTransitionTime):
                return obj.replace(status=obj.status.replace(lastPhaseTransitionTime=now))
        return obj


class ReturnedStrategy(Strategy):
    """The registry strategy for kinds whose delete response is the deleted object."""

    returns_deleted = True
