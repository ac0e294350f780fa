"""Strategic merge patches as kustomize applies them to files.

Unlike the API server, kustomize puts the patch's elements first in a merged list, and identifies ports by number and
protocol.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from k8slab.errors import ApiError
from k8slab.kube.rules.patch.schema import Field, Schema, lookup

_DIRECTIVE = "$patch"
_SECOND = {"containerPort": "protocol", "port": "protocol", "topologyKey": "whenUnsatisfiable"}
"""The second field that identifies a list element, by merge key."""


def merge(value: dict[str, Any], patch: dict[str, Any], schema: Schema) -> dict[str, Any]:
    """Merge a patch into a map. Return an empty map if the patch deletes it."""
    if patch.get(_DIRECTIVE) == "delete":
        return {}
    if patch.get(_DIRECTIVE) == "replace":
        return _plain(patch)
    merged = dict(value)
    for key, new in patch.items():
        if key == _DIRECTIVE:
            continue
        if new is None:
            merged.pop(key, None)
        elif isinstance(new, dict):
            old = merged.get(key)
            merged[key] = merge(old if isinstance(old, dict) else {}, new, _inner(schema, key))
            if new.get(_DIRECTIVE) == "delete":
                del merged[key]
        elif isinstance(new, list):
            merged[key] = _merge_lists(merged.get(key), new, _field(schema, key))
        else:
            merged[key] = new
    return merged


def _field(schema: Schema, key: str) -> Field | None:
    """Return a field's schema, or None for an unknown field, such as one of a custom resource."""
    try:
        return lookup(schema, key)
    except ApiError:
        return None


def _inner(schema: Schema, key: str) -> Schema:
    field = _field(schema, key)
    return field.schema if field else "map"


def _plain(value: Any) -> Any:
    """Return a patch's value without directives and nulls."""
    if isinstance(value, dict):
        return {key: _plain(item) for key, item in value.items() if key != _DIRECTIVE and item is not None}
    if isinstance(value, list):
        return [_plain(item) for item in value if not (isinstance(item, dict) and item.get(_DIRECTIVE) == "delete")]
    return deepcopy(value)


def _merge_lists(old: Any, new: list[Any], field: Field | None) -> list[Any]:
    if any(isinstance(item, dict) and item.get(_DIRECTIVE) == "replace" for item in new):
        return _plain([item for item in new if not (isinstance(item, dict) and item.keys() == {_DIRECTIVE})])
    if not isinstance(old, list) or field is None or field.strategy != "merge":
        return _plain(new)
    if not field.merge_key:
        return [*new, *(item for item in old if item not in new)]
    return _merge_elements(old, new, field)


def _merge_elements(old: list[Any], new: list[Any], field: Field) -> list[Any]:
    """Merge list elements by key: first those in the patch, in its order, then the others."""
    keys = (field.merge_key, _SECOND.get(field.merge_key, field.merge_key))
    left = {tuple(item.get(key) for key in keys): item for item in old if isinstance(item, dict)}
    named = {tuple(patch.get(key) for key in keys) for patch in new}
    merged = []
    for patch in new:
        identity = tuple(patch.get(key) for key in keys)
        alike = [each for each in left if each[0] == identity[0]]
        if alike and identity not in left and identity[1] is None:
            # kustomize ignores a patch's port without a protocol if the object's port has one.
            merged += [left.pop(each) for each in alike if each not in named]
            continue
        deleting = patch.get(_DIRECTIVE) == "delete"
        result = merge(left.pop(identity, {}), patch, field.schema)
        if not deleting:
            merged.append(result)
    return [*merged, *left.values()]
