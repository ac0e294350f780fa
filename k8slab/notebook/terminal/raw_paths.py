"""The API server's responses at paths that belong to no resource, for `kubectl get --raw`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.health import Health
from k8slab.kube.apiserver.paths import TEXT, document

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

SECURE_PORT = 6443


def page(cluster: Cluster, path: str, query: bytes = b"", accept: str = "") -> tuple[Response, str]:
    """Return the response for a path and its media type; 404 if the path does not exist."""
    plain = path.rstrip("/")
    if plain == "/metrics" or "/proxy/" in plain or plain.startswith("/openapi/"):
        try:
            from k8slab.engine.serve.componentmetrics import target_of
            from k8slab.engine.serve.metrics import Metrics
            from k8slab.engine.serve.openapi import OpenAPI
        except ImportError:  # the serve extra is not installed
            return Response(404, "404 page not found\n"), TEXT
        if plain.startswith("/openapi/"):
            return OpenAPI(cluster.server).document(plain, accept)
        target, metrics = target_of(plain), Metrics(cluster)
        if plain != "/metrics" and (target is None or not _is_there(cluster, *target)):
            return Response(404, "404 page not found\n"), TEXT
        return Response(200, metrics.component(*target) if target is not None else metrics.text()), TEXT
    address = f"{next(iter(cluster.kubelets.values())).address}:{SECURE_PORT}"
    return document(cluster.server, Health({}), path, query, accept, address)


def _is_there(cluster: Cluster, component: str, node: str) -> bool:
    """Return whether a node runs a component: the kubelet, or a static Pod of the control plane."""
    pod = cluster.server.peek("pods", f"{component}-{node}", "kube-system")
    return pod is not None or (component == "kubelet" and node in cluster.kubelets)
