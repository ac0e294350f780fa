"""Expiry of the certificates on control plane nodes: kubeadm's last a year, and a replaced file has its own dates."""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.engine.cluster.controlplane.credentials import HOLDERS, credentials, valid_until
from k8slab.engine.cluster.controlplane.processes import API_SERVER

with lazy_imports(globals()):
    from k8slab.base.pki.certificate_checks import expires_at

SERVING = HOLDERS["apiserver"].path


def expiry_error(kubelet: Any, path: str) -> str:
    """Return Go's error for an expired certificate in a node's file or kubeconfig; "" while it is valid."""
    clock, text = kubelet.clock, kubelet.files.stored(path)
    name = next((name for name, holder in HOLDERS.items() if holder.path == path), "")
    end = expires_at(text) if text else None
    if name and not text:  # kubeadm's own file is signed only when it is read, which would be too slow here
        end = valid_until(kubelet, name)
    if end is None or clock.unix_us <= end * SECOND:
        return ""
    times = f"current time {rfc3339(clock.unix_us)} is after {rfc3339(end * SECOND)}"
    return f"x509: certificate has expired or is not yet valid: {times}"


def server_expiry_error(cluster: Any, host: str) -> str:
    """Return the expiry error for the API server at a host.

    Behind the load balancer, one valid certificate is enough.
    """
    servers = [cluster.kubelets[node] for node, name in cluster.control_plane.containers if name == API_SERVER]
    named = [each for each in servers if host in (each.node.name, each.address)]
    errors = [expiry_error(each, SERVING) for each in named or servers]
    return errors[0] if errors and all(errors) else ""


class ServingCertificate:
    """The text of an API server's certificate. The server reloads the file whenever it changes."""

    def __init__(self, cluster: Any, kubelet: Any) -> None:
        self._cluster, self._kubelet = cluster, kubelet

    def __str__(self) -> str:
        return str(self._kubelet.files.stored(SERVING) or credentials(self._cluster, self._kubelet).get(SERVING, ""))
