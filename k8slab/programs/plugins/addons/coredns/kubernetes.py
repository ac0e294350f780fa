"""The `kubernetes` plugin: DNS records for Services and Pods, from the cluster's current objects.

Follows the DNS specification of Kubernetes 1.1.0 and `plugin/kubernetes` of CoreDNS.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple, Protocol

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.addons.coredns.query import Follow, Turn
from k8slab.programs.plugins.addons.coredns.zones import REVERSE, closest, within
from k8slab.programs.runtime import dns, queries
from k8slab.programs.runtime.dns import Question, Record, Reply
from k8slab.programs.runtime.resolver import is_address

VERSION = "1.1.0"
"""The version of the DNS specification, which `dns-version.cluster.local` returns."""


class Known(Protocol):
    """The plugin's view of the cluster's objects."""

    def service(self, namespace: str, name: str) -> Any:
        """Return a Service, or None."""

    def services(self) -> tuple[Any, ...]:
        """Return all Services."""

    def slices(self, namespace: str, service_name: str) -> tuple[Any, ...]:
        """Return the EndpointSlices of a Service."""

    def namespace(self, name: str) -> Any:
        """Return a namespace, or None."""

    def pod_at(self, address: str) -> Any:
        """Return the Pod with an IP address, or None."""


class Unknown(Exception):
    """Raised if a name does not exist (NXDOMAIN)."""


class Target(NamedTuple):
    """The target of a name: an IP address or alias, a port, and the target's own DNS name."""

    host: str
    port: int
    name: str


@dataclass(frozen=True)
class Kubernetes:
    """The `kubernetes` plugin with its settings.

    Args:
        zones: the zones that it serves. The first that is not a reverse zone is the cluster domain.
        pods: the mode for Pod records: `insecure` (any IP address), `verified` (only existing Pods) or `disabled`.
        passes: the `fallthrough` zones, in which unknown names go to the next plugin.
        ttl: the TTL in seconds.
        namespaces: the namespaces to expose, or empty for all.
        pod_names: whether endpoints without a hostname are named after their Pods.
    """

    zones: tuple[str, ...]
    pods: str = "disabled"
    passes: tuple[str, ...] = ()
    ttl: int = 5
    namespaces: tuple[str, ...] = ()
    pod_names: bool = False

    @property
    def domain(self) -> str:
        """The cluster's domain."""
        return next(zone for zone in self.zones if zone not in REVERSE and not within(zone, "arpa."))

    def serve(self, question: Question, turn: Turn, follow: Follow) -> Reply:
        """Answer a query for one of the plugin's zones, or pass it on."""
        zone = closest(question.name, self.zones)
        if not zone:
            return follow(question)
        known: Known | None = turn.ask(queries.ClusterView())
        if known is None:
            return Reply(dns.SERVFAIL, source="kubernetes: the API has not been reached yet")
        soa = Record(zone, "SOA", self.ttl, self._authority(zone, turn))
        try:
            answers, additional = self._records(question, zone, known, turn)
        except Unknown:
            if closest(question.name, self.passes):
                return follow(question)
            return Reply(dns.NXDOMAIN, authority=(soa,), authoritative=True, source="kubernetes")
        if question.type == "SOA" and question.name == zone:
            answers = [soa]
        authority = () if answers else (soa,)
        return Reply(dns.NOERROR, tuple(answers), authority, tuple(additional), True, "kubernetes")

    def _authority(self, zone: str, turn: Turn) -> str:
        return f"ns.dns.{zone} hostmaster.{zone} {turn.site.started // SECOND} 7200 1800 86400 {self.ttl}"

    def _records(self, question: Question, zone: str, known: Known, turn: Turn) -> tuple[list[Record], list[Record]]:
        """Return the answer records and the additional records."""
        name, kind = question
        if within(zone, "arpa."):
            found = self._pointers(name, known)
            return [Record(name, "PTR", self.ttl, each) for each in found if kind == "PTR"], []
        labels = name.removesuffix(zone).rstrip(".").split(".") if name != zone else []
        if labels == ["dns-version"]:
            return [Record(name, "TXT", 28800, f'"{VERSION}"')] if kind == "TXT" else [], []
        if labels == ["ns", "dns"]:
            targets = self._servers(known)
        elif kind == "NS" and not labels:
            servers = self._servers(known)
            return (
                [Record(name, "NS", self.ttl, each.name) for each in servers],
                [Record(each.name, "A", self.ttl, each.host) for each in servers],
            )
        else:
            targets = self._targets(labels, known)
        if kind == "SRV":
            return self._services(name, targets)
        return self._addresses(question, targets, turn), []

    def _addresses(self, question: Question, targets: list[Target], turn: Turn) -> list[Record]:
        """Return the A, AAAA and CNAME records for the targets."""
        name, kind = question
        found: dict[Record, None] = {}
        for target in targets:
            if is_address(target.host):
                if kind == ("AAAA" if ":" in target.host else "A"):
                    found[Record(name, kind, self.ttl, target.host)] = None
            elif kind in ("A", "AAAA", "CNAME"):
                alias = Record(name, "CNAME", self.ttl, target.host)
                behind = turn.look_up(Question(target.host, kind)).answers if kind != "CNAME" else ()
                if behind or kind == "CNAME" or not within(target.host, self.domain):
                    found |= dict.fromkeys((alias, *behind))
        return list(found)

    def _services(self, name: str, targets: list[Target]) -> tuple[list[Record], list[Record]]:
        """Return the SRV records, and the address records of their targets."""
        places = [each for each in targets if is_address(each.host) and each.port]
        weight = max(1, 100 // max(1, len(places)))
        answers = [Record(name, "SRV", self.ttl, f"0 {weight} {each.port} {each.name}") for each in places]
        addresses = [Record(each.name, "AAAA" if ":" in each.host else "A", self.ttl, each.host) for each in places]
        return list(dict.fromkeys(answers)), list(dict.fromkeys(addresses))

    # -- Forward lookups --

    def _shown(self, namespace: str, known: Known) -> bool:
        return (not self.namespaces or namespace in self.namespaces) and known.namespace(namespace) is not None

    def _targets(self, labels: list[str], known: Known) -> list[Target]:
        """Resolve a name in the cluster domain to its targets. Raises Unknown."""
        if not labels:
            return []
        *front, kind = labels
        if kind not in ("svc", "pod") or len(front) > 4:
            raise Unknown
        if not front:
            return []
        *front, namespace = front
        if not self._shown(namespace, known):
            raise Unknown
        if not front:
            return []
        *front, name = front
        found = self._pod(name, namespace, known) if kind == "pod" else self._service(name, namespace, front, known)
        if not found:
            raise Unknown
        return found

    def _pod(self, name: str, namespace: str, known: Known) -> list[Target]:
        """Resolve a Pod name such as `10-244-1-5.shop.pod`."""
        address = name.replace("-", "." if name.count("-") == 3 and "--" not in name else ":")
        if self.pods == "disabled" or not is_address(address):
            return []
        if self.pods == "verified":
            pod = known.pod_at(address)
            if pod is None or pod.metadata.namespace != namespace:
                return []
        return [Target(address, 0, "")]

    def _service(self, name: str, namespace: str, front: list[str], known: Known) -> list[Target]:
        """Resolve a Service name such as `web.shop.svc`, `web-0.web.shop.svc` or `_http._tcp.web.shop.svc`."""
        service = known.service(namespace, name)
        if service is None or service.spec is None:
            return []
        own = f"{name}.{namespace}.svc.{self.domain}"
        if service.spec.type == "ExternalName":
            host = service.spec.externalName or ""
            return [] if is_address(host) else [Target(dns.full(host), 0, own)]
        port, protocol = (word.removeprefix("_") for word in front) if len(front) == 2 else ("", "")
        endpoint = front[0] if len(front) == 1 else ""
        if service.spec.clusterIP == "None" or endpoint:
            return list(self._endpoints(own, known.slices(namespace, name), port, protocol, endpoint))
        addresses = service.spec.clusterIPs or (service.spec.clusterIP,)
        return [
            Target(address, each.port, own)
            for each in service.spec.ports or ()
            if _fits(each, port, protocol)
            for address in addresses
            if address
        ]

    def _endpoints(
        self, service: str, slices: tuple[Any, ...], port: str, protocol: str, endpoint: str
    ) -> Iterator[Target]:
        """Yield the ready endpoints of a headless Service, or only the one named ``endpoint``."""
        for part in slices:
            ports = [each.port or 0 for each in part.ports or () if _fits(each, port, protocol)]
            for each in part.endpoints or ():
                if each.conditions is not None and each.conditions.ready is False:
                    continue
                for address in each.addresses or ():
                    name = self._hostname(each, address)
                    if not endpoint or endpoint == name:
                        # A Service without ports still has address records, but no SRV records.
                        wanted = ports or ([0] if not part.ports and not port else [])
                        yield from (Target(address, number, f"{name}.{service}") for number in wanted)

    def _hostname(self, endpoint: Any, address: str) -> str:
        """Return an endpoint's DNS label under its Service."""
        if endpoint.hostname:
            return str(endpoint.hostname)
        if self.pod_names and endpoint.targetRef is not None and endpoint.targetRef.name:
            return str(endpoint.targetRef.name)
        return address.replace(".", "-").replace(":", "-")

    def _servers(self, known: Known) -> list[Target]:
        """Return the cluster's name server, which is the kube-dns Service."""
        service = known.service("kube-system", "kube-dns")
        if service is None or not is_address(service.spec.clusterIP or ""):
            return []
        return [Target(service.spec.clusterIP, 53, f"kube-dns.kube-system.svc.{self.domain}")]

    # -- Reverse lookups --

    def _pointers(self, name: str, known: Known) -> list[str]:
        """Return the PTR names of an IP address: its Service's, or its endpoints'. Raises Unknown."""
        address = dns.forward(name)
        services = [each for each in known.services() if self._shown(each.metadata.namespace, known)]
        for service in services:
            if address in (service.spec.clusterIPs or ()):
                return [self._place(service)]
        found = [
            f"{self._hostname(endpoint, address)}.{self._place(service)}"
            for service in services
            for part in known.slices(service.metadata.namespace, service.metadata.name)
            for endpoint in part.endpoints or ()
            if address in (endpoint.addresses or ())
        ]
        if not found:
            raise Unknown
        return list(dict.fromkeys(found))

    def _place(self, service: Any) -> str:
        return f"{service.metadata.name}.{service.metadata.namespace}.svc.{self.domain}"


def _fits(port: Any, name: str, protocol: str) -> bool:
    """Return whether a port matches `_NAME._PROTOCOL`. An empty name or protocol matches any port."""
    return (not name or (port.name or "").lower() == name) and (
        not protocol or (port.protocol or "TCP").lower() == protocol
    )
