"""Runtime objects of a script: its scopes, functions, classes and modules."""

from __future__ import annotations

import ast
import difflib
import sys
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from typing import Any

Call = Callable[..., Any]
OWN = "__own__"
"""The attribute that marks a class as created for one script. Scripts cannot define or read such a name."""


class Scope:
    """The variables of a module or of one function call.

    Args:
        names: the values by name.
        outer: the enclosing scope, or None for a module's scope.
        own: the names that are assigned here, and so are not looked up in outer scopes.
    """

    __slots__ = ("names", "outer", "own", "shared")

    def __init__(self, names: dict[str, Any], outer: Scope | None = None, own: frozenset[str] = frozenset()) -> None:
        self.names, self.outer, self.own = names, outer, own
        self.shared: dict[str, Scope] = {}

    def find(self, name: str) -> Any:
        """Return a variable's value. Raises NameError, or KeyError if the name may be a built-in."""
        scope: Scope | None = self.shared.get(name, self)
        while scope is not None:
            if name in scope.names:
                return scope.names[name]
            if name in scope.own:
                text = f"cannot access local variable '{name}' where it is not associated with a value"
                raise UnboundLocalError(text)
            scope = scope.outer
        raise KeyError(name)

    def set(self, name: str, value: Any) -> None:
        """Assign a value to a name."""
        self.shared.get(name, self).names[name] = value

    @property
    def module(self) -> Scope:
        """The scope of the module."""
        scope = self
        while scope.outer is not None:
            scope = scope.outer
        return scope


class Function:
    """A function that a script defines. Built-ins such as `sorted` and `map` can call it, and classes bind it."""

    def __init__(self, name: str, node: Any, scope: Scope, defaults: tuple[list[Any], list[Any]], run: Call) -> None:
        self.__name__ = name
        self.node, self.scope, self.defaults, self.run = node, scope, defaults, run
        self.owner: Any = None
        self.results: dict[tuple[int, ...], tuple[Any, int]] = {}
        """For a pure function, the cached result and its cost in nodes for each tuple of numeric arguments."""
        self.own, self.shared = _names(node)

    def __call__(self, *args: Any, **named: Any) -> Any:
        """Call the function."""
        return self.run(self, args, named)

    def __get__(self, instance: Any, owner: Any = None) -> Any:
        return self if instance is None else Bound(self, instance)

    def __repr__(self) -> str:
        return f"<function {self.__name__} at 0x7f0000000000>"


class Bound:
    """A method bound to an object."""

    def __init__(self, function: Function, instance: Any) -> None:
        self.function, self.instance = function, instance
        self.__name__ = function.__name__

    def __call__(self, *args: Any, **named: Any) -> Any:
        """Call the method with its object as the first argument."""
        return self.function(self.instance, *args, **named)


class Walked:
    """The base class of all classes that scripts define."""


def private_class(name: str, *bases: type, **names: Any) -> Any:
    """Create a subclass for one script, so that the attributes that it sets reach no other script."""
    return type(name, bases, {OWN: True, **names})


class ScriptInterrupt(BaseException):
    """A script's `KeyboardInterrupt`. The real one belongs to the user of the lab, and no script can catch it."""


class CancelledError(BaseException):
    """The error of awaiting a cancelled task."""


ScriptInterrupt.__name__ = ScriptInterrupt.__qualname__ = "KeyboardInterrupt"
ScriptInterrupt.__module__ = "builtins"


class Module:
    """A module, with the subset of its names that is simulated."""

    def __init__(self, name: str, /, **names: Any) -> None:
        self.name, self.names = name, names

    def __repr__(self) -> str:
        return f"<module '{self.name}'>"


@lru_cache(maxsize=2048)
def _names(node: Any) -> tuple[frozenset[str], dict[str, str]]:
    """Return the names that a function assigns, and those that it declares global or nonlocal."""
    body = node.body if isinstance(node.body, list) else []
    return frozenset(assigned(body)), dict(declared(body))


def assigned(body: list[ast.stmt]) -> Iterator[str]:
    """Yield the names that a function's statements assign, not counting nested functions."""
    left: list[ast.AST] = list(body)
    while left:
        node = left.pop()
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.name
            continue
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id
        elif isinstance(node, ast.ExceptHandler) and node.name:
            yield node.name
        elif isinstance(node, ast.alias):
            yield (node.asname or node.name).partition(".")[0]
        if not isinstance(node, ast.Lambda | ast.ListComp | ast.SetComp | ast.DictComp | ast.GeneratorExp):
            left.extend(ast.iter_child_nodes(node))


def declared(body: list[ast.stmt]) -> Iterator[tuple[str, str]]:
    """Yield each name declared `global` or `nonlocal`, with the keyword."""
    for statement in body:
        for node in ast.walk(statement):
            if isinstance(node, ast.Global):
                yield from ((name, "global") for name in node.names)
            elif isinstance(node, ast.Nonlocal):
                yield from ((name, "nonlocal") for name in node.names)


NEAR = 0.75


def meant(error: Any, name: str, known: Iterable[Any]) -> Any:
    """Add Python's "Did you mean" hint to an error about an unknown name, and return the error."""
    near = difflib.get_close_matches(name, [each for each in known if isinstance(each, str)], 1, NEAR)
    forgot = isinstance(error, NameError) and name in sys.stdlib_module_names
    error.hint = f". Did you mean: '{near[0]}'?" if near else ""
    error.hint += f"{' Or did' if near else '. Did'} you forget to import '{name}'?" * forgot
    return error
