"""The MetalLB controller, which assigns IP addresses from configured pools to LoadBalancer Services.

It follows `controller/service.go` and `internal/allocator/allocator.go`. Pools come from IPAddressPools or, up to
v0.12, from the ConfigMap `config`. MetalLB's speakers answer for an address as soon as it is advertised.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.base.sim.activity import subject_of
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.decisions import N_, Decision, Field, Rule
from k8slab.errors import ApiError
from k8slab.kube.api import yaml_reader
from k8slab.kube.api.core_v1 import LoadBalancerIngress, LoadBalancerStatus, Service, ServiceStatus
from k8slab.kube.api.scheme import NoMatch
from k8slab.kube.client import Informer
from k8slab.kube.client.informer import revision_of
from k8slab.kube.client.recorder import Recorder
from k8slab.programs.plugins.addons.argocd import shared_key
from k8slab.programs.plugins.addons.settings import METALLB
from k8slab.programs.runtime.api_client import ClientInput, Work

GROUP, ACTOR = "metallb.io", "metallb-controller"
NOTES = (f"{GROUP}/", "metallb.universe.tf/")
"""The prefixes of MetalLB's Service annotations, with the current one first."""
PAUSE = 100 * MILLISECOND
AGAIN = 5 * SECOND
"""The retry delay for a Service that got no address, in microseconds."""
MOST = 1 << 16
"""The maximum number of addresses to search in one range of a pool."""

ASSIGNED = Rule(
    "metallb/assigned",
    N_("the Service has the type {type}, and this address is available in one of MetalLB's pools"),
    {"type": Field("spec.type")},
    writes="Service",
)
NO_POOL = Rule(
    "metallb/no-pool",
    N_("MetalLB takes addresses only from its pools, and it has no valid one"),
    {"type": Field("spec.type")},
    sentence=N_("The external IP address of {objects} stays pending."),
    until=N_("you create an IPAddressPool in MetalLB's namespace"),
    is_stuck=True,
)
NOT_AVAILABLE = Rule(
    "metallb/not-available",
    N_("it asks for the address {address}, which is not a free address of a pool that it may use"),
    {"asked": Field("spec.loadBalancerIP")},
    sentence=N_("The external IP address of {objects} stays pending."),
    until=N_("that address is available, or the Service asks for another"),
    is_stuck=True,
)
EXHAUSTED = Rule(
    "metallb/exhausted",
    N_("none of the pools that MetalLB may use for it has a free address"),
    {"type": Field("spec.type")},
    sentence=N_("The external IP address of {objects} stays pending."),
    until=N_("such a pool has a free address"),
    is_stuck=True,
)


def metallb(task: ClientInput) -> Work:
    """Return the MetalLB controller's work, which runs for as long as its container does."""
    name = task.env.get("METALLB_ML_SECRET_NAME")
    lines = shared_key(task, name).lines if name else ()
    return Work(None, lines, Controller(task), reads=(METALLB,))


class Pool(NamedTuple):
    """A named pool of IP addresses. An `automatic` pool is also used for Services that name no pool."""

    name: str
    ranges: tuple[str, ...]
    automatic: bool

    def addresses(self) -> Iterator[str]:
        """Yield the pool's IP addresses in order."""
        for text in self.ranges:
            first, last = _ends(text)
            for number in range(int(first), min(int(last), int(first) + MOST) + 1):
                yield str(type(first)(number))


def _ends(text: str) -> tuple[Any, Any]:
    """Return the first and last address of `10.0.0.1-10.0.0.9` or `10.0.0.0/24`. Raises ValueError."""
    begin, dash, end = text.partition("-")
    if dash:
        return ipaddress.ip_address(begin.strip()), ipaddress.ip_address(end.strip())
    network = ipaddress.ip_network(text.strip(), strict=False)
    return network[0], network[-1]


class Controller:
    """The controller that watches Services and assigns addresses from the pools.

    Args:
        task: the controller's task.
    """

    def __init__(self, task: ClientInput) -> None:
        client = self.client = task.client
        self.clock, self.namespace = client.clock, task.namespace
        self._recorder = Recorder(client, client.clock, client.trace, ACTOR)
        self._services = Informer(client, self.clock, "services")
        self._services.add_handler(self._service, self._service_changed, self._service_gone)
        self._due: Any = None
        self._told: set[str] = set()

    def start(self) -> None:
        """Start the Service informer."""
        self._services.start()

    def stop(self) -> None:
        """Stop the informer and the timer when the container exits."""
        self._services.stop()
        self.client.trace.end_waits_of(ACTOR)
        self.clock.cancel(self._due)
        self._due = None

    def _service(self, service: Service) -> None:
        if _is_waiting(service):
            self._look_in(PAUSE)
        else:
            self._hold(service, None)

    def _service_changed(self, old: Service, new: Service) -> None:
        self._service(new)

    def _service_gone(self, service: Service) -> None:
        self._told.discard(service.metadata.uid or "")
        self._hold(service, None)

    def _hold(self, service: Service, because: Decision | None) -> None:
        """Record why a Service gets no address, or with None that it waits for none."""
        trace = self.client.trace
        with trace.acting(ACTOR, (revision_of(service),)):
            if because is None:
                trace.release(subject_of(service))
            else:
                trace.hold(subject_of(service), because, _asked(service))

    def _look_in(self, delay: int) -> None:
        if self._due is None:
            self._due = self.clock.call_after(delay, self._look)

    def _look(self) -> None:
        self._due = None
        waiting = [each for each in self._services.items() if _is_waiting(each)]
        if not waiting:
            return
        pools = self._pools()
        owners = {
            ip: _annotation(each, "allow-shared-ip") for each in self._services.items() for ip in _addresses(each)
        }
        for service in waiting:
            shared = _annotation(service, "allow-shared-ip")
            address = _chosen(service, pools, {ip for ip, key in owners.items() if not shared or key != shared})
            rule = NO_POOL if not pools else NOT_AVAILABLE if _asked(service) else EXHAUSTED
            self._hold(service, None if address else rule.on(service, address=_asked(service)))
            if address:
                owners[address] = shared
                self._assign(service, address)
            elif pools and service.metadata.uid not in self._told:
                self._told.add(service.metadata.uid or "")
                name = f"{service.metadata.namespace}/{service.metadata.name}"
                text = f'Failed to allocate IP for "{name}": no available IPs'
                self._recorder.event(service, "Warning", "AllocationFailed", text)
        if any(_is_waiting(each) for each in self._services.items()):
            self._look_in(AGAIN)

    def _assign(self, service: Service, address: str) -> None:
        given = LoadBalancerStatus(ingress=(LoadBalancerIngress(ip=address, ipMode="VIP"),))
        status = (service.status or ServiceStatus()).replace(loadBalancer=given)
        self.client.trace.decision = ASSIGNED.on(service)
        try:
            self.client.update_status(service.replace(status=status))
        except ApiError:
            return  # another writer updated the Service first, so it is retried later
        finally:
            self.client.trace.decision = None
        self._recorder.event(service, "Normal", "IPAllocated", f'Assigned IP ["{address}"]')

    def _pools(self) -> list[Pool]:
        """Return the valid address pools, sorted by name."""
        found = [
            Pool(each.metadata.name, tuple((each.spec or {}).get("addresses") or ()), _flag(each.spec, "autoAssign"))
            for kind in ("ipaddresspools", "addresspools")
            for each in self._listed(f"{kind}.{GROUP}")
        ]
        found += self._configured()
        return sorted((pool for pool in found if _is_readable(pool)), key=lambda pool: pool.name)

    def _listed(self, resource: str) -> Any:
        try:
            return self.client.list(resource, self.namespace).items
        except (ApiError, NoMatch):
            return ()  # this MetalLB version does not define the resource

    def _configured(self) -> Iterator[Pool]:
        """Yield the pools in the ConfigMap that older versions read."""
        try:
            text = (self.client.get("configmaps", "config", self.namespace).data or {}).get("config", "")
            settings = yaml_reader.load(text)
        except (ApiError, yaml_reader.YamlError):
            return
        for each in (settings.get("address-pools") or ()) if isinstance(settings, dict) else ():
            yield Pool(str(each.get("name")), tuple(each.get("addresses") or ()), _flag(each, "auto-assign"))


def _flag(spec: Any, name: str) -> bool:
    return (spec or {}).get(name) is not False


def _is_readable(pool: Pool) -> bool:
    try:
        return all(_ends(text) for text in pool.ranges)
    except (ValueError, AttributeError):
        return False


def _is_waiting(service: Service) -> bool:
    spec = service.spec
    return spec.type == "LoadBalancer" and spec.loadBalancerClass is None and not _addresses(service)


def _addresses(service: Service) -> list[str]:
    """Return the load balancer IP addresses assigned to a Service."""
    balancer = service.status.loadBalancer if service.status is not None else None
    return [each.ip for each in (balancer.ingress if balancer is not None else None) or () if each.ip]


def _annotation(service: Service, name: str) -> str:
    """Return the value of a MetalLB annotation on a Service, or ""."""
    notes = service.metadata.annotations or {}
    return next((notes[prefix + name] for prefix in NOTES if prefix + name in notes), "")


def _asked(service: Service) -> str:
    """Return the address that a Service requests, or ""."""
    return _annotation(service, "loadBalancerIPs") or service.spec.loadBalancerIP or ""


def _chosen(service: Service, pools: list[Pool], taken: set[str]) -> str:
    """Return the address that a Service requests, or else the first free one. Return "" if none is available."""
    asked = _asked(service)
    named = _annotation(service, "address-pool")
    for pool in pools:
        if pool.name != named if named else not (pool.automatic or asked):
            continue
        for address in pool.addresses():
            if address not in taken and asked in ("", address):
                return address
    return ""
