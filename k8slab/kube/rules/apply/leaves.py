"""Flattening of objects into tables from field path to value, with comparison and schema validation.

Follows `typed/tofieldset.go`, `typed/compare.go` and `typed/validate.go`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec.structs import astuple

from k8slab.errors import K8sLabError, quote
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.rules.apply.fieldset import Path, element_text, field, item, value
from k8slab.kube.rules.apply.schema import Structure, child_of, constant_fields, is_field, resolved, structure_of
from k8slab.kube.rules.patch.failure import go_text

CONTAINER = object()
"""A marker for a list item or map entry whose content has its own paths."""
ABSENT = object()
"""A marker for a field that is not set."""


_LISTS, _MAPS = (list, tuple), (dict, KubeStruct)
PARTED: dict[str, tuple[type, ...]] = {"struct": _MAPS, "map": _MAPS, "list": _LISTS}
"""For each structure kind, the Python types whose parts get their own paths."""


class TypedError(K8sLabError):
    """A value does not match the schema. The message lists the errors with their paths."""


def leaves(obj: Any, structure: Structure) -> dict[Path, Any]:
    """Return every ownable path of an object with its value. `obj` is plain data or a struct."""
    found: dict[Path, Any] = {}
    _collect(obj, structure, (), found, False)
    found.pop((), None)
    return found


def members(obj: Any, structure: Structure) -> dict[Path, Any]:
    """Return every path of an object with its value, including maps, lists and structs, for comparisons."""
    found: dict[Path, Any] = {}
    _collect(obj, structure, (), found, True)
    return found


def created(obj: Any, structure: Structure | None = None) -> set[Path]:
    """Return the paths at which a new object differs from an empty object of its class."""
    structure = structure or structure_of(type(obj))
    empty = members({}, structure)
    return {path for path, value in members(obj, structure).items() if path not in empty or value != empty[path]}


def field_set(obj: Any, structure: Structure) -> set[Path]:
    """Return the set of an object's ownable paths."""
    return set(leaves(obj, structure))


def changes(old: Any, new: Any, structure: Structure | None = None) -> tuple[set[Path], set[Path], set[Path]]:
    """Return the added, removed and modified paths between two objects of one class. Equal parts are skipped."""
    return compared(*differing(old, new), structure or structure_of(type(new)))


def compared(before: Any, after: Any, structure: Structure) -> tuple[set[Path], set[Path], set[Path]]:
    """Return the added, removed and modified paths between two values of one structure."""
    was, now = members(before, structure), members(after, structure)
    modified = {path for path in was.keys() & now.keys() if was[path] is not now[path] and was[path] != now[path]}
    return now.keys() - was.keys(), was.keys() - now.keys(), modified


def differing(old: Any, new: Any, deeper: bool = True) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the old and new values of the fields that differ, with nested structs and lists reduced likewise."""
    before: dict[str, Any] = {}
    after: dict[str, Any] = {}
    for name, was, now in _pairs(old, new):
        if was == now:
            continue
        if deeper and isinstance(was, KubeStruct) and type(was) is type(now):
            was, now = differing(was, now, deeper=False)
        elif isinstance(was, tuple) and isinstance(now, tuple):
            same = _common(was, now)
            was, now = was[same:], now[same:]
        if was is not ABSENT:
            before[name] = was
        if now is not ABSENT:
            after[name] = now
    return before, after


def _pairs(old: Any, new: Any) -> list[tuple[str, Any, Any]]:
    """Return (name, old value, new value) for each field whose values are not identical. Unset values are ABSENT."""
    if isinstance(old, (dict, Unstructured)):
        before, after = dict(children(old)), dict(children(new))
        both = ((name, before.get(name, ABSENT), after.get(name, ABSENT)) for name in before | after)
        return [(name, was, now) for name, was, now in both if was is not now]
    return [
        (name, ABSENT if was is None else was, ABSENT if now is None else now)
        for name, was, now in zip(old.__struct_encode_fields__, astuple(old), astuple(new), strict=True)
        if was is not now
    ]


def _common(old: tuple[Any, ...], new: tuple[Any, ...]) -> int:
    """Return the length of the common prefix of two lists."""
    for index, (was, now) in enumerate(zip(old, new, strict=False)):
        if was is not now and was != now:
            return index
    return min(len(old), len(new))


def children(obj: Any) -> Iterator[tuple[str, Any]]:
    """Yield the fields of a struct that are set, or the entries of a map."""
    if isinstance(obj, dict):
        yield from obj.items()
    elif isinstance(obj, Unstructured):
        yield from (("apiVersion", obj.apiVersion), ("kind", obj.kind), ("metadata", obj.metadata))
        yield from obj.content.items()
    else:
        for name, encoded in zip(obj.__struct_fields__, obj.__struct_encode_fields__, strict=True):
            found = getattr(obj, name)
            if found is not None:
                yield encoded, found


def _collect(obj: Any, structure: Structure, path: Path, found: dict[Path, Any], full: bool) -> None:
    structure = resolved(structure, obj)
    fits = PARTED.get(structure.kind, ())
    if structure.atomic or not isinstance(obj, fits):
        found[path] = obj
    elif isinstance(obj, (list, tuple)):
        for element in obj:
            below = (*path, item_element(element, structure))
            _collect(element, structure.element, below, found, full)
            found.setdefault(below, CONTAINER)
    else:
        _collect_map(obj, structure, path, found, full)
        if full and structure.cls is not None:
            _collect_constant(obj, structure, path, found)


def _collect_map(obj: Any, structure: Structure, path: Path, found: dict[Path, Any], full: bool) -> None:
    for name, child in children(obj):
        kind = child_of(structure, name)
        if kind is None:
            continue
        below = (*path, field(name))
        if child is None:
            found[below] = None
            continue
        _collect(child, kind, below, found, full)
        if below not in found and (full or _is_empty_map(child) or not is_field(structure, name)):
            found[below] = CONTAINER


def _collect_constant(obj: Any, structure: Structure, path: Path, found: dict[Path, Any]) -> None:
    """Add the fields that Go serializes even if they are empty."""
    for name in constant_fields(structure.cls):
        below, kind = (*path, field(name)), child_of(structure, name)
        if below not in found and kind is not None:
            found[below] = CONTAINER
            if kind.cls is not None and not kind.atomic:
                _collect_constant({}, kind, below, found)


def _is_empty_map(obj: Any) -> bool:
    return isinstance(obj, (dict, KubeStruct)) and next(children(obj), None) is None


def item_element(element: Any, structure: Structure) -> str:
    """Return the path element of a list item. Raises TypedError if the item lacks a key."""
    if not structure.keys:
        return value(element)
    if not isinstance(element, (dict, KubeStruct)):
        raise TypedError("associative list with keys may not have non-map elements")
    given = element if isinstance(element, dict) else dict(children(element))
    keys: dict[str, Any] = {}
    for name in structure.keys:
        found = given.get(name)
        if found is None:
            found = structure.defaults.get(name)
        if found is not None:
            keys[name] = found
    if not keys:
        names = " ".join(f'"{name}"' for name in structure.keys)
        omitted = f"an element that omits all key fields [{names}] (and doesn't have default values for any key fields)"
        raise TypedError(f"associative list with keys has {omitted}")
    return item(keys)


def validate(obj: Any, structure: Structure) -> None:
    """Check plain data against the schema. Raises TypedError with all problems."""
    problems: list[str] = []
    _validate(obj, structure, "", problems)
    if problems:
        raise TypedError(
            problems[0] if len(problems) == 1 else "errors:\n" + "\n".join(f"  {each}" for each in problems)
        )


_SCALARS: dict[str, tuple[tuple[type, ...], str]] = {
    "string": ((str,), "string"),
    "numeric": ((int, float), "numeric (int or float)"),
    "boolean": ((bool,), "boolean"),
}


def _validate(obj: Any, structure: Structure, path: str, problems: list[str]) -> None:
    structure = resolved(structure, obj)
    prefix = f"{path}: " if path else ""
    if obj is None:
        return
    if structure.kind == "untyped":
        if isinstance(obj, (dict, list)):
            problems.append(f"{prefix}expected any scalar, got {_go_value(obj)}")
    elif structure.kind in _SCALARS:
        wanted, words = _SCALARS[structure.kind]
        if not isinstance(obj, wanted) or (isinstance(obj, bool) and structure.kind != "boolean"):
            problems.append(f"{prefix}expected {words}, got {_found(obj, structure.kind)}")
    elif structure.kind == "list":
        if isinstance(obj, list):
            _validate_list(obj, structure, path, problems)
        else:
            problems.append(f"{prefix}expected list, got {_go_value(obj)}")
    elif not isinstance(obj, dict):
        problems.append(f"{prefix}expected map, got {_go_value(obj)}")
    else:
        _validate_map(obj, structure, path, problems)


def _validate_list(obj: list[Any], structure: Structure, path: str, problems: list[str]) -> None:
    seen: set[str] = set()
    for index, element in enumerate(obj):
        place = f"[{index}]"
        if not structure.atomic:
            try:
                key = item_element(element, structure)
            except TypedError as error:
                problems.append(f"{path}: element {index}: {error}")
                return
            place = element_text(key)
            if key in seen:
                problems.append(f"{path}: duplicate entries for key {place}")
            seen.add(key)
        _validate(element, structure.element, path + place, problems)


def _validate_map(obj: dict[str, Any], structure: Structure, path: str, problems: list[str]) -> None:
    for name, child in obj.items():
        kind = child_of(structure, name)
        if kind is None:
            problems.append(f"{path}.{name}: field not declared in schema")
        else:
            _validate(child, kind, f"{path}.{name}", problems)


def _found(obj: Any, wanted: str) -> str:
    if wanted == "numeric":
        return _go_type(obj)
    return _go_syntax(obj) if wanted == "string" else _go_value(obj)


def _go_type(obj: Any) -> str:
    kinds = {str: "string", bool: "bool", int: "int64", float: "float64", dict: "map[string]interface {}"}
    return kinds.get(type(obj), "[]interface {}")


def _go_value(obj: Any) -> str:
    """Format a pointer to a value like Go's `%v`."""
    return f"&{{{go_text(obj)}}}"


def _go_syntax(obj: Any) -> str:
    """Format a pointer to a value like Go's `%#v`."""
    return f"&value.valueUnstructured{{Value:{_literal(obj)}}}"


def _literal(obj: Any) -> str:
    if isinstance(obj, dict):
        members = ", ".join(f"{quote(name)}:{_literal(obj[name])}" for name in sorted(obj))
        return f"map[string]interface {{}}{{{members}}}"
    if isinstance(obj, list):
        return f"[]interface {{}}{{{', '.join(map(_literal, obj))}}}"
    return quote(obj) if isinstance(obj, str) else "interface {}(nil)" if obj is None else go_text(obj)
