"""The RBAC role and binding of cloud-controller-manager, which a provider's manifests would install."""

from __future__ import annotations

from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.rbac_v1 import ClusterRole, ClusterRoleBinding, PolicyRule, RoleRef, Subject

ROLE = "system:cloud-controller-manager"
ACCOUNT = "cloud-controller-manager"
GROUP = "rbac.authorization.k8s.io"
RULES: tuple[tuple[str, str, str], ...] = (
    ("create patch update", "", "events"),
    ("*", "", "nodes"),
    ("patch", "", "nodes/status"),
    ("get list patch update watch", "", "services"),
    ("patch update", "", "services/status"),
    ("create get list update watch", "", "serviceaccounts"),
    ("create get list update watch", "coordination.k8s.io", "leases"),
)
"""(verbs, API group, resource), from the example in the documentation on running cloud-controller-manager."""


def manifests() -> tuple[ClusterRole, ClusterRoleBinding]:
    """Return the ClusterRole, and its binding to the component's user and ServiceAccount."""
    rules = tuple(
        PolicyRule(verbs=tuple(verbs.split()), apiGroups=(group,), resources=(resource,))
        for verbs, group, resource in RULES
    )
    subjects = (
        Subject(kind="User", apiGroup=GROUP, name=ROLE),
        Subject(kind="ServiceAccount", name=ACCOUNT, namespace="kube-system"),
    )
    reference = RoleRef(apiGroup=GROUP, kind="ClusterRole", name=ROLE)
    return (
        ClusterRole(metadata=ObjectMeta(name=ROLE), rules=rules),
        ClusterRoleBinding(metadata=ObjectMeta(name=ROLE), roleRef=reference, subjects=subjects),
    )
