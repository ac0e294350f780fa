"""Selection of a load balancer's backend Nodes and clients, for the service controller and kube-proxy."""

from __future__ import annotations

from k8slab.kube.api.booleans import FALSE
from k8slab.kube.api.core_v1 import Node, Service

EXCLUDE = "node.kubernetes.io/exclude-from-external-load-balancers"
TO_BE_DELETED = "ToBeDeletedByClusterAutoscaler"
SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges"
LOCALHOST = "localhost"
PORT_IN_USE = "PortInUse"
"""The reason of the Event about a load balancer that a desktop cluster cannot publish."""


def is_on_localhost(service: Service) -> bool:
    """Return whether the address of a Service's load balancer is `localhost`, as in a desktop cluster."""
    balancer = service.status and service.status.loadBalancer
    return any(each.hostname == LOCALHOST for each in (balancer and balancer.ingress) or ())


def excluded(node: Node) -> bool:
    """Return whether the Node has the label that excludes it from external load balancers."""
    value = (node.metadata.labels or {}).get(EXCLUDE)
    return value is not None and value not in FALSE


def leaves(node: Node) -> bool:
    """Return whether the Node is being deleted, or the cluster autoscaler has marked it for deletion."""
    marked = any(taint.key == TO_BE_DELETED for taint in node.spec.taints or ())
    return marked or node.metadata.deletionTimestamp is not None


def source_ranges(service: Service) -> tuple[str, ...]:
    """Return the ranges that a Service's load balancer admits, or none for all (`GetLoadBalancerSourceRanges`).

    The cloud reads the annotation if the field is empty. kube-proxy reads only the field.
    """
    annotated = (service.metadata.annotations or {}).get(SOURCE_RANGES, "").split(",")
    return tuple(filter(None, (one.strip() for one in service.spec.loadBalancerSourceRanges or annotated)))
