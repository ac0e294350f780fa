"""Attribute access for scripts. No other code in this package looks up a name that a script chose."""

from __future__ import annotations

import datetime
import difflib
import re
import string
import sys
from collections.abc import Callable
from enum import EnumType
from functools import partial
from types import FunctionType
from typing import Any

from k8slab.programs.plugins.apps.python.allowlist import (
    CLASS_ATTRIBUTES,
    ERROR_ATTRIBUTES,
    METHODS,
    admit,
    class_of,
    is_allowed,
    is_lab,
    is_listed_method,
    is_own,
)
from k8slab.programs.plugins.apps.python.limits import MAX_LENGTH, Unfollowed, bearable, bounded_format, joined
from k8slab.programs.plugins.apps.python.values import NEAR, Bound, Function, Module, Walked, meant

_GROWING = frozenset("center expandtabs extend join ljust replace rjust to_bytes zfill".split())
_SPECIAL = frozenset(
    "__init__ __name__ __doc__ __class__ __str__ __repr__ __enter__ __exit__ __call__ __cause__ __members__ "
    "__dict__".split()
)
_OPEN = (Walked, BaseException)
"""The bases of the classes that scripts can extend."""


def attribute(value: Any, name: str) -> Any:
    """Return `value.name` if scripts may read it. Raises AttributeError, Unfollowed."""
    if not isinstance(name, str):
        raise TypeError(f"attribute name must be string, not '{type(name).__name__}'")
    return admit(_read(value, name))


def _read(value: Any, name: str) -> Any:
    kind = type(value)
    if name in METHODS.get(kind, ()):
        return _method(value, name)
    if kind is Module:
        return _of_module(value, name)
    if name.startswith("__") and name not in _SPECIAL:
        raise Unfollowed(f"the attribute {name}")
    if name == "__class__":
        return class_of(value)
    if issubclass(kind, type):
        return _of_class(value, name)
    if issubclass(kind, str) and name == "format":
        return partial(formatted, bounded_format(value))
    if is_listed_method(kind, name):
        return _method(value, name)
    if issubclass(kind, _OPEN) or kind is super:
        return _of_instance(value, name)
    if kind in (Function, Bound) and name == "__name__":
        return value.__name__
    listed = _declared(value)
    if name in listed:
        return getattr(value, name)
    # The lab's own classes have only a part of what the real ones have.
    if hasattr(value, name) or isinstance(listed, frozenset):
        raise Unfollowed(f"{kind.__name__}.{name}")
    raise AttributeError(f"'{kind.__name__}' object has no attribute '{name}'")


def _declared(value: Any) -> Any:
    """Return the attribute names that a value's class exposes. An instance cannot add any."""
    kind = type(value)
    if issubclass(kind, tuple):
        return getattr(kind, "_fields", ())
    listed = getattr(kind, "ATTRIBUTES", ())
    return listed.__get__(value) if isinstance(listed, property) else listed


def _of_module(module: Module, name: str) -> Any:
    if name == "__name__":
        return module.name
    if name in module.names:
        return module.names[name]
    real = sys.modules.get(module.name) if module.name in sys.stdlib_module_names else None
    # Other Python versions have other names, so only a near miss is certainly a typo.
    if real is not None and name not in vars(real) and difflib.get_close_matches(name, module.names, 1, NEAR):
        raise meant(AttributeError(f"module '{module.name}' has no attribute '{name}'"), name, module.names)
    raise Unfollowed(f"{module.name}.{name}")


def _of_class(kind: Any, name: str) -> Any:
    if name == "__name__":
        return kind.__name__
    if not issubclass(kind, _OPEN):
        members = kind.__members__ if isinstance(kind, EnumType) else ()
        if name in members or name in (vars(kind).get("STATIC", ()) if is_lab(kind.__module__) else CLASS_ATTRIBUTES):
            return getattr(kind, name)
        if hasattr(kind, name):
            raise Unfollowed(f"{kind.__name__}.{name}")
        raise AttributeError(f"type object '{kind.__name__}' has no attribute '{name}'")
    if name == "__dict__":
        return {key: each for key, each in vars(kind).items() if is_own(kind) and _is_plain(key) and is_allowed(each)}
    home = _home(kind.__mro__, name)
    found = getattr(kind, name)
    return _for_instances(found, home) if isinstance(found, FunctionType) and home else found


def _of_instance(value: Any, name: str) -> Any:
    if type(value) is super:
        bases = value.__self_class__.__mro__  # type: ignore[attr-defined]
        home = _home(bases[bases.index(value.__thisclass__) + 1 :], name)  # type: ignore[attr-defined]
        if name == "__dict__":
            raise Unfollowed("super().__dict__")
        found = getattr(value, name)
        return _for_instances(found, home) if isinstance(found, FunctionType) and home else found
    if name == "__dict__":
        return {key: each for key, each in vars(value).items() if is_allowed(each)}
    if name not in vars(value):
        _home(type(value).__mro__, name)
    return getattr(value, name)


def _home(bases: tuple[type, ...], name: str) -> type | None:
    """Return the lab's or the host's class that defines a name, if any. Raises Unfollowed if the name is private."""
    home = next((base for base in bases if name in vars(base)), None)
    if home is None or is_own(home):
        return None
    public = name in ERROR_ATTRIBUTES if home.__module__ == "builtins" else not name.startswith("_")
    if not public and name not in _SPECIAL:
        raise Unfollowed(f"{home.__name__}.{name}")
    return home


def _for_instances(function: Callable[..., Any], kind: type) -> Callable[..., Any]:
    """Wrap an unbound method of a lab class so that it accepts only instances of that class, not arbitrary objects."""

    def method(self: Any, /, *args: Any, **named: Any) -> Any:
        if not issubclass(type(self), kind):
            raise TypeError(f"{function.__name__}() requires a '{kind.__name__}' object")
        return function(self, *args, **named)

    return method


def _is_plain(name: Any) -> bool:
    return isinstance(name, str) and not name.startswith("__")


def set_attribute(owner: Any, name: str, value: Any) -> None:
    """Run `owner.name = value` if the change stays within the script. Raises Unfollowed."""
    if isinstance(owner, type):
        allowed = issubclass(owner, Walked) and is_own(owner)
    else:
        allowed = issubclass(type(owner), _OPEN)
        allowed = allowed or (name in _declared(owner) and name in getattr(owner, "__dict__", ()))
    if not allowed or not _is_plain(name):
        raise Unfollowed(f"setting the attribute {name}")
    setattr(owner, name, value)


def parent(kind: Any, instance: Any) -> Any:
    """Return `super(kind, instance)` for the classes that scripts can extend. Raises Unfollowed for others."""
    if not issubclass(instance if isinstance(instance, type) else type(instance), _OPEN) or not issubclass(kind, _OPEN):
        raise Unfollowed("super() here")
    return super(kind, instance)


class _Fields(string.Formatter):
    """A `str.format` implementation whose fields can access only the attributes that scripts may read."""

    def get_field(self, field_name: str, args: Any, kwargs: Any) -> tuple[Any, Any]:
        first, *rest = re.findall(r"[^.\[\]]+|\.[^.\[]+|\[[^\]]+\]", field_name)
        value = args[int(first)] if first.isdigit() else kwargs[first]
        for part in rest:
            key = part.strip("[].")
            value = attribute(value, key) if part[0] == "." else admit(value[int(key) if key.isdigit() else key])
        return value, first

    def format_field(self, value: Any, format_spec: str) -> Any:
        return format(value, bounded_format(":" + format_spec)[1:])


def formatted(form: str, /, *args: Any, **named: Any) -> str:
    """Return `form.format(*args, **named)`."""
    bearable(args, named)
    joined([*args, *named.values()], form.count("{") + 1)
    return _Fields().vformat(form, args, named)


def _method(value: Any, name: str) -> Any:
    """Return a method of a host value, wrapped so that it ignores the host's time zone and limits its result size."""
    if isinstance(value, datetime.datetime) and name in ("astimezone", "timestamp"):
        value = value if value.tzinfo else value.replace(tzinfo=datetime.UTC)
        return value.timestamp if name == "timestamp" else lambda tz=None: value.astimezone(tz or datetime.UTC)
    method = getattr(value, name)
    if name == "hosts":  # for the smallest networks `hosts` is an instance attribute, not a method
        return partial(method)
    if name not in _GROWING or isinstance(value, datetime.date):
        return method

    def call(*args: Any, **named: Any) -> Any:
        if name == "replace":
            joined([args[1], "-"], len(value))
        elif name == "join":
            args = (list(args[0]),)
            joined([value, *args[0]])
            joined([value], len(args[0]))
        elif name == "extend":
            args = (list(args[0]),)
            joined(["-"], 16 * (len(args[0]) + len(value)))
        elif any(isinstance(each, int) and each > MAX_LENGTH for each in (*args, *named.values())):
            raise Unfollowed("a text of many megabytes")
        return method(*args, **named)

    vars(call)["__self__"], call.__name__ = value, name  # the cost of a call depends on the owner and the name
    return call
