"""Rules for Pods that the API server does not accept or authorize: tokens, ServiceAccounts, bindings and roles."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from k8slab.analysis.behaviour.rbac import is_system
from k8slab.analysis.commands import choice, describe, fix, kubectl, listing, logs, merge, patch, shown, try_other
from k8slab.analysis.fields import field, matches
from k8slab.analysis.findings import Finding, Fix, because, problem
from k8slab.analysis.graph import Key, key_of, named_by
from k8slab.analysis.near_misses import absence, closest, elsewhere, is_misspelling, names
from k8slab.analysis.observer import Observer
from k8slab.analysis.template import Template
from k8slab.api.request import UserInfo
from k8slab.apiserver.authorization import Attributes
from k8slab.apiserver.rbac.rules import allows
from k8slab.i18n import _

if TYPE_CHECKING:
    from k8slab.analysis.findings import Evidence
    from k8slab.api.rbac_v1 import ClusterRoleBinding, RoleBinding

LESSON = "rbac-and-admission"
_FORBIDDEN = re.compile(
    r'(?:"(?P<name>[^" ]+)" )?is forbidden: User "system:serviceaccount:[^"]+" cannot (?P<verb>\w+) resource '
    r'"(?P<resource>[\w.-]+)/?(?P<subresource>[\w-]*)" in API group "(?P<group>[^"]*)"'
    r'(?: in the namespace "(?P<namespace>[^"]+)")?'
)
_NO_TOKEN = re.compile(r"localhost:8080|serviceaccount/(token|ca\.crt|namespace)|Service token file|system:anonymous")


def refused(template: Template, pod: Any, container: Any, log: list[str]) -> list[Finding]:
    """Diagnose an authentication or RBAC error from the API server in a container's log."""
    account = Key("ServiceAccount", template.namespace, pod.spec.serviceAccountName or "default")
    for line in reversed(log):
        if found := _FORBIDDEN.search(line.replace('\\"', '"')):
            wanted = Attributes(user=UserInfo(name=""), **found.groupdict(""))
            symptom = _("the ServiceAccount `{name}` may not `{verb}` `{resource}`")
            symptom = symptom.format(name=account.name, verb=wanted.verb, resource=wanted.resource)
            causes = _forbidden(template, account, wanted, logs(pod, container.name, "forbidden"))
            return [replace(one, needs=((key_of(template.owner), wanted),)) for one in because(symptom, causes)]
        if _NO_TOKEN.search(line) and not any(
            "serviceaccount" in one.mountPath for one in container.volumeMounts or ()
        ):
            path, evidence = "automountServiceAccountToken", logs(pod, container.name, line[-40:])
            cause = _("it calls the API server without a token, because `automountServiceAccountToken` is false")
            text = _("Mount the token.")
            if template.spec.automountServiceAccountToken is False:
                return [template.problem(path, cause, LESSON, evidence, fix(text, template.change({path: True})))]
            mount = fix(text, merge(account, {path: True}), template.restart())
            source = shown(kubectl("get", account, "-o", "yaml"), path)
            return [problem(account, path, cause, LESSON, evidence, source, mount)]
    return []


def _forbidden(template: Template, account: Key, wanted: Attributes, evidence: Any) -> list[Finding]:
    view, graph, retry = template.view, template.view.graph, template.restart()
    bindings = [one for kind in ("RoleBinding", "ClusterRoleBinding") for one in graph.all(kind) if not is_system(one)]
    own = [one for one in bindings if account in (each.target for each in named_by(one))]
    in_scope = [one for one in bindings if one.metadata.namespace in (None, "", wanted.namespace)]
    granting = [one for one in bindings if any(allows(rule, wanted) for rule in field(_role(view, one), "rules", ()))]
    if any(one in own and one in in_scope for one in granting):
        return []
    grant = _grant(template, account, wanted)
    for binding_ in (one for one in granting if one in in_scope):
        for path, subject in matches(binding_, "subjects[]"):
            other = Key("ServiceAccount", subject.namespace or binding_.metadata.namespace or "", subject.name)
            is_real = subject.kind == "ServiceAccount" and other in graph.objects
            is_forgotten = is_real and other.namespace == account.namespace and account.name == "default"
            if is_forgotten and _is_meant_for(template, other, _role(view, binding_)):
                cause = _("the Pods do not run as `{name}`, which has this permission").format(name=other.name)
                commands = template.change({"serviceAccountName": other.name, "serviceAccount": None})
                use = fix(_("Use the {kind} `{name}`.").format(kind=other.kind, name=other.name), commands)
                use = choice(other.name, is_misspelling(other.name, template.owner.metadata.name), use)
                source = describe(binding_, other.name)
                return [template.problem("serviceAccountName", cause, LESSON, evidence, source, use)]
            if not is_real and is_misspelling(subject.name, account.name):
                cause, named = _("the {kind} `{name}` names the {subject} instead"), f"`{other.namespace}/{other.name}`"
                cause = cause.format(kind=binding_.kind, name=binding_.metadata.name, subject=f"{subject.kind} {named}")
                subjects = [account._asdict() if one is subject else one for one in binding_.subjects]
                correct = fix(_("Correct the subject."), merge(binding_, {"subjects": subjects}), retry)
                return [problem(binding_, path, cause, LESSON, evidence, describe(binding_, subject.name), correct)]
    resource = "/".join(filter(None, (wanted.resource, wanted.subresource)))
    rule = {"apiGroups": [wanted.group], "resources": [resource], "verbs": [wanted.verb]}
    rule |= {"resourceNames": [wanted.name]} if wanted.name and wanted.verb != "create" else {}
    for binding_ in (one for one in own if one in in_scope):
        role = _role(view, binding_)
        if role is None:
            return _missing_role(view, binding_, evidence, retry)
        if not (role.metadata.labels or {}).get("kubernetes.io/bootstrapping"):
            cause = _("no rule of its {kind} `{name}` allows that in the API group `{group}`").format(
                kind=role.kind, name=role.metadata.name, group=wanted.group or '""'
            )
            add = fix(
                _("Add a rule for just this request."), patch(role, {f"rules[{len(role.rules or ())}]": rule}), retry
            )
            similar = closest(resource, [name for one in role.rules or () for name in one.resources or ()], 0.85)
            detail = similar and _("It names `{similar}`, but the request needs `{resource}`.").format(
                similar=similar, resource=resource
            )
            source = describe(role, wanted.resource)
            return [problem(role, "rules", cause, LESSON, detail, evidence, source, add, grant)]
    for binding_ in (one for one in own if one in granting):
        cause = _("the RoleBinding `{name}` grants that only in the namespace `{namespace}`").format(
            name=binding_.metadata.name, namespace=binding_.metadata.namespace
        )
        return [problem(binding_, "metadata.namespace", cause, LESSON, evidence, grant)]
    source = listing("RoleBinding", account.namespace, option="-o wide")
    return [
        problem(account, "", _("no RoleBinding or ClusterRoleBinding grants that"), LESSON, evidence, source, grant)
    ]


def _is_meant_for(template: Template, account: Key, role: Any) -> bool:
    """Check whether an account has a workload's name, or is unused and has a role that the user wrote."""
    is_used = any(
        pod.spec.serviceAccountName == account.name for pod in template.view.graph.all("Pod", account.namespace)
    )
    is_built_in = (role.metadata.labels or {}).get("kubernetes.io/bootstrapping")
    return is_misspelling(account.name, template.owner.metadata.name) or not (is_used or is_built_in)


def _grant(template: Template, account: Key, wanted: Attributes) -> Fix:
    """Return the fix that grants one request with a new role. A workload on a shared `default` gets its own account."""
    graph, first = template.view.graph, list[str]()
    users = (pod for pod in graph.all("Pod", account.namespace) if pod.spec.serviceAccountName == account.name)
    own = account._replace(name=template.owner.metadata.name)
    last, text = template.restart(), _("Grant just this permission.")
    is_shared = account.name == "default" and any(graph.workload(pod) is not template.owner for pod in users)
    if is_shared and own not in graph.objects:
        account, first = own, [kubectl("create", own)]
        last = template.change({"serviceAccountName": own.name, "serviceAccount": None})
        text = _("Give it a ServiceAccount of its own, with just this permission.")
    name = "-".join(filter(None, (account.name, wanted.verb, wanted.resource, wanted.subresource)))
    role = Key("Role" if wanted.namespace else "ClusterRole", wanted.namespace, name)
    resource = f"{wanted.resource}.{wanted.group}".rstrip(".") + f"/{wanted.subresource}".rstrip("/")
    is_one_secret = wanted.name and wanted.resource == "secrets" and wanted.verb != "create"
    only = [f"--resource-name={wanted.name}"] if is_one_secret else []
    subject = f"--serviceaccount={account.namespace}:{account.name}"
    binding_ = kubectl("create", role._replace(kind=f"{role.kind}Binding"), f"--{role.kind.lower()}={name}", subject)
    create = kubectl("create", role, f"--verb={wanted.verb}", f"--resource={resource}", *only)
    return fix(text, first, create, binding_, last)


def _role(view: Observer, obj: Any) -> Any:
    return view.graph.objects.get(next(named_by(obj)).target)


def _missing_role(
    view: Observer, obj: RoleBinding | ClusterRoleBinding, evidence: Evidence | None, then: list[str]
) -> list[Finding]:
    key = next(named_by(obj)).target
    namespace = obj.metadata.namespace or ""
    other = Key("ClusterRole", "", key.name) if key.kind == "Role" else Key("Role", namespace, key.name)
    similar = key._replace(name=closest(key.name, names(view.graph, key.kind, key.namespace)))
    meant = other if other in view.graph.objects else similar
    cause = _("the {binding} `{name}` refers to the {kind} `{role}`, which does not exist").format(
        binding=obj.kind, name=obj.metadata.name, kind=key.kind, role=key.name
    )
    use = try_other(meant.kind, meant.name, patch(obj, {"roleRef.kind": meant.kind, "roleRef.name": meant.name}), then)
    fixes = [choice(meant.name, is_misspelling(key.name, meant.name), use)] if meant.name else []
    return [
        problem(obj, "roleRef", cause, LESSON, *absence(view.graph, key), evidence, describe(obj, key.name), *fixes)
    ]


def binding(view: Observer, obj: Any) -> list[Finding]:
    """Diagnose a RoleBinding or ClusterRoleBinding whose role or ServiceAccounts are missing."""
    if is_system(obj):
        return []
    missing = [one for one in named_by(obj) if view.graph.is_missing(one.target)]
    if missing and missing[0].field == "roleRef.name":
        return [one.note(unless=view.target is not None) for one in _missing_role(view, obj, None, [])]
    # Add-ons often bind ServiceAccounts that are created later, so this counts only if the user asks.
    if not missing or view.target is None:
        return view.examine(_role(view, obj)) if _role(view, obj) else []
    key, path = missing[0].target, missing[0].field.removesuffix(".name")
    cause = _("the {binding} `{name}` refers to the {kind} `{role}`, which does not exist")
    cause = cause.format(binding=obj.kind, name=obj.metadata.name, kind=key.kind, role=f"{key.namespace}/{key.name}")
    meant = _meant_account(view, key)
    subjects = [meant._asdict() if one is field(obj, path) else one for one in obj.subjects]
    correct = fix(_("Correct the subject."), merge(obj, {"subjects": subjects}) if meant in view.graph.objects else ())
    correct = choice(
        f"{meant.namespace}/{meant.name}", not correct.commands or is_misspelling(key.name, meant.name), correct
    )
    return [problem(obj, path, cause, LESSON, *absence(view.graph, key), describe(obj, key.name), correct)]


def _meant_account(view: Observer, key: Key) -> Key:
    if namespace := elsewhere(view.graph, key):
        return key._replace(namespace=namespace)
    return key._replace(name=closest(key.name, names(view.graph, key.kind, key.namespace)))


def service_account(view: Observer, obj: Any) -> list[Finding]:
    """Diagnose the RBAC bindings that refer to a ServiceAccount, including misspelled references."""
    key, found = key_of(obj), list[Finding]()
    for one in (*view.graph.all("RoleBinding"), *view.graph.all("ClusterRoleBinding")) if view.target else ():
        subjects = [each.target for each in named_by(one) if each.target.kind == key.kind]
        if key in (each if each in view.graph.objects else _meant_account(view, each) for each in subjects):
            found += view.examine(one)
    return found


def role_rules(view: Observer, obj: Any) -> list[Finding]:
    """Return findings for an RBAC rule with a misspelled resource or the wrong API group."""
    if (obj.metadata.labels or {}).get("kubernetes.io/bootstrapping") or view.target is None:
        return []
    for path, rule in matches(obj, "rules[]"):
        for name in {one.partition("/")[0]: None for one in rule.resources or ()}:
            meant = [one for one in view.resources if name.lower() in (one.plural, one.singular, *one.short_names)]
            groups = {*(rule.apiGroups or ())}
            if not meant or any(one.plural == name and groups & {one.group, "*"} for one in meant):
                continue
            cause = _(
                "a rule of the {kind} `{name}` allows nothing: the resource is `{resource}` in the API group `{group}`"
            )
            cause = cause.format(
                kind=obj.kind, name=obj.metadata.name, resource=meant[0].plural, group=meant[0].group or '""'
            )
            added = {"apiGroups": [meant[0].group], "resources": [meant[0].plural], "verbs": rule.verbs}
            added |= {"resourceNames": rule.resourceNames} if rule.resourceNames else {}
            rest = [one for one in rule.resources if one != name]
            changes = {f"{path}.resources": rest, f"rules[{len(obj.rules)}]": added} if rest else {path: added}
            correct = fix(_("Correct the rule."), patch(obj, changes))
            # Roles for many versions of Kubernetes also list groups that were removed, such as `extensions`.
            in_group = (one for one in obj.rules if meant[0].group in (one.apiGroups or ()))
            is_covered = any(meant[0].plural in (one.resources or ()) for one in in_group)
            if not is_covered:
                return [problem(obj, path, cause, LESSON, describe(obj, name), correct)]
    return []
