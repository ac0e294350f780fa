"""Variable scopes and control flow of a jq program."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from k8slab.commands.unix.jq.forms import Node

Path = tuple[Any, ...] | None
Results = Iterator[tuple[Path, Any]]


class Jump(Exception):
    """`break`, with the mark of its label."""


class Halt(Exception):
    """`halt` and `halt_error`: exit code, and what is said."""


class Function(NamedTuple):
    """A function of the program, or what was given for a parameter of one."""

    parameters: tuple[str, ...]
    body: Node
    scope: Scope


class Scope:
    """The variables and functions at one place of a program; another name makes another scope."""

    __slots__ = ("functions", "variables")

    def __init__(self, variables: dict[str, Any], functions: dict[str, Function]) -> None:
        self.variables, self.functions = variables, functions

    def having(self, name: str, value: Any) -> Scope:
        """This scope with a variable."""
        return Scope({**self.variables, name: value}, self.functions)

    def passing(self, name: str, function: Function) -> Scope:
        """This scope with what was given for a parameter."""
        return Scope(self.variables, {**self.functions, f"{name}/0": function})

    def defining(self, name: str, parameters: tuple[str, ...], body: Node) -> Scope:
        """This scope with a function, which may call itself."""
        made = Scope(self.variables, dict(self.functions))
        made.functions[name] = Function(parameters, body, made)
        return made
