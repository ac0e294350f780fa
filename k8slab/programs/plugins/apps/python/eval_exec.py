"""Parsing of source code, and the `exec()` and `eval()` built-ins, which use the same interpreter as scripts."""

from __future__ import annotations

import ast
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache, partial
from typing import Any

from k8slab.programs.plugins.apps.python.limits import MAX_LENGTH, Unfollowed
from k8slab.programs.plugins.apps.python.values import Scope


@lru_cache(maxsize=64)
def parsed(source: str, mode: str = "exec") -> Any:
    """Parse source code into a cached syntax tree whose nodes refer to the source. Raises SyntaxError."""
    try:
        tree = ast.parse(source, "<string>", mode)
    except SyntaxError as error:
        error.source = source  # type: ignore[attr-defined]
        raise
    for node in ast.walk(tree):
        if hasattr(node, "lineno"):
            node.source = source  # type: ignore[attr-defined]
    return tree


@dataclass(frozen=True)
class Scoped:
    """A built-in function that needs the interpreter and the caller's scope."""

    ATTRIBUTES = ()

    action: Callable[..., Any]

    def __call__(self, *args: Any) -> None:
        """Raise Unfollowed, because the caller's scope is unknown in an indirect call, such as from `map`."""
        raise Unfollowed("exec() or eval() as a value")


def _walk(mode: str, walker: Any, scope: Scope, text: Any, outer: Any = None, inner: Any = None) -> Any:
    source = text.decode() if isinstance(text, bytes) else text
    if not isinstance(source, str):
        raise TypeError(f"{mode}() arg 1 must be a string, bytes or code object")
    if len(source) > MAX_LENGTH:
        raise Unfollowed(f"{mode}() of so long a text")
    walker.nodes += len(source)
    tree = parsed(source.lstrip(" \t") if mode == "eval" else source, mode)
    scope = Scope(outer) if outer is not None else scope if scope.outer is None else Scope({}, scope)
    scope = scope if inner is None else Scope(inner, scope)
    with walker.frame("<module>"):
        return walker.value(tree.body, scope) if mode == "eval" else walker.run(tree.body, scope)


SCOPED = {
    "exec": Scoped(partial(_walk, "exec")), "eval": Scoped(partial(_walk, "eval")),
    "globals": Scoped(lambda _, scope: scope.module.names), "locals": Scoped(lambda _, scope: scope.names),
}  # fmt: skip
