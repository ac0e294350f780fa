"""Validation of CRD schemas, which must be structural to support pruning, defaulting and validation.

Follows `pkg/apis/apiextensions/validation/validation.go`.
"""

from __future__ import annotations

from typing import Any

from k8slab.errors import FieldError
from k8slab.kube.api.apiextensions_v1 import JSONSchemaProps
from k8slab.kube.api.codec import DecodeError, convert
from k8slab.kube.apiserver.crd.listtypes import list_type_errors
from k8slab.kube.apiserver.crd.rulechecks import has_rules, rule_errors, shape_errors
from k8slab.kube.apiserver.crd.structural import PRESERVE, ROOT_FIELDS, Schema, prune
from k8slab.kube.apiserver.crd.structure import CHOICES, choices, structural_errors
from k8slab.kube.apiserver.crd.values import validate

Errors = list[FieldError]
TYPES = ("array", "boolean", "integer", "number", "object", "string")
UNSUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref", "$schema")


def schema_errors(schema: Schema, path: str) -> Errors:
    """Return the errors in a version's schema."""
    errors = _misshapen(schema, path)
    if errors:
        return errors
    if schema.get("nullable"):
        errors.append(FieldError.forbidden(f"{path}.nullable", "nullable cannot be true at the root"))
    allowed: Errors = []
    _allowed(schema, path, None, allowed)
    wrong = [] if any(_is_unsupported(error) for error in allowed) else structural_errors(schema, path)
    if not wrong:
        _defaults(schema, path, wrong)
    errors += wrong + allowed
    return errors if wrong or not has_rules(schema) else errors + rule_errors(schema, path, allowed)


def _misshapen(schema: Schema, path: str) -> Errors:
    """Report malformed schemas under `items` and `additionalProperties`, which decoding does not check."""
    errors: Errors = []
    for name in ("items", "additionalProperties"):
        inner = schema.get(name)
        if inner is None or (isinstance(inner, bool) and name != "items"):
            continue
        try:
            convert(inner if isinstance(inner, dict) else {name: inner}, JSONSchemaProps, not isinstance(inner, dict))
        except DecodeError as error:
            errors.append(FieldError.invalid(f"{path}.{name}", inner, str(error)))
            continue
        if not isinstance(inner, dict):
            errors.append(FieldError.invalid(f"{path}.{name}", inner, "must be a schema"))
            continue
        errors += _misshapen(inner, f"{path}.{name}")
    for name, inner in (schema.get("properties") or {}).items():
        errors += _misshapen(inner, f"{path}.properties[{name}]")
    for name in CHOICES:
        found = schema.get(name) or ()
        for inner in found if isinstance(found, (list, tuple)) else (found,):
            errors += _misshapen(inner, f"{path}.{name}")
    return errors


def _is_unsupported(error: FieldError) -> bool:
    """Return whether an error is about a construct that structural schemas do not support."""
    return error.detail.endswith(" is not supported") or error.detail.startswith("items must be a schema object")


def _allowed(schema: Any, path: str, default: str | None, errors: Errors) -> None:
    """Check a schema for forbidden keywords. `default` is the reason why defaults are forbidden here, if they are."""
    if not isinstance(schema, dict):
        return
    _unsupported(schema, path, errors)
    if default is not None and schema.get("default") is not None:
        errors.append(FieldError.forbidden(f"{path}.default", f"must not be set {default}"))
    is_root = path.endswith("openAPIV3Schema")
    for name, inner in (schema.get("properties") or {}).items():
        reason = f"in top-level {name}" if is_root and name in ROOT_FIELDS else default
        _allowed(inner, f"{path}.properties[{name}]", reason, errors)
    for name in ("items", "additionalProperties"):
        _allowed(schema.get(name), f"{path}.{name}", default, errors)
    for place, inner in choices(schema, path):
        _allowed(inner, place, default, errors)
    if schema.get(PRESERVE) is False:
        errors.append(FieldError.invalid(f"{path}.{PRESERVE}", False, "must be true or undefined"))
    errors += list_type_errors(schema, path)
    shape_errors(schema, path, errors)


def _unsupported(schema: Schema, path: str, errors: Errors) -> None:
    kind, others = schema.get("type"), schema.get("additionalProperties")
    if kind and kind not in TYPES:
        errors.append(FieldError.not_supported(f"{path}.type", kind, TYPES))
    for name in UNSUPPORTED:
        if schema.get(name):
            errors.append(FieldError.forbidden(f"{path}.{name}", f"{name} is not supported"))
    if kind == "null":
        text = "type cannot be set to null, use nullable as an alternative"
        errors.append(FieldError.forbidden(f"{path}.type", text))
    if isinstance(schema.get("items"), list):
        errors.append(FieldError.forbidden(f"{path}.items", "items must be a schema object and not an array"))
    if schema.get("uniqueItems"):
        text = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        errors.append(FieldError.forbidden(f"{path}.uniqueItems", text))
    if others is not None and others is not True and schema.get("properties"):
        text = "additionalProperties and properties are mutual exclusive"
        errors.append(FieldError.forbidden(f"{path}.additionalProperties", text))


def _defaults(schema: Any, path: str, errors: Errors) -> None:
    if not isinstance(schema, dict):
        return
    _default(schema, path, errors)
    for name, inner in (schema.get("properties") or {}).items():
        _defaults(inner, f"{path}.properties[{name}]", errors)
    for name in ("items", "additionalProperties"):
        _defaults(schema.get(name), f"{path}.{name}", errors)


def _default(schema: Schema, path: str, errors: Errors) -> None:
    if "default" not in schema:
        return
    place, value = f"{path}.default", schema["default"]
    if prune(value, schema)[1]:
        errors.append(FieldError.invalid(place, value, "must not have unknown fields"))
    for found in validate(value, {key: item for key, item in schema.items() if key != "default"}):
        inner = "" if found.field == "<nil>" else f".{found.field}"
        errors.append(FieldError(found.type, place + inner, found.value, found.detail.lstrip(), found.reason))
