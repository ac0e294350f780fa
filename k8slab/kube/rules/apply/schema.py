"""Merge structures for server-side apply: which values are atomic, and which keys identify list items.

The information comes from the classes' LIST_TYPE, LIST_MAP_KEYS, MAP_TYPE and ATOMIC tables, which are generated from
the OpenAPI extensions `x-kubernetes-list-type`, `x-kubernetes-list-map-keys` and `x-kubernetes-map-type`.
"""

from __future__ import annotations

from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, NamedTuple, Union, get_args, get_origin

from k8slab.kube.api.base import KubeObject, KubeStruct, field_types
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.unstructured import Unstructured
from k8slab.kube.api.wire import listed
from k8slab.kube.api.zeros import EMPTY, NULLS

KEY_DEFAULTS = {"protocol": "TCP"}
"""Default values of list keys. In built-in kinds, only the protocol of a port has one."""


class Structure(NamedTuple):
    """The structure of a value."""

    kind: str
    """One of string, numeric, boolean, untyped (a number or a string), struct, map, list, or any (depends on the
    value).
    """
    atomic: bool = False
    """Whether the value is owned and replaced as a whole."""
    cls: type | None = None
    """The class of a struct."""
    element: Structure | None = None
    """The structure of a map's values or a list's items."""
    keys: tuple[str, ...] = ()
    """The keys that identify the items in a list of maps. A non-atomic list without keys is a set."""
    defaults: dict[str, Any] = KEY_DEFAULTS
    """The default values of keys that a list item may omit."""
    properties: dict[str, Any] | None = None
    """The structures of the fields, for a struct without a class."""
    is_open: bool = False
    """Whether a struct without a class also allows undeclared fields."""


STRING, NUMERIC, BOOLEAN, UNTYPED = map(Structure, ("string", "numeric", "boolean", "untyped"))
ANY = Structure("any")
ANY_MAP = Structure("map", element=ANY)
ANY_LIST = Structure("list", atomic=True, element=ANY)


def structure_of(cls: Any) -> Structure:
    """Return the structure of a class's objects."""
    return _structure_of(cls)


@cache
def _structure_of(cls: Any) -> Structure:
    return Structure("struct", atomic=getattr(cls, "ATOMIC", False), cls=cls)


@cache
def fields_of(cls: Any) -> dict[str, Structure]:
    """Return the structures of a class's fields, by JSON name."""
    if cls is Unstructured:
        return {"apiVersion": STRING, "kind": STRING, "metadata": structure_of(ObjectMeta)}
    return {name: _field(cls, name, hint) for name, hint in field_types(cls).items()}


def resolved(structure: Structure, value: Any) -> Structure:
    """Resolve an `any` structure from its value to a map, an atomic list or a scalar."""
    if structure.kind != "any":
        return structure
    if isinstance(value, dict):
        return ANY_MAP
    return ANY_LIST if isinstance(value, (list, tuple)) else UNTYPED


def child_of(structure: Structure, name: str) -> Structure | None:
    """Return the structure of a struct field or map entry, or None if the struct has no such field."""
    if structure.kind == "map":
        return structure.element
    if structure.properties is not None:
        return structure.properties.get(name, ANY if structure.is_open else None)
    known = fields_of(structure.cls)
    return known.get(name, ANY if structure.cls is Unstructured else None)


def is_field(structure: Structure, name: str) -> bool:
    """Return whether a name is a declared field rather than a map key."""
    if structure.kind != "struct":
        return False
    return name in (fields_of(structure.cls) if structure.properties is None else structure.properties)


@cache
def constant_fields(cls: Any) -> tuple[str, ...]:
    """Return the fields of a class that appear in JSON even if empty, such as non-pointer Go structs."""
    known = fields_of(cls)
    lists = [name for name in cls.REQUIRED if known.get(name, ANY).kind in ("list", "map")]
    top = [name for name in ("metadata", "spec", "status") if name in known] if issubclass(cls, KubeObject) else []
    return tuple(dict.fromkeys((*lists, *listed(EMPTY, cls), *top, *listed(NULLS, cls))))


def _field(cls: type[KubeStruct], name: str, annotation: Any) -> Structure:
    annotation = _bare(annotation)
    structure = _structure(annotation)
    if structure.kind == "list":
        kind = cls.LIST_TYPE.get(name, "atomic")
        keys = cls.LIST_MAP_KEYS.get(name, ()) if kind == "map" else ()
        return structure._replace(atomic=kind == "atomic", keys=tuple(sorted(keys)))
    if structure.kind in ("struct", "map") and cls.MAP_TYPE.get(name) == "atomic":
        return structure._replace(atomic=True)
    return structure


def _bare(annotation: Any) -> Any:
    """Strip None and constraints from a type annotation."""
    if get_origin(annotation) is Annotated:
        return _bare(get_args(annotation)[0])
    if get_origin(annotation) in (UnionType, Union):
        rest = [_bare(item) for item in get_args(annotation) if item is not NoneType]
        return rest[0] if len(rest) == 1 else tuple(rest)
    return annotation


def _structure(annotation: Any) -> Structure:
    annotation = _bare(annotation)
    if isinstance(annotation, tuple):
        return NUMERIC if all(item in (int, float) for item in annotation) else UNTYPED
    if isinstance(annotation, type) and issubclass(annotation, KubeStruct):
        return structure_of(annotation)
    origin = get_origin(annotation)
    if origin is tuple:
        return Structure("list", element=_structure(get_args(annotation)[0]))
    if origin is dict:
        return Structure("map", element=_structure(get_args(annotation)[1]))
    return {str: STRING, bool: BOOLEAN, int: NUMERIC, float: NUMERIC}.get(annotation, ANY)
