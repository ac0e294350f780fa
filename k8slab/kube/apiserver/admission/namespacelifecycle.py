"""NamespaceLifecycle admission: no new objects in missing or terminating namespaces, and no deletion of system
namespaces.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import not_found
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

IMMORTAL = frozenset({"default", "kube-system", "kube-public"})


class NamespaceLifecycle(Plugin):
    """Admission plugin that enforces the namespace lifecycle."""

    name = "NamespaceLifecycle"
    operations = frozenset({"CREATE", "UPDATE"})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Refuse objects in a missing namespace, and new ones in a terminating one."""
        name = call.namespace
        if name is None:
            return obj
        namespace = call.peek("namespaces", name)
        if namespace is None:
            raise not_found("namespaces", name)
        if call.operation == "CREATE" and namespace.status.phase == "Terminating":
            why = f"unable to create new content in namespace {name} because it is being terminated"
            cause = {
                "reason": "NamespaceTerminating",
                "message": f"namespace {name} is being terminated",
                "field": "metadata.namespace",
            }
            raise refuse(call, obj, why, (cause,), rules.TERMINATING_NAMESPACE.on(namespace))
        return obj

    def check_delete(self, call: Context, obj: Any) -> None:
        """Refuse to delete the namespaces that the system needs."""
        if obj.kind == "Namespace" and obj.metadata.name in IMMORTAL:
            decision = rules.SYSTEM_NAMESPACE.on(obj)
            raise refuse(call, obj, "this namespace may not be deleted", because=decision)
