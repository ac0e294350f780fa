"""The ConfigMaps in kube-system that record how the cluster was set up, limited to what applies to a lab.

Follows `cmd/kubeadm/app/phases/uploadconfig`, `phases/kubelet` and, for the client CA,
`pkg/controlplane/controller/clusterauthenticationtrust`.
"""

from __future__ import annotations

from typing import Any

import yaml

from k8slab.engine.kubelet.config import configuration
from k8slab.engine.kubelet.host.addon_manifests import SERVICE_CIDR
from k8slab.engine.kubelet.node import NodeSpec
from k8slab.kube.api.core_v1 import ConfigMap
from k8slab.kube.api.meta_v1 import ObjectMeta

NAMESPACE = "kube-system"
AUTHENTICATION = "extension-apiserver-authentication"
READERS = ("system:bootstrappers:kubeadm:default-node-token", "system:nodes")


def authentication(certificate: str) -> ConfigMap:
    """Build the ConfigMap that gives extension API servers the client CA.

    Args:
        certificate: the cluster CA certificate, in PEM.
    """
    return ConfigMap(
        metadata=ObjectMeta(name=AUTHENTICATION, namespace=NAMESPACE), data={"client-ca-file": certificate}
    )


def objects(pod_network: str, addons: bool, version: str) -> list[dict[str, Any]]:
    """Return the kubeadm and kubelet ConfigMaps for joining nodes, with the RBAC objects for reading them.

    `addons` is true if kubeadm installs kube-proxy and CoreDNS.
    """
    return [
        _config_map("kubeadm-config", "ClusterConfiguration", yaml.safe_dump(_cluster(pod_network, addons, version))),
        *_readable("kubeadm:nodes-kubeadm-config", "kubeadm-config"),
        _config_map("kubelet-config", "kubelet", configuration.text(NodeSpec(""))),
        *_readable("kubeadm:kubelet-config", "kubelet-config"),
        *(_readable("kube-proxy", "kube-proxy", READERS[:1]) if addons else ()),
    ]


def _cluster(pod_network: str, addons: bool, version: str) -> dict[str, Any]:
    # In a lab, DNS and Services work even without the add-ons.
    addon: dict[str, Any] = {} if addons else {"disabled": True}
    return {
        "apiServer": {},
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "caCertificateValidityPeriod": "87600h0m0s",
        "certificateValidityPeriod": "8760h0m0s",
        "certificatesDir": "/etc/kubernetes/pki",
        "clusterName": "kubernetes",
        "controllerManager": {},
        "dns": dict(addon),
        "encryptionAlgorithm": "ECDSA-P256",
        "etcd": {"local": {"dataDir": "/var/lib/etcd"}},
        "imageRepository": "registry.k8s.io",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": version,
        "networking": {"dnsDomain": "cluster.local", "podSubnet": pod_network, "serviceSubnet": SERVICE_CIDR},
        "proxy": dict(addon),
        "scheduler": {},
    }


def _config_map(name: str, key: str, text: str) -> dict[str, Any]:
    metadata = {"name": name, "namespace": NAMESPACE}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {key: text}}


def _readable(name: str, config_map: str, readers: tuple[str, ...] = READERS) -> list[dict[str, Any]]:
    """Return a Role and RoleBinding that let nodes read a ConfigMap."""
    group = "rbac.authorization.k8s.io"
    metadata = {"name": name, "namespace": NAMESPACE}
    rule = {"apiGroups": [""], "resourceNames": [config_map], "resources": ["configmaps"], "verbs": ["get"]}
    subjects = [{"apiGroup": group, "kind": "Group", "name": each} for each in readers]
    reference = {"apiGroup": group, "kind": "Role", "name": name}
    head = {"apiVersion": f"{group}/v1", "metadata": metadata}
    return [
        {**head, "kind": "Role", "rules": [rule]},
        {**head, "kind": "RoleBinding", "roleRef": reference, "subjects": subjects},
    ]
