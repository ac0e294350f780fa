"""The rules with which a walkthrough says why a request was not authorized."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.decisions import N_, Decision, Field, Rule

if TYPE_CHECKING:
    from k8slab.kube.apiserver.authorization import Attributes
    from k8slab.kube.apiserver.interfaces import Surroundings

GROUP = "rbac.authorization.k8s.io"

NO_BINDING = Rule(
    "rbac/no-binding",
    N_("RBAC: no binding gives {user} a role that allows {verb} on {resource} in the namespace {namespace}"),
)
NO_CLUSTER_BINDING = Rule(
    "rbac/no-cluster-binding",
    N_(
        "RBAC: the request is for the whole cluster, and no ClusterRoleBinding gives {user} a role that allows {verb} "
        "on {resource}"
    ),
)
ROLE_LACKS_RULE = Rule(
    "rbac/role-lacks-rule",
    N_("RBAC: {object} gives {user} {role}, but neither this nor another of its roles allows {verb} on {resource}"),
    {"subjects": Field("subjects"), "rules": Field("rules", of="role")},
)
NO_ROLE = Rule(
    "rbac/no-role",
    N_(
        "RBAC: {object} gives {user} the {kind} {missing}, which does not exist, and no other role allows {verb} on "
        "{resource}"
    ),
    {"kind": Field("roleRef.kind"), "missing": Field("roleRef.name")},
)
ROLE_ESCALATES = Rule(
    "rbac/role-escalates",
    N_("RBAC: the role would allow {lacking}, which {user} may not do, and {user} lacks the verb escalate"),
    {"rules": Field("rules")},
)
BINDING_ESCALATES = Rule(
    "rbac/binding-escalates",
    N_(
        "RBAC: the {kind} {role} allows {lacking}, which {user} may not do, and {user} lacks the verb bind for "
        "that role"
    ),
    {"role": Field("roleRef.name"), "kind": Field("roleRef.kind")},
)
AGGREGATION_ESCALATES = Rule(
    "rbac/aggregation-escalates",
    N_(
        "RBAC: an aggregationRule can collect any permission, and {user} has neither all permissions nor the verb"
        " escalate"
    ),
    {"rule": Field("aggregationRule")},
)
BINDS_MISSING_ROLE = Rule(
    "rbac/binds-missing-role",
    N_(
        "RBAC: the {kind} {missing} does not exist, and only a user with the verb bind may bind a role whose "
        "permissions are unknown"
    ),
)
OTHER_AUTHORIZER = Rule("rbac/other-authorizer", N_("{user} is not authorized to {verb} {resource}: {why}"))


def unauthorized_by(server: Surroundings, wanted: Attributes, reason: str) -> Decision:
    """Return the decision to refuse a request. ``reason`` is the authorizer's own."""
    resource = f"{wanted.resource}.{wanted.group}" if wanted.group else wanted.resource
    resource += f"/{wanted.subresource}" if wanted.subresource else ""
    values = {"user": wanted.user.name, "verb": wanted.verb, "resource": resource}
    if reason and not reason.startswith("RBAC: "):
        return OTHER_AUTHORIZER.on(None, why=reason, **values)
    bindings = server.peek_all("rolebindings", wanted.namespace, GROUP) if wanted.namespace else []
    bindings += server.peek_all("clusterrolebindings", None, GROUP)
    own = [(one, role_of(server, one)) for one in bindings if _names(one, wanted.user)]
    for binding, role in own:
        if role is None:
            return NO_ROLE.on(binding, **values)
    if own:
        # A role may allow the verb for other objects of the resource (resourceNames).
        is_by_name = wanted.name and any(rule.resourceNames for _, role in own for rule in role.rules or ())
        values["resource"] += f" {wanted.name}" if is_by_name else ""
        return ROLE_LACKS_RULE.on(own[0][0], role=own[0][1], **values)
    if wanted.namespace:
        return NO_BINDING.on(None, namespace=wanted.namespace, **values)
    return NO_CLUSTER_BINDING.on(None, **values)


def grant(rule: Any) -> str:
    """Return a role's rule in short, such as ``get/list pods``."""
    names = f" ({','.join(rule.resourceNames)})" if rule.resourceNames else ""
    return f"{'/'.join(rule.verbs or ())} {','.join(rule.resources or rule.nonResourceURLs or ())}{names}"


def role_of(server: Surroundings, binding: Any) -> Any:
    """Return the role that a binding refers to, or None if it does not exist."""
    reference = binding.roleRef
    if reference.kind == "Role":
        return server.peek("roles", reference.name, binding.metadata.namespace, GROUP)
    return server.peek("clusterroles", reference.name, None, GROUP)


def _names(binding: Any, user: Any) -> bool:
    """Return whether a binding names a user, or one of its groups other than the built-in ones."""
    for one in binding.subjects or ():
        account = f"system:serviceaccount:{one.namespace or binding.metadata.namespace}:{one.name}"
        if one.kind == "Group":
            if one.name in user.groups and not one.name.startswith("system:"):
                return True
        elif user.name == (account if one.kind == "ServiceAccount" else one.name):
            return True
    return False
