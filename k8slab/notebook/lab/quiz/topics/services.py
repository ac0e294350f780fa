"""Experiments with Services: their endpoints, their DNS names and their ports."""

# i18n: results

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from random import Random
from typing import TYPE_CHECKING, Any

from k8slab.engine.network.request_trace import Journey, follow
from k8slab.explain.analysis.behaviour.requests import worker_of
from k8slab.explain.analysis.behaviour.stored_data import processes
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key
from k8slab.explain.analysis.template import target_port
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
    scaled,
)
from k8slab.notebook.lab.quiz.trial import Trial, tool_pod
from k8slab.notebook.lab.quiz.work import SCALABLE, Work

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

_CLIENT, _ELSEWHERE = "client", "elsewhere"
_ANSWERED, _REFUSED = "The connection succeeds.", "The connection is refused."
_OUTCOMES = (_ANSWERED, _REFUSED, "The connection times out.", "The name is not found.")


def of_endpoints(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Count a Service's endpoints, also after some Pods have lost a label."""
    selector = field(work[key], "spec.selector", {})
    chosen = work.selected(key.namespace, selector)
    near = [one for one in work.all(SCALABLE, key.namespace) if selector.items() & work.pod_labels(one).items()]
    workloads = list(dict.fromkeys([*chosen, *near]))
    if not chosen or len(workloads) > 3 or field(work[key], "spec.type") == "ExternalName":
        return
    if chosen[0].kind not in SCALABLE or any(one.kind == "DaemonSet" for one in chosen):
        return
    count, replicas = scaled(work, chosen[0], rng)
    changes = [Change(key, at("spec.selector", name), None) for name in selector if len(selector) > 1]
    causes = []
    for one in workloads:
        for name, value in work.pod_labels(one).items():
            changes.append(Change(key, at("spec.selector", name), value))
            if one not in chosen and selector.get(name, value) != value:
                question = f"Which line of the Service keeps the Pods of `{one.name}` out?"
                causes.append(Cause(question, Change(key, at("spec.selector", name), None)))
    common = partial(Experiment, "Services and labels", [key, *workloads], replicas=replicas, most=16)
    question, told = "How many ready endpoints does the Service have?", "The number of ready endpoints is {value}."
    if len(workloads) > 1:
        yield common([], question, told, partial(_endpoints, key, workloads), changes=changes, causes=causes)
    label, number = rng.choice(list(work.pod_labels(chosen[0]))), rng.randint(2, count - 1)
    if chosen[0].kind != "StatefulSet":
        yield common(
            [
                f"On {number} of the Pods of `{chosen[0].name}`, you set the label `{label}` to `debug`.",
                "You wait until all Pods are ready.",
            ],
            question,
            told,
            partial(_after_relabelling, key, workloads, label, number),
            changes=changes,
        )
    is_headless = field(work[key], "spec.clusterIP") == "None"
    is_plain = field(work[key], "spec.type", "ClusterIP") == "ClusterIP"
    switch = Change(key, at("spec.clusterIP"), None if is_headless else "None")
    yield Experiment(
        "DNS",
        [key, *chosen],
        [f"A Pod in the same namespace looks up the name `{key.name}`."],
        "How many IP addresses does it get?",
        "The number of IP addresses that it gets is {value}.",
        partial(_addresses, key),
        most=16,
        replicas=replicas,
        changes=[switch] if is_plain else [],
        causes=[Cause("Which line of the Service makes it more than one?", switch)] if is_headless else [],
    )


def _ready_endpoints(trial: Trial, key: Key) -> list[str]:
    slices = trial.lab.list("endpointslices", key.namespace, f"kubernetes.io/service-name={key.name}")
    endpoints = (one for each in slices for one in field(each, "endpoints", ()))
    return sorted({one.targetRef.name for one in endpoints if one.conditions.ready})


def _endpoints(key: Key, workloads: list[Key], trial: Trial, loose: tuple[str, ...] = ()) -> Result:
    names = _ready_endpoints(trial, key)
    reasons = [f"The Service selects every ready Pod with `{pairs(trial.get(key).spec.selector)}`, whoever owns it."]
    explained = sum(name in names for name in loose)
    if loose:
        reasons.append(f"The number of the relabelled Pods that it still selects is {explained}.")
    for one in workloads:
        pods = trial.pods(one)
        count = sum(pod.metadata.name in names for pod in pods)
        reasons.append(f"The number of those that belong to `{one.name}` is {count}.")
        explained += count
    if explained != len(names):
        raise Unfair("the Service selects Pods that the question does not show")
    return Result(len(names), tuple(reasons))


def _after_relabelling(key: Key, workloads: list[Key], label: str, number: int, trial: Trial) -> Result:
    names = [pod.metadata.name for pod in trial.pods(workloads[0])[:number]]
    trial.kubectl(key.namespace, "label", "--overwrite", "pod", *names, f"{label}=debug")
    trial.advance(2)
    trial.await_ready(workloads)
    owned = [pod.metadata.name for pod in trial.pods(workloads[0])]
    loose = tuple(name for name in names if name not in owned)
    result = _endpoints(key, workloads, trial, loose)
    reason = "The label is not in the workload's selector, so the workload keeps those Pods."
    if loose:
        reason = "Those Pods no longer match the selector, so their ReplicaSet replaces them. They keep running."
    return result._replace(explanation=(reason, *result.explanation))


def _client(trial: Trial, namespace: str) -> Any:
    """Return the kubelet's worker of a client Pod, which is started on first use."""
    key = Key("Pod", namespace, _CLIENT)
    if not trial.pods(key):
        trial.add_namespace(namespace)
        trial.create(tool_pod(_CLIENT, namespace))
    if not trial.wait(lambda: trial.ready(key)):
        raise Unfair("the client does not start")
    return worker_of(trial.lab.cluster, trial.ready(key)[0])


def _connect(trial: Trial, namespace: str, address: str) -> Journey:
    worker = _client(trial, namespace)
    with trial.lab.lock:
        return follow(trial.lab.cluster.cni, worker.pod.spec.nodeName, worker, f"tcp://{address}")


def _why(namespace: str, address: str, lab: Lab) -> Any:
    return lab.why(f"tcp://{address}", namespace, source=f"pod/{_CLIENT}")


def _addresses(key: Key, trial: Trial) -> Result:
    _client(trial, key.namespace)
    name = f"{key.name}.{key.namespace}.svc.cluster.local"
    answer = trial.kubectl(key.namespace, "exec", _CLIENT, "--", "nslookup", name).partition("Name:")[2]
    count, is_headless = answer.count("Address"), trial.get(key).spec.clusterIP == "None"
    if count != (len(_ready_endpoints(trial, key)) if is_headless else 1):
        raise Unfair("the answer has other addresses")
    if is_headless:
        return Result(
            count, ("With `clusterIP: None`, the Service is headless: DNS returns each ready Pod's address.",)
        )
    return Result(
        count, ("DNS returns only the Service's cluster IP. kube-proxy's rules choose a Pod for each connection.",)
    )


def of_connections(work: Work, key: Key, rng: Random) -> Iterator[Experiment]:
    """Connect to a Service by several names and ports."""
    selector, ports = field(work[key], "spec.selector", {}), field(work[key], "spec.ports", ())
    workloads = work.selected(key.namespace, selector)
    indexes = [index for index, one in enumerate(ports) if one.get("protocol", "TCP") == "TCP"]
    if len(workloads) != 1 or not indexes or field(work[key], "spec.type") == "ExternalName":
        return
    if field(work[key], "spec.clusterIP") == "None" or field(work[key], "spec.internalTrafficPolicy") == "Local":
        return
    index, workload = rng.choice(indexes), workloads[0]
    port, target = ports[index]["port"], ports[index].get("targetPort")
    port_path, target_path = at(f"spec.ports[{index}].port"), at(f"spec.ports[{index}].targetPort")
    other = rng.choice([one for one in (80, 8080, 3000, 8000, 9090) if one not in (port, target)])
    wrong_target = Change(key, target_path, other)
    declared = list(matches(work[workload], f"{POD_SPECS[workload.kind]}.containers[].ports[]"))
    common = partial(Experiment, shown=[key, workload])

    address = f"{key.name}:{port}"
    changes = [wrong_target, Change(key, target_path, None, is_harmless=True)]
    changes += [Change(workload, at(f"{path}.containerPort"), other, is_harmless=True) for path, _one in declared]
    label = rng.choice(list(selector))
    named = [(workload, at(path)) for path, one in declared if isinstance(target, str) and one.get("name") == target]
    sending = wrong_target if target is not None else Change(key, port_path, other)
    yield common(
        "Ports of Services",
        sentences=[f"A Pod in the same namespace connects to `{address}`."],
        question="What happens?",
        told="{value}",
        run=partial(_outcome, key, workload, address),
        form="choice",
        choices=_OUTCOMES,
        changes=changes,
        faults=[wrong_target, Change(key, at("spec.selector", label), f"{selector[label]}s")],
        healthy=_ANSWERED,
        obvious=[_ANSWERED],
    )

    # With a number that only `targetPort` has, the line could be found without understanding it.
    if not isinstance(target, int) or any(one.get("containerPort") == target for _path, one in declared):
        yield common(
            "Ports of Services",
            sentences=[f"A Pod in the same namespace connects to `{address}`.", _ANSWERED],
            question="",
            told="",
            run=partial(_outcome, key, workload, address),
            causes=[Cause("Which line decides the port on which the connection arrives in the Pod?", sending, named)],
            expected=_ANSWERED,
        )

    name, space, good, bad = key.name, key.namespace, [], []
    for source in (space, _ELSEWHERE):
        for host in (f"{name}.{space}", f"{name}.{space}.svc", f"{name}.{space}.svc.cluster.local"):
            good.append(_case(key, source, host, port))
            bad.append(_case(key, source, host, target if isinstance(target, int) and target != port else other))
        bad += [_case(key, source, host, port) for host in (f"{space}.{name}", f"{name}.svc.cluster.local")]
    cases = drawn(rng, [*good, _case(key, space, name, port)], [*bad, _case(key, _ELSEWHERE, name, port)])
    yield common(
        "DNS",
        sentences=["Pods open these connections:", *numbered(cases)],
        question="How many of them succeed?",
        told="",
        run=partial(_connections, workload, cases),
        most=len(cases),
        changes=[Change(key, port_path, target if isinstance(target, int) and target != port else other)],
    )


def _listening(trial: Trial, workload: Key) -> tuple[list[int], tuple[str, ...]]:
    """Return the ports on which a workload's Pods listen, and the sentence that states them."""
    now, ports = trial.lab.cluster.clock.now, set()
    for _spec, process in processes(trial.lab.cluster, trial.ready(workload)[0]):
        # A placeholder that knows no port answers on all of them.
        if process.listens(59_999, now):
            raise Unfair("the lab does not know the program's ports")
        ports.update(process.bound(now))
    if not ports:
        raise Unfair("nothing listens")
    numbers = ", ".join(map(str, sorted(ports)))
    return sorted(ports), (f"The Pods of `{workload.name}` listen only on these ports: {numbers}.",)


def _outcome(key: Key, workload: Key, address: str, trial: Trial) -> Result:
    listening, facts = _listening(trial, workload)
    journey, scene = _connect(trial, key.namespace, address), partial(_why, key.namespace, address)
    ports = [one for one in trial.get(key).spec.ports if address.endswith(f":{one.port}")]
    if not ports:
        # What a client gets from a port that the Service lacks depends on kube-proxy's mode.
        return Result(_OUTCOMES[2], (), facts)
    number = target_port(ports[0], trial.ready(workload)[0])
    if not _ready_endpoints(trial, key) or number is None:
        reasons = ["The Service has no endpoints for this port, so kube-proxy's rules reject the connection."]
    elif number in listening:
        reasons = [f"The Service sends the connection to port {number} of a Pod, where the program listens."]
    else:
        reasons = [f"The Service sends the connection to port {number} of a Pod, where nothing listens."]
    if journey.arrived != bool(_ready_endpoints(trial, key) and number in listening):
        raise Unfair("something other than the ports has decided")
    if _ready_endpoints(trial, key) and isinstance(ports[0].targetPort, int):
        reasons.append("The `targetPort` decides that, or the `port` if it is not set. A `containerPort` does not.")
    return Result(_ANSWERED if journey.arrived else _REFUSED, tuple(reasons), facts, scene=scene)


def _case(key: Key, source: str, host: str, port: int) -> Case:
    def test(trial: Trial) -> tuple[bool, str]:
        is_known = f"{host}.".startswith(f"{key.name}.{key.namespace}.") or (host, source) == (key.name, key.namespace)
        has_port = any(one.port == port for one in trial.get(key).spec.ports)
        if _connect(trial, source, f"{host}:{port}").arrived != (is_known and has_port):
            raise Unfair("something other than the name and the port has decided")
        if host == key.name and not is_known:
            return False, "It fails: a short name is looked up only in the client's own namespace."
        if not is_known:
            return False, "It fails: the name must be the Service's name, followed by its namespace."
        if not has_port:
            return False, f"It fails: the Service has no `port` {port}."
        return True, "It succeeds."

    return Case(f"From the namespace `{source}` to `{host}:{port}`", test)


def _connections(workload: Key, cases: list[Case], trial: Trial) -> Result:
    facts = _listening(trial, workload)[1]
    result = counted(trial, cases)
    # The scene shows a connection that fails, if there is one.
    failing = [case for case in cases if not case.test(trial)[0]]
    source, address = (failing or cases)[0].sentence.split("`")[1::2]
    return result._replace(facts=facts, scene=partial(_why, source, address))
