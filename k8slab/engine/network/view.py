"""The view of the cluster that kube-proxy, CoreDNS, the network plugin and Ingress controllers use."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Protocol

from k8slab.kube.api.core_v1 import ConfigMap, Namespace, Node, Pod, Service
from k8slab.kube.api.discovery_v1 import EndpointSlice
from k8slab.kube.api.networking_v1 import Ingress, NetworkPolicy
from k8slab.kube.api.podphase import is_terminal

SERVICE_NAME = "kubernetes.io/service-name"
"""The label that names an EndpointSlice's Service."""


class View(Protocol):
    """The cluster's objects at one revision. A component that stopped watching keeps an old view.

    Missing objects are returned as None or an empty tuple. Results are sorted by namespace and name.
    """

    @property
    def revision(self) -> int:
        """The store revision of this view. Views with the same revision have the same content."""

    def service(self, namespace: str, name: str) -> Service | None:
        """Return a Service, or None."""

    def services(self) -> tuple[Service, ...]:
        """Return the Services of all namespaces."""

    def slices(self, namespace: str, service_name: str) -> tuple[EndpointSlice, ...]:
        """Return the EndpointSlices of a Service."""

    def pod_at(self, address: str) -> Pod | None:
        """Return the Pod that has this Pod IP, or None. hostNetwork Pods have no IP of their own."""

    def node(self, name: str) -> Node | None:
        """Return a Node, or None."""

    def nodes(self) -> tuple[Node, ...]:
        """Return all Nodes."""

    def namespace(self, name: str) -> Namespace | None:
        """Return a Namespace, or None."""

    def policies(self, namespace: str) -> tuple[NetworkPolicy, ...]:
        """Return the NetworkPolicies of a namespace."""

    def configmap(self, namespace: str, name: str) -> ConfigMap | None:
        """Return a ConfigMap, or None."""

    def secret(self, namespace: str, name: str) -> Any:
        """Return a Secret, or None."""

    def ingresses(self) -> tuple[Ingress, ...]:
        """Return the Ingresses of all namespaces."""

    def objects(self, kind: str) -> tuple[Any, ...]:
        """Return the objects of any kind (`"IngressClass"`, `"httproutes.gateway.networking.k8s.io"`)."""


class Snapshot:
    """A View of a list of objects.

    >>> from k8slab.kube.api import codec
    >>> web = codec.from_dict({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web", "namespace": "shop"}})
    >>> Snapshot([web]).service("shop", "web") is web
    True
    """

    def __init__(self, objects: Iterable[Any], revision: int = 0) -> None:
        self.revision = revision
        self._objects: dict[str, dict[tuple[str, str], Any]] = {}
        for each in sorted(objects, key=_place):
            self._objects.setdefault(each.kind, {})[_place(each)] = each
        self._pods = {address: pod for pod in self.objects("Pod") for address in addresses(pod)}
        self._slices: dict[tuple[str, str], list[EndpointSlice]] = {}
        for part in self.objects("EndpointSlice"):
            owner = (part.metadata.labels or {}).get(SERVICE_NAME, "")
            self._slices.setdefault((part.metadata.namespace, owner), []).append(part)

    def objects(self, kind: str) -> tuple[Any, ...]:
        """Return the objects of a kind."""
        return tuple(self._objects.get(kind, {}).values())

    def _find(self, kind: str, namespace: str, name: str) -> Any:
        return self._objects.get(kind, {}).get((namespace, name))

    def service(self, namespace: str, name: str) -> Service | None:
        """Return a Service, or None."""
        return self._find("Service", namespace, name)

    def services(self) -> tuple[Service, ...]:
        """Return the Services of all namespaces."""
        return self.objects("Service")

    def slices(self, namespace: str, service_name: str) -> tuple[EndpointSlice, ...]:
        """Return the EndpointSlices of a Service."""
        return tuple(self._slices.get((namespace, service_name), ()))

    def pod_at(self, address: str) -> Pod | None:
        """Return the Pod that has this Pod IP, or None."""
        return self._pods.get(address)

    def node(self, name: str) -> Node | None:
        """Return a Node, or None."""
        return self._find("Node", "", name)

    def nodes(self) -> tuple[Node, ...]:
        """Return all Nodes."""
        return self.objects("Node")

    def namespace(self, name: str) -> Namespace | None:
        """Return a Namespace, or None."""
        return self._find("Namespace", "", name)

    def policies(self, namespace: str) -> tuple[NetworkPolicy, ...]:
        """Return the NetworkPolicies of a namespace."""
        return tuple(each for each in self.objects("NetworkPolicy") if each.metadata.namespace == namespace)

    def configmap(self, namespace: str, name: str) -> ConfigMap | None:
        """Return a ConfigMap, or None."""
        return self._find("ConfigMap", namespace, name)

    def secret(self, namespace: str, name: str) -> Any:
        """Return a Secret, or None."""
        return self._find("Secret", namespace, name)

    def ingresses(self) -> tuple[Ingress, ...]:
        """Return the Ingresses of all namespaces."""
        return self.objects("Ingress")


def addresses(pod: Pod) -> tuple[str, ...]:
    """Return a Pod's own IP addresses. A hostNetwork or finished Pod has none."""
    if pod.spec is None or pod.spec.hostNetwork or pod.status is None or is_terminal(pod):
        return ()
    return tuple(each.ip for each in pod.status.podIPs or () if each.ip) or (
        (pod.status.podIP,) if pod.status.podIP else ()
    )


def _place(obj: Any) -> tuple[str, str]:
    return obj.metadata.namespace or "", obj.metadata.name or ""
