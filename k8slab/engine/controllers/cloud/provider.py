"""The simulated cloud: machines, load balancers and routes, and an API that can fail or run out of quota.

This module knows no more about Kubernetes objects than a provider's library would. The controllers of
cloud-controller-manager call it as they call `cloudprovider.Interface` in a real cluster.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from k8slab.base.sim.clock import SECOND
from k8slab.errors import K8sLabError

NAME = "lab"
"""The provider's name: the scheme of its provider IDs."""
APIS = ("instances", "loadbalancers", "routes")
"""The parts of the cloud's API, each of which can fail independently."""
RUNNING, STOPPED, TERMINATED = "running", "stopped", "terminated"
REGION = "lab-1"
ZONES = ("lab-1a", "lab-1b", "lab-1c")
PUBLIC, VIRTUAL = "198.51.100", "203.0.113"
"""Public IP prefixes of instances and of load balancers, from the ranges reserved for documentation."""
CREATE_TIME, CHANGE_TIME, DELETE_TIME = 5 * SECOND, 1 * SECOND, 3 * SECOND
"""Microseconds that the cloud takes to create, change and delete a load balancer."""
UNAVAILABLE = "cloud API error 503: the service is temporarily unavailable"


def region_of(zone: str) -> str:
    """Return the region that a zone belongs to."""
    return zone.rstrip("abcdefgh").rstrip("-") or REGION


def instance_type_of(cpu: str) -> str:
    """Return the instance type that has this number of CPUs."""
    return f"standard-{cpu}"


class CloudError(K8sLabError):
    """Raised when the cloud's API rejects a request, with the cloud's message."""


class Machine(Struct):
    """A cloud instance: its name, ID, zone, region, type, IP addresses and state."""

    name: str
    identity: str
    zone: str
    region: str
    instance_type: str
    internal: str
    external: str
    state: str = RUNNING

    @property
    def provider_id(self) -> str:
        """The value of the Node's spec.providerID."""
        return f"{NAME}://{self.zone}/{self.identity}"


class Balancer(Struct):
    """A cloud load balancer: its Service (namespace/name), IP address, ports and backend nodes."""

    name: str
    service: str
    address: str
    ports: tuple[tuple[str, int, int], ...]
    """Protocol, port and node port."""
    nodes: tuple[str, ...]
    health_port: int = 0
    """The health check node port for externalTrafficPolicy: Local, or 0 if there is none."""
    source_ranges: tuple[str, ...] = ()


class Route(Struct, frozen=True):
    """A cloud route that sends a Pod CIDR's traffic to a node."""

    name: str
    node: str
    cidr: str


class Cloud:
    """The resources of one cloud account: instances, load balancers and routes.

    Args:
        clock: the lab's clock.
        streams: the lab's randomness (instance IDs).
    """

    def __init__(self, clock: Any, streams: Any) -> None:
        self.clock = clock
        self.rng = streams.stream("cloud")
        self.machines: dict[str, Machine] = {}
        self.balancers: dict[str, Balancer] = {}
        self.routes: dict[str, Route] = {}
        self.failing: dict[str, str] = {}
        self.quotas: dict[str, int] = {}
        self._operations: dict[str, int] = {}

    # -- machines ---------------------------------------------------------------------------------------------------

    def add_machine(
        self, name: str, internal: str, cpu: str, zone: str = "", region: str = "", kind: str = ""
    ) -> Machine:
        """Start an instance. Without a zone, the zones are assigned round-robin."""
        number = len(self.machines)
        machine = Machine(
            name=name,
            identity=f"i-{self.rng.getrandbits(64):016x}",
            zone=zone or ZONES[number % len(ZONES)],
            region=region or region_of(zone),
            instance_type=kind or instance_type_of(cpu),
            internal=internal,
            external=f"{PUBLIC}.{number + 10}",
        )
        self.machines[name] = machine
        return machine

    def machine(self, name: str, provider_id: str = "") -> Machine | None:
        """Return a Node's instance, or None if it was deleted or has another provider ID.

        Raise CloudError if the API fails.
        """
        self.check("instances")
        found = self.machines.get(name)
        if found is None or found.state == TERMINATED or (provider_id and found.provider_id != provider_id):
            return None
        return found

    # -- load balancers ---------------------------------------------------------------------------------------------

    def balancer(self, name: str) -> Balancer | None:
        """Return the named load balancer, or None. Raise CloudError if the API fails."""
        self.check("loadbalancers")
        return self.balancers.get(name)

    def check_balancer(self, name: str, wanted_address: str = "") -> None:
        """Raise CloudError if the load balancer cannot be created or changed now."""
        self.check("loadbalancers")
        limit = self.quotas.get("loadbalancers")
        if name not in self.balancers and limit is not None and len(self.balancers) >= limit:
            raise CloudError(f"cloud API error 403: quota exceeded for load balancers: limit {limit}")
        owner = next((one for one in self.balancers.values() if one.address == wanted_address), None)
        if wanted_address and owner is not None and owner.name != name:
            raise CloudError(f"cloud API error 409: address {wanted_address} is already in use")

    def ensure_balancer(self, wanted: Balancer) -> Balancer:
        """Create or update a load balancer; an empty address means any. Raise CloudError on failure."""
        self.check_balancer(wanted.name, wanted.address)
        known = self.balancers.get(wanted.name)
        if not wanted.address:
            wanted.address = known.address if known is not None else self._free_address()
        self.balancers[wanted.name] = wanted
        return wanted

    def update_balancer(self, name: str, nodes: tuple[str, ...]) -> None:
        """Replace a load balancer's backend nodes. Raise CloudError on failure."""
        self.check("loadbalancers")
        if name not in self.balancers:
            raise CloudError(f"cloud API error 404: load balancer {name} not found")
        self.balancers[name].nodes = nodes

    def delete_balancer(self, name: str) -> None:
        """Delete a load balancer if it exists. Raise CloudError if the API fails."""
        self.check("loadbalancers")
        self.balancers.pop(name, None)

    def _free_address(self) -> str:
        used = {one.address for one in self.balancers.values()}
        for number in range(10, 255):
            if f"{VIRTUAL}.{number}" not in used:
                return f"{VIRTUAL}.{number}"
        raise CloudError("cloud API error 403: quota exceeded for addresses: limit 245")

    # -- routes -----------------------------------------------------------------------------------------------------

    def list_routes(self) -> list[Route]:
        """Return all routes. Raise CloudError if the API fails."""
        self.check("routes")
        return list(self.routes.values())

    def create_route(self, hint: str, node: str, cidr: str) -> None:
        """Create a route from a Pod CIDR to a node. Raise CloudError on failure."""
        self.check("routes")
        limit = self.quotas.get("routes")
        if limit is not None and len(self.routes) >= limit:
            raise CloudError(f"cloud API error 403: quota exceeded for routes: limit {limit}")
        route = Route(name=f"kubernetes-{hint}", node=node, cidr=cidr)
        self.routes[f"{node} {cidr}"] = route

    def delete_route(self, route: Route) -> None:
        """Delete a route. Raise CloudError if the API fails."""
        self.check("routes")
        self.routes.pop(f"{route.node} {route.cidr}", None)

    # -- failures and delays ----------------------------------------------------------------------------------------

    def check(self, api: str) -> None:
        """Raise CloudError if this part of the API is failing."""
        text = self.failing.get(api)
        if text:
            raise CloudError(text)

    def time_left(self, operation: str, takes: int) -> int:
        """Return the microseconds left in an operation. The first call starts it, and a result of 0 ends it."""
        ends = self._operations.setdefault(operation, self.clock.now + takes)
        if ends > self.clock.now:
            return ends - self.clock.now
        del self._operations[operation]
        return 0
