"""The patches of a kustomization: strategic merge patches and JSON patches, inline or in files."""

from __future__ import annotations

import json
from typing import Any

from k8slab.base.textfile import decode
from k8slab.errors import ApiError
from k8slab.kube.api.scheme import SCHEME, NoMatch
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.rules.patch import json_patch
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.generators import Files
from k8slab.programs.kubectl.kustomize.items import Item, Items, read_documents
from k8slab.programs.kubectl.kustomize.kustomization import Kustomization, Patch
from k8slab.programs.kubectl.kustomize.merging import merge
from k8slab.programs.kubectl.kustomize.selecting import matches


def apply_patches(items: Items, wanted: Kustomization, files: Files) -> None:
    """Apply `patchesStrategicMerge` and `patches`. Raises CommandError if a patch does not apply."""
    for text in wanted.patches_strategic_merge:
        given = Patch(patch=text) if "\n" in text or text.lstrip().startswith("{") else Patch(path=text)
        apply_patch(items, given, files)
    for patch in wanted.patches:
        apply_patch(items, patch, files)


def apply_patch(items: Items, patch: Patch, files: Files) -> None:
    """Apply one patch to its target, or to the object that it names itself."""
    if bool(patch.path) == bool(patch.patch.strip()):
        raise CommandError("a patch must have either path or patch")
    given = _read(patch, files)
    if all(isinstance(each, list) for each in given):
        _apply_json(items, patch, [operation for each in given for operation in each])
    else:
        for each in given:
            _apply_strategic(items, patch, each)
    items.drop_empty()


def _read(patch: Patch, files: Files) -> list[Any]:
    text = patch.patch
    if patch.path:
        try:
            text = decode(files.read(patch.path), patch.path)
        except CommandError as error:
            raise CommandError(f"failed to get the patch file from path({patch.path}): {error.text}") from None
    try:
        found = read_documents(text)
    except CommandError:
        found = []
    if not found or not (all(map(_is_json_patch, found)) or all(map(_is_object, found))):
        raise CommandError(f"unable to parse SM or JSON patch from {_shown(patch)}")
    return found


def _shown(patch: Patch) -> str:
    return f"[path: {json.dumps(patch.path)}]" if patch.path else f"[patch: {json.dumps(patch.patch)}]"


def _is_json_patch(value: Any) -> bool:
    return isinstance(value, list) and all(isinstance(each, dict) and "op" in each for each in value)


def _is_object(value: Any) -> bool:
    return isinstance(value, dict) and bool(value.get("kind")) and isinstance(value.get("metadata"), dict)


def _apply_json(items: Items, patch: Patch, operations: list[dict[str, Any]]) -> None:
    if patch.target is None:
        raise CommandError(f"must specify a target for JSON patch {_shown(patch)}")
    target = patch.target
    for item in items.where(lambda each: matches(each, target)):
        item.remember()
        for operation in operations:
            try:
                item.object = json_patch(item.object, [operation])
            except ApiError:
                problem = f"{operation['op']} of {operation.get('path')} does not apply to {item.id}"
                raise CommandError(f"JSON patch: {problem}") from None


def _apply_strategic(items: Items, patch: Patch, content: dict[str, Any]) -> None:
    for item in _targets(items, patch, content):
        before = item.id
        merged = merge(item.object, content, _schema(item))
        if merged:
            _keep_name(merged, item, patch)
        if merged and before != Item(merged).id:
            item.remember()
        item.object = merged


def _targets(items: Items, patch: Patch, content: dict[str, Any]) -> list[Item]:
    if patch.target is not None:
        target = patch.target
        return items.where(lambda each: matches(each, target))
    wanted = Item(content).id
    found = items.called(wanted)
    if len(found) != 1:
        problem = f"{'multiple' if found else 'no'} matches for Id {wanted}"
        raise CommandError(
            f'no resource matches strategic merge patch "{wanted}": {problem}; '
            f"failed to find unique target for patch {wanted}"
        )
    return found


def _schema(item: Item) -> Any:
    try:
        cls = SCHEME.class_of(str(item.object.get("apiVersion")), item.id.kind)
    except NoMatch:
        return "map"
    return "map" if cls is Unstructured else cls


def _keep_name(merged: dict[str, Any], item: Item, patch: Patch) -> None:
    """Restore the kind and name after a patch, unless its options allow the change. Always restore the namespace."""
    if not patch.options.get("allowKindChange"):
        merged["kind"] = item.id.kind
    metadata = merged["metadata"] = dict(merged.get("metadata") or {})
    if not patch.options.get("allowNameChange"):
        metadata["name"] = item.id.name
    metadata.pop("namespace", None)
    if item.id.namespace:
        metadata["namespace"] = item.id.namespace
