"""`enum`, `dataclasses`, `abc` and `contextlib` for scripts."""

from __future__ import annotations

import collections
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.allowlist import class_of, is_own
from k8slab.programs.plugins.apps.python.attributes import attribute, set_attribute
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.values import OWN, Module, Walked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

FIELDS = "__fields__"
"""The attribute under which a class keeps the names that its body declares, with their types as text."""


class Members(type):
    """The metaclass of enumerations, which supports iteration and lookup by value or name."""

    def __iter__(cls) -> Iterator[Any]:
        return iter(vars(cls).get("_members", {}).values())

    def __len__(cls) -> int:
        return len(vars(cls).get("_members", {}))

    def __getitem__(cls, name: str) -> Any:
        return vars(cls)["_members"][name]

    def __call__(cls, value: Any) -> Any:
        """Return the member with a value."""
        for each in cls:
            if each.value == value:
                return each
        raise ValueError(f"{value!r} is not a valid {cls.__name__}")


class Enum(Walked, metaclass=Members):
    """The `enum.Enum` class for scripts."""

    _mixed = False

    def __init_subclass__(cls) -> None:
        members: dict[str, Any] = {}
        for name, value in list(vars(cls).items()):
            if not name.startswith("_") and isinstance(value, (str, int, float, tuple, Auto)):
                member = object.__new__(cls)
                member.name = name  # type: ignore[attr-defined]
                member.value = len(members) + 1 if isinstance(value, Auto) else value  # type: ignore[attr-defined]
                members[name] = member
        for name, member in members.items():
            setattr(cls, name, member)
        cls._members = members  # type: ignore[attr-defined]

    def __repr__(self) -> str:
        return f"<{self}: {self.value!r}>"  # type: ignore[attr-defined]

    def __str__(self) -> str:
        return f"{type(self).__name__}.{self.name}"  # type: ignore[attr-defined]

    def __eq__(self, other: object) -> bool:
        return self is other or (self._mixed and self.value == other)  # type: ignore[attr-defined]

    def __hash__(self) -> int:
        return hash(self.value)  # type: ignore[attr-defined]


class Auto:
    """The placeholder value that `enum.auto()` returns."""

    ATTRIBUTES = STATIC = ()


class StrEnum(Enum):
    """An enumeration whose members equal their values, such as `class Color(str, Enum)` or `IntEnum`."""

    _mixed = True


def _add_dataclass_methods(cls: Any) -> Any:
    """Add the methods that `@dataclass` generates to a class."""
    if not isinstance(cls, type) or not is_own(cls):
        raise Unfollowed("@dataclass for a class that the script has not defined")
    names: dict[str, Any] = {}
    for kind in reversed(cls.__mro__):
        names |= {name: vars(kind).get(name, Field) for name in vars(kind).get(FIELDS, ())}

    def begin(self: Any, *args: Any, **named: Any) -> None:
        given = {**dict(zip(names, args, strict=False)), **named}
        missing = [repr(name) for name, usual in names.items() if usual is Field and name not in given]
        if missing or len(args) > len(names) or given.keys() - names.keys():
            what = f"missing {len(missing)} required positional argument{'s' * (len(missing) > 1)}: "
            raise TypeError(f"{cls.__name__}.__init__() {what + ' and '.join(missing) if missing else 'got others'}")
        for name, usual in names.items():
            made = usual.usual() if isinstance(usual, Field) else usual
            set_attribute(self, name, given.get(name, made))
        if hasattr(self, "__post_init__"):
            self.__post_init__()

    def shown(self: Any) -> str:
        return f"{cls.__name__}({', '.join(f'{name}={attribute(self, name)!r}' for name in names)})"

    def equals(self: Any, other: Any) -> bool:
        return type(self) is type(other) and all(attribute(self, name) == attribute(other, name) for name in names)

    for name, method in (("__init__", begin), ("__repr__", shown), ("__eq__", equals)):
        if name not in vars(cls):
            setattr(cls, name, method)
    setattr(cls, FIELDS, dict.fromkeys(names, ""))
    return cls


class Field:
    """A field specification from `dataclasses.field(...)`."""

    ATTRIBUTES = STATIC = ()

    def __init__(self, default: Any = None, default_factory: Any = None, **options: Any) -> None:
        self.usual = default_factory or (lambda: default)


def _dataclass(cls: Any = None, **options: Any) -> Any:
    return _add_dataclass_methods if cls is None else _add_dataclass_methods(cls)


def _plainly(value: Any) -> Any:
    if vars(type(value)).get(FIELDS):
        return {name: _plainly(attribute(value, name)) for name in vars(type(value))[FIELDS]}
    if isinstance(value, (list, tuple)):
        return type(value)(_plainly(each) for each in value)
    return {key: _plainly(each) for key, each in value.items()} if isinstance(value, dict) else value


class Record(Walked):
    """The `typing.NamedTuple` base class. Its subclasses are replaced by plain named tuples."""


def record(name: str, fields: list[str], body: dict[str, Any]) -> Any:
    """Create the class for `class NAME(NamedTuple)`."""
    usual = [body[each] for each in fields if each in body]
    return named_tuple(name, fields, defaults=usual)


def named_tuple(typename: str, field_names: Any, *, rename: bool = False, defaults: Any = None, **_: Any) -> Any:
    """Create a class with `collections.namedtuple`, which accepts only identifiers as names."""
    create: Any = collections.namedtuple
    made = create(typename, field_names, rename=rename, defaults=defaults, module="__main__")
    setattr(made, OWN, True)
    return made


class ABC(Walked):
    """The `abc.ABC` class for scripts."""


class Managed:
    """The context manager that a `@contextmanager` function returns."""

    ATTRIBUTES = ()

    def __init__(self, steps: Iterator[Any]) -> None:
        self.steps = steps

    def __enter__(self) -> Any:
        return next(self.steps)

    def __exit__(self, kind: Any, error: Any, trace: Any) -> bool:
        if error is not None:
            self.steps.throw(error)  # type: ignore[attr-defined]
            return True
        next(self.steps, None)
        return False


def _managed(action: Any) -> Any:
    """Implement `@contextmanager`, also for `async` functions."""
    return lambda *args, **named: Managed(action(*args, **named))


class Closing:
    """The context manager `contextlib.closing(thing)`."""

    ATTRIBUTES = STATIC = ()

    def __init__(self, thing: Any) -> None:
        self.thing = thing

    def __enter__(self) -> Any:
        return self.thing

    def __exit__(self, *error: object) -> None:
        self.thing.close()


class Suppress:
    """The context managers `contextlib.suppress(...)` and `nullcontext()`."""

    ATTRIBUTES = STATIC = ()

    def __init__(self, *kinds: Any) -> None:
        self.kinds = tuple(each for each in kinds if isinstance(each, type))

    def __enter__(self) -> None:
        return None

    def __exit__(self, kind: Any, error: Any, trace: Any) -> bool:
        return isinstance(error, self.kinds)


def _same(value: Any) -> Any:
    return value


MODULES: dict[str, Callable[[Session], Module]] = {
    "enum": lambda _: Module("enum", Enum=Enum, IntEnum=StrEnum, StrEnum=StrEnum, auto=Auto, unique=_same),
    "dataclasses": lambda _: Module(
        "dataclasses", dataclass=_dataclass, field=Field, asdict=_plainly,
        astuple=lambda value: tuple(_plainly(value).values()),
        replace=lambda value, **named: type(value)(**{**attribute(value, "__dict__"), **named}),
    ),
    "abc": lambda _: Module("abc", ABC=ABC, ABCMeta=class_of(object), abstractmethod=_same),
    "contextlib": lambda _: Module(
        "contextlib", contextmanager=_managed, asynccontextmanager=_managed, suppress=Suppress, nullcontext=Suppress,
        closing=Closing,
    ),
}  # fmt: skip
