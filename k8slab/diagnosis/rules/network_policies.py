"""Rules for NetworkPolicies that drop needed connections, or that select nothing."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from k8slab.analysis.addresses import addresses
from k8slab.analysis.commands import create, describe, fix, guess, listing, patch
from k8slab.analysis.fields import field, matches
from k8slab.analysis.findings import Finding, problem, problems, waiting
from k8slab.analysis.graph import Graph, Key, key_of
from k8slab.analysis.near_misses import listed
from k8slab.analysis.observer import Observer
from k8slab.analysis.template import Template, containers, has_ended, is_ready, target_port
from k8slab.api.selector import from_label_selector, selector_text
from k8slab.i18n import _
from k8slab.network.policy import EGRESS, INGRESS, Party, verdict

_LESSON = "network-policies"


class _Policies:
    """An adapter that lets the NetworkPolicy evaluator (``verdict``) read the diagnosis's objects.

    It stands in for ``network.view.View``.
    """

    def __init__(self, graph: Graph) -> None:
        self._graph = graph

    def policies(self, namespace: str) -> list[Any]:
        return self._graph.all("NetworkPolicy", namespace)

    def namespace(self, name: str) -> Any:
        return self._graph.get("Namespace", "", name)


def _blocking(view: Observer, client: Any, server: Any, port: int, protocol: str, direction: str) -> list[Any]:
    """Return the NetworkPolicies that block a connection in one direction (ingress or egress)."""
    ends = [
        Party(field(pod, "status.podIP", "0.0.0.0"), None if pod.spec.hostNetwork else pod) for pod in (client, server)
    ]
    found = verdict(_Policies(view.graph), *ends, port, protocol, direction)  # type: ignore[arg-type,call-arg]
    names = [] if found.allowed else found.policy.split(", ")
    policies = (view.graph.get("NetworkPolicy", *name.split("/")) for name in names)
    return sorted(policies, key=lambda one: not field(one, f"spec.{direction.lower()}"))


def _clients(view: Observer) -> list[Any]:
    """Return one running Pod for each workload."""
    if "clients" not in view.cache:
        pods = (pod for pod in view.graph.all("Pod") if field(pod, "status.podIP") and not has_ended(pod))
        view.cache["clients"] = [*{key_of(view.graph.workload(pod)): pod for pod in pods}.values()]
    return view.cache["clients"]


def stranger(pod: Any) -> Any:
    """Return a hypothetical unlabelled Pod in `pod`'s namespace, to represent any new client."""
    metadata = pod.metadata.replace(name="*", labels={}, ownerReferences=None)
    return pod.replace(metadata=metadata, status=pod.status.replace(podIP="0.0.0.0"))


def from_namespace(view: Observer, service: Any, server: Any, lookup: Callable[..., list[Finding]]) -> list[Finding]:
    """Return findings if no Pod in a Service's namespace, new or existing, can resolve or reach it."""
    port = service.spec.ports[0]
    number, protocol = target_port(port, server) or port.port, port.protocol or "TCP"

    def obstacles(client: Any) -> list[Finding]:
        policies = _blocking(view, client, server, number, protocol, EGRESS) if view.enforces_policies else []
        denied = [_denial(view, policies, client, server, number, protocol, EGRESS)] if policies else []
        return lookup(view, client) or denied

    others = [pod for pod in _clients(view) if pod.metadata.namespace == service.metadata.namespace]
    others = [pod for pod in others if view.graph.workload(pod) is not view.graph.workload(server)]
    found = obstacles(stranger(server))
    return found if found and all(map(obstacles, others[:20])) else []


def _is_closed(view: Observer, server: Any, port: int, protocol: str) -> bool:
    """Return whether NetworkPolicies block a server's port for all Pods and all IP ranges."""
    others = (pod for pod in _clients(view) if pod.status.podIP != server.status.podIP)
    policies = _blocking(view, stranger(server), server, port, protocol, INGRESS)
    has_range = any(next(matches(one, "spec.ingress[].from_[].ipBlock"), None) for one in policies)
    blocked = (_blocking(view, pod, server, port, protocol, INGRESS) for pod in others)
    return bool(policies) and not has_range and all(blocked)


def to_service(view: Observer, client: Any, service: Any, port: int, protocol: str = "TCP") -> list[Finding]:
    """Return findings for the NetworkPolicy that drops a Pod's connections to a Service."""
    server = next(filter(is_ready, view.graph.pods(service)), None)
    if server is None or not view.enforces_policies:
        return []
    number = next((target_port(one, server) for one in service.spec.ports or () if one.port == port), None) or port
    for direction in (EGRESS, INGRESS):
        if policies := _blocking(view, client, server, number, protocol, direction):
            needs = (key_of(view.graph.workload(client)), key_of(view.graph.workload(server)))
            return [replace(_denial(view, policies, client, server, number, protocol, direction), needs=(needs,))]
    return []


def closed_service(view: Observer, service: Any, server: Any) -> list[Finding]:
    """Return findings if NetworkPolicies cut a Service off from all clients or its configured ones."""
    if not view.enforces_policies or not view.graph.all("NetworkPolicy"):
        return []
    if "callers" not in view.cache:
        view.cache["callers"] = callers = dict[Key, list[Any]]()
        for pod in _clients(view):
            called = (one for _path, each in containers(pod.spec) for one in addresses(Template(view, pod), each))
            for key in dict.fromkeys(one.service for one in called):
                callers.setdefault(key, []).append(pod)
    clients = view.cache["callers"].get(key_of(service), [])
    for port in service.spec.ports or ():
        number, protocol = target_port(port, server) or port.port, port.protocol or "TCP"
        if _is_closed(view, server, number, protocol):
            policies = _blocking(view, stranger(server), server, number, protocol, INGRESS)
            found = _denial(view, policies, next(iter(clients), None), server, number, protocol, INGRESS)
            return [found.note(unless=view.target is not None)]
    return []


def _denial(
    view: Observer, policies: list[Any], client: Any, server: Any, port: int, protocol: str, direction: str
) -> Finding:
    first, rules, peers = policies[0], direction.lower(), "from" if direction == INGRESS else "to"
    own, other = (server, client) if direction == INGRESS else (client, server)
    names = {"name": first.metadata.name, "port": f"{port}/{protocol}", "own": view.graph.workload(own).metadata.name}
    names["other"] = other and view.graph.workload(other).metadata.name
    if direction == EGRESS:
        cause = _(
            "the NetworkPolicy `{name}` selects `{own}`, and no rule allows egress to `{other}` on the port {port}"
        )
    elif other:
        cause = _(
            "the NetworkPolicy `{name}` selects `{own}`, and no rule allows ingress from `{other}` on the port {port}"
        )
    else:
        cause = _(
            "the NetworkPolicy `{name}` selects `{own}`, and no rule allows ingress from any existing Pod on "
            "the port {port}"
        )
    peer: dict[str, Any] = {"podSelector": {"matchLabels": Template(view, other).labels} if other else {}}
    if other and other.metadata.namespace != own.metadata.namespace:
        peer["namespaceSelector"] = {"matchLabels": {"kubernetes.io/metadata.name": other.metadata.namespace}}
    ports = [{"port": port, "protocol": one} for one in (("UDP", "TCP") if port == 53 else (protocol,))]
    rule, existing = {peers: [peer], "ports": ports}, field(first, f"spec.{rules}", ())
    key = Key("NetworkPolicy", own.metadata.namespace, f"allow-{rules}-{names['own'].replace('*', 'all')}-{port}")
    spec = {"podSelector": {"matchLabels": Template(view, own).labels}, "policyTypes": [direction], rules: [rule]}
    text = _("Allow this port for the Pods that need it; here, those of the namespace.")
    text = _("Allow just this connection.") if other else text
    # A rule in the existing policy is simplest, but it applies to all the Pods that this policy selects.
    extend = fix(text, patch(first, {f"spec.{rules}[{len(existing)}]": rule})) if existing else None
    narrow = fix(text, create("networking.k8s.io/v1", key, spec=spec))
    neighbours = [{peers: [{"podSelector": {}}]}, *([rule] if port == 53 else [])]
    inside = {"podSelector": {}, "policyTypes": [direction], rules: neighbours}
    wider = guess(
        _("Allow connections between the Pods of this namespace."),
        create("networking.k8s.io/v1", key._replace(name=f"allow-{rules}-in-namespace"), spec=inside),
    )
    sources = matches(first, f"spec.{rules}[].{'from_' if direction == INGRESS else 'to'}[]")
    selectors = [one.podSelector for _path, one in sources if one.podSelector and not one.namespaceSelector]
    space = first.metadata.namespace
    unmatched = [selector_text(one) for one in selectors if not view.graph.select(space, from_label_selector(one))]
    detail = unmatched and _("No Pod in its namespace has the labels {labels}, which a rule allows.").format(
        labels=listed(unmatched)
    )
    allowed = [one for _path, one in matches(first, f"spec.{rules}[].ports[].port")]
    remark = _("Its rules allow the ports {ports}. They refer to the Pod's port, not the Service's.")
    other_ports = allowed and port not in allowed and remark.format(ports=listed(allowed))
    evidence = describe(first, "Selector", "To Port", "<none> (Selected")
    fixes = extend, narrow, None if existing else wider
    return problem(first, f"spec.{rules}", cause.format(**names), _LESSON, detail, other_ports, evidence, *fixes)


def policy(view: Observer, obj: Any) -> list[Finding]:
    """Diagnose a NetworkPolicy that has no effect.

    If the user asks about the policy, also examine the Services that it affects.
    """
    name, namespace = obj.metadata.name, obj.metadata.namespace
    if not view.enforces_policies:
        text = _("the NetworkPolicy `{name}` has no effect, because the CNI plugin does not enforce policies")
        return [waiting(obj, text.format(name=name)).note()]
    if not view.graph.pods(obj):
        cause = _("the selector `{selector}` of the {kind} `{name}` matches no Pod").format(
            selector=selector_text(obj.spec.podSelector), kind=obj.kind, name=name
        )
        evidence = listing("Pod", namespace, option="--show-labels")
        return [problem(obj, "spec.podSelector", cause, _LESSON, evidence).note(unless=view.is_asked(obj))]
    if not view.is_asked(obj):
        return []
    found = [one for service in view.graph.all("Service", namespace) for one in view.examine(service)]
    pods = [pod for pod in _clients(view) if pod.metadata.namespace == namespace]
    found += [one for pod in pods for one in view.examine(pod)]
    # An egress policy with rules is meant to allow connections, which begin with a DNS query.
    if obj.spec.egress and (resolver := view.graph.get("Service", "kube-system", "kube-dns")):
        found += to_service(view, view.graph.pods(obj)[0], resolver, 53, "UDP")
    return [one for one in problems(found) if one.key == key_of(obj)]
