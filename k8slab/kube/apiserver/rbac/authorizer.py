"""The RBAC authorizer, which allows what a user's bound roles permit (`plugin/pkg/auth/authorizer/rbac`).

Members of `system:masters` may do everything, and kubelets go through the node authorizer. Bindings are indexed by
subject until one changes. Cluster-wide permissions are cached, because the control plane repeats the same requests.
"""

from __future__ import annotations

from collections.abc import Iterator
from copy import copy
from typing import TYPE_CHECKING, Any

from k8slab.errors import aggregate
from k8slab.kube.api.rbac_v1 import PolicyRule
from k8slab.kube.api.request import Request, UserInfo
from k8slab.kube.apiserver.authorization import Attributes, Decision, Rules
from k8slab.kube.apiserver.rbac.nodes import NODE_GROUP, node_decision
from k8slab.kube.apiserver.rbac.rules import EVERYTHING, allows

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

MASTERS = "system:masters"
GROUP = "rbac.authorization.k8s.io"
KINDS = ("roles", "clusterroles", "rolebindings", "clusterrolebindings")
ALLOWED = Decision(True)
Subject = tuple[str, str]
Grant = tuple[PolicyRule, str]
COMPONENTS = ("system:kube-", "system:serviceaccount:kube-system:", "system:node:", "system:apiserver")
"""User name prefixes of the cluster's own components."""


class RBAC:
    """Authorizer that uses the roles and bindings in an API server's store."""

    allows_everything = False

    def __init__(self, server: Surroundings) -> None:
        self.server = server
        self._cluster: dict[Subject, list[Any]] | None = None
        self._namespaced: dict[tuple[str, Subject], list[Any]] = {}
        self._known: set[tuple[Any, ...]] = set()
        self._denies: str | None = None
        for kind in KINDS:
            server.store.watch(server.endpoint(kind, GROUP).prefix, self._forget)

    def _forget(self, event: Any) -> None:
        self._cluster = None
        self._known.clear()

    def reading(self, objects: Any) -> RBAC:
        """Return a copy with empty caches that reads from `objects`, which has `peek` and `peek_all` like a server."""
        other = copy(self)
        other.server, other._cluster, other._known = objects, None, set()
        return other

    def deny(self, why: str | None) -> None:
        """Ignore roles and deny with the reason `why`, as without the `RBAC` mode. None enables roles again.

        Components keep their permissions, because they would otherwise retry endlessly.
        """
        self._denies = why
        self._known.clear()

    def knows(self, request: Request) -> bool:
        """Return whether a request is already known to be allowed: the fast path for repeated requests."""
        user = request.user
        if MASTERS in user.groups:
            return True
        key = (user.name, user.groups, request.verb, request.group, request.resource, request.subresource)
        return key in self._known

    def authorize(self, attributes: Attributes) -> Decision:
        """Authorize a request. The decision's reason names the granting binding, or the missing roles."""
        user = attributes.user
        if MASTERS in user.groups:
            return ALLOWED
        if NODE_GROUP not in user.groups:
            return self._by_rules(attributes)
        decision = node_decision(self.server, attributes)
        if decision is not None and decision.allowed:
            if not decision.reason:
                self._remember(attributes)
            return decision
        by_rules = self._by_rules(attributes)
        if by_rules.allowed or decision is None:
            return by_rules
        # A denial includes the reasons of all authorizers.
        return Decision(False, "\n".join(each for each in (decision.reason, by_rules.reason) if each))

    def _by_rules(self, attributes: Attributes) -> Decision:
        if self._denies is not None and not attributes.user.name.startswith(COMPONENTS):
            return Decision(False, self._denies)
        problems: list[str] = []
        for rule, reason in self._grants(attributes.user, attributes.namespace, problems):
            if allows(rule, attributes):
                if reason.startswith("Cluster") and not rule.resourceNames and not attributes.path:
                    self._remember(attributes)
                return Decision(True, f"RBAC: allowed by {reason}")
        if not problems:
            return Decision(False)
        return Decision(False, f"RBAC: {aggregate(problems)}")

    def _remember(self, wanted: Attributes) -> None:
        self._known.add(
            (wanted.user.name, wanted.user.groups, wanted.verb, wanted.group, wanted.resource, wanted.subresource)
        )

    def rules_of(self, user: UserInfo, namespace: str, problems: list[str] | None = None) -> Iterator[PolicyRule]:
        """Yield all rules that apply to a user in a namespace (empty: cluster-wide)."""
        if MASTERS in user.groups:
            yield from EVERYTHING
        for rule, _ in self._grants(user, namespace, [] if problems is None else problems):
            yield rule

    def rules(self, user: UserInfo, namespace: str) -> Rules:
        """Return a user's permissions in a namespace, for a SelfSubjectRulesReview."""
        problems: list[str] = []
        resources: list[dict[str, Any]] = []
        paths: list[dict[str, Any]] = []
        for rule in self.rules_of(user, namespace, problems):
            if rule.nonResourceURLs:
                paths.append({"verbs": rule.verbs or (), "nonResourceURLs": rule.nonResourceURLs})
            if rule.resources:
                fields = {"apiGroups": rule.apiGroups, "resources": rule.resources, "resourceNames": rule.resourceNames}
                resources.append({"verbs": rule.verbs or ()} | {key: each for key, each in fields.items() if each})
        return Rules(tuple(resources), tuple(paths), bool(problems))

    def role_rules(self, reference: Any, namespace: str) -> tuple[PolicyRule, ...] | None:
        """Return the rules of the role that a binding refers to, or None if the role does not exist."""
        if reference.kind == "ClusterRole":
            role = self.server.peek("clusterroles", reference.name, None, GROUP)
        else:
            role = self.server.peek("roles", reference.name, namespace, GROUP)
        return None if role is None else role.rules or ()

    def _grants(self, user: UserInfo, namespace: str, problems: list[str]) -> Iterator[Grant]:
        """Yield the user's rules, each with the binding that grants it."""
        if self._cluster is None:
            self._index()
        subjects = (("User", user.name), *(("Group", group) for group in user.groups))
        for subject in subjects:
            for binding in self._cluster.get(subject, ()):
                yield from self._granted(binding, "", subject, problems)
        if not namespace:
            return
        for subject in subjects:
            for binding in self._namespaced.get((namespace, subject), ()):
                yield from self._granted(binding, namespace, subject, problems)

    def _granted(self, binding: Any, namespace: str, subject: Subject, problems: list[str]) -> Iterator[Grant]:
        role = binding.roleRef
        rules = self.role_rules(role, namespace)
        if rules is None:
            plural = "clusterrole" if role.kind == "ClusterRole" else "role"
            problems.append(f'{plural}.{GROUP} "{role.name}" not found')
            return
        where = f'RoleBinding "{binding.metadata.name}/{namespace}"'
        given_by = where if namespace else f'ClusterRoleBinding "{binding.metadata.name}"'
        reason = f'{given_by} of {role.kind} "{role.name}" to {_subject_text(subject)}'
        for rule in rules:
            yield rule, reason

    def _index(self) -> None:
        server = self.server
        self._cluster, self._namespaced = {}, {}
        for binding in server.peek_all("clusterrolebindings", None, GROUP):
            for subject in subjects_of(binding, ""):
                self._cluster.setdefault(subject, []).append(binding)
        for binding in server.peek_all("rolebindings", None, GROUP):
            namespace = binding.metadata.namespace
            for subject in subjects_of(binding, namespace):
                self._namespaced.setdefault((namespace, subject), []).append(binding)


def subjects_of(binding: Any, namespace: str) -> dict[Subject, None]:
    """Return the users and groups that a binding names. A ServiceAccount is returned as its user name."""
    found: dict[Subject, None] = {}
    for subject in binding.subjects or ():
        if subject.kind == "ServiceAccount":
            found["User", f"system:serviceaccount:{subject.namespace or namespace}:{subject.name}"] = None
        else:
            found[subject.kind, subject.name] = None
    return found


def _subject_text(subject: Subject) -> str:
    kind, name = subject
    if name.startswith("system:serviceaccount:"):
        namespace, _, account = name.removeprefix("system:serviceaccount:").partition(":")
        return f'ServiceAccount "{account}/{namespace}"'
    return f'{kind} "{name}"'
