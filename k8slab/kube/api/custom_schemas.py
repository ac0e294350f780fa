"""The schemas of custom resources as the OpenAPI documents publish them.

Follows `apiextensions-apiserver/pkg/controller/openapi` (builder/builder.go, v2/conversion.go).
"""

from __future__ import annotations

from k8slab.kube.api.schema import Schema

PRESERVES = "x-kubernetes-preserve-unknown-fields"
ONLY_IN_V3 = ("allOf", "anyOf", "default", "not", "nullable", "oneOf")


def published(schema: Schema, standard: Schema, is_v3: bool) -> Schema:
    """Convert a CRD's schema. `standard` has the schemas of `apiVersion`, `kind` and `metadata`."""
    if schema.get(PRESERVES) and not is_v3:
        return {"type": "object"}
    result = _converted(schema, standard, is_v3)
    return result | {"properties": result.get("properties", {}) | standard}


def _converted(schema: Schema, standard: Schema, is_v3: bool) -> Schema:
    result = dict(schema) if is_v3 else _for_v2(schema)
    if "properties" in result:
        result["properties"] = {name: _converted(each, standard, is_v3) for name, each in result["properties"].items()}
    for key in ("items", "additionalProperties"):
        if isinstance(result.get(key), dict):
            result[key] = _converted(result[key], standard, is_v3)
    if result.get("x-kubernetes-embedded-resource") and (is_v3 or not result.get(PRESERVES)):
        result["properties"] = result.get("properties", {}) | standard
        result["required"] = list(dict.fromkeys((*result.get("required", ()), "kind", "apiVersion")))
    return result


def _for_v2(schema: Schema) -> Schema:
    """Remove what OpenAPI v2 cannot express, and what would make kubectl reject a null or an unknown field."""
    removed = {*ONLY_IN_V3, "required"}
    if schema.get("nullable") or (schema.get(PRESERVES) and schema.get("type") in (None, "array", "object")):
        removed |= {"items", "properties", "type"}
    result = {key: value for key, value in schema.items() if key not in removed}
    fields, others = result.get("properties", {}), result.get("additionalProperties")
    required = [name for name in schema.get("required", ()) if not _is_nullable(fields.get(name, others))]
    return result | {"required": required} if required else result


def _is_nullable(schema: object) -> bool:
    return isinstance(schema, dict) and bool(schema.get("nullable"))
