"""NamespaceAutoProvision admission: a missing namespace is created for its first object."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.core_v1 import Namespace
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.apiserver.admission.plugin import Plugin

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class NamespaceAutoProvision(Plugin):
    """Admission plugin that creates missing namespaces."""

    name = "NamespaceAutoProvision"
    operations = frozenset({"CREATE"})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Create the namespace of a new object if it does not exist."""
        namespace = call.namespace
        if namespace and not call.options.dry_run and call.peek("namespaces", namespace) is None:
            call.server.create(Namespace(metadata=ObjectMeta(name=namespace)))
        return obj
