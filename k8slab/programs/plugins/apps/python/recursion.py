"""Memoization of pure recursive functions such as Fibonacci, so that each result is computed once."""

from __future__ import annotations

import ast
from collections.abc import Callable
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.loop_shortcuts import EXPRESSIONS, SPEED

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.evaluator import Walker
    from k8slab.programs.plugins.apps.python.values import Function

PARTS = (*EXPRESSIONS, ast.If, ast.Return, ast.Call, ast.Constant, ast.Expr)


@lru_cache(maxsize=2048)
def recursive(node: ast.FunctionDef) -> bool:
    """Return whether a function is recursive and uses only its own parameters."""
    parts = [part for statement in node.body for part in ast.walk(statement)]
    others = {part.id for part in parts if isinstance(part, ast.Name)} - {each.arg for each in node.args.args}
    return others == {node.name} and not node.decorator_list and all(isinstance(part, PARTS) for part in parts)


def recalled(walker: Walker, function: Function, args: tuple[int, ...], work: Callable[[], Any]) -> Any:
    """Return a pure recursive function's memoized result. Lab time passes as if all calls had run."""
    if args in function.results:
        value, nodes = function.results[args]
        walker.spared += nodes
    else:
        before = walker.nodes + walker.spared
        value = work()
        function.results[args] = value, max(0, walker.nodes + walker.spared - before)
    if walker.frames[-1][0] != function.__name__:
        spared, walker.spared = walker.spared, 0
        walker.compute(spared // SPEED)
    return value
