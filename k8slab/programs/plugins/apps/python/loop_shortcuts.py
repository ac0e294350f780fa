"""Shortcuts for long CPU-bound loops, whose results are found without running every iteration.

A sample of iterations is run. If the values that a loop carries between iterations are integer sums of polynomials in
the counter, the sample determines them exactly for every later iteration. Other sums are left unknown. A script that
only burns CPU and never reads them continues; one that reads them raises Busy.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.plugins.apps.python.limits import MAX_NODES, Busy

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.evaluator import Walker
    from k8slab.programs.plugins.apps.python.values import Scope

LONG = 100
"""Loops with up to this many iterations are run in full."""
SAMPLE = 16
MAX_DEGREE = SAMPLE - 2
MAX_KNOWN = 64
SPEED = 80
"""The number of syntax nodes that real Python evaluates per microsecond."""
TOTAL = " total"
"""A variable name that no script can use."""
PURE = frozenset("abs int float min max round pow divmod bool range".split())
MODULES = frozenset(("math", "random"))
STATEMENTS = (ast.Assign, ast.AugAssign, ast.Expr, ast.If, ast.Pass, ast.For)
EXPRESSIONS = (
    ast.Name, ast.BinOp, ast.UnaryOp, ast.BoolOp, ast.Compare, ast.IfExp, ast.operator, ast.unaryop, ast.boolop,
    ast.cmpop, ast.expr_context,
)  # fmt: skip


class Open:
    """The unknown numeric result of a skipped loop. Reading it raises Busy."""

    ATTRIBUTES = ()

    def _also(self, *other: Any) -> Open:
        return self

    def _read(self, *other: Any) -> Any:
        raise Busy

    __add__ = __radd__ = __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = __rtruediv__ = _also
    __floordiv__ = __rfloordiv__ = __mod__ = __rmod__ = __pow__ = __rpow__ = __neg__ = __abs__ = _also
    __and__ = __rand__ = __or__ = __ror__ = __xor__ = __rxor__ = __lshift__ = __rshift__ = _also
    __str__ = __repr__ = __format__ = __bool__ = __float__ = __int__ = __index__ = __round__ = __hash__ = _read
    __eq__ = __ne__ = __lt__ = __le__ = __gt__ = __ge__ = _read


class Loop(NamedTuple):
    """The analysis of a loop that only does arithmetic.

    Attributes:
        carried: the names whose values carry over from one iteration to the next.
        exact: the carried names that are polynomials in the iteration number.
        stored: all names that it assigns.
        read: all names that it reads.
    """

    carried: tuple[str, ...]
    exact: frozenset[str]
    stored: frozenset[str]
    read: tuple[str, ...]


class Leap(NamedTuple):
    """The state of a loop just before its last iteration.

    Attributes:
        values: the values of its variables at that point.
        took: the CPU time of the skipped iterations, in microseconds.
        spent: the number of syntax nodes evaluated for the sample.
        turns: the number of skipped iterations.
    """

    values: dict[str, Any]
    took: int
    spent: int
    turns: int

    def settle(self, walker: Walker, scope: Scope) -> None:
        """Apply this state to the scope, and charge the CPU time."""
        for name, value in self.values.items():
            scope.set(name, value)
        walker.nodes += min(1000, self.turns)
        walker.compute(self.took)


@lru_cache(maxsize=2048)
def computing(node: ast.For | ast.While) -> Loop | None:
    """Analyse a loop. Return None if it does more than arithmetic."""
    if node.orelse or not all(map(_pure, node.body)) or (isinstance(node, ast.For) and not _name(node.target)):
        return None
    counter = {node.target.id: 1} if isinstance(node, ast.For) and isinstance(node.target, ast.Name) else {}
    stored = {part.id for part in _parts(node.body) if isinstance(part, ast.Name) and isinstance(part.ctx, ast.Store)}
    degrees: dict[str, int | None] = dict(counter)
    carried: set[str] = set()
    _follow(node.body, degrees, stored, carried, False)
    exact = frozenset(name for name in carried if (degrees.get(name) or 0) <= MAX_DEGREE and degrees.get(name))
    names = {part.id for part in _parts(node.body) if isinstance(part, ast.Name)}
    return Loop(tuple(sorted(carried)), exact, frozenset(stored), tuple(sorted(names - stored | carried)))


def _parts(body: list[ast.stmt]) -> Iterator[ast.AST]:
    for statement in body:
        yield from ast.walk(statement)


def _name(node: ast.AST) -> bool:
    return isinstance(node, ast.Name)


def _pure(node: ast.AST) -> bool:
    """Return whether a statement or expression only does arithmetic."""
    if isinstance(node, ast.Constant):
        return isinstance(node.value, int | float)
    if isinstance(node, ast.Call):
        called = node.func
        known = isinstance(called, ast.Name) and called.id in PURE
        if isinstance(called, ast.Attribute) and isinstance(called.value, ast.Name):
            known = called.value.id in MODULES
        return known and not node.keywords and all(map(_pure, node.args))
    if isinstance(node, ast.For):
        ranged = (
            isinstance(node.iter, ast.Call) and isinstance(node.iter.func, ast.Name) and node.iter.func.id == "range"
        )
        if not ranged or node.orelse:
            return False
    if isinstance(node, ast.Assign) and not all(map(_name, node.targets)):
        return False
    if isinstance(node, ast.AugAssign | ast.For) and not _name(node.target):
        return False
    return isinstance(node, STATEMENTS + EXPRESSIONS) and all(map(_pure, ast.iter_child_nodes(node)))


def _follow(
    body: list[ast.stmt], degrees: dict[str, int | None], stored: set[str], carried: set[str], unsure: bool
) -> None:
    """Track each name's value through one iteration: its polynomial degree, or None if it is no polynomial."""
    for node in body:
        if isinstance(node, ast.If):
            carried |= _read_before_assignment(node.test, degrees, stored)
            _follow([*node.body, *node.orelse], degrees, stored, carried, True)
        elif isinstance(node, ast.For) and isinstance(node.target, ast.Name):
            early = _read_before_assignment(node.iter, degrees, stored)
            carried |= early
            fixed = not any(
                isinstance(part, ast.Name) and part.id in stored | {*degrees} for part in ast.walk(node.iter)
            )
            degrees[node.target.id] = 0
            _follow(node.body, degrees, stored, carried, unsure or not fixed)
        elif isinstance(node, ast.Assign | ast.AugAssign):
            _assigned(node, degrees, stored, carried, unsure)
        elif isinstance(node, ast.Expr):
            carried |= _read_before_assignment(node.value, degrees, stored)


def _assigned(node: Any, degrees: dict[str, int | None], stored: set[str], carried: set[str], unsure: bool) -> None:
    value: Any = node.value
    sign = getattr(node, "op", None)
    names = [target.id for target in getattr(node, "targets", [getattr(node, "target", None)])]
    if sign is None and isinstance(value, ast.BinOp) and isinstance(value.left, ast.Name) and names == [value.left.id]:
        value, sign = value.right, value.op
    early = _read_before_assignment(value, degrees, stored)
    carried |= early
    degree = None if early or unsure else _degree(value, degrees)
    for name in names:
        if sign is not None or unsure:
            if name not in degrees or name in carried:
                carried.add(name)
            summed = isinstance(sign, ast.Add | ast.Sub) and degree is not None and degrees.get(name, 0) is not None
            degrees[name] = max(degree or 0, degrees.get(name) or 0) + 1 if summed else None
        else:
            degrees[name] = None if name in carried else degree


def _read_before_assignment(node: ast.AST, degrees: dict[str, int | None], stored: set[str]) -> set[str]:
    """Return the names that are read before the iteration has assigned them."""
    names = {part.id for part in ast.walk(node) if isinstance(part, ast.Name)}
    return {name for name in names if name in stored and name not in degrees}


def _degree(node: Any, degrees: dict[str, int | None]) -> int | None:
    if isinstance(node, ast.Constant):
        return 0 if isinstance(node.value, int) else None
    if isinstance(node, ast.Name):
        return degrees.get(node.id, 0)
    if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.USub):
        return _degree(node.operand, degrees)
    if not isinstance(node, ast.BinOp):
        return None
    left, right = _degree(node.left, degrees), _degree(node.right, degrees)
    if left is None or right is None:
        return None
    power: Any = getattr(node.right, "value", None)
    if isinstance(node.op, ast.Pow):
        return int(left * power) if type(power) is int and power >= 0 else None
    return {ast.Add: max(left, right), ast.Sub: max(left, right), ast.Mult: left + right}.get(type(node.op))


def later(values: list[Any], turns: int) -> Any:
    """Extrapolate the values of consecutive iterations by `turns` more. Return Open if that is impossible."""
    if not all(type(value) is int for value in values):
        return Open()
    found, factor, at = 0, 1, len(values) - 1 + turns
    row = values
    for step in range(len(values)):
        found += row[0] * factor
        factor = factor * (at - step) // (step + 1)
        row = [after - before for before, after in pairwise(row)]
        if not any(row):
            return found if len(row) else Open()
    return Open()


class Sample:
    """A sample of a loop's iterations, used to extrapolate later ones."""

    def __init__(self, walker: Walker, loop: Loop, scope: Scope) -> None:
        self.walker, self.loop, self.scope = walker, loop, scope
        self.nodes = walker.nodes
        self.values: dict[str, list[Any]] = {name: [] for name in loop.carried}

    def note(self) -> None:
        """Record the carried values at the end of an iteration."""
        for name, values in self.values.items():
            values.append(self.scope.find(name))

    def leap(self, turns: int) -> Leap | None:
        """Return the loop's state `turns` iterations later, or None if they must and can be run in full."""
        spent = self.walker.nodes - self.nodes
        found = {name: later(each, turns) if name in self.loop.exact else Open() for name, each in self.values.items()}
        # a loop that counts random events probably reads the count, so allow more nodes
        most = MAX_NODES * (3 if "random" in self.loop.read else 1) // 4
        if any(isinstance(value, Open) for value in found.values()) and spent * turns // SAMPLE < most:
            return None
        return Leap(found, spent * turns // SAMPLE // SPEED, spent, turns)


def hurried(walker: Walker, node: ast.For, turns: Any, scope: Scope) -> Any:
    """Run the first iterations of a `for` loop, skip to the last if possible, and return the remaining items."""
    loop = computing(node) if isinstance(turns, range) and len(turns) > LONG else None
    if loop is None:
        return turns
    key = _state(loop, turns, scope)
    known: dict[Any, Any] = node.__dict__.setdefault("known", {})
    if key in known:
        walker.nodes += known[key].spent
        known[key].settle(walker, scope)
        return turns[-1:]
    sample = Sample(walker, loop, scope)
    for item in turns[:SAMPLE]:
        walker.tick()
        scope.set(node.target.id, item)  # type: ignore[attr-defined]
        walker.run(node.body, scope)
        sample.note()
    found = sample.leap(len(turns) - SAMPLE - 1)
    if found is None:
        return turns[SAMPLE:]
    if key is not None and len(known) < MAX_KNOWN:
        known[key] = found
    found.settle(walker, scope)
    return turns[-1:]


def _state(loop: Loop, turns: range, scope: Scope) -> Any:
    """Return a cache key of all inputs to a loop, or None if the loop uses random numbers."""
    values: list[Any] = [turns]
    for name in loop.read:
        try:
            value = scope.find(name)
        except (KeyError, NameError):
            value = None
        if type(value) not in (int, float, bool, Open, type(None)) and name not in PURE and name != "math":
            return None
        values.append("open" if isinstance(value, Open) else (type(value), value) if name not in PURE else name)
    return tuple(values)


SIGNS: dict[type, int] = {ast.Lt: 0, ast.LtE: 1, ast.Gt: 0, ast.GtE: 1, ast.NotEq: 0}


def hurry(walker: Walker, node: ast.While, scope: Scope) -> None:
    """Run the first iterations of `while name < limit`, and skip to the last one if possible."""
    test = node.test
    if not isinstance(test, ast.Compare) or len(test.ops) > 1 or type(test.ops[0]) not in SIGNS:
        return
    loop = computing(node)
    if loop is None or not isinstance(test.left, ast.Name) or test.left.id not in loop.exact:
        return
    bound = test.comparators[0]
    if not isinstance(bound, ast.Constant | ast.Name) or getattr(bound, "id", "") in loop.stored:
        return
    sample = Sample(walker, loop, scope)
    for _ in range(SAMPLE):
        if not walker.value(test, scope):
            return
        walker.tick()
        walker.run(node.body, scope)
        sample.note()
    counts, limit = sample.values[test.left.id], walker.value(bound, scope)
    if not all(type(each) is int for each in (*counts, limit)):
        return
    step = counts[1] - counts[0]
    rises = isinstance(test.ops[0], ast.Lt | ast.LtE) or (isinstance(test.ops[0], ast.NotEq) and limit > counts[-1])
    if later(counts, 1) != counts[-1] + step or step == 0 or (step > 0) != rises:
        return
    turns = (abs(limit - counts[-1]) - 1 + SIGNS[type(test.ops[0])]) // abs(step)
    if turns > LONG and not (isinstance(test.ops[0], ast.NotEq) and (limit - counts[-1]) % step):
        found = sample.leap(turns)
        if found is not None:
            found.settle(walker, scope)


@lru_cache(maxsize=2048)
def _adding(node: ast.GeneratorExp) -> ast.For | None:
    """Rewrite `sum(... for ... in range(...))` as a loop. Return None if it does more than arithmetic."""
    first, value = node.generators[0], ast.AugAssign(ast.Name(TOTAL, ast.Store()), ast.Add(), node.elt)
    body: list[ast.stmt] = [value] if not first.ifs else [ast.If(ast.BoolOp(ast.And(), first.ifs), [value], [])]
    loop = ast.For(first.target, first.iter, body, [])
    ast.fix_missing_locations(ast.copy_location(loop, node))
    return loop if len(node.generators) == 1 and _pure(loop) and computing(loop) else None


def total(walker: Walker, node: ast.Call, scope: Scope) -> Any:
    """Return the `sum` of a numeric generator expression, or None if it must be iterated in full."""
    if len(node.args) != 1 or not isinstance(node.args[0], ast.GeneratorExp) or node.keywords:
        return None
    loop = _adding(node.args[0])
    if loop is None:
        return None
    inner = type(scope)({TOTAL: 0}, scope)
    walker.run([loop], inner)
    return inner.names[TOTAL]
