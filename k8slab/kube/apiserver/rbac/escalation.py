"""Privilege escalation prevention: users cannot grant permissions that they do not hold.

Follows `pkg/registry/rbac/escalation_check.go` and the `policybased` storages beside it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import forbidden, not_found, quote
from k8slab.kube.apiserver.authorization import Attributes
from k8slab.kube.apiserver.rbac.authorizer import GROUP, MASTERS
from k8slab.kube.apiserver.rbac.rules import EVERYTHING, compact, missing, quoted, rule_text
from k8slab.kube.apiserver.refusals import because
from k8slab.kube.apiserver.registry.simple_strategies import CreatedByUpdateStrategy

with lazy_imports(globals()):
    from k8slab.kube.apiserver.rbac import reasons

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

NEEDS_EVERYTHING = "must have cluster-admin privileges to use the aggregationRule"


class RoleStrategy(CreatedByUpdateStrategy):
    """Strategy for Roles and ClusterRoles: the author must hold all their permissions, or have `escalate`."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Check a new role."""
        _check_role(call, obj, None)
        return obj

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Check a changed role."""
        _check_role(call, obj, old)
        return obj


class BindingStrategy(CreatedByUpdateStrategy):
    """Strategy for role bindings: the author must hold all the role's permissions, or have `bind` on it."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Check a new binding."""
        _check_binding(call, obj)
        return obj

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Check a changed binding."""
        if obj.subjects != old.subjects or obj.roleRef != old.roleRef:
            _check_binding(call, obj)
        return obj


def _is_exempt(call: Context) -> bool:
    return call.authorizer.allows_everything or MASTERS in call.user.groups


def _may(call: Context, verb: str, resource: str, name: str, namespace: str) -> bool:
    attributes = Attributes(user=call.user, verb=verb, group=GROUP, resource=resource, name=name, namespace=namespace)
    return call.authorizer.authorize(attributes).allowed


def _check_role(call: Context, role: Any, old: Any) -> None:
    if _is_exempt(call):
        return
    aggregation = getattr(role, "aggregationRule", None)
    unchanged = old is not None and old.rules == role.rules
    if unchanged and (old is None or getattr(old, "aggregationRule", None) == aggregation):
        return
    metadata = role.metadata
    if _may(call, "escalate", call.endpoint.plural, metadata.name or "", metadata.namespace or ""):
        return
    _confirm(call, role, role.rules or ())
    if aggregation is not None and missing(_own_rules(call, ""), EVERYTHING):
        error = forbidden(call.endpoint.group_resource, metadata.name or "", NEEDS_EVERYTHING)
        raise because(error, reasons.AGGREGATION_ESCALATES.on(role, user=call.user.name))


def _check_binding(call: Context, binding: Any) -> None:
    if _is_exempt(call) or binding.roleRef is None:
        return
    role, namespace = binding.roleRef, binding.metadata.namespace or ""
    plural = "clusterroles" if role.kind == "ClusterRole" else "roles"
    if _may(call, "bind", plural, role.name or "", namespace):
        return
    rules = call.authorizer.role_rules(role, namespace)
    if rules is None:
        # The real API server names the request's resource here, not the role's.
        error = not_found(call.endpoint.group_resource, role.name)
        raise because(error, reasons.BINDS_MISSING_ROLE.on(None, kind=role.kind, missing=role.name))
    _confirm(call, binding, rules)


def _own_rules(call: Context, namespace: str) -> list[Any]:
    return list(call.authorizer.rules_of(call.user, namespace))


def _confirm(call: Context, obj: Any, rules: Any) -> None:
    """Raise Forbidden if the user lacks any of the rules, listing the missing ones."""
    lacking = missing(_own_rules(call, obj.metadata.namespace or ""), rules)
    if not lacking:
        return
    texts = "\n".join(sorted({rule_text(rule) for rule in compact(lacking)}))
    who = f"user {quote(call.user.name)} (groups={quoted(call.user.groups)})"
    why = f"{who} is attempting to grant RBAC permissions not currently held:\n{texts}"
    rule = reasons.BINDING_ESCALATES if obj.kind.endswith("Binding") else reasons.ROLE_ESCALATES
    decision = rule.on(obj, user=call.user.name, lacking=tuple(map(reasons.grant, compact(lacking))))
    raise because(forbidden(call.endpoint.group_resource, obj.metadata.name or "", why), decision)
