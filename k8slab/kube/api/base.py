"""Base classes of the API types: immutable structs with cheap modified copies and helpful errors."""

from __future__ import annotations

import sys
from collections.abc import Callable
from functools import cache, lru_cache, partial
from types import GenericAlias
from typing import Annotated, Any, ClassVar, NoReturn, Self, dataclass_transform

from msgspec import Meta, Struct, StructMeta, field
from msgspec.structs import replace

from k8slab.errors import K8sLabError

Quantity = str | int | float
"""A resource amount as it was written (`500m`, `1Gi`, `2`); see `k8slab.kube.api.quantity`."""
Int32 = Annotated[int, Meta(ge=-(2**31), le=2**31 - 1)]
Int64 = Annotated[int, Meta(ge=-(2**63), le=2**63 - 1)]
Double = int | float
"""A float64. Whole numbers stay ints, because they are serialized without a decimal point."""
IntOrString = Int32 | str
Time = str
"""An RFC 3339 time with whole seconds, in UTC; see `k8slab.kube.api.timestamps`."""
MicroTime = str
"""An RFC 3339 time with microseconds, in UTC."""
JSON = Any
"""Any JSON value, kept as it is."""
Boolean = bool


def constant(text: str) -> Callable[[], str]:
    """Return a default factory for a fixed string.

    Unlike a plain default, it is serialized even with `omit_defaults`.
    """
    return partial(str, text)


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
class _FriendlyMeta(StructMeta):
    """A metaclass that replaces msgspec's "immutable type" error with one that explains what to do instead."""

    def __init__(cls, name: str, bases: Any, namespace: Any, **config: Any) -> None:  # noqa: N805
        super().__init__(name, bases, namespace)
        type.__setattr__(cls, "__setattr__", _refuse_set)
        type.__setattr__(cls, "__delattr__", _refuse_set)
        type.__setattr__(cls, "__annotations__", _Annotations(cls.__module__, cls.__annotations__))


class _Annotations(dict[str, Any]):
    """A class's annotations, evaluated once and cached. msgspec and typing would evaluate them on every access.

    The annotations of class constants are not needed after the class is created.
    """

    __slots__ = ("_module",)

    def __init__(self, module: str, texts: dict[str, Any]) -> None:
        super().__init__((name, text) for name, text in texts.items() if not str(text).startswith("ClassVar["))
        self._module = module

    def items(self) -> Any:
        """Return the names and evaluated types. All classes of the module must already be defined."""
        names = vars(sys.modules[self._module])
        for name, text in super().items():
            if type(text) is str:
                self[name] = _USUAL.get(text) or _evaluate(text, names)
        return super().items()


def _evaluate(text: str, names: dict[str, Any]) -> Any:
    """Evaluate an annotation. The common forms `A | None` and `tuple[A, ...] | None` avoid `eval`."""
    name = text.removesuffix(" | None")
    element = name.removeprefix("tuple[").removesuffix(", ...]")
    if name == text or element not in names:
        return eval(text, names)
    return (names[name] if name == element else GenericAlias(tuple, (names[element], ...))) | None


_USUAL: dict[str, Any] = {
    "str": str,
    "str | None": str | None,
    "bool | None": bool | None,
    "Boolean | None": bool | None,
    "Int32 | None": Int32 | None,
    "Int64 | None": Int64 | None,
    "IntOrString | None": IntOrString | None,
    "Quantity | None": Quantity | None,
    "Time | None": str | None,
    "MicroTime | None": str | None,
    "JSON | None": Any | None,
    "tuple[str, ...] | None": tuple[str, ...] | None,
    "dict[str, str] | None": dict[str, str] | None,
    "dict[str, Quantity] | None": dict[str, Quantity] | None,
}


class SnapshotError(K8sLabError, AttributeError):
    """An attempt to change an object in place."""


def _refuse_set(target: Any, field: str, *_: Any) -> NoReturn:
    kind = type(target).__name__
    raise SnapshotError(
        f"cannot set {field!r}: a {kind} is a snapshot of what the API server stores and never changes. "
        f"Change the object in the cluster with lab.patch(...), lab.apply(...) or %kubectl edit, "
        f"or make a changed copy with {kind.lower()}.replace({field}=...)"
    )


class KubeStruct(
    Struct,
    metaclass=_FriendlyMeta,
    frozen=True,
    gc=False,
    kw_only=True,
    omit_defaults=True,
    forbid_unknown_fields=True,
    repr_omit_defaults=True,
):
    """Base class of all API types. Objects are immutable, lists are tuples, and absent fields are None.

    The class constants hold OpenAPI schema metadata, keyed by the field's JSON name.
    """

    unchanging: ClassVar[bool] = True
    """Marks instances as immutable, so that copies of a cluster can share them (`sim.deep_copy`)."""
    GO_TYPE: ClassVar[str] = ""
    """Name of the Go type in the server's error messages, such as `v1.PodSpec`."""
    ATOMIC: ClassVar[bool] = False
    """Server-side apply treats the whole object as one value (`x-kubernetes-map-type: atomic`)."""
    REQUIRED: ClassVar[tuple[str, ...]] = ()
    PATCH_MERGE_KEY: ClassVar[dict[str, str]] = {}
    PATCH_STRATEGY: ClassVar[dict[str, tuple[str, ...]]] = {}
    LIST_TYPE: ClassVar[dict[str, str]] = {}
    LIST_MAP_KEYS: ClassVar[dict[str, tuple[str, ...]]] = {}
    MAP_TYPE: ClassVar[dict[str, str]] = {}
    FORMAT: ClassVar[dict[str, str]] = {}
    """The format of a field or its elements: int32, int64, double, byte, time, micro-time, quantity or int-or-string.
    """

    def replace(self, **changes: Any) -> Self:
        """Return a copy with the given fields changed. All other fields are shared with the original."""
        return replace(self, **changes)


class KubeObject(KubeStruct):
    """Base of the kinds that the API serves: they carry apiVersion, kind and metadata."""

    def __repr__(self) -> str:
        metadata = self.metadata  # type: ignore[attr-defined]
        name = metadata.name or f"{metadata.generateName or ''}*"
        return f"<{type(self).__name__} {metadata.namespace + '/' if metadata.namespace else ''}{name}>"


@lru_cache(maxsize=256)
def type_name(cls: Any) -> str:
    """Return an API type's name, such as `core_v1.Pod`, for tables that must not import every API group."""
    return f"{cls.__module__.removeprefix('k8slab.kube.api.')}.{cls.__qualname__}"


@cache
def field_types(cls: Any) -> dict[str, Any]:
    """Return an API type's field types by JSON name. Several times faster than `msgspec.structs.fields`."""
    hints: dict[str, Any] = {}
    for base in reversed(cls.__mro__):
        if isinstance(base, _FriendlyMeta):
            hints.update(base.__annotations__.items())
    return {key: hints[name] for name, key in zip(cls.__struct_fields__, cls.__struct_encode_fields__, strict=True)}


@cache
def formats_within(cls: Any) -> frozenset[str]:
    """Return the `FORMAT` values of an API type and of all types nested in it."""
    found, pending = {cls}, [cls]
    while pending:
        new = _contained(pending.pop()) - found
        found |= new
        pending += new
    return frozenset(form for each in found for form in each.FORMAT.values())


@cache
def _contained(cls: Any) -> set[Any]:
    """Return the API types that the fields of `cls` refer to directly."""
    hints = list(field_types(cls).values())
    for hint in hints:
        hints += getattr(hint, "__args__", ())
    return {hint for hint in hints if type(hint) is _FriendlyMeta}
