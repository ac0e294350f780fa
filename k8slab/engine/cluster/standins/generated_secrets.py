"""Secrets that a program which is not simulated would generate, for the Pods that wait for them.

Programs such as `contour certgen` and operators for databases and webhooks create these Secrets with their
ServiceAccount's permissions. The stand-in for such a program does the same when a Pod in its namespace cannot start
without them.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterator
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.engine.kubelet.volumes.setup import sources
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import ConfigMap, Pod, Secret
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.client import Client
from k8slab.programs.containers.images import Image, ImageRegistry

with lazy_imports(globals()):
    from k8slab.base.pki.serving import serving
    from k8slab.engine.kubelet.processes.api_clients import client_of

MADE_BY = "k8slab.io/made-by"
"""The key that marks a generated object with the stand-in that created it."""
AUTHORITY = ("ca.crt", "ca.pem", "ca", "root-cert.pem", "cacert.pem")
CERTIFICATES = ("tls.crt", "ca.crt", "tls.key")

Wanted = dict[tuple[str, str], set[str]]


class Suppliers:
    """Generator of missing Secrets and ConfigMaps on behalf of a cluster's stand-ins.

    Args:
        client: a client that may read everything.
        images: the image registry.
    """

    def __init__(self, client: Client, images: ImageRegistry) -> None:
        self._client, self._images = client, images

    def supply(self, pod: Pod) -> None:
        """Create the objects that a Pod needs to start, if a stand-in in its namespace has permission."""
        client, namespace = self._client, pod.metadata.namespace
        try:
            beside = client.list("pods", namespace).items
        except ApiError:
            return  # nothing can be created while the API server is down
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
        """Return whether a stand-in is running or has completed in a Pod."""
        if pod.status is None or pod.status.phase not in ("Running", "Succeeded"):
            return False
        images = (self._images.find(each.image or "") for each in pod.spec.containers)
        return any(isinstance(image, Image) and image.program.stand_in for image in images)


def wanted(pod: Pod) -> Wanted:
    """Return the ConfigMaps and Secrets that a Pod needs to start, with the keys that it refers to."""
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
    """Yield the required Secret or ConfigMap of an environment source, with its key if it names one."""
    for resource, reference in (("secrets", secret), ("configmaps", config_map)):
        if reference is not None and not reference.optional:
            yield resource, reference.name, [reference.key] if hasattr(reference, "key") else []


def _made(client: Client, pod: Pod, resource: str, name: str, keys: set[str]) -> bool:
    """Create the object as the ServiceAccount of a stand-in's Pod. Return False if that is not permitted."""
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
    """Generate a Secret's data: a certificate, key or CA for keys with such names, and a password for any other key.

    Args:
        origin: the seed from which all values are derived.
        namespace, name: the Secret's namespace and name.
        now: Unix seconds.
        keys: the keys to generate; if empty, those of a TLS Secret.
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
