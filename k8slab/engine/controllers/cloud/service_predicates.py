"""Predicates that decide when a Service's load balancer must change (service controller: needsUpdate, needsCleanup)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.core_v1 import Service, ServicePort

FINALIZER = "service.kubernetes.io/load-balancer-cleanup"


def wants_balancer(service: Service) -> bool:
    """Return whether a Service is of type LoadBalancer and has no loadBalancerClass."""
    return service.spec.type == "LoadBalancer" and service.spec.loadBalancerClass is None


def needs_cleanup(service: Service) -> bool:
    """Return whether a Service may have a load balancer that it no longer needs."""
    if FINALIZER not in (service.metadata.finalizers or ()):
        return False
    return service.metadata.deletionTimestamp is not None or service.spec.type != "LoadBalancer"


def needs_update(old: Service, new: Service) -> bool:
    """Return whether the load balancer has to be created, updated or deleted."""
    if not wants_balancer(old) and not wants_balancer(new):
        return False
    if wants_balancer(old) != wants_balancer(new):
        return True
    return _seen(old) != _seen(new)


def balancer_name(service: Service) -> str:
    """Return a Service's load balancer name: `a` plus the UID, cut to 32 characters (DefaultLoadBalancerName)."""
    return ("a" + service.metadata.uid.replace("-", ""))[:32]


def _seen(service: Service) -> tuple[Any, ...]:
    spec = service.spec
    return (
        service.metadata.uid,
        service.metadata.annotations or {},
        spec.loadBalancerSourceRanges or (),
        tuple(_port(port) for port in spec.ports or ()),
        spec.sessionAffinity,
        spec.sessionAffinityConfig,
        spec.loadBalancerIP,
        spec.externalIPs or (),
        spec.externalTrafficPolicy,
        spec.healthCheckNodePort,
        len(spec.ipFamilies or ()),
    )


def _port(port: ServicePort) -> tuple[Any, ...]:
    return (port.name, port.protocol, port.port, port.nodePort, port.targetPort, port.appProtocol)
