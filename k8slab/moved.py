"""Aliases for moved modules, so that imports and pickles written against an earlier release keep working.

`moved_modules.txt` is the table. A module that moved whole is the same object under both names. A module that was
split, and a package, become a module that looks each attribute up in the new places. The packages in `PLUGINS` moved
with all their modules, and need no rows.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from functools import cache
from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from k8slab import package_data

PREFIX = "k8slab."
#: The packages that are now in `k8slab.plugins`.
PLUGINS = ("addons", "apps", "commands", "nodetools")
#: The values that assignments to old modules replaced, by the module's and the variable's name.
_originals: dict[tuple[str, str], Any] = {}


@cache
def table() -> dict[str, tuple[str, ...]]:
    """Return the new module names by old name."""
    lines = package_data.locate(__package__, "moved_modules.txt").read_text(encoding="utf-8").splitlines()
    rows = ([PREFIX + name for name in line.split()] for line in lines if not line.startswith("#"))
    return {old: tuple(new) for old, *new in rows}


def _new_names(old: str) -> tuple[str, ...]:
    """Return the modules that hold the contents of `old`, or nothing if it has not moved."""
    if old in table():
        return table()[old]
    if old.split(".")[1] not in PLUGINS:
        return ()
    new = f"{PREFIX}plugins.{old.removeprefix(PREFIX)}"
    return (new,) if find_spec(new) else ()


def _new_home(old: str, name: str) -> ModuleType | None:
    """Return the module that now has this name of the module `old`, or None."""
    # `from package import module` asks for the attribute first, which must not import the old module's contents.
    is_submodule = any(f"{old}.{name}" == new for news in table().values() for new in news)
    modules = map(import_module, () if name.startswith("__") or is_submodule else table()[old])
    return next((module for module in modules if hasattr(module, name)), None)


class _Forwarding(ModuleType):
    """A module whose variables moved. An assignment must reach the variable that the code reads."""

    def __setattr__(self, name: str, value: Any) -> None:
        is_own = name in vars(self) or isinstance(value, ModuleType)
        if home := None if is_own else _new_home(self.__name__, name):
            _originals.setdefault((self.__name__, name), getattr(home, name))
            setattr(home, name, value)
        else:
            super().__setattr__(name, value)

    def __delattr__(self, name: str) -> None:
        # Test tools undo a patch of an attribute that is not in the module's own dictionary by deleting it.
        if (self.__name__, name) in _originals:
            setattr(_new_home(self.__name__, name), name, _originals.pop((self.__name__, name)))
        else:
            super().__delattr__(name)


def forward(old: str) -> Callable[[str], Any]:
    """Forward assignments to the module `old`, and return a `__getattr__` that finds its names in their new places."""
    sys.modules[old].__class__ = _Forwarding

    def find(name: str) -> Any:
        if home := _new_home(old, name):
            return getattr(home, name)
        raise AttributeError(f"module {old!r} has no attribute {name!r}")

    return find


class AliasImporter:
    """The finder and loader of old module names."""

    def find_spec(self, name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        """Return a spec for an old name, and None for any other."""
        # While a frozen engine replaces this package in `sys.modules`, the old names are its real modules.
        if not name.startswith(PREFIX) or __name__ not in sys.modules or not (news := _new_names(name)):
            return None
        if any(new.startswith(name + ".") or new == name for new in news):
            return None  # The name is now a real package, which calls `forward` itself.
        is_package = name in table() and any(old.startswith(name + ".") for old in table())
        return ModuleSpec(name, self, is_package=is_package)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python create an empty module."""

    def exec_module(self, module: ModuleType) -> None:
        """Replace the empty module with the moved one, or make it forward its attributes."""
        news = _new_names(module.__name__)
        if len(news) == 1 and not hasattr(module, "__path__"):
            sys.modules[module.__name__] = import_module(news[0])
        else:
            vars(module)["__getattr__"] = forward(module.__name__)


def install() -> None:
    """Install the alias importer ahead of all others.

    Otherwise a leftover directory with only `__pycache__` would be imported as a namespace package.
    """
    sys.meta_path.insert(0, AliasImporter())
