"""Client-side validation in kubectl: apiVersion and kind of each document, and the items of a `List`.

Items are compared with the server's OpenAPI v2 document; single objects are checked by the server.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from k8slab.kube.api.schema import Schema
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.programs.kubectl.openapi import V2, Document

_KINDS = {dict: "map", list: "array", str: "string", bool: "boolean", int: "integer", float: "number"}
_NUMBERS = ("integer", "number")


def mistakes(access: Any, document: dict[str, Any]) -> list[str]:
    """Return the validation errors for the items of a `List`."""
    items = document.get("items")
    if not isinstance(items, list):
        return ["invalid object to validate"]
    return list(dict.fromkeys(text for item in items for text in _of_item(access, item)))


def nameless(document: Any) -> list[str]:
    """Return the errors for a document's missing or invalid apiVersion and kind."""
    if not isinstance(document, dict):
        return ["invalid object to validate"]
    found = []
    for name in ("apiVersion", "kind"):
        value = document.get(name)
        if value is None:
            found.append(f"{name} not set")
        elif not isinstance(value, str):
            found.append(f"{name} isn't string type")
        elif name == "apiVersion" and value.count("/") > 1:
            found.append(f"unexpected GroupVersion string: {value}")
    return found


def _of_item(access: Any, item: Any) -> Iterator[str]:
    wrong = nameless(item)
    if wrong:
        yield from wrong
        return
    try:
        resource = access.scheme.by_kind(item["apiVersion"], item["kind"])
    except NoMatch:
        return
    yield from _Fields(Document(access, resource, V2)).of_kind(resource, item)


class _Fields:
    """A validator of values against the schemas of one kind.

    `path` is the value's location in the object. `name` is the name of its type, or of the field that contains it.
    """

    def __init__(self, document: Document) -> None:
        self._document = document

    def of_kind(self, resource: Resource, item: dict[str, Any]) -> Iterator[str]:
        domain = ".".join(reversed(resource.group.split(".")))
        return self._of(self._document.root, item, resource.kind, f"{domain}.{resource.version}.{resource.kind}")

    def _of(self, schema: Schema, value: Any, path: str, name: str) -> Iterator[str]:
        name = schema["$ref"].removeprefix(V2) if "$ref" in schema else name
        schema = self._document.resolved(schema)
        expected = "map" if "properties" in schema or schema.get("type") == "object" else schema.get("type")
        found = _KINDS[type(value)]
        if expected is None:
            return
        if not _fits(found, expected):
            yield f'ValidationError({path}): invalid type for {name}: got "{found}", expected "{expected}"'
        elif "properties" in schema:
            yield from self._of_fields(schema, value, path, name)
        elif found in ("map", "array"):
            inner = schema.get("additionalProperties" if found == "map" else "items")
            yield from self._of_elements(inner if isinstance(inner, dict) else {}, value, path, name)

    def _of_fields(self, schema: Schema, value: dict[str, Any], path: str, name: str) -> Iterator[str]:
        for key in sorted(key for key, inner in value.items() if inner is not None):
            if key in schema["properties"]:
                yield from self._of(schema["properties"][key], value[key], f"{path}.{key}", f"{name}.{key}")
            else:
                yield f'ValidationError({path}): unknown field "{key}" in {name}'
        for key in schema.get("required", ()):
            if value.get(key) is None:
                yield f'ValidationError({path}): missing required field "{key}" in {name}'

    def _of_elements(self, schema: Schema, value: Any, path: str, name: str) -> Iterator[str]:
        if isinstance(value, dict):
            inner = [(f"{path}.{key}", value[key]) for key in sorted(value)]
        else:
            inner = [(f"{path}[{index}]", each) for index, each in enumerate(value)]
        for where, each in inner:
            if each is None:
                prefix = f"ValidationError({path}): " if isinstance(value, list) else ""
                yield f'{prefix}unknown object type "nil" in {where}'
            else:
                yield from self._of(schema, each, where, name)


def _fits(found: str, expected: str) -> bool:
    """Return whether a value's type matches the expected type. Any scalar is accepted as a string."""
    if expected == "string":
        return found not in ("map", "array")
    return found == expected or (found in _NUMBERS and expected in _NUMBERS)
