"""Fast import of papermill, which skips modules that grading does not need and takes half the time."""

from __future__ import annotations

import functools
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module
from types import ModuleType
from typing import Any

from k8slab.base.sim.gc_tuning import undisturbed

#: Modules that jsonschema imports to validate URIs and durations, which notebooks do not contain. One of them takes a
#: second to import.
FORMATS = "rfc3987_syntax", "rfc3986_validator", "isoduration"


class Later(ModuleType):
    """A placeholder that imports the real module on first use."""

    def __getattr__(self, name: str) -> Any:
        if sys.modules.get(self.__name__) is self:
            del sys.modules[self.__name__]
        return getattr(import_module(self.__name__), name)


@functools.cache
def load_papermill() -> ModuleType:
    """Import and return papermill. The import of `requests`, which only remote notebooks need, is deferred."""
    with undisturbed(lasting=True), _instead({"requests": Later("requests"), **dict.fromkeys(FORMATS)}):
        import nbformat
        import papermill
        import papermill.exceptions
    # This builds the schema validator now, so that the first notebook does not wait for it.
    nbformat.validate(nbformat.v4.new_notebook())
    return papermill


@contextmanager
def _instead(modules: dict[str, ModuleType | None]) -> Iterator[None]:
    """Temporarily put substitutes in `sys.modules` for those of the modules that are not imported yet."""
    known: dict[str, ModuleType | None] = sys.modules  # An entry of None makes the import fail.
    added = {name: module for name, module in modules.items() if name not in known}
    known.update(added)
    try:
        yield
    finally:
        for name, module in added.items():
            if name in known and known[name] is module:
                del known[name]
