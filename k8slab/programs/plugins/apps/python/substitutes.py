"""Substitutes for the parts of `copy`, `operator`, `collections` and `typing` that reach into host objects."""

from __future__ import annotations

import collections
import copy
import io
import operator
from collections import abc
from collections.abc import Callable
from functools import reduce
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.allowlist import from_host
from k8slab.programs.plugins.apps.python.attributes import attribute
from k8slab.programs.plugins.apps.python.limits import binary
from k8slab.programs.plugins.apps.python.stdlib.class_helpers import Enum, Record, named_tuple
from k8slab.programs.plugins.apps.python.values import Module, Walked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

_MUTABLE = (list, dict, set, bytearray, collections.deque, io.StringIO, io.BytesIO)
_HINTS: dict[str, Any] = {
    **dict.fromkeys("Any Optional Union NoReturn Literal ClassVar Final Annotated".split()),
    **{name: getattr(abc, name) for name in "Callable Iterator Iterable Sequence Generator Awaitable Mapping".split()},
    "Dict": dict, "List": list, "Tuple": tuple, "Set": set, "FrozenSet": frozenset, "Type": type,
    "DefaultDict": collections.defaultdict,
}  # fmt: skip


def _shallow(value: Any) -> Any:
    """Implement `copy.copy`. Python's own passes an object's whole state to hooks that a script can supply."""
    kind: Any = type(value)
    if issubclass(kind, Walked) and not issubclass(kind, Enum):
        made = kind.__new__(kind)
        vars(made).update(vars(value))
        return made
    return copy.copy(value) if issubclass(kind, _MUTABLE) else value


def _deep(value: Any, copies: dict[int, Any]) -> Any:
    """Implement `copy.deepcopy`. Python's own follows references from a file or a socket into the whole lab."""
    if id(value) in copies:
        return copies[id(value)]
    made = copies[id(value)] = _shallow(value)
    if isinstance(value, tuple):
        items = [_deep(each, copies) for each in value]
        is_named = hasattr(type(value), "_fields")
        made = copies[id(value)] = type(value)(*items) if is_named else tuple(items) if type(value) is tuple else value
    elif isinstance(value, list | collections.deque):
        made.clear()
        made.extend([_deep(each, copies) for each in value])
    elif made is not value and isinstance(value, dict | Walked):
        entries = made if isinstance(value, dict) else vars(made)
        for key, each in list(entries.items()):
            entries[key] = _deep(each, copies)
    return made


def _deepcopy(value: Any, memo: Any = None) -> Any:
    return _deep(value, {})


def _attribute_getter(*paths: str) -> Callable[[Any], Any]:
    """Implement `operator.attrgetter`."""

    def get(value: Any) -> Any:
        found = tuple(reduce(attribute, path.split("."), value) for path in paths)
        return found if len(found) > 1 else found[0]

    return get


def _operator(session: Session) -> Module:
    return Module(
        "operator", **from_host(operator), attrgetter=_attribute_getter,
        add=lambda left, right: binary(operator.add, left, right, session.weigh),
        mul=lambda left, right: binary(operator.mul, left, right, session.weigh),
    )  # fmt: skip


class Hint:
    """A type hint from `typing`. Python's own compiles strings and keeps arguments in a process-wide cache."""

    ATTRIBUTES = ()

    def __init__(self, text: str, kind: type | None = None) -> None:
        self.text, self.kind = text, kind

    def __getitem__(self, arguments: Any) -> Hint:
        parts = arguments if isinstance(arguments, tuple) else (arguments,)
        return Hint(f"{self}[{', '.join(each.__name__ if isinstance(each, type) else repr(each) for each in parts)}]")

    def __or__(self, other: Any) -> Hint:
        return Hint("typing.Union")[self, other]

    __ror__ = __or__

    def __instancecheck__(self, value: Any) -> bool:
        if self.kind is None:
            raise TypeError(f"{self} cannot be used with isinstance()")
        return isinstance(value, self.kind)

    def __repr__(self) -> str:
        return self.text


def _typing(session: Session) -> Module:
    return Module(
        "typing", NamedTuple=Record, TypeVar=lambda name, *_, **__: Hint(f"~{name}"), cast=lambda _, value: value,
        **{name: Hint(f"typing.{name}", kind) for name, kind in _HINTS.items()},
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {
    "copy": lambda _: Module("copy", copy=_shallow, deepcopy=_deepcopy),
    "collections": lambda _: Module("collections", **from_host(collections), namedtuple=named_tuple),
    "operator": _operator, "typing": _typing,
}  # fmt: skip
