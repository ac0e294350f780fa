"""REST endpoints: a resource's key prefix in etcd and its registry strategy."""

from __future__ import annotations

from collections.abc import Callable
from copy import copy, deepcopy
from typing import Any

from k8slab.kube.api.scheme import Resource

KEY_PREFIXES = {
    ("", "nodes"): "minions",
    ("", "services"): "services/specs",
    ("", "endpoints"): "services/endpoints",
    ("", "replicationcontrollers"): "controllers",
    ("metrics.k8s.io", "nodes"): "metrics.k8s.io/nodes",
    ("metrics.k8s.io", "pods"): "metrics.k8s.io/pods",
    ("networking.k8s.io", "ingresses"): "ingress",
    ("apiregistration.k8s.io", "apiservices"): "apiregistration.k8s.io/apiservices",
    ("apiextensions.k8s.io", "customresourcedefinitions"): "apiextensions.k8s.io/customresourcedefinitions",
}
"""Resources whose etcd key prefix differs from their plural (`pkg/kubeapiserver/default_storage_factory_builder.go`).
"""

DEPRECATED = {
    ("", "endpoints"): "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
    ("", "componentstatuses"): "v1 ComponentStatus is deprecated in v1.19+",
}
"""The warnings that clients receive for deprecated resources."""


def storage_prefix(resource: Resource) -> str:
    """Return a resource's etcd key prefix, such as `/registry/pods/`."""
    if resource.custom:
        return f"/registry/{resource.group}/{resource.plural}/"
    return f"/registry/{KEY_PREFIXES.get((resource.group, resource.plural), resource.plural)}/"


class Endpoint:
    """An immutable description of a served resource: its names, key prefix and strategy.

    `to_storage` and `from_storage` convert objects if the storage version differs from the requested version.
    """

    __slots__ = (
        "api_version",
        "custom",
        "deprecation",
        "from_storage",
        "group_kind",
        "group_resource",
        "kind",
        "list_kind",
        "namespaced",
        "plural",
        "prefix",
        "resource",
        "strategy",
        "subresources",
        "to_storage",
        "verbs",
    )

    def __init__(
        self,
        resource: Resource,
        strategy: Any,
        to_storage: Callable[[Any], Any] | None = None,
        from_storage: Callable[[Any], Any] | None = None,
        deprecation: str = "",
    ) -> None:
        self.resource = resource
        self.strategy = strategy
        self.to_storage = to_storage
        self.from_storage = from_storage
        self.prefix = storage_prefix(resource)
        self.custom = resource.custom
        self.deprecation = deprecation or DEPRECATED.get((resource.group, resource.plural), "")
        self.namespaced = resource.namespaced
        self.plural = resource.plural
        self.kind = resource.kind
        self.list_kind = resource.list_kind
        self.api_version = resource.api_version
        self.group_resource = resource.group_resource
        # Errors name the internal kind, which for all Events is in the core group.
        self.group_kind = "Event" if resource.group == "events.k8s.io" else resource.group_kind
        self.verbs = frozenset(resource.verbs)
        self.subresources = {one.name: one for one in resource.subresources}

    @property
    def unchanging(self) -> bool:
        """Whether copies of a cluster can share this endpoint (`sim.deep_copy`)."""
        return not self.custom

    def __deepcopy__(self, memo: dict[int, Any]) -> Endpoint:
        if not self.custom:
            return self
        # A webhook converter refers to one API server, so it must be copied.
        made = copy(self)
        memo[id(self)] = made
        made.to_storage, made.from_storage = deepcopy((self.to_storage, self.from_storage), memo)
        return made

    def key(self, namespace: str | None, name: str) -> str:
        """Return an object's etcd key."""
        return f"{self.prefix}{namespace}/{name}" if self.namespaced else self.prefix + name

    def prefix_of(self, namespace: str | None) -> str:
        """Return the key prefix for one namespace, or for all namespaces."""
        return f"{self.prefix}{namespace}/" if namespace and self.namespaced else self.prefix
