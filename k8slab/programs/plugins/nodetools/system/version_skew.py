"""Notes on a version skew that Kubernetes does not support, but that real kubeadm and apt do not report."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

from k8slab.base.kubernetes_version import minor_of
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import installed
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context


def server_version(shell: Context) -> str:
    """Return the version of the cluster's API server, without the `v`."""
    return str(json.loads(shell.ask(node_queries.NodeFacts()))["server"]).removeprefix("v")


def warn_of_kubelet(shell: Context) -> None:
    """Print a note if this node's kubelet package has a later minor version than the API server."""
    kubelet, server = installed(shell.files, "kubelet"), server_version(shell)
    if minor_of(kubelet) > minor_of(server):
        shell.complain(
            f"k8slab: the kubelet (v{kubelet}) is newer than the API server (v{server}). Kubernetes does not support "
            "that, although a real node gives no warning"
        )


def warn_of_kubeadm(shell: Context) -> None:
    """Print a note if this node's kubeadm has another minor version than the API server."""
    kubeadm, server = installed(shell.files, "kubeadm"), server_version(shell)
    if minor_of(kubeadm) != minor_of(server):
        shell.complain(
            f"k8slab: kubeadm (v{kubeadm}) has another minor version than the API server (v{server}). Upgrade the "
            "control plane first, and then use a kubeadm of its version"
        )
