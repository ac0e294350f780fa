"""Experiments with admission: Pod Security, ValidatingAdmissionPolicies and the schemas of custom resources."""

# i18n: results

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from copy import deepcopy
from functools import partial
from random import Random
from typing import Any

from k8slab.base.i18n import N_
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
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
    pairs,
)
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import Manifest, Work

IDEA = N_("Admission")
_ENFORCE, _LEVELS = "pod-security.kubernetes.io/enforce", ("privileged", "baseline", "restricted")
_ADMITTED = "How many of them does the API server accept?"
_RESTRICTED = {
    "runAsNonRoot": True,
    "runAsUser": 1000,
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "seccompProfile": {"type": "RuntimeDefault"},
}
#: For each level, differences in the security context and in the Pod's spec that it still allows.
_DIFFERENCES: dict[str, list[tuple[str, Manifest, Manifest]]] = {
    "restricted": [
        ("`runAsUser: 2000`", {"runAsUser": 2000}, {}),
        ("`readOnlyRootFilesystem: false`", {"readOnlyRootFilesystem": False}, {}),
        (
            "`capabilities.add: [NET_BIND_SERVICE]`",
            {"capabilities": {"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]}},
            {},
        ),
        ("A volume of the type `emptyDir`", {}, {"volumes": [{"name": "data", "emptyDir": {}}]}),
    ],
    "baseline": [
        ("`runAsUser: 0`, `runAsNonRoot: false`", {"runAsUser": 0, "runAsNonRoot": False}, {}),
        ("`allowPrivilegeEscalation: true`", {"allowPrivilegeEscalation": True}, {}),
        ("It has no `seccompProfile`", {"seccompProfile": None}, {}),
    ],
    "privileged": [
        ("`hostNetwork: true`", {}, {"hostNetwork": True}),
        ("`hostPID: true`", {}, {"hostPID": True}),
        ("`capabilities.add: [NET_ADMIN]`", {"capabilities": {"drop": ["ALL"], "add": ["NET_ADMIN"]}}, {}),
        ("A volume of the type `hostPath`", {}, {"volumes": [{"name": "data", "hostPath": {"path": "/data"}}]}),
    ],
}


def _case(sentence: str, manifest: Manifest, refusal: str) -> Case:
    """Return the case of a manifest. Only an error with the text `refusal` comes from what the question shows."""

    def test(trial: Trial) -> tuple[bool, str]:
        body = deepcopy(manifest)
        trial.subject = (trial.subject or 0) + 1
        body["metadata"]["name"] = f"example-{trial.subject}"
        try:
            trial.create(body)
        except K8sLabError as error:
            if refusal not in str(error):
                raise Unfair("something else refuses the object") from None
            reason = str(error).partition(": ")[2].replace("`", "'")
            return False, f"It is refused: `{reason}`."
        return True, "It is accepted."

    return Case(sentence, test)


def of_pod_security(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create Pods in a namespace that enforces a Pod Security Standard."""
    labels = field(work[key], "metadata.labels", {})
    level = labels.get(_ENFORCE, "privileged")
    if level not in _LEVELS or not any(name.startswith("pod-security.") for name in labels):
        return
    allowed: list[Case] = []
    refused: list[Case] = []
    for strictest, differences in _DIFFERENCES.items():
        for sentence, context, spec in differences:
            pod = tool_pod("", key.name, **spec)
            pod["spec"]["containers"][0]["securityContext"] = _RESTRICTED | context
            pool = allowed if _LEVELS.index(strictest) >= _LEVELS.index(level) else refused
            pool.append(_case(sentence, pod, "violates PodSecurity"))
    cases, path = drawn(rng, allowed, refused), at("metadata.labels", _ENFORCE)
    intro = "You create Pods in it that meet the standard `restricted`, apart from one setting, which may violate it:"
    changes = [Change(key, path, one) for one in _LEVELS]
    yield Experiment(
        IDEA,
        [key],
        [intro, *numbered(cases)],
        _ADMITTED,
        "",
        partial(counted, cases=cases),
        most=len(cases),
        changes=changes,
        places_pods=True,
    )
    if refused:
        one, cause = [rng.choice(refused)], Cause("Which line makes the API server refuse it?", changes[0])
        yield Experiment(
            IDEA,
            [key],
            [intro, *numbered(one)],
            "",
            "",
            partial(counted, cases=one),
            causes=[cause],
            expected=0,
            places_pods=True,
        )


def of_policy_binding(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create Pods whose images are near the texts in a policy's expressions, inside and outside its namespaces."""
    policy = Key("ValidatingAdmissionPolicy", "", field(work[key], "spec.policyName", ""))
    if policy not in work.manifests or field(work[policy], "spec.paramKind"):
        return
    expressions = [
        text
        for part in ("validations", "variables")
        for _path, text in matches(work[policy], f"spec.{part}[].expression")
    ]
    words = [one for text in expressions if "image" in text for one in re.findall(r"""['"]([\w.:/-]{3,})['"]""", text)]
    if not words:
        return
    selectors = (
        field(work[key], "spec.matchResources.namespaceSelector"),
        field(work[policy], "spec.matchConstraints.namespaceSelector"),
    )
    labels = {name: value for one in selectors for name, value in field(one, "matchLabels", {}).items()}
    for one in (each for selector in selectors for each in field(selector, "matchExpressions", ())):
        if one.get("operator") in ("In", "Exists"):
            labels[one["key"]] = field(one, "values[0]", "true")
    namespace = labels.pop("kubernetes.io/metadata.name", "team")
    near, far = [], ["nginx:1.29", "nginx:latest"]
    for word in (one.rstrip("/") for one in words if "." in one):
        near += [f"{word}/shop:1", f"{word}/tools/backup:2"]
        far += [f"{word}.example.net/shop:1", f"mirror.example.net/{word}/shop:1"]

    def case(image: str, where: str = namespace) -> Case:
        pod = tool_pod("", where)
        pod["spec"]["containers"][0]["image"] = image
        return _case(f"The image `{image}` in the namespace `{where}`", pod, "ValidatingAdmissionPolicy")

    def prepare(trial: Trial) -> None:
        trial.add_namespace(namespace, labels)
        trial.add_namespace("elsewhere")

    cases = drawn(rng, [*map(case, near), case(far[0], "elsewhere"), case(far[-1], "elsewhere")], [*map(case, far)])
    facts = [f"The namespace `{namespace}` has the labels `{pairs(labels)}`."] if labels else []
    intro = [*facts, "Then you create Pods that have one container, no labels and no further settings:"]
    warning = Change(key, at("spec.validationActions"), ["Warn"])
    changes = [warning, Change(key, at("spec.matchResources"), None)]
    common = partial(Experiment, IDEA, [policy, key], told="", prepare=prepare, places_pods=True)
    yield common(
        [*intro, *numbered(cases)], _ADMITTED, run=partial(_after_loading, cases), most=len(cases), changes=changes
    )
    one = [case(rng.choice(far))]
    cause = Cause("Which line makes the API server refuse it, and not only warn?", warning)
    yield common([*intro, *numbered(one)], "", run=partial(_after_loading, one), causes=[cause], expected=0)


def _after_loading(cases: list[Case], trial: Trial) -> Result:
    # The API server loads a policy a moment after its creation.
    trial.advance(5)
    return counted(trial, cases)


def of_definition(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Create custom resources whose values are at and beyond the bounds of their schema."""
    spec, prefix = work[key]["spec"], "spec.versions[0].schema.openAPIV3Schema.properties.spec"
    schema = field(work[key], prefix, {})
    properties = schema.get("properties") or {}
    examples = [field(work[one], "spec", {}) for one in work.all((field(spec, "names.kind"),))]
    required = schema.get("required") or []
    base = {
        name: field(examples, "[0]", {}).get(name, next(iter(_values(properties.get(name, {}))[0]), None))
        for name in required
    }
    if not properties or None in base.values():
        return

    def case(values: Manifest) -> Case:
        metadata = {"namespace": "default"} if spec.get("scope") == "Namespaced" else {}
        head = {"apiVersion": f"{spec['group']}/{spec['versions'][0]['name']}", "kind": spec["names"]["kind"]}
        return _case(f"`spec: {json.dumps(values)}`", head | {"metadata": metadata, "spec": values}, "is invalid")

    valid, invalid, changes, searches = [case(base)], [], [], []
    for name, rules in properties.items():
        good, bad = _values(rules)
        valid += [case(base | {name: value}) for value in good]
        for rule, value in bad:
            invalid.append(case(base | {name: value}))
            changes.append(Change(key, at(f"{prefix}.properties", name, rule), None))
            searches.append((invalid[-1], changes[-1]))
    for index, name in enumerate(required):
        invalid.append(case({other: value for other, value in base.items() if other != name}))
        changes.append(Change(key, at(f"{prefix}.required", index), None))
        searches.append((invalid[-1], changes[-1]))
    cases, intro = drawn(rng, valid, invalid), "Then you create objects of this kind:"
    yield Experiment(
        IDEA,
        [key],
        [intro, *numbered(cases)],
        _ADMITTED,
        "",
        partial(counted, cases=cases),
        most=len(cases),
        changes=changes,
    )
    if searches:
        one, change = rng.choice(searches)
        cause = Cause(
            "Which line makes the API server refuse it?",
            change,
            [(key, change.path[:-1])] if isinstance(change.path[-1], int) else [],
        )
        yield Experiment(
            IDEA, [key], [intro, *numbered([one])], "", "", partial(counted, cases=[one]), causes=[cause], expected=0
        )


def _values(schema: Manifest) -> tuple[list[Any], list[tuple[str, Any]]]:
    """Return values that a field's schema allows, and others with the rule that each breaks."""
    if values := schema.get("enum"):
        return list(values), [("enum", str(values[0]).swapcase())] if isinstance(values[0], str) else []
    if schema.get("type") == "integer":
        bounds = [(rule, schema[rule], step) for rule, step in (("minimum", -1), ("maximum", 1)) if rule in schema]
        return [value for _rule, value, _step in bounds] or [1], [(rule, value + step) for rule, value, step in bounds]
    if schema.get("type") == "string" and "pattern" not in schema:
        longest = schema.get("maxLength", 100)
        return ["abc"], [("maxLength", "a" * (longest + 1))] if longest < 12 else []
    return [True] if schema.get("type") == "boolean" else [], []
