"""The kubeconfig file with which clients reach a served cluster.

Format: https://kubernetes.io/docs/reference/config-api/kubeconfig.v1/. The file holds a private key: only its owner may
read it.
"""

from __future__ import annotations

import base64
from pathlib import Path
from typing import Any

import yaml

from k8slab.base import storage
from k8slab.engine.serve.certificates import Pair
from k8slab.errors import K8sLabError
from k8slab.kube.api import yaml_reader
from k8slab.kube.api.documents import map_at

CLUSTER = "k8slab"
USER = "kubernetes-admin"


def kubeconfig(url: str, authority: bytes, user: Pair | str, namespace: str = "default") -> dict[str, Any]:
    """Build a kubeconfig as plain data.

    Args:
        url: the API server's URL, such as `https://127.0.0.1:6443`.
        authority: the certificate of the CA that signed the serving certificate, as PEM.
        user: a client certificate with its key, or a bearer token.
        namespace: the context's namespace.
    """
    context = {"cluster": CLUSTER, "user": USER, "namespace": namespace}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [
            {"name": CLUSTER, "cluster": {"certificate-authority-data": _encoded(authority), "server": url}},
        ],
        "users": [{"name": USER, "user": _credentials(user)}],
        "contexts": [{"name": f"{USER}@{CLUSTER}", "context": context}],
        "current-context": f"{USER}@{CLUSTER}",
        "preferences": {},
    }


def is_replaceable(path: str | Path) -> bool:
    """Return whether a file is absent, empty, or the kubeconfig of a served lab and of no other cluster."""
    path = Path(path).expanduser()
    try:
        if not path.is_file() or not path.stat().st_size:
            return True
        clusters = map_at(yaml_reader.read(path)).get("clusters")
    except (OSError, K8sLabError):
        return False
    return isinstance(clusters, list) and [map_at(one).get("name") for one in clusters] == [CLUSTER]


def write_kubeconfig(path: str | Path, content: dict[str, Any]) -> Path:
    """Write a kubeconfig that only its owner can read. An existing file is replaced atomically."""
    path = Path(path).expanduser().absolute()
    path.parent.mkdir(parents=True, exist_ok=True)
    storage.write(path, yaml.safe_dump(content, sort_keys=False), private=True)
    return path


def _credentials(user: Pair | str) -> dict[str, str]:
    if isinstance(user, str):
        return {"token": user}
    return {"client-certificate-data": _encoded(user.certificate), "client-key-data": _encoded(user.key)}


def _encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()
