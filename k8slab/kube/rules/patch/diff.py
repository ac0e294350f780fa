"""Creation of strategic merge patches: the two-way diff, and the three-way diff of kubectl apply.

Follows `CreateTwoWayMergePatch` and `CreateThreeWayMergePatch` of `apimachinery/pkg/util/strategicpatch`.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any, NamedTuple

from k8slab.errors import ApiError
from k8slab.kube.rules.patch import order
from k8slab.kube.rules.patch.failure import bad_type, go_text, no_merge_key
from k8slab.kube.rules.patch.merge import same
from k8slab.kube.rules.patch.schema import Field, Schema, lookup
from k8slab.kube.rules.patch.strategic import DELETE_FROM, DIRECTIVE, ELEMENT_ORDER, JOIN, RETAIN_KEYS, merge_maps

Map = dict[str, Any]


class Part(NamedTuple):
    """Selects which parts of a diff to include: changes, deletions or both."""

    changes: bool
    deletions: bool


def two_way(original: Map, modified: Map, cls: Schema) -> Map:
    """Return the strategic merge patch that turns `original` into `modified`, both of API class `cls`."""
    return deepcopy(_diff_maps(original, modified, cls, Part(changes=True, deletions=True), retain=False))


def three_way(original: Map, modified: Map, current: Map, cls: Schema) -> Map:
    """Return the three-way strategic merge patch that kubectl apply sends.

    Args:
        original: the last applied configuration (from the annotation), or `{}`.
        modified: the configuration to apply now.
        current: the live object on the server.
        cls: the API class of the documents.

    The patch sets everything in `modified`, and removes the fields that are in `original` but not in `modified`. Fields
    set by other writers are left alone.
    """
    changes = _diff_maps(current, modified, cls, Part(changes=True, deletions=False), retain=False)
    deletions = _diff_maps(original, modified, cls, Part(changes=False, deletions=True), retain=False)
    return merge_maps(deepcopy(deletions), deepcopy(changes), cls, JOIN)


def _diff_maps(original: Map, modified: Map, schema: Schema, part: Part, retain: bool) -> Map:
    patch: Map = {}
    for key, new in modified.items():
        if key not in original:
            if part.changes:
                patch[key] = new
        elif key == DIRECTIVE:
            if new != original[key]:
                patch[key] = new
        else:
            _diff_field(patch, key, original[key], new, schema, part)
    if part.deletions:
        patch.update({key: None for key in original if key not in modified})
    _name_retained_keys(patch, original, modified, retain)
    return patch


def _name_retained_keys(patch: Map, original: Map, modified: Map, retain: bool) -> None:
    kept = sorted(key for key, value in modified.items() if value is not None) if retain else []
    cleared = any(key not in modified for key, value in original.items() if value is not None)
    if kept and (patch or cleared):
        patch[RETAIN_KEYS] = kept


def _diff_field(patch: Map, key: str, old: Any, new: Any, schema: Schema, part: Part) -> None:
    if isinstance(old, dict) and isinstance(new, dict):
        _diff_map_field(patch, key, old, new, schema, part)
    elif isinstance(old, list) and isinstance(new, list):
        _diff_list_field(patch, key, old, new, schema, part)
    elif part.changes and not same(old, new):
        patch[key] = new


def _lookup(schema: Schema, key: str, old: Any, new: Any) -> Field | None:
    """Look up a field's schema. Return None if the field is unknown but equal on both sides."""
    try:
        return lookup(schema, key)
    except ApiError:
        if same(old, new):
            return None
        raise


def _diff_map_field(patch: Map, key: str, old: Map, new: Map, schema: Schema, part: Part) -> None:
    field = _lookup(schema, key, old, new)
    if field is None:
        return
    if field.strategy == "replace":
        if part.changes:  # even if equal, as upstream: reapplying a PodDisruptionBudget is never "unchanged"
            patch[key] = new
        return
    inner = _diff_maps(old, new, field.schema, part, field.retain_keys)
    if inner:
        patch[key] = inner


def _diff_list_field(patch: Map, key: str, old: list[Any], new: list[Any], schema: Schema, part: Part) -> None:
    field = _lookup(schema, key, old, new)
    if field is None:
        return
    if field.strategy != "merge":
        if part.changes and not same(old, new):
            patch[key] = new
    elif not old:
        if new and part.changes:
            patch[key] = new
    elif order.are_maps(old, new):
        _diff_elements(patch, key, old, new, field, part)
    else:
        _diff_scalars(patch, key, old, new, part)


def _diff_scalars(patch: Map, key: str, old: list[Any], new: list[Any], part: Part) -> None:
    known, wanted = order.positions(old, ""), order.positions(new, "")
    added = [item for item in new if order.identity(item) not in known] if part.changes else []
    removed = sorted((item for item in old if order.identity(item) not in wanted), key=go_text)
    if added:
        patch[key] = added
    if removed and part.deletions:
        patch[f"{DELETE_FROM}/{key}"] = removed
    if new and ((removed and part.deletions) or (part.changes and not same(old, new))):
        patch[f"{ELEMENT_ORDER}/{key}"] = new


def _diff_elements(patch: Map, key: str, old: list[Map], new: list[Map], field: Field, part: Part) -> None:
    merge_key = field.merge_key
    _require_keys(merge_key, old, new)
    changed = _changed_elements(old, new, field, part)
    removed = _removed_elements(old, new, merge_key) if part.deletions else []
    elements = changed + removed
    if elements:
        patch[key] = elements
    moved = len(old) != len(new) or any(not same(a[merge_key], b[merge_key]) for a, b in zip(old, new, strict=True))
    if new and ((part.changes and (elements or moved)) or (part.deletions and elements)):
        patch[f"{ELEMENT_ORDER}/{key}"] = [{merge_key: item[merge_key]} for item in new]


def _require_keys(merge_key: str, *lists: list[Map]) -> None:
    for items in lists:
        for item in items:
            if not isinstance(item, dict):
                raise bad_type("map[string]interface {}", item)
            if merge_key not in item:
                raise no_merge_key(item, merge_key)


def _by_key(items: list[Map], merge_key: str) -> dict[tuple[str, Any], list[Map]]:
    """Group list items by merge key, in order. Keys can repeat, as with ports that differ only in protocol."""
    groups: dict[tuple[str, Any], list[Map]] = {}
    for item in items:
        groups.setdefault(order.identity(item[merge_key]), []).append(item)
    return groups


def _changed_elements(old: list[Map], new: list[Map], field: Field, part: Part) -> list[Map]:
    """Return the new items and the diffs of changed items. Items with equal keys are paired in order."""
    partners = _by_key(old, field.merge_key)
    changed = []
    for item in new:
        rest = partners.get(order.identity(item[field.merge_key]))
        if rest:
            inner = _diff_maps(rest.pop(0), item, field.schema, part, field.retain_keys)
            if inner:
                changed.append({**inner, field.merge_key: item[field.merge_key]})
        elif part.changes:
            changed.append(item)
    return changed


def _removed_elements(old: list[Map], new: list[Map], merge_key: str) -> list[Map]:
    wanted = _by_key(new, merge_key)
    removed = []
    for item in sorted(old, key=lambda item: go_text(item[merge_key])):
        rest = wanted.get(order.identity(item[merge_key]))
        if rest:
            rest.pop(0)
        else:
            removed.append({merge_key: item[merge_key], DIRECTIVE: "delete"})
    return removed
