"""The objects that the API server creates at startup (`pkg/controlplane`, `pkg/registry/*/rest`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import (
    EndpointAddress,
    EndpointPort,
    Endpoints,
    EndpointSubset,
    Namespace,
    Service,
    ServicePort,
    ServiceSpec,
)
from k8slab.kube.api.discovery_v1 import Endpoint, EndpointConditions, EndpointSlice
from k8slab.kube.api.discovery_v1 import EndpointPort as SlicePort
from k8slab.kube.api.meta_v1 import Condition, ObjectMeta
from k8slab.kube.api.networking_v1 import ServiceCIDR, ServiceCIDRSpec, ServiceCIDRStatus
from k8slab.kube.api.scheduling_v1 import PriorityClass
from k8slab.kube.apiserver.fairness import flow_schemas, priority_levels
from k8slab.kube.apiserver.meta import has_field
from k8slab.kube.apiserver.rbac.policy import cluster_role_bindings, cluster_roles, role_bindings, roles
from k8slab.kube.apiserver.registry.allocator import address_text
from k8slab.kube.apiserver.system_objects import store_as_it_is
from k8slab.kube.apiserver.tokens.legacy import tracking_config

with lazy_imports(globals()):
    from k8slab.kube.apiserver.rbac.reconcile import must_be_replaced, reconciled

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings
    from k8slab.kube.apiserver.registry.endpoint import Endpoint as Served

SYSTEM_NAMESPACES = ("kube-system", "kube-public", "kube-node-lease", "default")
ADVERTISE_ADDRESSES = ("192.168.0.10",)
SECURE_PORT = 6443
PRIORITY_CLASSES = (
    (
        "system-node-critical",
        2_000_001_000,
        "Used for system critical pods that must not be moved from their current node.",
    ),
    (
        "system-cluster-critical",
        2_000_000_000,
        "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.",
    ),
)


def bootstrap(server: Surroundings) -> None:
    """Create the missing system objects, and start the loops that maintain them."""
    own = restore(server)
    for name, value, description in PRIORITY_CLASSES:
        _ensure(server, PriorityClass(metadata=ObjectMeta(name=name), value=value, description=description))
    if not server.authorizer.allows_everything:
        _ensure_roles(server)
    server.local_services.start()
    server.upkeep.begin(own)


def restore(server: Surroundings) -> frozenset[str]:
    """Create the objects that the API server re-creates after deletion, and return their keys."""
    flows = (*priority_levels(), *flow_schemas())
    namespaces = [Namespace(metadata=ObjectMeta(name=name)) for name in SYSTEM_NAMESPACES]
    for obj in (*namespaces, tracking_config(server), *_own_service(server)):
        _ensure(server, obj)
    for obj in (_service_cidr(server), *flows):
        store_as_it_is(server, obj)
    return frozenset(_key(server, obj) for obj in (*namespaces, *_own_service(server), *flows))


def readvertise(server: Surroundings) -> None:
    """Point the endpoints of the `kubernetes` Service at the API server's current addresses."""
    for wanted in _own_service(server)[1:]:
        resource, metadata = server.scheme.of(wanted), wanted.metadata
        endpoint = server.endpoint(resource.plural, resource.group, resource.version)
        kv = server.store.get(endpoint.key(metadata.namespace, metadata.name))
        if kv is None:
            continue  # the object will be re-created with the current addresses
        part = "subsets" if has_field(wanted, "subsets") else "endpoints"
        changed = kv.value.replace(**{part: getattr(wanted, part)})
        if changed != kv.value:
            server.storage.update(endpoint, changed, kv)


def _key(server: Surroundings, obj: Any) -> str:
    resource = server.scheme.of(obj)
    endpoint = server.endpoint(resource.plural, resource.group, resource.version)
    return endpoint.key(obj.metadata.namespace, obj.metadata.name)


def _ensure(server: Surroundings, obj: Any) -> None:
    resource, metadata = server.scheme.of(obj), obj.metadata
    if server.peek(resource.plural, metadata.name, metadata.namespace, resource.group, resource.version) is not None:
        return
    response = server.create(obj)
    if not response.is_success:
        raise ApiError.from_status(response.body)


def _ensure_roles(server: Surroundings) -> None:
    """Write the default roles and bindings directly to the store, since they need no validation."""
    kinds: tuple[tuple[Any, ...], ...] = (cluster_roles(), cluster_role_bindings(), roles(), role_bindings())
    for objects in kinds:
        resource = server.scheme.of(objects[0])
        endpoint = server.endpoint(resource.plural, resource.group, resource.version)
        for obj in objects:
            _ensure_role(server, endpoint, obj)


def _ensure_role(server: Surroundings, endpoint: Served, obj: Any) -> None:
    metadata = obj.metadata
    kv = server.store.get(endpoint.key(metadata.namespace, metadata.name))
    if kv is not None and must_be_replaced(kv.value, obj):
        server.storage.delete(endpoint, kv)
        kv = None
    if kv is None:
        store_as_it_is(server, obj)
        return
    changed = reconciled(kv.value, obj)
    if changed != kv.value:
        server.storage.update(endpoint, changed, kv, "update")


def _service_cidr(server: Surroundings) -> ServiceCIDR:
    """Build the default ServiceCIDR, the range of cluster IPs."""
    spec = ServiceCIDRSpec(cidrs=(str(server.allocators.cidr),))
    ready = Condition(
        type="Ready",
        status="True",
        reason="",
        message="Kubernetes default Service CIDR is ready",
        lastTransitionTime=server.clock.rfc3339(),
    )
    return ServiceCIDR(metadata=ObjectMeta(name="kubernetes"), spec=spec, status=ServiceCIDRStatus(conditions=(ready,)))


def _own_service(server: Surroundings) -> tuple[Any, ...]:
    """Build the `kubernetes` Service, through which Pods reach the API server, and its endpoints."""
    labels = {"component": "apiserver", "provider": "kubernetes"}
    address = address_text(server.allocators.ips.first)
    port = ServicePort(name="https", port=443, protocol="TCP", targetPort=SECURE_PORT)
    spec = ServiceSpec(clusterIP=address, ports=(port,), sessionAffinity="None", type="ClusterIP")
    mirror_labels = {"endpointslice.kubernetes.io/skip-mirror": "true"}
    subset = EndpointSubset(
        addresses=tuple(EndpointAddress(ip=each) for each in server.advertise_addresses),
        ports=(EndpointPort(name="https", port=SECURE_PORT, protocol="TCP"),),
    )
    ready = EndpointConditions(ready=True)
    return (
        Service(metadata=ObjectMeta(name="kubernetes", namespace="default", labels=labels), spec=spec),
        Endpoints(metadata=ObjectMeta(name="kubernetes", namespace="default", labels=mirror_labels), subsets=(subset,)),
        EndpointSlice(
            metadata=ObjectMeta(
                name="kubernetes", namespace="default", labels={"kubernetes.io/service-name": "kubernetes"}
            ),
            addressType="IPv4",
            endpoints=tuple(Endpoint(addresses=(each,), conditions=ready) for each in server.advertise_addresses),
            ports=(SlicePort(name="https", port=SECURE_PORT, protocol="TCP"),),
        ),
    )
