"""papermill as grading needs it, in half the time that it takes to import."""

from __future__ import annotations

import functools
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from types import ModuleType
from typing import Any

from k8slab.sim.garbage import undisturbed

#: What jsonschema imports for addresses and durations, one of them for a second; notebooks have no such.
FORMATS = "rfc3987_syntax", "rfc3986_validator", "isoduration"


class Later(ModuleType):
    """Stands in for a module until somebody uses it."""

    def __getattr__(self, name: str) -> Any:
        if sys.modules.get(self.__name__) is self:
            del sys.modules[self.__name__]
        return getattr(import_module(self.__name__), name)


@functools.cache
def load_papermill() -> ModuleType:
    """papermill, ready for a notebook, without what only those at web addresses need at once."""
    with undisturbed(lasting=True), _instead({"requests": Later("requests"), **dict.fromkeys(FORMATS)}):
        import nbformat
        import papermill
        import papermill.exceptions
    # Makes the schema's validator, for which the first notebook would wait.
    nbformat.validate(nbformat.v4.new_notebook())
    return papermill


@contextmanager
def _instead(modules: dict[str, ModuleType | None]) -> Iterator[None]:
    """Let these names mean something else while others import them, unless they are imported already."""
    known: dict[str, ModuleType | None] = sys.modules  # None: there is no such module
    added = {name: module for name, module in modules.items() if name not in known}
    known.update(added)
    try:
        yield
    finally:
        for name, module in added.items():
            if name in known and known[name] is module:
                del known[name]
