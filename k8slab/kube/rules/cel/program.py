"""Compiled CEL expressions: parsed, type-checked, and evaluated under a cost limit."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from k8slab.kube.rules.cel.checker import Checker, Names, Problem
from k8slab.kube.rules.cel.interpreter import Meter, evaluate
from k8slab.kube.rules.cel.kinds import Kind
from k8slab.kube.rules.cel.lexer import SyntaxFault
from k8slab.kube.rules.cel.syntax import parse
from k8slab.kube.rules.cel.tree import mentions
from k8slab.kube.rules.cel.values import CelError, CostExceeded

__all__ = ["CelError", "CompileError", "CostExceeded", "Meter", "Program", "compile_expression", "parsed"]

PER_CALL_LIMIT = 1_000_000
"""The runtime cost limit of one expression (`apis/cel/config.go`, PerCallLimit)."""


class CompileError(Exception):
    """Raised for a syntax or type error in an expression, with cel-go's message."""


class Program:
    """A compiled expression; `kind` is its type."""

    __slots__ = ("kind", "names", "node", "text")

    def __init__(self, text: str, node: Any, kind: Kind, names: Names) -> None:
        self.text = text
        self.node = node
        self.kind = kind
        self.names = names

    def uses(self, name: str) -> bool:
        """Return whether the expression refers to a variable."""
        return mentions(self.node, name)

    def run(self, names: Mapping[str, Any], meter: Meter | None = None) -> Any:
        """Evaluate the expression with these variables. Raise CelError on failure."""
        try:
            return evaluate(self.node, names, meter or Meter(PER_CALL_LIMIT))
        except RecursionError:
            raise CelError("expression is nested too deeply") from None
        except (ArithmeticError, ValueError) as error:
            # A number or time outside Python's range is an error in the expression, not in the server.
            raise CelError(str(error)) from None


@lru_cache(maxsize=2048)
def parsed(text: str) -> Any:
    """Parse an expression into a syntax tree. Raise CompileError on failure."""
    try:
        return parse(text)
    except SyntaxFault as fault:
        raise CompileError(shown(text, fault.message, fault.at)) from None
    except RecursionError:
        raise CompileError(shown(text, "expression recursion limit exceeded: 250", 0)) from None


def compile_expression(text: str, names: Names, messages: Any = None) -> Program:
    """Parse and type-check an expression.

    Args:
        text: the expression.
        names: its variables and their types.
        messages: maps a type name to the Kind of the objects that expressions may construct.

    Raises:
        CompileError: with cel-go's messages, each with its position.
    """
    node = parsed(text)
    checker = Checker(names, messages)
    try:
        kind = checker.kind(node)
    except RecursionError:
        raise CompileError(shown(text, "expression recursion limit exceeded: 250", 0)) from None
    if checker.problems:
        ordered: list[Problem] = sorted(checker.problems, key=_place)
        raise CompileError("\n".join(shown(text, each.message, each.at) for each in ordered))
    return Program(text, node, kind, names)


def _place(problem: Problem) -> int:
    return problem.at


def shown(text: str, message: str, at: int) -> str:
    """Format an error as cel-go does, with the source line and a caret under the position."""
    line = text.count("\n", 0, at)
    column = at - (text.rfind("\n", 0, at) + 1)
    lines = text.split("\n")
    mark = "." * column + "^"
    return f"ERROR: <input>:{line + 1}:{column + 1}: {message}\n | {lines[line]}\n | {mark}"
