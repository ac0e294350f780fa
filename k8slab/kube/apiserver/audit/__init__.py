"""The audit log: each request's user, time and result (https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/)."""

from k8slab.base.lazy import lazy_exports
from k8slab.kube.apiserver.audit.log import AuditLog

with lazy_exports(globals()):
    from k8slab.kube.apiserver.audit.auditor import Auditor
    from k8slab.kube.apiserver.audit.event import Note
    from k8slab.kube.apiserver.audit.policy import Asked, Policy, PolicyError, load

__all__ = ["Asked", "AuditLog", "Auditor", "Note", "Policy", "PolicyError", "load"]
