"""Secrets that a program which is not simulated would generate, for the Pods that wait for them.

`contour certgen`, operators for databases and webhooks write them with the rights of their ServiceAccount. So does the
stand-in that runs in place of such a program, where a Pod beside it cannot start without them.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator
from typing import Any

from k8slab.api.core_v1 import ConfigMap, Pod, Secret
from k8slab.api.meta_v1 import ObjectMeta
from k8slab.client import Client
from k8slab.containers.images import Image, ImageRegistry
from k8slab.errors import ApiError
from k8slab.kubelet.volumes.setup import sources
from k8slab.lazy import lazy_imports
from k8slab.sim.clock import SECOND

with lazy_imports(globals()):
    from k8slab.kubelet.processes.api_clients import client_of
    from k8slab.pki.serving import serving

MADE_BY = "k8slab.io/made-by"
"""Names the stand-in on what it made."""
AUTHORITY = ("ca.crt", "ca.pem", "ca", "root-cert.pem", "cacert.pem")
CERTIFICATES = ("tls.crt", "ca.crt", "tls.key")

Wanted = dict[tuple[str, str], set[str]]


class Suppliers:
    """The stand-ins of a cluster, as those who write what others wait for.

    Args:
        client: may read everything.
        images: what there is, by name.
    """

    def __init__(self, client: Client, images: ImageRegistry) -> None:
        self._client, self._images = client, images

    def supply(self, pod: Pod) -> None:
        """Make what a Pod cannot start without, where a stand-in in its namespace may."""
        client, namespace = self._client, pod.metadata.namespace
        try:
            beside = client.list("pods", namespace).items
        except ApiError:
            return  # nobody makes anything while the API server is away
        makers = [each for each in beside if each.metadata.uid != pod.metadata.uid and self._stands_in(each)]
        if not makers:
            return
        for (resource, name), keys in wanted(pod).items():
            try:
                client.get(resource, name, namespace)
            except ApiError as error:
                if error.code == 404:
                    any(_made(client, each, resource, name, keys) for each in makers)

    def _stands_in(self, pod: Pod) -> bool:
        """Whether a stand-in runs in a Pod, or has done its work there."""
        if pod.status is None or pod.status.phase not in ("Running", "Succeeded"):
            return False
        images = (self._images.find(each.image or "") for each in pod.spec.containers)
        return any(isinstance(image, Image) and image.program.stand_in for image in images)


def wanted(pod: Pod) -> Wanted:
    """The ConfigMaps and Secrets without which a Pod does not start, with the keys that it names."""
    found: Wanted = {}
    for resource, name, keys in _references(pod):
        found.setdefault((resource, name), set()).update(keys)
    return found


def _references(pod: Pod) -> Iterator[tuple[str, str, list[str]]]:
    for resource, name, source in sources(pod):
        if not source.optional:
            yield resource, name, [item.key for item in source.items or ()]
    for container in (*(pod.spec.initContainers or ()), *pod.spec.containers):
        for whole in container.envFrom or ():
            yield from _needed(whole.secretRef, whole.configMapRef)
        for origin in (variable.valueFrom for variable in container.env or () if variable.valueFrom is not None):
            yield from _needed(origin.secretKeyRef, origin.configMapKeyRef)


def _needed(secret: Any, config_map: Any) -> Iterator[tuple[str, str, list[str]]]:
    """What variables come from, of one key or all, where it must be there."""
    for resource, reference in (("secrets", secret), ("configmaps", config_map)):
        if reference is not None and not reference.optional:
            yield resource, reference.name, [reference.key] if hasattr(reference, "key") else []


def _made(client: Client, pod: Pod, resource: str, name: str, keys: set[str]) -> bool:
    """Write it as the ServiceAccount of a stand-in's Pod; False where that may not."""
    metadata = ObjectMeta(
        name=name,
        namespace=pod.metadata.namespace,
        annotations={MADE_BY: f"the stand-in for the program of pod {pod.metadata.name}"},
    )
    data = contents(pod.metadata.uid, pod.metadata.namespace, name, client.clock.unix_us // SECOND, keys)
    made: Any = ConfigMap(metadata=metadata, data=data)
    if resource == "secrets":
        encoded = {key: base64.b64encode(text.encode()).decode() for key, text in data.items()}
        made = Secret(metadata=metadata, data=encoded, type="Opaque")
    try:
        client_of(client, pod, "stand-in").create(made)
    except ApiError:
        return False
    return True


def contents(origin: str, namespace: str, name: str, now: int, keys: set[str]) -> dict[str, str]:
    """What a Secret holds: a certificate, its key and its authority under names for these, under any other a password.

    Args:
        origin: all secrets follow from it.
        namespace, name: whose.
        now: Unix seconds.
        keys: the names that are asked for; none: those of a Secret for TLS.
    """
    seed = int.from_bytes(f"{origin}{name}".encode()[-24:], "big")
    made = serving(seed, [f"{name}.{namespace}.svc"], now)
    values = {}
    for key in sorted(keys) or CERTIFICATES:
        if key.endswith((".key", "key.pem")):
            values[key] = made.key
        elif key.endswith((".crt", ".pem")) or key in AUTHORITY:
            values[key] = made.authority if key in AUTHORITY else made.certificate
        else:
            values[key] = hashlib.sha256(f"{seed}{key}".encode()).hexdigest()[:32]
    return values
