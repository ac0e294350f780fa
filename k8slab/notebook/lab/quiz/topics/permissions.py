"""Experiments with RBAC: which requests the subject of a binding may make."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.i18n import N_
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
from k8slab.kube.api.scheme import SCHEME
from k8slab.notebook.lab.quiz.experiment import (
    Case,
    Cause,
    Change,
    Experiment,
    Result,
    Unfair,
    at,
    counted,
    drawn,
    numbered,
)
from k8slab.notebook.lab.quiz.trial import Trial
from k8slab.notebook.lab.quiz.work import Manifest, Work

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

IDEA = N_("Permissions")
_VERBS = ("get", "list", "watch", "create", "patch", "delete")
_COMMON = ("pods", "deployments", "services", "configmaps", "secrets")
#: What the documentation says about the default roles, for the common resources. The cases are drawn from it.
_VIEW = [{"verbs": _VERBS[:3], "resources": _COMMON[:4]}]
_EDIT = [{"verbs": _VERBS, "resources": _COMMON}]
_BUILT_IN = {"view": _VIEW, "edit": _EDIT, "admin": _EDIT}
_ELSEWHERE = "elsewhere"


class _Request(NamedTuple):
    verb: str
    resource: str
    namespace: str
    name: str = ""

    def words(self) -> list[str]:
        """Return the arguments of `kubectl auth can-i`."""
        resource, _slash, part = self.resource.partition("/")
        words = [self.verb, f"{resource}/{self.name}" if self.name else resource]
        return [
            *words,
            *([f"--subresource={part}"] if part else []),
            *(["-n", self.namespace] if self.namespace else []),
        ]


def of_binding(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Ask what one subject of a binding may do. The listing has all of that subject's bindings and their roles."""
    subjects = [one for one in work[key].get("subjects") or () if not str(one.get("name")).startswith("system:")]
    if not subjects:
        return
    subject = rng.choice(subjects)
    bindings = [
        one for one in work.all(("RoleBinding", "ClusterRoleBinding")) if subject in (work[one].get("subjects") or ())
    ]
    roles = [one for binding in bindings for one in work.named(binding) if one.kind.endswith("Role")]
    role = next((one for one in work.named(key) if one.kind.endswith("Role")), None)
    rules = work[role].get("rules") if role else _BUILT_IN.get(field(work[key], "roleRef.name"))
    if not rules or any(work[one].get("aggregationRule") for one in roles):
        return
    identity, who = _identity(subject, key.namespace)
    home = key.namespace or "default"
    granted, others = _requests(rules, home, rng)
    if key.kind == "RoleBinding":
        others += [one._replace(namespace=_ELSEWHERE) for one in granted[:3] if one.namespace]
    case = partial(_case, identity)
    cases = drawn(rng, [*map(case, granted)], [*map(case, others)])
    shown = list(dict.fromkeys([*roles, *bindings]))
    changes = [] if role else [Change(key, at("roleRef.name"), one) for one in ("view", "edit")]
    changes += [Change(key, at("metadata.namespace"), _ELSEWHERE)] if key.namespace and not role else []
    for path, rule in matches(work[role], "rules[]") if role else ():
        assert role is not None
        for part, more in (("verbs", _VERBS), ("resources", _COMMON)):
            values = rule.get(part) or []
            changes += [Change(role, at(f"{path}.{part}", index), None) for index in range(len(values)) if values[1:]]
            changes += [Change(role, at(f"{path}.{part}"), [*values, one]) for one in more if one not in values]
    sentences = [who, *numbered(cases)]
    run = partial(_allowed, cases)
    yield Experiment(
        IDEA, shown, sentences, "How many of these commands print `yes`?", "", run, most=len(cases), changes=changes
    )

    if not granted:
        return
    request = rng.choice(granted)
    single = partial(Experiment, IDEA, shown, question="", told="{value}", run=partial(_allowed, [case(request)]))
    causes, faults = (
        [],
        [Change(key, at("subjects", work[key]["subjects"].index(subject), "name"), f"{subject['name']}s")],
    )
    for path, rule in matches(work[role], "rules[]") if role else ():
        assert role is not None
        if request.verb in rule.get("verbs", ()) and request.resource in rule.get("resources", ()):
            verb = at(f"{path}.verbs", rule["verbs"].index(request.verb))
            resource = at(f"{path}.resources", rule["resources"].index(request.resource))
            causes.append(
                Cause("Which line allows its verb for this resource?", Change(role, verb, "deletecollection"))
            )
            faults += [Change(role, resource, request.resource[:-1]), Change(role, at(f"{path}.apiGroups[0]"), "v1")]
    if not role:
        causes.append(
            Cause(
                "Which line decides which verbs and resources are allowed?",
                Change(key, at("roleRef.name"), "none"),
                [(key, at("roleRef"))],
            )
        )
    yield single(sentences=[who, *numbered([case(request)]), "It prints `yes`."], causes=causes, expected=1)
    yield single(sentences=[who, *numbered([case(request)])], told="It prints `no`.", faults=faults, healthy=1)


def _identity(subject: Manifest, namespace: str) -> tuple[list[str], str]:
    """Return kubectl's options that impersonate a subject, and the sentence that introduces its requests."""
    name = subject["name"]
    if subject.get("kind") == "ServiceAccount":
        home = subject.get("namespace") or namespace
        return [
            f"--as=system:serviceaccount:{home}:{name}"
        ], f"You run `kubectl auth can-i` as the ServiceAccount `{name}` of the namespace `{home}`:"
    if subject.get("kind") == "Group":
        return [
            "--as=member",
            f"--as-group={name}",
        ], f"You run `kubectl auth can-i` as a member of the group `{name}`:"
    return [f"--as={name}"], f"You run `kubectl auth can-i` as the user `{name}`:"


def _requests(rules: list[Any], home: str, rng: Random) -> tuple[list[_Request], list[_Request]]:
    """Return requests that some rules name, and requests that differ from those in one part."""
    granted, others = [], []
    for rule in rules:
        verbs = [one for one in _VERBS if one in rule.get("verbs", ()) or "*" in rule.get("verbs", ())]
        resources = _COMMON if "*" in rule.get("resources", ()) else rule.get("resources", ())
        name = field(rule, "resourceNames[0]", "")
        for resource in resources:
            try:
                namespace = home if SCHEME.resource(resource.partition("/")[0]).namespaced else ""
            except K8sLabError:
                continue
            usable = ("get", "create") if "/" in resource else ("get", "patch", "delete") if name else _VERBS
            granted += [_Request(verb, resource, namespace, name) for verb in verbs if verb in usable]
            others += [_Request(verb, resource, namespace, name) for verb in usable if verb not in verbs]
            others += [_Request(verb, resource, namespace, "other") for verb in verbs[:1] if name]
        others += [_Request(rng.choice(verbs), one, home) for one in _COMMON if verbs and one not in resources]
    rng.shuffle(granted)
    return granted, [one for one in others if one not in granted]


def _case(identity: list[str], request: _Request) -> Case:
    def test(trial: Trial) -> tuple[bool, str]:
        trial.add_namespace(request.namespace)
        answer = str(trial.attempt("auth", "can-i", *request.words(), *identity).stdout)
        if answer.startswith("yes"):
            return True, "It is allowed: a rule covers this verb and this resource, and its binding applies here."
        if not answer.startswith("no"):
            raise Unfair("kubectl does not understand the request")
        trial.subject = trial.subject or (identity, request)
        bound = [key.namespace for key in trial.manifests if key.kind.endswith("Binding")]
        if all(bound) and all(
            field(one, "metadata.namespace") != request.namespace for one in trial.manifests.values()
        ):
            return False, "It is forbidden: a RoleBinding grants permissions only in its own namespace."
        return False, "It is forbidden: no rule that is bound to this subject here covers it."

    return Case(f"`{' '.join(request.words())}`", test)


def _allowed(cases: list[Case], trial: Trial) -> Result:
    result = counted(trial, cases)
    return result._replace(scene=partial(_refusal, *trial.subject)) if trial.subject else result


def _refusal(identity: list[str], request: _Request, lab: Lab) -> Any:
    """Send a forbidden request, and explain its refusal. It is refused before its object is looked up."""
    resource, name = request.resource.partition("/")[0], request.name or "example"
    commands = {"list": ["get", resource], "delete": ["delete", resource, name], "get": ["get", resource, name]}
    if request.verb not in commands or "/" in request.resource:
        return lab.walkthrough(since=0)
    Trial(lab, {}).attempt(*commands[request.verb], "-n", request.namespace or "default", *identity)
    return lab.why()
