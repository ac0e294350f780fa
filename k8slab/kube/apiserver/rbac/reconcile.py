"""Reconciliation of the default roles and bindings: missing parts are restored when the server starts.

Users' additions are kept, and objects annotated `rbac.authorization.kubernetes.io/autoupdate: "false"` are skipped.
Follows `component-helpers/auth/rbac/reconciliation` as `pkg/registry/rbac/rest/storage_rbac.go` uses it.
"""

from __future__ import annotations

from typing import Any

from k8slab.kube.apiserver.rbac.rules import missing

AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate"


def reconciled(stored: Any, wanted: Any) -> Any:
    """Return the stored role or binding with the missing parts of the default added."""
    if (stored.metadata.annotations or {}).get(AUTOUPDATE) == "false":
        return stored
    metadata = stored.metadata.replace(
        labels={**(wanted.metadata.labels or {}), **(stored.metadata.labels or {})} or None,
        annotations={**(wanted.metadata.annotations or {}), **(stored.metadata.annotations or {})} or None,
    )
    changed = stored.replace(metadata=metadata)
    if hasattr(wanted, "roleRef"):
        return changed.replace(subjects=_subjects(stored, wanted))
    lacking = tuple(missing(stored.rules or (), wanted.rules or ()))
    if lacking:
        changed = changed.replace(rules=(*(stored.rules or ()), *lacking))
    if getattr(wanted, "aggregationRule", None) is not None:
        changed = changed.replace(aggregationRule=_aggregation(stored, wanted))
    return changed


def must_be_replaced(stored: Any, wanted: Any) -> bool:
    """Return whether a binding must be re-created because its immutable roleRef differs from the default."""
    is_kept = (stored.metadata.annotations or {}).get(AUTOUPDATE) == "false"
    return hasattr(wanted, "roleRef") and stored.roleRef != wanted.roleRef and not is_kept


def _subjects(stored: Any, wanted: Any) -> Any:
    known = stored.subjects or ()
    return (*known, *(each for each in wanted.subjects or () if each not in known)) or None


def _aggregation(stored: Any, wanted: Any) -> Any:
    """Merge the aggregation selectors of the stored role and the default role."""
    if stored.aggregationRule is None:
        return wanted.aggregationRule
    known = stored.aggregationRule.clusterRoleSelectors or ()
    more = tuple(each for each in wanted.aggregationRule.clusterRoleSelectors or () if each not in known)
    return stored.aggregationRule.replace(clusterRoleSelectors=(*known, *more))
