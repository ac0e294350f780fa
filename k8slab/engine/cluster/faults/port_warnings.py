"""Warnings for closing a well-known port that does not have its usual effect on this cluster or node."""

from __future__ import annotations

from typing import Any

from k8slab.base.i18n import _
from k8slab.engine.kubelet.node import KUBELET_PORT
from k8slab.engine.network.plugins import VXLAN
from k8slab.engine.network.routes import VXLAN_PORT
from k8slab.kube.apiserver.bootstrap import SECURE_PORT

_ETCD = 2379, 2380
#: The port that RFC 7348 assigns to VXLAN. Flannel uses the older default of Linux instead.
_STANDARD_VXLAN = 4789


def port_warning(cluster: Any, node: str, port: int) -> str:
    """Return what closing a node's port leaves intact although the user probably wants to break it, or ""."""
    with cluster.gate.lock:
        reason = _reason(cluster, node, port)
    return reason and _("Port {port} is closed on {node}. {reason}").format(port=port, node=node, reason=reason)


def _reason(cluster: Any, node: str, port: int) -> str:
    has_overlay = any(stack.plugin == VXLAN for stack in cluster.cni.stacks.values())
    is_control_plane = cluster.kubelets[node].node.role == "control-plane"
    if port in (VXLAN_PORT, _STANDARD_VXLAN) and not has_overlay:
        return _(
            "This has no effect on traffic between Pods, because the cluster does not use VXLAN. "
            'Use `remove_route`, or close port 8472 in a `Lab(network="vxlan")`.'
        )
    if port == _STANDARD_VXLAN:
        return _("This has no effect on traffic between Pods, because Flannel uses port 8472 for VXLAN.")
    if port == SECURE_PORT and not is_control_plane:
        return _("This has no effect on the API server, which does not run on this node. Use `partition`.")
    if port == KUBELET_PORT and is_control_plane:
        return _("This has no effect on logs and exec, because the API server runs on this node. Choose a worker node.")
    if port in _ETCD:
        return _("This has no effect on etcd's replication, for which the lab simulates no firewall. Use `cut_link`.")
    return ""
