"""Objects that `kubeadm init` on a node applies to the new cluster."""

from __future__ import annotations

from typing import Any

from k8slab.engine.cluster.controlplane import configmaps, kubeadm_objects
from k8slab.engine.kubelet.host.addon_manifests import addon_objects
from k8slab.engine.network.plugins import PLUGINS, plugin_manifest
from k8slab.kube.api.codec import encode_json


def founding(cluster: Any, kubelet: Any) -> dict[str, str] | None:
    """Return the manifests of the initial `objects` and the network `plugin`, and the Pod CIDR as `pods`.

    The result is empty on one of several control plane nodes, which join instead, and None on a worker.
    """
    if kubelet.node.role != "control-plane":
        return None
    if cluster.masters is not None:
        return {}
    pods, authority, network = cluster.cni.pods, cluster.authority.certificate, cluster.setup.get("network")
    objects = [
        configmaps.authentication(authority),
        *kubeadm_objects.objects(authority, f"{kubelet.address}:6443", pods, network is not None, cluster.version),
        *(addon_objects(pods=pods, version=cluster.version) if network is not None else ()),
    ]
    return {
        "objects": "\n---\n".join(encode_json(each).decode() for each in objects),
        "plugin": plugin_manifest(network if network in PLUGINS else next(iter(PLUGINS)), pods),
        "pods": pods,
    }
