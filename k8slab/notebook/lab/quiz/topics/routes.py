"""Experiments with Ingresses and HTTPRoutes: which requests reach a Service."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random

from k8slab.base.i18n import N_
from k8slab.explain.analysis.behaviour import requests
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.ingress_rules import rules_of
from k8slab.kube.api import codec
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
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import Work
from k8slab.programs.runtime.program import Program

IDEA = N_("Routing")
_STANDARD_TYPES = ("Prefix", "PathPrefix", "Exact")
_OTHER_HOST, _PORT = "other.example.org", 8080


def of_routes(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Request paths at and near those of the rules, and count the requests that reach one Service."""
    manifest, rules = work[key], [*rules_of(codec.from_dict(work[key], strict=False, unstructured=True))]
    # Annotations and the type `ImplementationSpecific` mean something else to each controller.
    if field(manifest, "metadata.annotations") or any(one.type not in _STANDARD_TYPES for one in rules):
        return
    is_split = any(matches(manifest, "spec.rules[].backendRefs[1]"))
    rules = [one for one in rules if one.backend and not one.conditions and "*" not in one.host]
    if is_split or not rules or field(manifest, "spec.defaultBackend"):
        return
    rule = rng.choice(rules)
    assert rule.backend is not None
    service, host = rule.backend.name, rule.host or "example.org"
    case = partial(_case, service)
    likely = [case(host, rule.path), *(case(host, f"{rule.prefix}/{rest}") for rest in ("", "7", "a/b", "index.html"))]
    unlikely = (
        [case(host, f"{rule.prefix}s"), case(host, f"/old{rule.prefix}"), case(_OTHER_HOST, rule.path)]
        if rule.prefix
        else [case(_OTHER_HOST, "/"), case(f"www.{host}", "/")]
    )
    unlikely += [
        case(one.host or host, f"{one.prefix}{rest}" or "/")
        for one in rules
        if one.backend != rule.backend
        for rest in ("", "/7")
    ]
    cases = drawn(rng, likely, unlikely)
    if key.kind == "Ingress":
        path, kind = at(f"{rule.field}.path"), at(f"{rule.field}.pathType")
    else:
        matching = [
            place for place, one in matches(manifest, f"{rule.field}.matches[].path") if one.get("value") == rule.path
        ]
        path, kind = (at(f"{matching[0]}.{name}") if matching else at("spec.none") for name in ("value", "type"))
    prefix = "Prefix" if key.kind == "Ingress" else "PathPrefix"
    changes = [Change(key, kind, "Exact" if rule.type != "Exact" else prefix), Change(key, path, f"{rule.prefix}/a")]
    common = partial(Experiment, IDEA, [key], told="", prepare=partial(_prepare, key), addon="traefik")
    intro = [
        "A controller serves it over HTTP, and its Services have ready Pods.",
        "A client sends these plain GET requests:",
    ]
    question = f"How many of the requests reach the Service `{service}`?"
    yield common(
        [*intro, *numbered(cases)],
        question,
        run=partial(_routed, cases),
        most=len(cases),
        changes=changes if path != at("spec.none") else [],
    )
    if len(rules) < 2:
        return
    one = [case(host, rule.path if rule.type == "Exact" else f"{rule.prefix}/7")]
    cause = Cause("Which line has the path of the rule that gets it?", Change(key, path, "/elsewhere"))
    yield common([*intro, *numbered(one)], "", run=partial(_routed, one), causes=[cause], expected=1)


def _prepare(key: Key, trial: Trial) -> None:
    """Give the routes to the lab's controller, and put a Pod that answers with its name behind each Service."""
    manifest = trial.manifests[key]
    trial.manifests = {key: manifest}
    trial.add_namespace(key.namespace)
    manifest["spec"].pop("tls", None)
    if key.kind == "Ingress":
        manifest["spec"]["ingressClassName"] = "traefik"
        backends = [
            (field(one, "name"), field(one, "port.number", 80), field(one, "port.name"))
            for _path, one in matches(manifest, "spec.rules[].http.paths[].backend.service")
        ]
    else:
        manifest["spec"]["parentRefs"] = [{"name": "gateway"}]
        spec: dict[str, object] = {
            "gatewayClassName": "traefik",
            "listeners": [{"name": "web", "port": 80, "protocol": "HTTP"}],
        }
        metadata = {"name": "gateway", "namespace": key.namespace}
        trial.create(
            {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": metadata, "spec": spec}
        )
        backends = [
            (one["name"], one.get("port", 80), None) for _path, one in matches(manifest, "spec.rules[].backendRefs[]")
        ]
    for name in dict.fromkeys(one[0] for one in backends):
        image = f"registry.example.com/{name}:1"
        trial.lab.images[image] = Program(ports=(_PORT,), body=f"<{name}>")
        pod = tool_pod(name, key.namespace, {"app": name}, containers=[{"name": "server", "image": image}])
        ports = {
            number: {"name": label or f"port-{number}", "port": number, "targetPort": _PORT}
            for other, number, label in backends
            if other == name
        }
        spec = {"selector": {"app": name}, "ports": list(ports.values())}
        trial.create(pod)
        trial.create({"apiVersion": "v1", "kind": "Service", "metadata": pod["metadata"], "spec": spec})


def _case(service: str, host: str, path: str) -> Case:
    def test(trial: Trial) -> tuple[bool, str]:
        reply = requests.ask(trial.lab.cluster, trial.subject, 80, path, host)
        if reply.answer.status == 404:
            return False, "No rule matches its host and its path, so the controller answers with 404."
        if reply.answer.status != 200 or not reply.answer.body.startswith("<"):
            raise Unfair("the controller does not route the request")
        name = reply.answer.body.strip().strip("<>")
        return name == service, f"It goes to the Service `{name}`."

    return Case(f"`http://{host}{path}`", test)


def _routed(cases: list[Case], trial: Trial) -> Result:
    trial.advance(30)
    proxies = trial.ready(Key("Deployment", "traefik", "traefik"))
    if not proxies:
        raise Unfair("the controller does not start")
    trial.subject = proxies[0]
    result = counted(trial, cases)
    rule = "A prefix matches whole parts of a path, between slashes. The longest path that matches wins."
    return result._replace(explanation=(*result.explanation, rule))
