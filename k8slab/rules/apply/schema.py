"""What server-side apply must know of a value: whether it is one thing, and by what the items of a list are told apart.

The facts are the classes' LIST_TYPE, LIST_MAP_KEYS, MAP_TYPE and ATOMIC tables, which come from the OpenAPI schema's
`x-kubernetes-list-type`, `x-kubernetes-list-map-keys` and `x-kubernetes-map-type`.
"""

from __future__ import annotations

from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, NamedTuple, Union, get_args, get_origin

from k8slab.api.base import KubeObject, KubeStruct, field_types
from k8slab.api.meta_v1 import ObjectMeta
from k8slab.api.unstructured import Unstructured
from k8slab.api.wire import listed
from k8slab.api.zeros import EMPTY, NULLS

KEY_DEFAULTS = {"protocol": "TCP"}
"""The one such key in Kubernetes' own kinds: that of ports."""


class Structure(NamedTuple):
    """The structure of a value."""

    kind: str
    """string, numeric, boolean, untyped (a number or a string), struct, map, list, or any (told by the value)."""
    atomic: bool = False
    """Owned and replaced as a whole."""
    cls: type | None = None
    """Of a struct."""
    element: Structure | None = None
    """Of a map's or list's values."""
    keys: tuple[str, ...] = ()
    """Of a list whose items are maps: what tells items apart. A list without keys that is not atomic is a set."""
    defaults: dict[str, Any] = KEY_DEFAULTS
    """Of such a list: keys that an item may leave out, with what they are then."""
    properties: dict[str, Any] | None = None
    """Of a struct without a class: the structures of its fields."""
    is_open: bool = False
    """Such a struct may have other fields, too."""


STRING, NUMERIC, BOOLEAN, UNTYPED = map(Structure, ("string", "numeric", "boolean", "untyped"))
ANY = Structure("any")
ANY_MAP = Structure("map", element=ANY)
ANY_LIST = Structure("list", atomic=True, element=ANY)


def structure_of(cls: Any) -> Structure:
    """The structure of the objects of a class."""
    return _structure_of(cls)


@cache
def _structure_of(cls: Any) -> Structure:
    return Structure("struct", atomic=getattr(cls, "ATOMIC", False), cls=cls)


@cache
def fields_of(cls: Any) -> dict[str, Structure]:
    """The structures of a class's fields, by JSON name."""
    if cls is Unstructured:
        return {"apiVersion": STRING, "kind": STRING, "metadata": structure_of(ObjectMeta)}
    return {name: _field(cls, name, hint) for name, hint in field_types(cls).items()}


def resolved(structure: Structure, value: Any) -> Structure:
    """The structure of a value that may have any: a map, an atomic list or a scalar."""
    if structure.kind != "any":
        return structure
    if isinstance(value, dict):
        return ANY_MAP
    return ANY_LIST if isinstance(value, (list, tuple)) else UNTYPED


def child_of(structure: Structure, name: str) -> Structure | None:
    """The structure under a name of a struct or map; None where a struct has no such field."""
    if structure.kind == "map":
        return structure.element
    if structure.properties is not None:
        return structure.properties.get(name, ANY if structure.is_open else None)
    known = fields_of(structure.cls)
    return known.get(name, ANY if structure.cls is Unstructured else None)


def is_field(structure: Structure, name: str) -> bool:
    """Whether a name is a declared field, other than a key of a map."""
    if structure.kind != "struct":
        return False
    return name in (fields_of(structure.cls) if structure.properties is None else structure.properties)


@cache
def constant_fields(cls: Any) -> tuple[str, ...]:
    """Fields of a class that its objects have in JSON even if they are empty: Go structs that are no pointers."""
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
    """Without None and without constraints."""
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
