"""The API server's storage metrics at /metrics, under their upstream names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.errors import ApiError
from k8slab.kube.apiserver.exposition import Family

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings


def stored(server: Surroundings) -> tuple[Family, Family]:
    """Return the gauges that count stored objects by resource."""
    objects = Family("apiserver_storage_objects", "Stored objects, by resource.", "gauge", ("resource",))
    resources = Family("apiserver_resource_objects", "Stored objects, by resource.", "gauge", ("group", "resource"))
    for each in server.scheme.all_resources():
        if "list" not in each.verbs or each.kind == "ComponentStatus" or (each.group_resource,) in objects.values:
            continue
        try:
            prefix = server.endpoint(each.plural, each.group, each.version).prefix
        except ApiError:
            continue
        count = server.store.count(prefix)
        objects.set(count, each.group_resource)
        resources.set(count, each.group, each.plural)
    return objects, resources
