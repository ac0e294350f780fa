"""Replacements: values that are copied from one object's field to fields of others."""

from __future__ import annotations

import re
from collections.abc import Iterator
from copy import deepcopy
from typing import Any

from k8slab.base.textfile import decode
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.generators import Files
from k8slab.programs.kubectl.kustomize.items import Id, Item, Items
from k8slab.programs.kubectl.kustomize.kustomization import FieldOptions, Replacement, Source, Target, convert
from k8slab.programs.kubectl.kustomize.selecting import matches

_PART = re.compile(r"(\[[^\]]*\]|(?:\\.|[^.\[\\])+)(?:\.|$)")
Spot = tuple[Any, Any]
"""A map or list, and the key or index in it."""


def replace(items: Items, wanted: Replacement, files: Files) -> None:
    """Copy one value to its targets. Raises CommandError if the source or a field is missing."""
    for each in _read(wanted, files):
        if (each.source is None and each.source_value is None) or not each.targets:
            raise CommandError("replacements must specify a source and at least one target")
        value = each.source_value if each.source is None else _value(items, each.source)
        for target in each.targets:
            _write(items, target, value)


def _read(wanted: Replacement, files: Files) -> list[Replacement]:
    if not wanted.path:
        return [wanted]
    try:
        given = goyaml.load(decode(files.read(wanted.path), wanted.path))
    except goyaml.YamlError as error:
        raise CommandError(f"{wanted.path}: {error}") from None
    return convert(given if isinstance(given, list) else [given], list[Replacement])


def _value(items: Items, source: Source) -> Any:
    wanted = Id(source.group, source.version, source.kind, source.namespace, source.name)
    found = items.where(lambda item: any(_is_meant(each, wanted) for each in item.ids))
    if not found:
        raise CommandError(f"nothing selected by {wanted}")
    if len(found) > 1:
        raise CommandError(f"multiple matches for selector {wanted}")
    spots = list(_spots(found[0].object, _parts(source.field_path), None))
    if not spots:
        raise CommandError(f"fieldPath `{source.field_path}` is missing for replacement source {wanted}")
    box, key = spots[0]
    return _part_of(box[key], source.options)


def _is_meant(found: Id, wanted: Id) -> bool:
    return all(not value or value == getattr(found, field) for field, value in wanted._asdict().items())


def _part_of(value: Any, options: FieldOptions) -> Any:
    if not options.delimiter:
        return value
    parts = _text(value).split(options.delimiter)
    if not 0 <= options.index < len(parts):
        raise CommandError(f"options.index {options.index} is out of bounds for value {_text(value)}")
    return parts[options.index]


def _text(value: Any) -> str:
    if isinstance(value, dict | list):
        raise CommandError("delimiter option can only be used with scalar nodes")
    return str(value).lower() if isinstance(value, bool) else str(value)


def _write(items: Items, target: Target, value: Any) -> None:
    if target.select is None:
        raise CommandError("target must specify resources to select")
    select = target.select
    for item in items.where(lambda each: matches(each, select)):
        if not any(matches(item, each) for each in target.reject):
            for path in target.field_paths or ["metadata.name"]:
                _write_field(item, path, target.options, value)


def _write_field(item: Item, path: str, options: FieldOptions, value: Any) -> None:
    spots = list(_spots(item.object, _parts(path), value if options.create else None))
    if not spots:
        raise CommandError(f'unable to find field "{path}" in replacement target')
    if path in ("metadata.name", "metadata.namespace"):
        item.remember()
    for box, key in spots:
        box[key] = _joined(box[key], options, value) if options.delimiter else deepcopy(value)


def _joined(old: Any, options: FieldOptions, value: Any) -> str:
    """Return the old string with one delimited part replaced, or with the value prepended or appended."""
    parts, new = _text(old).split(options.delimiter), _text(value)
    if options.index < 0:
        parts.insert(0, new)
    elif options.index >= len(parts):
        parts.append(new)
    else:
        parts[options.index] = new
    return options.delimiter.join(parts)


def _parts(path: str) -> list[str]:
    r"""Split a field path such as `a.b\.c.[name=web].0` into its parts."""
    found = _PART.findall(path)
    if not found:
        raise CommandError(f"{path!r} is not a valid field path")
    return [part if part.startswith("[") else re.sub(r"\\(.)", r"\1", part) for part in found]


def _spots(value: Any, path: list[str], made: Any) -> Iterator[Spot]:
    """Yield the (container, key) pairs at a path.

    If `made` is given, create missing fields, with `made` as the final value.
    """
    part, rest = path[0], path[1:]
    for box, key in _step(value, part, made if not rest else {} if made is not None else None):
        if rest:
            yield from _spots(box[key], rest, made)
        else:
            yield box, key


def _step(value: Any, part: str, made: Any) -> Iterator[Spot]:
    if isinstance(value, list):
        yield from ((value, index) for index in _chosen(value, part))
    elif isinstance(value, dict):
        key = part.strip("[]")
        if value.get(key) is None and made is not None:
            value[key] = deepcopy(made)
        if key in value:
            yield value, key


def _chosen(value: list[Any], part: str) -> list[int]:
    """Return the indexes of the elements that `*`, an index or `[name=web]` selects."""
    if part == "*":
        return list(range(len(value)))
    if part.isdigit():
        return [int(part)] if int(part) < len(value) else []
    field, equals, wanted = part.strip("[]").partition("=")
    if not equals:
        return []
    texts = [item.get(field) if isinstance(item, dict) and field else item for item in value]
    return [index for index, text in enumerate(texts) if not isinstance(text, dict | list) and str(text) == wanted]
