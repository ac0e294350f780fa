"""Variable scopes and control flow of a jq program."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.programs.plugins.commands.unix.jq.forms import Node

Path = tuple[Any, ...] | None
Results = Iterator[tuple[Path, Any]]


class Jump(Exception):
    """Raised by `break`, with the marker of its label."""


class Halt(Exception):
    """Raised by `halt` and `halt_error`, with the exit code and the message."""


class Function(NamedTuple):
    """A closure: a function defined in the program, or a filter passed as an argument."""

    parameters: tuple[str, ...]
    body: Node
    scope: Scope


class Scope:
    """The variables and functions visible at one point of a program. Adding a name creates a new scope."""

    __slots__ = ("functions", "variables")

    def __init__(self, variables: dict[str, Any], functions: dict[str, Function]) -> None:
        self.variables, self.functions = variables, functions

    def having(self, name: str, value: Any) -> Scope:
        """Return a copy of this scope with a variable added."""
        return Scope({**self.variables, name: value}, self.functions)

    def passing(self, name: str, function: Function) -> Scope:
        """Return a copy of this scope with a filter argument bound to a parameter."""
        return Scope(self.variables, {**self.functions, f"{name}/0": function})

    def defining(self, name: str, parameters: tuple[str, ...], body: Node) -> Scope:
        """Return a copy of this scope with a function added, which may be recursive."""
        made = Scope(self.variables, dict(self.functions))
        made.functions[name] = Function(parameters, body, made)
        return made
