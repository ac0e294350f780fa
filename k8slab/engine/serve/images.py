"""The `/images` endpoint, which lists a served cluster's custom images and lets authorized users add more.

A real cluster has no such path, since images are pushed to a registry. `kubectl create --raw /images -f FILE` adds the
images that FILE describes by name, such as `{"shop:v2": {"program": {"ready_after": "3s"}}}`. `kubectl get --raw
/images` lists them in the same format (`k8slab.programs.containers.images.serialization`).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.textfile import decode
from k8slab.errors import K8sLabError, bad_request

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

PATH = "/images"


def listed(cluster: Cluster) -> dict[str, Any]:
    """Return the custom images, by name."""
    return cluster.images.described()


def bring(cluster: Cluster, body: bytes) -> dict[str, Any]:
    """Add the images in a request body, and return all custom images. Raises ApiError (400) for an invalid image."""
    try:
        cluster.images.bring(decode(body, "the body"))
    except K8sLabError as error:
        raise bad_request(str(error)) from None
    return listed(cluster)
