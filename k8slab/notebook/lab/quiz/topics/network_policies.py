"""Experiments with NetworkPolicies: which connections the policies of a namespace allow."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from ipaddress import ip_address, ip_network
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.engine.network.policy import EGRESS, INGRESS, Party, verdict
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import Key
from k8slab.kube.api import codec
from k8slab.notebook.lab.quiz.experiment import (
    Case,
    Cause,
    Change,
    Experiment,
    Result,
    at,
    counted,
    drawn,
    numbered,
    pairs,
)
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import Manifest, Work

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

IDEA = "Network policies"
_NAME_LABEL = "kubernetes.io/metadata.name"
_OTHER, _ELSEWHERE = {"app": "other"}, "elsewhere"
_POD_ADDRESS, _INTERNET = "10.244.1.200", "203.0.113.7"


class _End(NamedTuple):
    """A Pod with labels in a namespace, or else an address outside the cluster."""

    namespace: str
    labels: dict[str, str]
    address: str = ""

    def __str__(self) -> str:
        return self.address or f"{self.namespace}/{pairs(self.labels)}"


class _Connection(NamedTuple):
    source: _End
    destination: _End
    port: int
    protocol: str = "TCP"


def _labels(selector: Manifest | None) -> dict[str, str]:
    """Return labels that a selector matches."""
    labels = dict(field(selector, "matchLabels", {}))
    for one in field(selector, "matchExpressions", ()):
        if one.get("operator") in ("In", "Exists"):
            labels[one["key"]] = field(one, "values[0]", "true")
    return labels


def of_policy(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Try connections that a policy's rules name, and connections that differ from those in one part."""
    shown = work.all(("NetworkPolicy",), key.namespace)
    # The number of each named port, which the question states.
    named: dict[str, int] = {}
    for one in shown:
        for way, peers in (("ingress", "from"), ("egress", "to")):
            for _path, name in matches(work[one], f"spec.{way}[].ports[].port"):
                if isinstance(name, str):
                    named.setdefault(name, 8080 + 1010 * len(named))
            # Whether an `ipBlock` matches Pods depends on the network plugin.
            if any(_has_pods(block) for _path, block in matches(work[one], f"spec.{way}[].{peers}[].ipBlock")):
                return
    own = _End(key.namespace, _labels(field(work[key], "spec.podSelector")) or {"app": "web"})
    stranger = _End(key.namespace, _OTHER)
    namespaces: dict[str, dict[str, str]] = {}
    likely = [
        _Connection(own._replace(namespace=_ELSEWHERE), stranger, 80),
        _Connection(own, stranger._replace(namespace=_ELSEWHERE), 443),
    ]
    unlikely = [_Connection(stranger, own, 80), _Connection(own, stranger, 443)]
    changes, searches = [], []
    for way, word in (("ingress", "from"), ("egress", "to")):
        for path, rule in matches(work[key], f"spec.{way}[]"):
            index = rng.randrange(len(rule.get("ports") or [0]))
            port, protocol = field(rule, f"ports[{index}].port", 80), field(rule, f"ports[{index}].protocol", "TCP")
            port = named.get(port, port)

            def connection(other: _End, number: int = port, way: str = way, protocol: str = protocol) -> _Connection:
                ends = (other, own) if way == "ingress" else (own, other)
                return _Connection(*ends, number, protocol)

            changes += [Change(key, at(f"{path}.ports"), None), Change(key, at(f"{path}.{word}"), None)]
            for place, peer in list(matches(rule, f"{word}[]", f"{path}.")) or [("", {"podSelector": {}})]:
                near, far = _peers(peer, key.namespace, namespaces)
                likely += [connection(one) for one in near]
                unlikely += [*(connection(one) for one in far), connection(near[0], port + 1)]
                if place and "ipBlock" not in peer:
                    changes.append(
                        Change(key, at(f"{place}.namespaceSelector"), None if "namespaceSelector" in peer else {})
                    )
                if field(rule, f"ports[{index}].port"):
                    widened = Change(key, at(f"{path}.ports[{index}].port"), port + 1)
                    searches.append((connection(near[0], port + 1), widened, [(key, at(f"{path}.ports"))]))
                for part in ("podSelector", "namespaceSelector") if place else ():
                    if _labels(peer.get(part)):
                        other = (
                            near[0]._replace(labels=_OTHER)
                            if part == "podSelector"
                            else near[0]._replace(namespace=_ELSEWHERE)
                        )
                        searches.append((connection(other), Change(key, at(f"{place}.{part}"), {}), []))
    changes.append(
        Change(key, at("spec.podSelector"), {} if field(work[key], "spec.podSelector") else {"matchLabels": _OTHER})
    )
    changes.append(Change(key, at("spec.policyTypes"), ["Ingress", "Egress"]))

    def experiment(connections: list[_Connection], ending: list[str], question: str, **more: Any) -> Experiment:
        cases = [*map(_case, connections)]
        used = {end.namespace for one in connections for end in one[:2] if isinstance(end, _End)}
        facts = [
            f"The namespace `{name}` has the labels `{pairs(labels)}`."
            for name, labels in namespaces.items()
            if labels and name in used
        ]
        facts += [f"In every Pod, the TCP port {number} has the name `{name}`." for name, number in named.items()]
        legend = "The network plugin enforces NetworkPolicies. Below, a Pod is written as its namespace and its labels."
        run = partial(_allowed, connections, namespaces, named)
        return Experiment(IDEA, shown, [legend, *facts, *numbered(cases), *ending], question, "", run, **more)

    by_sentence = {_case(one).sentence: one for one in (*likely, *unlikely)}
    chosen = [by_sentence[case.sentence] for case in drawn(rng, [*map(_case, likely)], [*map(_case, unlikely)])]
    yield experiment(chosen, [], "How many of these connections are allowed?", most=len(chosen), changes=changes)
    if searches:
        blocked, change, also = rng.choice(searches)
        cause = Cause("One rule nearly matches it. Which line of that rule does not match?", change, also)
        yield experiment([blocked], ["This connection is blocked."], "", causes=[cause], expected=0)


def _has_pods(block: Manifest) -> bool:
    def covers(cidr: str) -> bool:
        return ip_address(_POD_ADDRESS) in ip_network(cidr, strict=False)

    return covers(block["cidr"]) and not any(map(covers, block.get("except") or ()))


def _peers(peer: Manifest, home: str, namespaces: dict[str, dict[str, str]]) -> tuple[list[_End], list[_End]]:
    """Return ends that a peer of a rule matches, and ends that it nearly matches. New namespaces are noted."""
    if block := peer.get("ipBlock"):
        inside, *excepted = (ip_network(one, strict=False) for one in (block["cidr"], *block.get("except", ())))
        near = ip_address(_INTERNET) if ip_address(_INTERNET) in inside else inside[min(7, inside.num_addresses - 1)]
        outside = [str(one[min(7, one.num_addresses - 1)]) for one in excepted if ip_address(_POD_ADDRESS) not in one]
        return [_End("", {}, str(near))], [_End("", {}, one) for one in (*outside, "198.51.100.7")]
    labels, namespace = _labels(peer.get("podSelector")) or {"app": "client"}, home
    if "namespaceSelector" in peer:
        wanted = _labels(peer["namespaceSelector"])
        namespace = wanted.pop(_NAME_LABEL, "") or next(
            (name for name, one in namespaces.items() if one == wanted), f"team-{len(namespaces) + 1}"
        )
        if namespace not in (home, "default", "kube-system"):
            namespaces[namespace] = wanted
    end = _End(namespace, labels)
    far = [end._replace(labels=_OTHER), end._replace(namespace=_ELSEWHERE), end._replace(namespace=home)]
    return [end, end._replace(labels=labels | {"canary": "true"})], [one for one in far if one != end]


def _case(connection: _Connection) -> Case:
    source, destination, port, protocol = connection

    def test(trial: Trial) -> tuple[bool, str]:
        ends = [_party(source, 1, trial.subject), _party(destination, 2, trial.subject)]
        leaving, arriving = (
            verdict(trial.lab.cluster.cni.view, ends[0], ends[1], port, protocol, way) for way in (EGRESS, INGRESS)
        )
        if not leaving.allowed:
            return False, "It is blocked: a policy limits the egress of the source, and no rule matches."
        if not arriving.allowed:
            return False, "It is blocked: a policy limits the ingress of the destination, and no rule matches."
        if deciding := arriving.policy or leaving.policy:
            return True, f"It is allowed by a rule of `{deciding}`."
        return True, "It is allowed: no policy limits the egress of the source or the ingress of the destination."

    return Case(f"`{source}` → `{destination}`, {protocol} {port}", test)


def _pod(name: str, end: _End, named: dict[str, int]) -> Manifest:
    pod = tool_pod(name, end.namespace, end.labels)
    pod["spec"]["containers"][0]["ports"] = [{"name": one, "containerPort": port} for one, port in named.items()]
    return pod


def _party(end: _End, number: int, named: dict[str, int]) -> Party:
    if end.address:
        return Party(end.address)
    return Party(f"10.244.{number}.200", codec.from_dict(_pod(f"pod-{number}", end, named)))


def _allowed(
    connections: list[_Connection], namespaces: dict[str, dict[str, str]], named: dict[str, int], trial: Trial
) -> Result:
    trial.subject = named
    for name, labels in {_ELSEWHERE: {}, **namespaces}.items():
        trial.add_namespace(name, labels)
    trial.advance(2)
    result = counted(trial, [*map(_case, connections)])
    shown = [
        one for one in connections if one.protocol == "TCP" and not one.source.address and not _case(one).test(trial)[0]
    ]
    return result._replace(scene=partial(_blocked, shown[0], named)) if shown else result


def _blocked(connection: _Connection, named: dict[str, int], lab: Lab) -> Any:
    """Start the Pods of a blocked connection, and explain it."""
    trial, (source, destination, port, _protocol) = Trial(lab, {}), connection
    trial.create(tool_pod("source", source.namespace, source.labels))
    if not destination.address:
        server = _pod("destination", destination, named)
        server["spec"]["containers"][0]["command"] = ["httpd", "-f", "-p", str(port)]
        trial.create(server)
    trial.advance(30)
    address = destination.address or trial.get(Key("Pod", destination.namespace, "destination")).status.podIP
    return lab.why(f"tcp://{address}:{port}", source.namespace, source="pod/source")
