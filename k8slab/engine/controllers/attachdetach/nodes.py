"""The Node fields that the attach/detach controller reads."""

from __future__ import annotations

from typing import Any

from k8slab.engine.controllers import pods as podlib
from k8slab.kube.api.core_v1 import Node

MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach"
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"


def is_managed(node: Node) -> bool:
    """Return whether the controller, not the kubelet, attaches the node's volumes."""
    return (node.metadata.annotations or {}).get(MANAGED) == "true"


def in_use(node: Node) -> tuple[str, ...]:
    """Return the node's volumesInUse: the volumes that it has mounted or is about to mount."""
    return ((node.status.volumesInUse if node.status is not None else None) or ()) if node is not None else ()


def is_ready(node: Node) -> bool:
    """Return whether the node's Ready condition is True."""
    ready = podlib.condition(node, "Ready")
    return ready is not None and ready.status == "True"


def is_out_of_service(node: Node) -> bool:
    """Return whether the node has the out-of-service taint, with which an administrator confirms that it is down."""
    return any(taint.key == OUT_OF_SERVICE for taint in node.spec.taints or ())


def matters(node: Node) -> tuple[Any, ...]:
    """Return the Node fields whose changes require reconciling its volumes."""
    return (in_use(node), is_ready(node), is_out_of_service(node))
