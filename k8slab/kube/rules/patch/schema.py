"""Field metadata for strategic merge patches: element type, patch strategy and merge key."""

from __future__ import annotations

from functools import cache
from types import NoneType, UnionType
from typing import Any, NamedTuple, get_args, get_origin

from k8slab.kube.api.base import KubeStruct, field_types
from k8slab.kube.rules.patch.failure import internal

Schema = type[KubeStruct] | str
"""An API class, or the Go kind (`map`, `string`, ...) of a value that has no fields."""


class Field(NamedTuple):
    """One field of a struct, as the tags `patchStrategy` and `patchMergeKey` of its Go field describe it."""

    schema: Schema
    """The schema of the value, or of the elements if it is a list."""
    is_list: bool
    strategy: str
    """`merge`, `replace` or empty."""
    retain_keys: bool
    merge_key: str


def lookup(schema: Schema, key: str) -> Field:
    """Return a struct's field `key`. Raises ApiError 500 with the API server's message if there is none."""
    if isinstance(schema, str):
        if schema == "json":
            raise internal(f'unable to find api field in struct RawExtension for the json field "{key}"')
        raise internal(f"merging an object in json but data type is not struct, instead is: {schema}")
    found = _table(schema).get(key)
    if found is None:
        name = (schema.GO_TYPE or schema.__name__).rpartition(".")[2]
        raise internal(f'unable to find api field in struct {name} for the json field "{key}"')
    return found


def lookup_list(schema: Schema, key: str) -> Field:
    """Return a struct's field `key`. Raises ApiError if it is not a list."""
    found = lookup(schema, key)
    if not found.is_list:
        kind = found.schema if isinstance(found.schema, str) else "struct"
        raise internal(f"expected slice or array type, but got: {kind}")
    return found


@cache
def _table(cls: type[KubeStruct]) -> dict[str, Field]:
    return {name: _field(cls, name, hint) for name, hint in field_types(cls).items()}


def _field(cls: type[KubeStruct], key: str, annotation: Any) -> Field:
    annotation = _strip_none(annotation)
    is_list = get_origin(annotation) is tuple
    element = _strip_none(get_args(annotation)[0]) if is_list else annotation
    strategies = cls.PATCH_STRATEGY.get(key, ())
    strategy = next((item for item in strategies if item != "retainKeys"), "")
    return Field(_schema(element), is_list, strategy, "retainKeys" in strategies, cls.PATCH_MERGE_KEY.get(key, ""))


def _strip_none(annotation: Any) -> Any:
    if get_origin(annotation) is UnionType or "Union" in str(get_origin(annotation)):
        rest = [item for item in get_args(annotation) if item is not NoneType]
        return rest[0]
    return annotation


def _schema(annotation: Any) -> Schema:
    if isinstance(annotation, type) and issubclass(annotation, KubeStruct):
        return annotation
    if get_origin(annotation) is dict:
        return "map"
    if annotation is Any:
        return "json"
    return {bool: "bool", int: "int64", str: "string", float: "float64"}.get(annotation, "struct")
