"""Merge structures of custom resources, derived from CRD schema extensions such as `x-kubernetes-list-type`."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.rules.apply.schema import ANY, BOOLEAN, NUMERIC, STRING, UNTYPED, Structure, structure_of

_SCALARS = {"string": STRING, "integer": NUMERIC, "number": NUMERIC, "boolean": BOOLEAN}
_ROOT = {"apiVersion": STRING, "kind": STRING, "metadata": structure_of(ObjectMeta)}


def custom_structure(schema: dict[str, Any], is_resource: bool = True) -> Structure:
    """Return the structure that a structural schema (`openAPIV3Schema` as plain data) describes."""
    if schema.get("x-kubernetes-int-or-string"):
        return UNTYPED
    kind = schema.get("type")
    if kind == "array":
        return _list(schema)
    if kind == "object" or "properties" in schema:
        return _object(schema, is_resource or bool(schema.get("x-kubernetes-embedded-resource")))
    return _SCALARS.get(kind or "", ANY)


def _list(schema: dict[str, Any]) -> Structure:
    items = schema.get("items") or {}
    kind = schema.get("x-kubernetes-list-type", "atomic")
    keys = tuple(sorted(schema.get("x-kubernetes-list-map-keys") or ())) if kind == "map" else ()
    known = items.get("properties") or {}
    defaults = {key: known[key]["default"] for key in keys if "default" in known.get(key, {})}
    element = custom_structure(items, False)
    return Structure("list", atomic=kind == "atomic", element=element, keys=keys, defaults=defaults)


def _object(schema: dict[str, Any], is_resource: bool) -> Structure:
    atomic = schema.get("x-kubernetes-map-type") == "atomic"
    others = schema.get("additionalProperties")
    if others:
        return Structure(
            "map", atomic=atomic, element=custom_structure(others, False) if isinstance(others, dict) else ANY
        )
    properties = {name: custom_structure(each, False) for name, each in (schema.get("properties") or {}).items()}
    if is_resource:
        properties |= _ROOT
    is_open = bool(schema.get("x-kubernetes-preserve-unknown-fields"))
    return Structure("struct", atomic=atomic, properties=properties, is_open=is_open)
