"""The table of observed behaviour: what answers, who reaches whom, who may do what, and which data is not saved.

A diagnosis compares such tables to judge a fix, and names the rows that it has tested.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import cached_property
from itertools import product
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.explain.analysis.addresses import addresses, tested_port
from k8slab.explain.analysis.behaviour import reachability, requests, stored_data
from k8slab.explain.analysis.behaviour.rbac import ACCOUNT, Binding, Policy, Subject, is_system, requests_of
from k8slab.explain.analysis.fields import field, matches
from k8slab.explain.analysis.graph import POD_SPECS, Key, key_of
from k8slab.explain.analysis.ingress_rules import Rule
from k8slab.explain.analysis.observer import Observer
from k8slab.explain.analysis.template import Template, containers, declared_ports, has_ended, is_ready, target_port
from k8slab.kube.apiserver.authorization import Attributes
from k8slab.programs.runtime.exchange import LOOPBACK

if TYPE_CHECKING:
    from k8slab.kube.api.object_types import APIObject

#: The kinds of rows.
READY, SERVICE, ROUTE, HOST_PORT, CALL = "ready", "service", "route", "host port", "call"
#: The destination of connections that leave the cluster.
INTERNET = Key("", "", reachability.INTERNET)
#: Connections are tested from and to at most this many of the workloads that a change affects.
MAX_AFFECTED = 20


class Row(NamedTuple):
    """One test: its kind, the object that it is about, and the port, URL or address."""

    kind: str
    key: Key
    detail: str = ""


class Result(NamedTuple):
    """Whether a test passed, the workloads that answered, and the highest HTTP status."""

    works: bool
    servers: frozenset[Key] = frozenset()
    status: int = 0


class Table:
    """The observed behaviour of a lab at one moment. Each part is tested on first use, so do not advance the lab."""

    def __init__(self, view: Observer) -> None:
        self.view, self._cluster, self._graph = view, view.cluster, view.graph

    @cached_property
    def workloads(self) -> dict[Key, list[Any]]:
        """The Pods of each workload and each bare Pod, except those that have ended or are terminating."""
        graph = self._graph
        owners = (one for kind in POD_SPECS for one in graph.all(kind) if graph.workload(one) is one)
        return {
            key_of(one): [pod for pod in graph.pods(one) if not has_ended(pod) and not pod.metadata.deletionTimestamp]
            for one in owners
        }

    @cached_property
    def rows(self) -> dict[Row, Result]:
        """The results of all tests. Where programs are placeholders, only readiness is tested."""
        return {row: result for key in self._graph.objects for row, result in self.rows_of(key)}

    def rows_of(self, key: Key) -> Iterator[tuple[Row, Result]]:
        """Test one object."""
        obj = self._graph.objects.get(key)
        if key in self.workloads:
            yield from self._workload(obj, self.workloads[key])
        elif obj is None or not self.view.is_live:
            return
        elif key.kind == "Service":
            yield from self._service(obj)
        elif key.kind in ("Ingress", "HTTPRoute"):
            for route, reply in route_replies(self.view, obj):
                yield Row(ROUTE, key, route.host + route.path), Result(reply.works and reply.answer.status != 404)

    def _workload(self, obj: Any, pods: list[Any]) -> Iterator[tuple[Row, Result]]:
        key, ready = key_of(obj), [pod for pod in pods if is_ready(pod)]
        desired = field(obj, "spec.replicas", field(obj, "status.desiredNumberScheduled", len(pods)))
        if desired and field(obj, f"{POD_SPECS[obj.kind]}.restartPolicy") == "Always":
            yield Row(READY, key), Result(len(pods) == len(ready) >= desired)
        pod = next(iter(ready or pods), None)
        if pod is None or not self.view.is_live or not field(pod, "status.podIP") or key.namespace == "kube-system":
            return
        for port in declared_ports(pod.spec):
            if replies := requests.ask_host_port(self._cluster, pod, port):
                yield Row(HOST_PORT, key, str(port.hostPort)), self._result(replies)
        template = Template(self.view, pod)
        for address in (one for _path, each in containers(pod.spec) for one in addresses(template, each)):
            port = tested_port(self.view, pod, address)
            if port and address.host not in LOOPBACK and (way := self.view.packet(pod, address.host, port)):
                yield (
                    Row(CALL, key, address.shown),
                    Result(way.arrived and not refuses_other_pods(self.view, address.service, port)),
                )

    def _service(self, obj: Any) -> Iterator[tuple[Row, Result]]:
        for number, replies in manual_replies(self.view, obj).items():
            yield Row(SERVICE, key_of(obj), str(number)), self._result(replies)
        ready = [pod for pod in self._graph.pods(obj) if is_ready(pod) and pod.spec.nodeName in self._cluster.kubelets]
        for port in obj.spec.ports or () if obj.spec.selector and obj.spec.type != "ExternalName" else ():
            if port.protocol != "TCP":
                continue
            if ready and obj.spec.clusterIP != "None":
                replies = requests.ask_address(self._cluster, ready[0].spec.nodeName, obj.spec.clusterIP, port.port)
            else:
                asked = ((pod, target_port(port, pod)) for pod in ready[: requests.MAX_ENDPOINTS])
                replies = [requests.ask_from_node(self._cluster, pod, number) for pod, number in asked if number]
            if replies or not ready:
                yield Row(SERVICE, key_of(obj), str(port.port)), self._result(replies)

    def _result(self, replies: list[requests.Reply]) -> Result:
        servers = frozenset(key_of(self._graph.workload(one.pod)) for one in replies if one.pod is not None)
        status = max((one.answer.status for one in replies), default=0)
        return Result(bool(replies) and all(one.works for one in replies), servers, status)

    def connections(self, affected: Collection[Key]) -> dict[tuple[Key, Key, str], bool]:
        """Return whether NetworkPolicies allow each (client, server, port) that has one of some workloads at an end."""
        snapshot, graph = self.view.snapshot, self._graph
        tested = (one for one in reachability.workloads(self._cluster, snapshot, "") if one.workers)
        ends = {key_of(graph.workload(one.pods[0])): one for one in tested}
        chosen = [key for key in ends if key in affected][:MAX_AFFECTED]
        columns = {INTERNET: [reachability.Column(reachability.INTERNET)]}
        for key, one in ends.items():
            columns[key] = list(reachability.columns_of(one, self.view.services_of(one.pods[0])))
        prober, found = reachability.Prober(self._cluster), {}
        for client, server in dict.fromkeys((*product(chosen, columns), *product(ends, chosen))):
            for column in columns[server] if client != server else ():
                probes = prober.probes(ends[client], column)
                found[client, server, column.port_text] = all(one.outcome != reachability.DENIED for one in probes)
        return found

    @cached_property
    def bindings(self) -> dict[Key, list[Binding]]:
        """The bindings of each workload and of each other subject, except those that every cluster has."""
        own = [one for one in Policy(self._cluster, self.view.snapshot).bindings if not is_system(one.obj)]
        by_subject: dict[Subject, list[Binding]] = {}
        for binding in own:
            for subject in binding.subjects:
                by_subject.setdefault(subject, []).append(binding)
        found = {Key(one.kind, one.namespace, one.name): each for one, each in by_subject.items()}
        for key in self.workloads:
            spec = field(self._graph.objects[key], POD_SPECS[key.kind])
            account = Key(ACCOUNT, key.namespace, spec.serviceAccountName or "default")
            subject = Subject(ACCOUNT, account.name, key.namespace)
            mounts = spec.automountServiceAccountToken
            if mounts is None:
                mounts = field(self._graph.objects.get(account), "automountServiceAccountToken", True)
            groups = (Subject("Group", name) for name in subject.user().groups)
            found[key] = [each for one in (subject, *groups) for each in by_subject.get(one, ())] if mounts else []
            # The workloads stand for their account, so that a permission is not reported twice.
            found.pop(account, None)
        return found

    def permissions(self, key: Key) -> Iterator[Attributes]:
        """Yield what a workload or a subject may do. A request can have the wildcards of its rule."""
        for binding in self.bindings.get(key, ()):
            for rule in binding.rules or ():
                yield from requests_of(rule, binding.namespace)

    def may(self, key: Key, request: Attributes) -> bool:
        """Return whether a workload or a subject may make a request."""
        return any(one.grants(rule, request) for one in self.bindings.get(key, ()) for rule in one.rules or ())

    def lost_data(self, key: Key, other: Table) -> list[str]:
        """Return the paths of a workload's files that are gone in another table, because their Pods were replaced."""
        pods = other.workloads.get(key, [])
        kept = {pod.metadata.uid for pod in pods}
        replaced = (pod for pod in self.workloads.get(key, ()) if pod.metadata.uid not in kept)
        files = {path: text for pod in replaced for path, text in stored_data.unsaved(self._cluster, pod).items()}
        return stored_data.missing(files, other.view.cluster, pods) if files else []

    def placeholders(self, keys: Collection[Key]) -> list[str]:
        """Return the images of some workloads whose programs give fixed answers, except those of simulated add-ons."""
        view, pods = self.view, (pod for key in keys for pod in self.workloads.get(key, ())[:1])
        fixed = ((pod, one) for pod in pods for one in pod.spec.containers if view.is_placeholder(pod, one.name))
        return [one.image for pod, one in fixed if not field(view.started(pod, one.name)[0], "addon")]


def refuses_other_pods(view: Observer, key: Key, port: int) -> bool:
    """Check whether the server behind a Service's port serves only its own Pod, even if a test packet arrives."""
    service = view.graph.objects.get(key)
    if service is None or (pod := next(filter(is_ready, view.graph.pods(service)), None)) is None:
        return False
    numbers = (target_port(one, pod) for one in service.spec.ports or () if one.port == port)
    return any(view.is_loopback_only(pod, one) or view.is_in_protected_mode(pod, one) for one in numbers if one)


def route_replies(view: Observer, obj: APIObject) -> Iterator[tuple[Rule, requests.Reply]]:
    """Request each route of an Ingress or HTTPRoute from the controllers, if any is running."""
    entries = [
        (pod, number)
        for service in (view.proxies if view.is_live else ())
        for pod in [*filter(is_ready, view.graph.pods(service))][:1]
        for port in service.spec.ports or ()
        if port.port in (80, 443) and (number := target_port(port, pod))
    ]
    for route in requests.routes(obj) if entries else ():
        if not route.conditions and (reply := requests.ask_route(view.cluster, entries, route)):
            yield route, reply


def manual_replies(view: Observer, obj: APIObject) -> dict[int, list[requests.Reply]]:
    """Request each port of a Service without a selector, if all its endpoints are in the Pod network."""
    if obj.spec.selector or not view.is_live or obj.spec.clusterIP in (None, "", "None") or view.is_new(obj, 10):
        return {}
    network, slices = view.cluster.cni, (one for one in view.slices(obj) if one.addressType == "IPv4")
    addresses = [address for one in slices for _path, address in matches(one, "endpoints[].addresses[]")]
    node = next((name for name in network.stacks if view.machine(name)), "")
    if not node or not addresses or not all(network.within(one, (network.pods,)) for one in addresses):
        return {}
    ports = (one.port for one in obj.spec.ports or () if one.protocol == "TCP")
    return {one: found for one in ports if (found := requests.ask_address(view.cluster, node, obj.spec.clusterIP, one))}
