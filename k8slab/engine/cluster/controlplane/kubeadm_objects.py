"""Objects that `kubeadm init` creates in a new cluster.

These are the RBAC objects for administrators, joining nodes and certificate renewal, and `cluster-info`, through which
a joining node discovers the cluster (`cmd/kubeadm/app/phases/bootstraptoken`, `kubeadm/app/phases/addons/proxy`).
"""

from __future__ import annotations

import base64
from typing import Any

import yaml

from k8slab.engine.cluster.controlplane import configmaps

RBAC = "rbac.authorization.k8s.io"
ADMINS = "kubeadm:cluster-admins"
TOKENS = "system:bootstrappers:kubeadm:default-node-token"
CERTIFICATES = "system:certificates.k8s.io:certificatesigningrequests"
CLUSTER_INFO = "cluster-info"
INFO_ROLE = "kubeadm:bootstrap-signer-clusterinfo"

GIVEN = (
    (ADMINS, "cluster-admin", "Group", ADMINS),
    ("kubeadm:kubelet-bootstrap", "system:node-bootstrapper", "Group", TOKENS),
    ("kubeadm:node-autoapprove-bootstrap", f"{CERTIFICATES}:nodeclient", "Group", TOKENS),
    ("kubeadm:node-autoapprove-certificate-rotation", f"{CERTIFICATES}:selfnodeclient", "Group", "system:nodes"),
    ("kubeadm:get-nodes", "kubeadm:get-nodes", "Group", TOKENS),
    ("kubeadm:node-proxier", "system:node-proxier", "ServiceAccount", "kube-proxy"),
)
"""The ClusterRoleBindings, as (binding, role, subject kind, subject name)."""


def objects(authority: str, endpoint: str, pod_network: str, addons: bool, version: str) -> list[dict[str, Any]]:
    """Return the objects in the order in which kubeadm creates them.

    Args:
        authority: the cluster CA certificate, in PEM.
        endpoint: host and port of the API server.
        pod_network: the Pod CIDR.
        addons: true if kube-proxy and CoreDNS are installed.
        version: the version of Kubernetes.
    """
    return [
        _role("ClusterRole", "kubeadm:get-nodes", None, "nodes"),
        *(_binding(*row) for row in GIVEN),
        _cluster_info(authority, endpoint),
        *configmaps.objects(pod_network, addons, version),
        _role("Role", INFO_ROLE, "kube-public", "configmaps", CLUSTER_INFO),
        {
            "apiVersion": f"{RBAC}/v1",
            "kind": "RoleBinding",
            "metadata": {"name": INFO_ROLE, "namespace": "kube-public"},
            "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": INFO_ROLE},
            "subjects": [{"apiGroup": RBAC, "kind": "User", "name": "system:anonymous"}],
        },
    ]


def _role(kind: str, name: str, namespace: str | None, resource: str, *names: str) -> dict[str, Any]:
    rule = {"apiGroups": [""], "resources": [resource], "verbs": ["get"]} | ({"resourceNames": names} if names else {})
    metadata = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": metadata, "rules": [rule]}


def _binding(name: str, role: str, kind: str, subject: str) -> dict[str, Any]:
    who: dict[str, Any] = {"kind": kind, "name": subject}
    who |= {"namespace": "kube-system"} if kind == "ServiceAccount" else {"apiGroup": RBAC}
    return {
        "apiVersion": f"{RBAC}/v1",
        "kind": "ClusterRoleBinding",
        "metadata": {"name": name},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [who],
    }


def _cluster_info(authority: str, endpoint: str) -> dict[str, Any]:
    """Build the public `cluster-info` ConfigMap, with the API server's address and CA certificate."""
    cluster = {
        "certificate-authority-data": base64.b64encode(authority.encode()).decode(),
        "server": f"https://{endpoint}",
    }
    config = {
        "apiVersion": "v1",
        "clusters": [{"cluster": cluster, "name": ""}],
        "contexts": None,
        "current-context": "",
        "kind": "Config",
        "preferences": {},
        "users": None,
    }
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": CLUSTER_INFO, "namespace": "kube-public"},
        "data": {"kubeconfig": yaml.safe_dump(config)},
    }
