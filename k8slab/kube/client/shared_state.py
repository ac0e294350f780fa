"""The state of a learner's code that outlives its instance: globals, class attributes, closures and default values.

A real restart loses these too, but a lab runs in one Python process with the notebook.
"""

from __future__ import annotations

import dis
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import lru_cache, partial
from types import CodeType, FunctionType, MethodType
from typing import Any


class SharedState:
    """A snapshot of the variables that a function or class uses, and of the containers in them.

    It follows functions, classes and instances only if they were defined in the same module as `target`.
    """

    def __init__(self, target: Any) -> None:
        self._modules = {one.__module__ for one in target.__mro__} if isinstance(target, type) else set()
        self._modules.add(getattr(target, "__module__", None))
        self._modules = {name for name in self._modules - {"builtins"} if not str(name).startswith("k8slab.")}
        self._undo: list[Callable[[], object]] = []
        self._seen: set[int] = set()
        waiting = [target]
        while waiting:
            value = waiting.pop()
            if id(value) not in self._seen:
                self._seen.add(id(value))
                waiting.extend(self._record(value))

    def __deepcopy__(self, memo: Any) -> SharedState:
        # A copied lab runs the same code, so it has the same variables.
        return self

    def restore(self) -> None:
        """Reset the variables and containers to the snapshot."""
        for undo in self._undo:
            undo()

    def _record(self, value: Any) -> Iterator[Any]:
        """Record how to restore one value, and yield the values that it refers to."""
        if isinstance(value, (dict, list, set, deque)):
            items = dict(value) if isinstance(value, dict) else list(value)
            self._undo.append(partial(_refill, value, items))
            yield from items.values() if isinstance(items, dict) else items
        elif isinstance(value, tuple):
            yield from value
        elif isinstance(value, (staticmethod, classmethod, MethodType)):
            yield from (value.__func__, getattr(value, "__self__", None))
        elif (
            getattr(value if isinstance(value, (type, FunctionType)) else type(value), "__module__", "")
            in self._modules
        ):
            yield from self._record_code(value)

    def _record_code(self, value: Any) -> Iterator[Any]:
        if isinstance(value, type):
            yield from value.__bases__
            for name, attribute in vars(value).items():
                if not name.startswith("__"):
                    self._undo.append(partial(_set_attribute, value, name, attribute))
                if not name.startswith("__") or callable(attribute):
                    yield attribute
        elif isinstance(value, FunctionType):
            yield from (value.__defaults__, value.__kwdefaults__, vars(value))
            for name in _global_names(value.__code__):
                if name in value.__globals__:
                    self._undo.append(partial(value.__globals__.__setitem__, name, value.__globals__[name]))
                    yield value.__globals__[name]
            for cell in value.__closure__ or ():
                with suppress(ValueError):  # The variable has no value yet.
                    self._undo.append(partial(setattr, cell, "cell_contents", cell.cell_contents))
                    yield cell.cell_contents
        else:
            yield from (type(value), getattr(value, "__dict__", None))


def _set_attribute(cls: type, name: str, value: Any) -> None:
    # Some classes, such as enumerations, refuse even an assignment of the same value.
    if vars(cls).get(name) is not value:
        setattr(cls, name, value)


def _refill(container: Any, items: Any) -> None:
    with suppress(TypeError, AttributeError):  # The maps of API objects are read-only.
        container.clear()
        (container.update if isinstance(container, (dict, set)) else container.extend)(items)


@lru_cache(maxsize=256)
def _global_names(code: CodeType) -> tuple[str, ...]:
    """Return the global variables that a function reads or writes, also in its nested functions."""
    names = [one.argval for one in dis.get_instructions(code) if one.opname in ("LOAD_GLOBAL", "STORE_GLOBAL")]
    names += [name for inner in code.co_consts if isinstance(inner, CodeType) for name in _global_names(inner)]
    return tuple(dict.fromkeys(names))
