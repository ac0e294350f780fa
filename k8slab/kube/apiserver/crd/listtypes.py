"""Validation of a CRD schema's merge markers: `x-kubernetes-list-type`, `-list-map-keys` and `-map-type`.

Follows `pkg/apis/apiextensions/validation/validation.go`.
"""

from __future__ import annotations

from typing import Any

from k8slab.errors import FieldError
from k8slab.kube.apiserver.crd.structural import Schema

Errors = list[FieldError]
LIST, KEYS, MAP = "x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"


def list_type_errors(schema: Schema, path: str) -> Errors:
    """Return the errors in a schema's list type, list map keys and map type."""
    errors: Errors = []
    _typed(schema, MAP, "object", ("atomic", "granular"), path, errors)
    _typed(schema, LIST, "array", ("atomic", "set", "map"), path, errors)
    kind, keys, items = schema.get(LIST), list(schema.get(KEYS) or ()), schema.get("items")
    if kind == "set" and isinstance(items, dict):
        _set_items(items, path, errors)
    if keys and kind != "map":
        text = f"must be map if {KEYS} is non-empty"
        place = f"{path}.{LIST}"
        errors.append(FieldError.invalid(place, kind, text) if kind else FieldError.required(place, text))
    if kind == "map":
        _map_items(items, keys, path, errors)
    if kind in ("set", "map") and isinstance(items, dict):
        _nulls(items, kind, keys, path, errors)
    return errors


def _typed(schema: Schema, name: str, wanted: str, values: tuple[str, ...], path: str, errors: Errors) -> None:
    found, kind = schema.get(name), schema.get("type")
    if found is None:
        return
    if kind != wanted:
        text = f"must be {wanted} if {name} is specified"
        place = f"{path}.type"
        errors.append(FieldError.invalid(place, kind, text) if kind else FieldError.required(place, text))
    if found not in values:
        errors.append(FieldError.not_supported(f"{path}.{name}", found, values))


def _set_items(items: Schema, path: str, errors: Errors) -> None:
    text = f"must be atomic as item of a list with {LIST}=set"
    if items.get("type") == "array" and items.get(LIST) not in (None, "atomic"):
        errors.append(FieldError.invalid(f"{path}.items.{LIST}", items[LIST], text))
    if items.get("type") == "object" and items.get(MAP) != "atomic":
        errors.append(FieldError.invalid(f"{path}.items.{MAP}", items.get(LIST), text))


def _map_items(items: Any, keys: list[str], path: str, errors: Errors) -> None:
    place, parent = f"{path}.{KEYS}", f"if parent array's {LIST} is map"
    if not keys:
        errors.append(FieldError.required(place, f"must not be empty if {LIST} is map"))
    if not isinstance(items, dict):
        errors.append(FieldError.required(f"{path}.items", f"must have a schema if {LIST} is map"))
        return
    kind, properties = items.get("type"), items.get("properties") or {}
    if kind != "object":
        errors.append(FieldError.invalid(f"{path}.items.type", kind or "", f"must be object {parent}"))
        return
    for index, key in enumerate(keys):
        if key not in properties:
            errors.append(FieldError.invalid(place, keys, "entries must all be names of item properties"))
        elif properties[key].get("type") in ("array", "object"):
            where = f"{path}.items.properties[{key}].type"
            errors.append(FieldError.invalid(where, kind, f"must be a scalar type {parent}"))
        if key in keys[:index]:
            errors.append(FieldError.invalid(place, keys, "must not contain duplicate entries"))


def _nulls(items: Schema, kind: str, keys: list[str], path: str, errors: Errors) -> None:
    if items.get("nullable"):
        errors.append(FieldError.forbidden(f"{path}.items.nullable", f"cannot be nullable when {LIST} is {kind}"))
    properties, text = items.get("properties") or {}, f"this property is in {KEYS}, so it"
    for key in keys if kind == "map" else ():
        place = f"{path}.items.properties[{key}]"
        if key not in properties:
            continue
        if key not in (items.get("required") or ()) and properties[key].get("default") is None:
            needed = f"{text} must have a default or be a required property"
            errors.append(FieldError.required(f"{place}.default", needed))
        if properties[key].get("nullable"):
            errors.append(FieldError.forbidden(f"{place}.nullable", f"{text} cannot be nullable"))
