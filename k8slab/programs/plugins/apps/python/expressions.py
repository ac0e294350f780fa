"""The expression evaluator of the Python interpreter."""

from __future__ import annotations

import ast
import operator
from collections.abc import Callable, Iterator
from typing import Any

from k8slab.programs.plugins.apps.python import costs
from k8slab.programs.plugins.apps.python.allowlist import INSTANCES, ITERATORS, admit
from k8slab.programs.plugins.apps.python.attributes import attribute, parent
from k8slab.programs.plugins.apps.python.eval_exec import Scoped
from k8slab.programs.plugins.apps.python.limits import (
    MAX_LENGTH,
    MAX_NODES,
    Bulk,
    Busy,
    Unfollowed,
    bearable,
    binary,
    bounded_format,
    joined,
)
from k8slab.programs.plugins.apps.python.values import Bound, Function, Scope, meant
from k8slab.programs.runtime.meter import Meter

OPERATORS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.Div: operator.truediv,
    ast.FloorDiv: operator.floordiv, ast.Mod: operator.mod, ast.Pow: operator.pow, ast.LShift: operator.lshift,
    ast.RShift: operator.rshift, ast.BitOr: operator.or_, ast.BitAnd: operator.and_, ast.BitXor: operator.xor,
    ast.MatMult: operator.matmul,
}  # fmt: skip
_LINEAR = frozenset((operator.add, operator.sub, operator.floordiv, operator.mod))
"""Operators whose results need no check when both sides are small integers."""
_WORD = 1 << 64
UNARY: dict[type, Callable[[Any], Any]] = {
    ast.USub: operator.neg, ast.UAdd: operator.pos, ast.Not: operator.not_, ast.Invert: operator.invert,
}  # fmt: skip
COMPARISONS: dict[type, Callable[[Any, Any], Any]] = {
    ast.Eq: operator.eq, ast.NotEq: operator.ne, ast.Lt: operator.lt, ast.LtE: operator.le, ast.Gt: operator.gt,
    ast.GtE: operator.ge, ast.Is: operator.is_, ast.IsNot: operator.is_not,
    ast.In: lambda left, right: left in right, ast.NotIn: lambda left, right: left not in right,
}  # fmt: skip
GOES_THROUGH = (
    all, any, bytes, bytearray, dict, enumerate, filter, frozenset, iter, list, map, max, min, set, sorted,
    sum, tuple, zip,
)  # fmt: skip
"""The built-in functions that iterate over their arguments."""
NODE_STEPS = 2
CONVERSIONS: dict[int, Callable[[Any], Any]] = {-1: lambda value: value, 115: str, 114: repr, 97: ascii}


class Expressions:
    """The part of the interpreter that evaluates expressions in a scope.

    Attributes:
        at: the node being evaluated, for tracebacks.
        nodes: the number of nodes evaluated since virtual time last advanced.
        spared: the number of nodes skipped because a function's result was cached.
        starred: a simulated module that was imported with `*`, and so may lack names of the real one.
    """

    def __init__(self, builtin: dict[str, Any], weigh: Callable[[int], None], meter: Meter) -> None:
        self.builtin, self.weigh, self.meter = builtin, weigh, meter
        self.at: Any = None
        self.nodes = self.spared = 0
        self.starred = ""
        self.known: dict[type, Any] = {}

    def value(self, node: Any, scope: Scope) -> Any:
        """Evaluate an expression."""
        self.nodes += 1
        self.meter.budget.spend(NODE_STEPS)
        if self.nodes > MAX_NODES:
            self.tired()
        kind = type(node)
        if (handler := self.known.get(kind)) is None:
            handler = self.known[kind] = getattr(self, "_" + kind.__name__, None)
            if handler is None:
                raise Unfollowed(f"'{kind.__name__.lower()}' expressions")
        found = handler(node, scope)
        return found if type(found) in INSTANCES else admit(found)

    def _Constant(self, node: ast.Constant, scope: Scope) -> Any:
        return node.value

    def _Name(self, node: ast.Name, scope: Scope) -> Any:
        self.at = node
        try:
            return scope.find(node.id)
        except KeyError:
            pass
        if node.id in self.builtin:
            return self.builtin[node.id]
        import builtins

        if hasattr(builtins, node.id):
            raise Unfollowed(f"{node.id}()")
        if self.starred:
            raise Unfollowed(f"{node.id}, which `from {self.starred} import *` may define")
        known = [*scope.names, *scope.module.names, *self.builtin]
        raise meant(NameError(f"name '{node.id}' is not defined"), node.id, known)

    def _BinOp(self, node: ast.BinOp, scope: Scope) -> Any:
        left, right = self.value(node.left, scope), self.value(node.right, scope)
        self.at = node
        return self.binary(node.op, left, right)

    def binary(self, sign: ast.operator, left: Any, right: Any) -> Any:
        """Apply a binary operator. Large integers cost more steps."""
        if isinstance(left, int) and left.bit_length() > 2000:
            self.nodes += left.bit_length() // 200
        action = OPERATORS[type(sign)]
        is_small = type(left) is type(right) is int and abs(left) | abs(right) < _WORD
        if type(left) is float or (is_small and action in _LINEAR):
            return action(left, right)
        costs.before_operator(self.meter, action, left, right)
        return costs.made(self.meter, binary(action, left, right, self.weigh))

    def _UnaryOp(self, node: ast.UnaryOp, scope: Scope) -> Any:
        value = self.value(node.operand, scope)
        self.at = node
        return UNARY[type(node.op)](value)

    def _BoolOp(self, node: ast.BoolOp, scope: Scope) -> Any:
        wanted = isinstance(node.op, ast.Or)
        value: Any = None
        for part in node.values:
            value = self.value(part, scope)
            if bool(value) == wanted:
                return value
        return value

    def _Compare(self, node: ast.Compare, scope: Scope) -> Any:
        left, result = self.value(node.left, scope), True
        for sign, part in zip(node.ops, node.comparators, strict=True):
            right = self.value(part, scope)
            self.at = node
            other = right
            if type(right) is not int and not isinstance(sign, ast.Is | ast.IsNot):
                other = costs.before_comparison(self.meter, left, right, isinstance(sign, ast.In | ast.NotIn))
            result = COMPARISONS[type(sign)](left, other)
            if not result:
                return result
            left = right
        return result

    def _IfExp(self, node: ast.IfExp, scope: Scope) -> Any:
        return self.value(node.body if self.value(node.test, scope) else node.orelse, scope)

    def _Call(self, node: ast.Call, scope: Scope) -> Any:
        function = self.value(node.func, scope)
        if function is sum and (found := self.total(node, scope)) is not None:
            return found
        args = list(self._items(node.args, scope))
        named: dict[str, Any] = {}
        for keyword in node.keywords:
            value = self.value(keyword.value, scope)
            named.update(
                {keyword.arg: value} if keyword.arg else {key: admit(each) for key, each in dict(value).items()}
            )
        self.at = node
        if function is parent and not args:
            args = [scope.find("__class__"), next(iter(scope.names.values()))]
        if function in (bytes, bytearray) and args and isinstance(args[0], int) and args[0] > MAX_LENGTH:
            return Bulk(function, args[0], self.weigh)
        if function is sum and isinstance(args[0], range) and args[0]:
            args[0] = [(args[0][0] + args[0][-1]) * len(args[0]) // 2]
        if function in (str, repr) and args and type(args[0]) is Bulk:
            raise Unfollowed("the text of a value of many megabytes")
        if function in GOES_THROUGH and any(type(each) in (range, Bulk) for each in args):
            args = [self.items(each) if isinstance(each, range | Bulk) else each for each in args]
        if type(function) is Scoped:
            return function.action(self, scope, *args)
        # A direct call keeps the depth of a script's recursion within the host's limit.
        is_own = type(function) in (Function, Bound)
        return function(*args, **named) if is_own else costs.call(self.meter, function, *args, **named)

    def _items(self, nodes: list[ast.expr], scope: Scope) -> Iterator[Any]:
        for part in nodes:
            if isinstance(part, ast.Starred):
                yield from self.items(self.value(part.value, scope))
            else:
                yield self.value(part, scope)

    def _Attribute(self, node: ast.Attribute, scope: Scope) -> Any:
        value = self.value(node.value, scope)
        self.at = node
        return attribute(value, node.attr)

    def _Subscript(self, node: ast.Subscript, scope: Scope) -> Any:
        value, key = self.value(node.value, scope), self.value(node.slice, scope)
        self.at = node
        self.hashed(key)
        if isinstance(value, Bulk):
            raise Unfollowed("a part of a value of many megabytes")
        return costs.made(self.meter, value[key]) if type(key) is slice else value[key]

    def hashed(self, key: Any) -> Any:
        """Charge the hash of a key, and return the key."""
        if isinstance(key, tuple):
            self.meter.visit(key)
        return key

    def _Slice(self, node: ast.Slice, scope: Scope) -> slice:
        return slice(
            *(None if part is None else self.value(part, scope) for part in (node.lower, node.upper, node.step))
        )

    def _List(self, node: ast.List, scope: Scope) -> list[Any]:
        return costs.made(self.meter, list(self._items(node.elts, scope)))

    def _Tuple(self, node: ast.Tuple, scope: Scope) -> tuple[Any, ...]:
        return costs.made(self.meter, tuple(self._items(node.elts, scope)))

    def _Set(self, node: ast.Set, scope: Scope) -> set[Any]:
        return self.meter.made(set(map(self.hashed, self._items(node.elts, scope))))

    def _Dict(self, node: ast.Dict, scope: Scope) -> dict[Any, Any]:
        found: dict[Any, Any] = {}
        for key, part in zip(node.keys, node.values, strict=True):
            if key is None:
                found.update(self.value(part, scope))
            else:
                found[self.hashed(self.value(key, scope))] = self.value(part, scope)
        return costs.made(self.meter, found)

    def _JoinedStr(self, node: ast.JoinedStr, scope: Scope) -> str:
        parts = [str(self.value(part, scope)) for part in node.values]
        joined(parts)
        return self.meter.made("".join(parts))

    def _FormattedValue(self, node: ast.FormattedValue, scope: Scope) -> str:
        value = self.value(node.value, scope)
        if type(value) not in (str, int, float):
            bearable(value)
            self.meter.reserve(self.meter.visit(value, 4))
        value = CONVERSIONS[node.conversion](value)
        form = self.value(node.format_spec, scope) if node.format_spec else ""
        self.at = node
        return format(value, bounded_format(":" + form)[1:])

    def _NamedExpr(self, node: ast.NamedExpr, scope: Scope) -> Any:
        value = self.value(node.value, scope)
        scope.set(node.target.id, value)
        return value

    def _Await(self, node: ast.Await, scope: Scope) -> Any:
        from k8slab.programs.plugins.apps.python.stdlib.asyncio_module import awaited

        value = self.value(node.value, scope)
        self.at = node
        return awaited(value)

    def _Lambda(self, node: ast.Lambda, scope: Scope) -> Function:
        return self.function("<lambda>", node, scope)

    def function(self, name: str, node: Any, scope: Scope) -> Function:
        """Create the function object for a `def` or `lambda`."""
        defaults = [self.value(part, scope) for part in node.args.defaults]
        named = [None if part is None else self.value(part, scope) for part in node.args.kw_defaults]
        self.meter.budget.spend(8)
        return Function(name, node, scope, (defaults, named), self.call)

    def call(self, function: Function, args: tuple[Any, ...], named: dict[str, Any]) -> Any:
        """Call a function of the script."""
        raise NotImplementedError

    def tired(self) -> None:
        """Handle reaching the limit of nodes evaluated without time advancing. Raises Busy."""
        raise Busy

    def total(self, node: ast.Call, scope: Scope) -> Any:
        """Return the result of `sum` if it can be computed without every item, and otherwise None."""
        raise NotImplementedError

    def assign(self, target: Any, value: Any, scope: Scope) -> None:
        """Execute `target = value`."""
        raise NotImplementedError

    def _ListComp(self, node: ast.ListComp, scope: Scope) -> list[Any]:
        return [self.value(node.elt, inner) for inner in self._turns(node.generators, Scope({}, scope))]

    def _GeneratorExp(self, node: ast.GeneratorExp, scope: Scope) -> Iterator[Any]:
        return (self.value(node.elt, inner) for inner in self._turns(node.generators, Scope({}, scope)))

    def _SetComp(self, node: ast.SetComp, scope: Scope) -> set[Any]:
        return {self.hashed(self.value(node.elt, inner)) for inner in self._turns(node.generators, Scope({}, scope))}

    def _DictComp(self, node: ast.DictComp, scope: Scope) -> dict[Any, Any]:
        turns = self._turns(node.generators, Scope({}, scope))
        return {self.hashed(self.value(node.key, inner)): self.value(node.value, inner) for inner in turns}

    def _turns(self, loops: list[ast.comprehension], scope: Scope) -> Iterator[Scope]:
        if not loops:
            yield scope
            return
        first, *rest = loops
        for item in self.items(self.value(first.iter, scope)):
            self.assign(first.target, item, scope)
            if all(self.value(test, scope) for test in first.ifs):
                yield from self._turns(rest, scope)

    def items(self, value: Any) -> Iterator[Any]:
        """Iterate over a value for a loop, charging for each item."""
        if isinstance(value, Bulk):
            raise Unfollowed("a loop over a value of many megabytes")
        fresh = type(value) in ITERATORS
        for item in value:
            self.nodes += 1
            self.meter.budget.spend()
            if self.nodes > MAX_NODES:
                self.tired()
            yield admit(costs.made(self.meter, item) if fresh else item)
