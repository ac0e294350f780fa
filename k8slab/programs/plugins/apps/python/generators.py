"""Generator functions in scripts, whose statements run from one `yield` to the next."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.runtime.host_barrier import confined

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.evaluator import Walker
    from k8slab.programs.plugins.apps.python.values import Scope


@lru_cache(maxsize=2048)
def yields(node: ast.AST) -> bool:
    """Return whether a statement or function contains a `yield`, not counting nested functions."""
    left = list(ast.iter_child_nodes(node))
    while left:
        part = left.pop()
        if isinstance(part, ast.Yield | ast.YieldFrom):
            return True
        if not isinstance(part, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda | ast.ClassDef):
            left.extend(ast.iter_child_nodes(part))
    return False


def steps(walker: Walker, body: list[ast.stmt], scope: Scope) -> Iterator[Any]:
    """Run a generator's statements, pausing at each `yield`."""
    from k8slab.programs.plugins.apps.python.evaluator import Return

    try:
        yield from _run(walker, body, scope)
    except Return:
        return


def _run(walker: Walker, body: list[ast.stmt], scope: Scope) -> Iterator[Any]:
    for statement in body:
        if not yields(statement):
            walker.run([statement], scope)
        elif isinstance(statement, ast.Expr | ast.Assign) and isinstance(statement.value, ast.Yield | ast.YieldFrom):
            yield from _yield(walker, statement, scope)
        elif isinstance(statement, ast.If):
            chosen = statement.body if walker.value(statement.test, scope) else statement.orelse
            yield from _run(walker, chosen, scope)
        elif isinstance(statement, ast.While | ast.For):
            yield from _loop(walker, statement, scope)
        elif isinstance(statement, ast.Try):
            yield from _guarded(walker, statement, scope)
        elif isinstance(statement, ast.With) and len(statement.items) == 1:
            yield from _managed(walker, statement, scope)
        else:
            raise Unfollowed(f"'yield' within '{type(statement).__name__.lower()}'")


def _yield(walker: Walker, statement: Any, scope: Scope) -> Iterator[Any]:
    node = statement.value
    value = walker.value(node.value, scope) if node.value is not None else None
    sent = None
    if isinstance(node, ast.YieldFrom):
        yield from walker.items(value)
    else:
        sent = yield value
    for target in getattr(statement, "targets", ()):
        walker.assign(target, sent, scope)


def _guarded(walker: Walker, statement: ast.Try, scope: Scope) -> Iterator[Any]:
    from k8slab.programs.plugins.apps.python.evaluator import NOT_THEIRS, Break, Continue, Return

    try:
        yield from _run(walker, statement.body, scope)
    except NOT_THEIRS:
        raise
    except (Break, Continue, Return, GeneratorExit):
        if not walker.ended:
            confined(walker.run)(statement.finalbody, scope)  # the garbage collector can get here at any time
        raise
    except BaseException as error:
        handler = next(
            (
                each
                for each in statement.handlers
                if each.type is None or isinstance(error, walker.value(each.type, scope))
            ),
            None,
        )
        if handler is not None:
            walker._handle(handler, error, scope)
        walker.run(statement.finalbody, scope)
        if handler is None:
            raise
        return
    yield from _run(walker, [*statement.orelse, *statement.finalbody], scope)


def _managed(walker: Walker, statement: ast.With, scope: Scope) -> Iterator[Any]:
    manager = walker.value(statement.items[0].context_expr, scope)
    entered = manager.__enter__()
    if statement.items[0].optional_vars is not None:
        walker.assign(statement.items[0].optional_vars, entered, scope)
    yield from _run(walker, statement.body, scope)
    manager.__exit__(None, None, None)


def _loop(walker: Walker, statement: Any, scope: Scope) -> Iterator[Any]:
    from k8slab.programs.plugins.apps.python.evaluator import Break, Continue

    for item in _turns(walker, statement, scope):
        if isinstance(statement, ast.For):
            walker.assign(statement.target, item, scope)
        try:
            yield from _run(walker, statement.body, scope)
        except Continue:
            continue
        except Break:
            return
    yield from _run(walker, statement.orelse, scope)


def _turns(walker: Walker, statement: Any, scope: Scope) -> Iterator[Any]:
    if isinstance(statement, ast.For):
        yield from walker.items(walker.value(statement.iter, scope))
        return
    while walker.value(statement.test, scope):
        yield None
