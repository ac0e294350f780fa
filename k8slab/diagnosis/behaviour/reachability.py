"""Test connections between the workloads of a cluster. They take the path of real packets, without side effects."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product
from typing import Any, NamedTuple

from k8slab.api.podphase import is_terminal
from k8slab.diagnosis.graph import selector_of, workload_of
from k8slab.diagnosis.help_policy import HelpPolicy
from k8slab.network.hops import REACHED, Hop
from k8slab.network.request_trace import Journey, follow
from k8slab.runtime import queries
from k8slab.runtime.dns import OUTSIDE

ARRIVES, IGNORED, DENIED, CLOSED, LOST, SOME, ITSELF, DOWN = (
    "arrives ignored denied closed lost some itself down".split()
)
DNS, INTERNET = "DNS", "Internet"
#: The name that the DNS column looks up.
API_NAME = "kubernetes.default.svc.cluster.local"
#: At most this many Pods of a workload are tested, and at most this many of its ports.
MAX_PODS, MAX_PORTS = 3, 6


class Workload(NamedTuple):
    """A workload or a bare Pod, with the Pods that are tested, and the kubelets' workers of those that really run."""

    kind: str
    namespace: str
    name: str
    pods: list[Any]
    workers: list[Any]
    is_sampled: bool

    @property
    def key(self) -> str:
        """A name that is unique in the cluster: ``deployment/shop/web``."""
        return f"{self.kind}/{self.namespace}/{self.name}"


class Column(NamedTuple):
    """A destination: a port of a workload, or DNS or INTERNET, which have no workload."""

    name: str
    workload: Workload | None = None
    port: int = 0
    protocol: str = "TCP"

    @property
    def port_text(self) -> str:
        """The port, with its protocol unless that is TCP."""
        return f"{self.port}/{self.protocol}".removesuffix("/TCP") if self.port else ""

    @property
    def key(self) -> str:
        """A name that is unique in the cluster: ``deployment/shop/web:80``."""
        return f"{self.workload.key}:{self.port_text}" if self.workload else self.name


class Probe(NamedTuple):
    """One test connection between two Pods. ``server`` is None for DNS and the Internet."""

    client: Any
    server: Any
    journey: Journey

    @property
    def outcome(self) -> str:
        """ARRIVES, or IGNORED if an unenforced policy would deny it; or else DENIED, CLOSED or LOST."""
        actions = [hop.action for hop in self.journey.hops]
        if self.journey.arrived:
            return IGNORED if "ignore" in actions else ARRIVES
        return DENIED if "deny" in actions else CLOSED if actions[-1] == "refuse" else LOST


def outcome(client: Workload, probes: list[Probe]) -> str:
    """Return the outcome of a cell: that of its probes if they agree on whether they arrive, and otherwise SOME."""
    if not probes:
        return ITSELF if client.workers else DOWN
    return SOME if len({one.journey.arrived for one in probes}) > 1 else example(probes).outcome


def example(probes: list[Probe]) -> Probe:
    """Return the probe that explains a cell: the first that does not simply arrive."""
    return min(probes, key=lambda one: (one.journey.arrived, one.outcome == ARRIVES))


def workloads(cluster: Any, snapshot: Any, namespace: str) -> list[Workload]:
    """Return the workloads whose Pods have IP addresses, in one namespace or in all except ``kube-*``."""
    groups: dict[str, list[Any]] = {}
    for pod in snapshot.list("pods", namespace or None):
        is_listed = namespace or not pod.metadata.namespace.startswith("kube-")
        if is_listed and pod.status and pod.status.podIP and not is_terminal(pod):
            groups.setdefault(workload_of(pod), []).append(pod)
    found = []
    for key, pods in groups.items():
        kind, own, name = key.split("/", 2)
        staying = [one for one in pods if not one.metadata.deletionTimestamp] or pods
        tested = _sample(staying)
        hosted = ((cluster.kubelets.get(one.spec.nodeName), one.metadata.name) for one in tested)
        workers = [kubelet and kubelet.find(own, pod) for kubelet, pod in hosted]
        running = [one for one in workers if one and one.sandbox.ready]
        found.append(Workload(kind, own, name, tested, running, len(staying) > MAX_PODS))
    return sorted(found, key=lambda one: (one.namespace, one.name, one.kind))


def _sample(pods: list[Any]) -> list[Any]:
    """Choose the Pods to test. Those with other labels come first, then those on other nodes."""
    by_labels = {tuple(sorted((one.metadata.labels or {}).items())): one for one in pods}
    by_node = {one.spec.nodeName: one for one in (*pods, *by_labels.values())}
    ranked = {one.metadata.name: one for one in (*by_labels.values(), *by_node.values(), *pods)}
    return list(ranked.values())[:MAX_PODS]


def columns_of(workload: Workload, services: Any) -> Iterator[Column]:
    """Yield a workload's ports: those that it declares, that its Services forward to, or that it listens on."""
    ports = [(one.containerPort, one.protocol or "TCP") for pod in workload.pods for one in _declared(pod)]
    ports += [port for service in services for port in target_ports(service, workload)]
    own = (one for one in workload.workers if not one.pod.spec.hostNetwork)
    ports += [(one.port, "TCP") for worker in own for one in worker.ask(queries.Ports())]
    for port, protocol in sorted(list(dict.fromkeys(ports))[:MAX_PORTS]):
        yield Column(workload.name, workload, port, protocol)


def _declared(pod: Any) -> list[Any]:
    return [
        one for container in (*(pod.spec.initContainers or ()), *pod.spec.containers) for one in container.ports or ()
    ]


def target_ports(service: Any, workload: Workload) -> list[tuple[int, str]]:
    """Return the ports of a workload, with their protocols, to which a Service forwards."""
    selector = selector_of(service) if service.metadata.namespace == workload.namespace else None
    if selector is None or not any(selector.matches(pod.metadata.labels) for pod in workload.pods):
        return []
    named = {one.name: one.containerPort for pod in workload.pods for one in _declared(pod)}
    ports = (
        (named.get(one.targetPort or one.port, one.targetPort or one.port), one.protocol)
        for one in service.spec.ports or ()
    )
    return [(port, protocol or "TCP") for port, protocol in ports if isinstance(port, int)]


class Prober:
    """A sender of test connections through a cluster's network."""

    def __init__(self, cluster: Any, policy: HelpPolicy) -> None:
        self._network, self._policy = cluster.cni, policy
        self._replies: dict[tuple[str, int], tuple[Hop, bool]] = {}

    def probes(self, source: Workload, column: Column) -> list[Probe]:
        """Test the connections from a workload to a destination. A Pod's test of itself counts only if it fails."""
        pairs = product(source.workers, column.workload.pods if column.workload else [None])
        probes = [
            Probe(client.pod, server, self._policy.journey(self._journey(client, server, column)))
            for client, server in pairs
        ]
        is_own = column.workload is source
        others = [one for one in probes if not is_own or one.client.metadata.name != one.server.metadata.name]
        return others or [one for one in probes if not one.journey.arrived]

    def _journey(self, client: Any, server: Any, column: Column) -> Journey:
        network, node, hops = self._network, client.kubelet.node.name, list[Hop]()
        source = network.stacks[node].source(client)
        if column.key == DNS:
            found = network.names.look_up(source, client.edited_etc(), f"{API_NAME}.", 1, hops)
            return Journey(source.place, API_NAME, tuple(hops), bool(found.addresses))
        address, port = (server.status.podIP, column.port) if server else (OUTSIDE, 443)
        url = f"{column.protocol.lower()}://{address}:{port}"
        end = network.lead(source, address, port, column.protocol, 1, hops)
        arrived = end.outcome == REACHED
        if arrived and column.protocol == "TCP":
            # Asking an application is slow, so its own node, which no policy restricts, asks once for all clients.
            if (address, port) not in self._replies:
                whole = follow(network, end.node or node, None, url)
                self._replies[address, port] = whole.hops[-1], whole.arrived
            last, arrived = self._replies[address, port]
            hops.append(last)
        return Journey(source.place, url, tuple(hops), arrived)
