"""Role-based access control (RBAC): the authorizer, privilege escalation checks, and the default roles.

Follows `plugin/pkg/auth/authorizer/rbac`, `pkg/registry/rbac` and `plugin/pkg/auth/authorizer/node`.
"""

from k8slab.kube.apiserver.rbac.authorizer import RBAC

__all__ = ["RBAC"]
