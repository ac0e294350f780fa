"""Structural schema checks: each value is described in one place, and allOf, anyOf, oneOf and not only add
restrictions.

Follows `apiextensions-apiserver/pkg/apiserver/schema` (validation.go, complete.go).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.base.patterns import PatternError, compiled
from k8slab.errors import FieldError
from k8slab.kube.apiserver.crd.structural import EMBEDDED, PRESERVE, Schema

Errors = list[FieldError]
INT_OR_STRING = "x-kubernetes-int-or-string"
CHOICES = ("anyOf", "allOf", "oneOf", "not")
EITHER = [{"type": "integer"}, {"type": "string"}]
"""The anyOf form that declares a value to be an integer or a string."""
ONLY_OUTSIDE = {
    **dict.fromkeys(("type", "title", "description", "x-kubernetes-list-map-keys"), "empty"),
    **dict.fromkeys(("additionalProperties", "default", "x-kubernetes-list-type"), "undefined"),
    **dict.fromkeys(("nullable", PRESERVE, EMBEDDED, INT_OR_STRING), "false"),
}
"""Keywords forbidden inside allOf, anyOf, oneOf and not, with their wording in error messages."""
UNTYPED = {
    "root": "must not be empty at the root",
    "item": "must not be empty for specified array items",
    "field": "must not be empty for specified object fields",
}
RESOURCE = {"kind": "string", "apiVersion": "string", "metadata": "object"}


def structural_errors(schema: Schema, path: str) -> Errors:
    """Return the errors that make a schema non-structural."""
    errors: Errors = []
    _node(schema, "root", path, errors)
    for place, choice in choices(schema, path):
        _complete(choice, schema, path, place, errors)
    return sorted(errors, key=str)


def choices(schema: Schema, path: str) -> Iterator[tuple[str, Any]]:
    """Yield the path and schema of each entry in anyOf, allOf, oneOf and not."""
    for name in CHOICES:
        found = schema.get(name)
        if isinstance(found, (list, tuple)):
            yield from ((f"{path}.{name}[{index}]", each) for index, each in enumerate(found))
        elif found is not None:
            yield f"{path}.{name}", found


def _node(schema: Any, level: str, path: str, errors: Errors) -> None:
    """Check a schema that describes a value, and its nested schemas."""
    if not isinstance(schema, dict):
        return
    items, others = schema.get("items"), schema.get("additionalProperties")
    if schema.get("type") == "array" and items is None:
        errors.append(FieldError.required(f"{path}.items", "must be specified"))
    _node(items, "item", f"{path}.items", errors)
    for name, inner in (schema.get("properties") or {}).items():
        _node(inner, "field", f"{path}.properties[{name}]", errors)
    _node(others, "field", f"{path}.additionalProperties", errors)
    if others is not None and level == "root":
        errors.append(FieldError.forbidden(f"{path}.additionalProperties", "must not be used at the root"))
    _restrictions(schema, path, errors)
    _type(schema, level, path, errors)
    if schema.get(INT_OR_STRING):
        text = f"must be false if {INT_OR_STRING} is true"
        errors += [
            FieldError.invalid(f"{path}.{name}", True, text) for name in (PRESERVE, EMBEDDED) if schema.get(name)
        ]
    if level == "root" or schema.get(EMBEDDED):
        _resource(schema, path, errors)
    if level == "root":
        _metadata((schema.get("properties") or {}).get("metadata"), path, errors)


def _type(schema: Schema, level: str, path: str, errors: Errors) -> None:
    kind = schema.get("type")
    if schema.get(EMBEDDED):
        text = f"must be object if {EMBEDDED} is true"
        if kind != "object":
            wrong = (
                FieldError.invalid(f"{path}.type", kind, text) if kind else FieldError.required(f"{path}.type", text)
            )
            errors.append(wrong)
        if schema.get("additionalProperties") is not None:
            text = f"must not be used if {EMBEDDED} is set"
            errors.append(FieldError.forbidden(f"{path}.additionalProperties", text))
        if not schema.get(PRESERVE) and not schema.get("properties"):
            text = f"must not be empty if {EMBEDDED} is true without {PRESERVE}"
            errors.append(FieldError.required(f"{path}.properties", text))
    elif not kind and not schema.get(INT_OR_STRING) and not schema.get(PRESERVE):
        errors.append(FieldError.required(f"{path}.type", UNTYPED[level]))
    if level == "root" and kind and kind != "object":
        errors.append(FieldError.invalid(f"{path}.type", kind, "must be object at the root"))


def _resource(schema: Schema, path: str, errors: Errors) -> None:
    for name, kind in RESOURCE.items():
        found = (schema.get("properties") or {}).get(name)
        if found is not None and found.get("type") != kind:
            place = f"{path}.properties[{name}].type"
            errors.append(FieldError.invalid(place, found.get("type") or "", f"must be {kind}"))


def _metadata(schema: Any, path: str, errors: Errors) -> None:
    if schema is None:
        return
    said = {name for name, value in schema.items() if value not in (None, False, "", [], {})}
    generic = {"title", "description", "additionalProperties", "nullable", "items"}
    extended = {name for name in said if name.startswith("x-kubernetes-")}
    names = set(schema.get("properties") or ())
    if said & generic or extended or names - {"name", "generateName"}:
        text = "must not specify anything other than name and generateName, but metadata is implicitly specified"
        errors.append(FieldError.forbidden(f"{path}.properties[metadata]", text))


def _restrictions(schema: Schema, path: str, errors: Errors) -> None:
    pattern = schema.get("pattern")
    if pattern:
        try:
            compiled(pattern)
        except PatternError as error:
            text = f"must be a valid regular expression, but isn't: error parsing regexp: {error}"
            errors.append(FieldError.invalid(f"{path}.pattern", pattern, text))
    for place, choice in choices(schema, path):
        if place.startswith(f"{path}.anyOf") and schema["anyOf"] == EITHER:
            continue
        is_first = place == f"{path}.allOf[0]"
        _restriction(choice, place, errors, is_first and choice.get("anyOf") == EITHER)


def _restriction(schema: Any, path: str, errors: Errors, says_either: bool = False) -> None:
    """Check a schema inside allOf, anyOf, oneOf or not, which may only add restrictions."""
    if not isinstance(schema, dict):
        return
    _restrictions(
        {name: value for name, value in schema.items() if not (says_either and name == "anyOf")}, path, errors
    )
    _restriction(schema.get("items"), f"{path}.items", errors)
    for name, inner in (schema.get("properties") or {}).items():
        _restriction(inner, f"{path}.properties[{name}]", errors)
    for name, how in ONLY_OUTSIDE.items():
        if schema.get(name) not in (None, "", False, [], ()):
            errors.append(FieldError.forbidden(f"{path}.{name}", f"must be {how} to be structural"))
    if "metadata" in (schema.get("properties") or ()):
        text = "must not be specified in a nested context"
        errors.append(FieldError.forbidden(f"{path}.properties[metadata]", text))


def _complete(choice: Any, schema: Any, path: str, place: str, errors: Errors) -> None:
    """Check that every field in the restriction at `place` is also described in the schema at `path`."""
    if not isinstance(choice, dict):
        return
    if not isinstance(schema, dict):
        errors.append(FieldError.required(path, f"because it is defined in {place}"))
        return
    for inner_place, inner in choices(choice, place):
        _complete(inner, schema, path, inner_place, errors)
    _complete(choice.get("items"), schema.get("items"), f"{path}.items", f"{place}.items", errors)
    known = schema.get("properties") or {}
    for name, inner in (choice.get("properties") or {}).items():
        part = f"properties[{name}]"
        _complete(inner, known.get(name), f"{path}.{part}", f"{place}.{part}", errors)
