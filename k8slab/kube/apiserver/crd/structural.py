"""Pruning and defaulting of custom objects according to a structural schema, before validation.

Schemas are plain data, as in `openAPIV3Schema`. Values are copied instead of being modified. Follows
`apiextensions-apiserver/pkg/apiserver/schema/pruning` and `.../schema/defaulting`.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from k8slab.kube.api.meta_v1 import ObjectMeta

Schema = dict[str, Any]
PRESERVE = "x-kubernetes-preserve-unknown-fields"
EMBEDDED = "x-kubernetes-embedded-resource"
ROOT_FIELDS = ("apiVersion", "kind", "metadata")


def prune(value: Any, schema: Schema | None, is_resource: bool = False) -> tuple[Any, list[str]]:
    """Return the value without the fields that are not in the schema, and the paths of those fields.

    Args:
        value: plain JSON data.
        schema: the schema. None allows no fields.
        is_resource: whether the value is an API object with apiVersion, kind and metadata.
    """
    unknown: list[str] = []
    return _pruned(value, schema or {}, is_resource, "", unknown), unknown


def _pruned(value: Any, schema: Schema, is_resource: bool, path: str, unknown: list[str]) -> Any:
    if isinstance(value, dict):
        return _pruned_object(value, schema, is_resource or bool(schema.get(EMBEDDED)), path, unknown)
    if isinstance(value, list):
        items = schema.get("items")
        if items is None and schema.get(PRESERVE):
            return value
        return [_pruned(item, items or {}, False, f"{path}[{index}]", unknown) for index, item in enumerate(value)]
    return value


def _pruned_object(value: dict[str, Any], schema: Schema, is_resource: bool, path: str, unknown: list[str]) -> Any:
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    kept = {}
    for name, item in value.items():
        place = f"{path}.{name}" if path else name
        if is_resource and name in ROOT_FIELDS:
            kept[name] = _metadata(item, place, unknown) if name == "metadata" and schema.get(EMBEDDED) else item
        elif name in properties:
            kept[name] = _pruned(item, properties[name], False, place, unknown)
        elif isinstance(others, dict):
            kept[name] = _pruned(item, others, False, place, unknown)
        elif others is not None or schema.get(PRESERVE):
            kept[name] = item
        else:
            unknown.append(place)
    return kept


def _metadata(value: Any, path: str, unknown: list[str]) -> Any:
    """Return an embedded object's metadata without the fields that ObjectMeta does not have."""
    if not isinstance(value, dict):
        return value
    strange = [name for name in value if name not in ObjectMeta.__struct_fields__]
    unknown += [f"{path}.{name}" for name in strange]
    return {name: item for name, item in value.items() if name not in strange} if strange else value


def has_defaults(schema: Schema | None) -> bool:
    """Return whether the schema has a default at any depth."""
    if not isinstance(schema, dict):
        return False
    if "default" in schema:
        return True
    inner = [*(schema.get("properties") or {}).values(), schema.get("items"), schema.get("additionalProperties")]
    return any(has_defaults(each) for each in inner)


def default(value: Any, schema: Schema | None) -> Any:
    """Return the value with the schema's defaults applied to absent fields and to disallowed nulls."""
    if not isinstance(schema, dict):
        return value
    if isinstance(value, dict):
        return _defaulted_object(value, schema)
    if isinstance(value, list) and isinstance(schema.get("items"), dict):
        return [default(item, schema["items"]) for item in value]
    return value


def _defaulted_object(value: dict[str, Any], schema: Schema) -> dict[str, Any]:
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    result = {}
    for name, item in value.items():
        known = properties.get(name, others if isinstance(others, dict) else None)
        if item is None and known is not None and not known.get("nullable"):
            continue
        result[name] = default(item, known)
    for name, known in properties.items():
        if name not in result and "default" in known:
            result[name] = default(deepcopy(known["default"]), known)
    return result
