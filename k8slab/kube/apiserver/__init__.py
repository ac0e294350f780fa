"""The API server."""

from k8slab.kube.apiserver.server import APIServer

__all__ = ["APIServer"]
