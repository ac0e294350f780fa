"""The subjects, bindings and permissions of a cluster at one time. All decisions are those of its authorizer."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import product
from typing import Any, NamedTuple

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.kube.api.request import UserInfo
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.authorization import COLLECTION_VERBS, Attributes, Decision
from k8slab.kube.apiserver.impersonation import AUTHENTICATED, SERVICE_ACCOUNT, UNAUTHENTICATED
from k8slab.kube.apiserver.rbac.authorizer import subjects_of
from k8slab.kube.apiserver.rbac.rules import allows

USER, GROUP, ACCOUNT = "User", "Group", "ServiceAccount"
_KINDS = {"user": USER, "group": GROUP, "serviceaccount": ACCOUNT, "sa": ACCOUNT}
VERBS = ("get", "list", "watch", "create", "update", "patch", "delete")
#: The resources that the matrix always shows.
COMMON = ("pods", "pods/log", "pods/exec", "deployments.apps", "services", "configmaps", "secrets", "nodes")
#: The actors that create the bindings of a new cluster.
_INSTALLERS = ("kube-apiserver", "kubeadm")


def is_system(binding: Any) -> bool:
    """Return whether a binding has a name that Kubernetes or kubeadm reserves."""
    return bool(binding.metadata.name.startswith(("system:", "kubeadm:")))


def requests_of(rule: Any, namespace: str) -> Iterator[Attributes]:
    """Yield the requests that an RBAC rule names. They keep its wildcards."""
    user, verbs = UserInfo(name=""), rule.verbs or ()
    for verb, group, target, name in product(
        verbs, rule.apiGroups or (), rule.resources or (), rule.resourceNames or ("",)
    ):
        resource, _slash, part = target.partition("/")
        yield Attributes(
            user=user, verb=verb, group=group, resource=resource, subresource=part, namespace=namespace, name=name
        )
    for verb, url in () if namespace else product(verbs, rule.nonResourceURLs or ()):
        yield Attributes(user=user, verb=verb, path=url)


class Subject(NamedTuple):
    """A user, a group or a ServiceAccount."""

    kind: str
    name: str
    namespace: str = ""

    @classmethod
    def of(cls, kind: str, name: str) -> Subject:
        """Return the subject for a user or group name. A ServiceAccount's user name gives the ServiceAccount."""
        namespace, colon, account = name.removeprefix(SERVICE_ACCOUNT).partition(":")
        is_account = kind == USER and name.startswith(SERVICE_ACCOUNT) and colon
        return cls(ACCOUNT, account, namespace) if is_account else cls(kind, name)

    @classmethod
    def parse(cls, text: str, namespace: str) -> Subject:
        """Parse ``jane``, ``user/jane``, ``group/dev`` or ``serviceaccount/[NAMESPACE/]NAME``."""
        prefix, slash, name = text.strip().partition("/")
        kind = _KINDS.get(prefix.lower().removesuffix("s")) if slash else None
        if kind != ACCOUNT:
            return cls.of(kind, name) if kind else cls.of(USER, text.strip())
        own, _slash, name = name.rpartition("/")
        return cls(ACCOUNT, name, own or namespace)

    @property
    def full_name(self) -> str:
        """The name, after its namespace if it has one."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    @property
    def key(self) -> str:
        """The subject in the form that `parse` accepts."""
        return f"{self.kind.lower()}/{self.full_name}"

    def __str__(self) -> str:
        return f"{self.kind} {self.full_name}"

    def user(self, groups: tuple[str, ...] = ()) -> UserInfo:
        """Return the identity that the API server sees. A group is represented by a member without own bindings."""
        if self.kind == GROUP:
            name, groups = "", (self.name, *groups)
        elif self.kind == ACCOUNT:
            name = f"{SERVICE_ACCOUNT}{self.namespace}:{self.name}"
            groups = ("system:serviceaccounts", f"system:serviceaccounts:{self.namespace}", *groups)
        else:
            name = self.name
        is_anonymous = name == "system:anonymous" or UNAUTHENTICATED in groups
        return UserInfo(name=name, groups=(*groups, UNAUTHENTICATED if is_anonymous else AUTHENTICATED))


class Binding(NamedTuple):
    """A RoleBinding or ClusterRoleBinding with its subjects and its role's rules, which are None without the role."""

    obj: Any
    subjects: tuple[Subject, ...]
    rules: tuple[Any, ...] | None
    is_built_in: bool

    @property
    def namespace(self) -> str:
        """The namespace in which the binding applies; "" for all."""
        return self.obj.metadata.namespace or ""

    def through(self, user: UserInfo) -> Subject | None:
        """Return the subject through which the binding applies to a user, or None."""
        own = (Subject.of(USER, user.name), *(Subject(GROUP, group) for group in user.groups))
        return next((one for one in own if one in self.subjects), None)

    def grants(self, rule: Any, wanted: Attributes) -> bool:
        """Return whether one of the role's rules allows a request where the binding applies."""
        return self.namespace in ("", wanted.namespace) and allows(rule, wanted)


class Target(NamedTuple):
    """A resource or a subresource: one row of the matrix."""

    resource: Resource
    subresource: str = ""

    @property
    def name(self) -> str:
        """The name as a rule has it, such as ``deployments/scale``."""
        return self.resource.plural + (f"/{self.subresource}" if self.subresource else "")

    @property
    def key(self) -> str:
        """The name with its API group, such as ``deployments.apps/scale``."""
        return self.resource.group_resource + (f"/{self.subresource}" if self.subresource else "")

    def is_own_namespace(self, verb: str) -> bool:
        """Return whether a request names a Namespace object, and is therefore authorized in that namespace."""
        return self.resource.group_resource == "namespaces" and verb not in COLLECTION_VERBS

    def request(self, user: UserInfo, verb: str, namespace: str, name: str = "") -> Attributes:
        """Return the attributes of a request. Of the cluster-scoped objects, only a Namespace has a namespace."""
        return Attributes(
            user=user,
            verb=verb,
            group=self.resource.group,
            resource=self.resource.plural,
            subresource=self.subresource,
            namespace=namespace if self.resource.namespaced else name if self.is_own_namespace(verb) else "",
            name=name,
        )


class Answer(NamedTuple):
    """The decision for one verb and resource. If it is a denial, ``names`` are the objects that are still allowed."""

    decision: Decision
    names: tuple[str, ...] = ()


class Policy:
    """The RBAC objects of a snapshot, with a copy of the API server's authorizer that reads them."""

    def __init__(self, cluster: Any, snapshot: Any) -> None:
        self.snapshot, self._scheme = snapshot, cluster.server.scheme
        self._get = cache(snapshot.get)
        authorizer = cluster.server.authorizer
        self.authorizer = authorizer if authorizer.allows_everything else authorizer.reading(self)
        self.bindings = [
            self._binding(cluster, obj)
            for obj in (*snapshot.list("rolebindings"), *snapshot.list("clusterrolebindings"))
        ]
        self.targets: dict[str, Target] = {}
        for resource in self._scheme.all_resources():
            for part in ("", *(one.name for one in resource.subresources)):
                self.targets.setdefault(Target(resource, part).key, Target(resource, part))

    def peek(self, plural: str, name: str, namespace: str | None = None, group: str = "") -> Any:
        """Return an object of the snapshot, or None, as `APIServer.peek` does for the present."""
        return self._get(f"{plural}.{group}" if group else plural, namespace, name)

    def peek_all(self, plural: str, namespace: str | None = None, group: str = "") -> Any:
        """Return the snapshot's objects of a resource, as `APIServer.peek_all` does for the present."""
        return self.snapshot.list(f"{plural}.{group}" if group else plural, namespace)

    def _binding(self, cluster: Any, obj: Any) -> Binding:
        namespace = obj.metadata.namespace or ""
        role = self.peek(f"{obj.roleRef.kind.lower()}s", obj.roleRef.name, namespace)
        write = cluster.trace.write(int(obj.metadata.resourceVersion))
        is_built_in = is_system(obj) or bool(write and write.actor in _INSTALLERS)
        subjects = tuple(Subject.of(*one) for one in subjects_of(obj, namespace))
        return Binding(obj, subjects, None if role is None else role.rules or (), is_built_in)

    def subjects(self, namespace: str) -> list[Subject]:
        """Return the subjects of bindings, newest binding first, and then the other ServiceAccounts.

        Bindings in other namespaces come last. The cluster's own components are listed only for ``kube-*`` namespaces.
        """
        system = namespace.startswith("kube-")
        newest = sorted(self.bindings, key=lambda one: (one.is_built_in, -int(one.obj.metadata.resourceVersion)))
        newest.sort(key=lambda one: bool(namespace) and one.namespace not in ("", namespace))
        found = [subject for one in newest if system or not one.is_built_in for subject in one.subjects]
        for account in self.snapshot.list("serviceaccounts"):
            if system or not account.metadata.namespace.startswith("kube-"):
                found.append(Subject(ACCOUNT, account.metadata.name, account.metadata.namespace))
        return list(dict.fromkeys(found))

    def is_missing(self, subject: Subject) -> bool:
        """Return whether a subject is a ServiceAccount that does not exist. Users and groups are not objects."""
        return subject.kind == ACCOUNT and self.peek("serviceaccounts", subject.name, subject.namespace) is None

    def target(self, name: str) -> Target | None:
        """Return the row for any name that kubectl accepts, with an optional subresource; None if it is not served."""
        resource, _slash, part = name.partition("/")
        try:
            return self.targets.get(Target(self._scheme.resource(resource), part).key)
        except K8sLabError:
            return None

    def named(self, rule: Any) -> list[Target]:
        """Return the rows that a rule names. A rule for all resources of all API groups names none."""
        groups, resources = rule.apiGroups or (), rule.resources or ()
        return [
            one
            for one in self.targets.values()
            if ("*" in groups or one.resource.group in groups)
            and (one.name in resources or ("*" in resources and "*" not in groups and not one.subresource))
        ]

    def answer(self, user: UserInfo, verb: str, target: Target, namespace: str, names: list[str]) -> Answer:
        """Ask the authorizer about a verb and a resource. After a denial, ask about the objects in ``names``."""
        decision = self.authorizer.authorize(target.request(user, verb, namespace))
        # The request that creates an object or deletes a collection has no name for the authorizer to match.
        if decision.allowed or verb == "deletecollection" or (verb == "create" and not target.subresource):
            return Answer(decision)
        if target.is_own_namespace(verb):
            bound = (one.namespace for one in self.bindings if one.namespace and one.through(user))
            names = sorted({*names, *bound})
        asked = (target.request(user, verb, namespace, name) for name in names)
        return Answer(decision, tuple(one.name for one in asked if self.authorizer.authorize(one).allowed))

    def mistakes(self, binding: Binding, rule: Any) -> list[str]:
        """Return a sentence for each resource in a rule that the rule cannot grant, although the cluster serves it."""
        found = []
        for name in rule.resources or ():
            own = [one for one in self.named(rule) if one.name == name]
            meant = None if own or "*" in name else self.target(name)
            if meant is not None and meant.name != name:
                found.append(
                    _("A rule must name the resource as {right}, not as {wrong}.").format(right=meant.name, wrong=name)
                )
            elif meant is not None:
                text = _('{resource} are in the API group "{group}", which this rule does not list.')
                found.append(text.format(resource=name, group=meant.resource.group))
            elif own and binding.obj.roleRef.kind == "Role" and not own[0].resource.namespaced and name != "namespaces":
                found.append(_("{resource} are cluster-scoped, so a Role cannot grant them.").format(resource=name))
        return found
