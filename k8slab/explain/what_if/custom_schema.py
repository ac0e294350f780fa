"""The schema of a custom resource's fields, as its CustomResourceDefinition declares it."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.errors import K8sLabError
from k8slab.kube.api.codec import to_dict
from k8slab.kube.api.unstructured import Unstructured

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

#: An OpenAPI schema as plain data. It is empty for a built-in kind, and for a field that is not declared.
Schema = dict[str, Any]
DEFINITION = "CustomResourceDefinition"


def schema_in(definition: Any, version: str) -> Schema:
    """Return the schema of one version in a CustomResourceDefinition, which may be None."""
    for one in definition.spec.versions if definition else ():
        if one.name == version and one.schema:
            return dict(to_dict(one.schema).get("openAPIV3Schema") or {})
    return {}


def schema_of(cluster: Cluster, obj: Any) -> Schema:
    """Return an object's schema. The caller holds the lab's lock."""
    if isinstance(obj, Unstructured):
        # The definition may have been deleted since the object was read.
        with suppress(K8sLabError):
            resource = cluster.server.scheme.of(obj)
            return schema_in(cluster.snapshot().get(DEFINITION, None, resource.group_resource), resource.version)
    return {}


def part_of(schema: Schema, name: str | None) -> Schema:
    """Return the schema of a field or of a map's value, or with None that of a list's items."""
    if name is None:
        found = schema.get("items")
    else:
        found = schema.get("properties", {}).get(name, schema.get("additionalProperties"))
    return found if isinstance(found, dict) else {}


def is_flat_map(schema: Schema) -> bool:
    """Return whether a schema is that of a map whose values have no fields or items."""
    values = schema.get("additionalProperties")
    return isinstance(values, dict) and values.get("type") in ("string", "integer", "number", "boolean")
