"""Expressions of JavaScript: values, members, operators."""

from __future__ import annotations

import math
from typing import Any

from k8slab.programs.plugins.apps.javascript.members import Members
from k8slab.programs.plugins.apps.javascript.scope import BITS, Scope, Short, Walk, signed
from k8slab.programs.plugins.apps.javascript.syntax import Node
from k8slab.programs.plugins.apps.javascript.values import (
    UNDEFINED,
    Accessor,
    Function,
    Thing,
    alike,
    method,
    number,
    same,
    text,
    truthy,
    type_of,
    whole,
)
from k8slab.programs.plugins.apps.python.limits import Unfollowed


class Expressions(Members):
    """The evaluator of expressions."""

    def _sequence(self, scope: Scope, nodes: tuple[Node, ...]) -> Walk:
        value: Any = UNDEFINED
        for node in nodes:
            value = yield from self.value(node, scope)
        return value

    def _this(self, scope: Scope) -> Walk:
        return self.named("this", scope)
        yield

    def _super(self, scope: Scope) -> Walk:
        return self.named("super", scope)
        yield

    def _array(self, scope: Scope, items: tuple[Node, ...]) -> Walk:
        return self.heap.keep((yield from self.collected(items, scope)))

    def _object(self, scope: Scope, members: tuple[Any, ...]) -> Walk:
        made = Thing({})
        self.heap.budget.spend(4)
        for kind, key, node in members:
            value = yield from self.value(node, scope)
            if kind == "spread":
                made.items.update({name: self.get(value, name) for name in self.keys(value)})
            else:
                word = text((yield from self.value(key, scope)))
                if isinstance(value, Function) and not value.name:
                    value.items["name"] = word
                self.define(made, kind, word, value)
        return self.heap.keep(made)

    def _template(self, scope: Scope, strings: tuple[str, ...], nodes: tuple[Node, ...]) -> Walk:
        result = strings[0]
        for node, after in zip(nodes, strings[1:], strict=True):
            result = self.joined(self.joined(result, (yield from self.value(node, scope))), after)
        return result

    def _regex(self, scope: Scope, pattern: str, flags: str) -> Walk:
        return self.make(self.named("RegExp", scope), [pattern, flags])
        yield

    def _member(self, scope: Scope, holder: Node, key: Node, optional: bool) -> Walk:
        value = yield from self.value(holder, scope)
        if optional and (value is None or value is UNDEFINED):
            raise Short
        return self.get(value, (yield from self.value(key, scope)))

    def _chain(self, scope: Scope, node: Node) -> Walk:
        try:
            return (yield from self.value(node, scope))
        except Short:
            return UNDEFINED

    def _conditional(self, scope: Scope, condition: Node, yes: Node, no: Node) -> Walk:
        return (yield from self.value(yes if truthy((yield from self.value(condition, scope))) else no, scope))

    def _logical(self, scope: Scope, sign: str, left: Node, right: Node) -> Walk:
        value = yield from self.value(left, scope)
        return (yield from self.value(right, scope)) if _goes_on(sign, value) else value

    def _assign(self, scope: Scope, sign: str, target: Node, node: Node) -> Walk:
        if sign == "=":
            value = yield from self.value(node, scope)
        else:
            old = yield from self.value(target, scope)
            if sign[:-1] in ("&&", "||", "??") and not _goes_on(sign[:-1], old):
                return old
            new = yield from self.value(node, scope)
            value = new if sign[:-1] in ("&&", "||", "??") else self.compute(sign[:-1], old, new)
        yield from self.bind(target, value, scope)
        return value

    def _update(self, scope: Scope, sign: str, before: bool, target: Node) -> Walk:
        old = number((yield from self.value(target, scope)))
        new = whole(old + (1 if sign == "++" else -1))
        yield from self.bind(target, new, scope)
        return new if before else old

    def _unary(self, scope: Scope, sign: str, node: Node) -> Walk:
        if sign == "typeof" and node[0] == "name" and node[1] != "undefined" and scope.holder(node[1]) is None:
            return "undefined"
        if sign == "delete" and node[0] == "member":
            holder = yield from self.value(node[1], scope)
            if isinstance(holder, list) or id(holder) in self.frozen:
                raise Unfollowed("delete on an array or a frozen object")
            if isinstance(holder, Thing):
                holder.items.pop(text((yield from self.value(node[2], scope))), None)
            return True
        value = yield from self.value(node, scope)
        if sign == "!":
            return not truthy(value)
        if sign == "typeof":
            return type_of(value)
        if sign == "void":
            return UNDEFINED
        if sign == "~":
            return ~signed(value)
        return number(value) if sign == "+" else whole(-number(value))

    def _binary(self, scope: Scope, sign: str, left: Node, right: Node) -> Walk:
        first = yield from self.value(left, scope)
        return self.compute(sign, first, (yield from self.value(right, scope)))

    def compute(self, sign: str, left: Any, right: Any) -> Any:
        """Apply a binary operator to two values."""
        if sign in ("===", "!=="):
            return same(left, right) == (sign == "===")
        if sign in ("==", "!="):
            self.heap.visit((left, right) if {type(left), type(right)} in ({list, str}, {list, int}) else ())
            return alike(left, right) == (sign == "==")
        if sign == "in":
            return right.find(text(left)) is not None if isinstance(right, Thing) else text(left) in self.keys(right)
        if sign == "instanceof":
            return self.is_one(left, right)
        left, right = method(left, "valueOf"), method(right, "valueOf")
        if sign == "+" and not all(isinstance(each, (int, float)) or each is None for each in (left, right)):
            if any(each is UNDEFINED for each in (left, right)) and not any(
                isinstance(each, (str, Thing, list)) for each in (left, right)
            ):
                return math.nan
            return self.joined(left, right)
        if sign in ("<", ">", "<=", ">="):
            if not (isinstance(left, str) and isinstance(right, str)):
                left, right = number(left), number(right)
            return {"<": left < right, ">": left > right, "<=": left <= right, ">=": left >= right}[sign]
        return whole(_arithmetic(sign, number(left), number(right)))

    def joined(self, left: Any, right: Any) -> str:
        """Join two values as strings. Raises OverBudget."""
        if isinstance(left, list) or isinstance(right, list):
            self.heap.visit((left, right))
        left, right = text(left), text(right)
        self.heap.reserve(len(left) + len(right))
        return str(self.heap.keep(left + right))

    def define(self, thing: Thing, kind: str, name: str, value: Any) -> None:
        """Define an object's own property, getter or setter."""
        if kind == "value":
            thing.items[name] = value
            return
        found = thing.items.get(name)
        accessor = found if isinstance(found, Accessor) else Accessor()
        thing.items[name] = accessor
        if kind == "get":
            accessor.getter = value
        else:
            accessor.setter = value


def _goes_on(sign: str, value: Any) -> bool:
    """Return whether a logical operator evaluates its right side."""
    if sign == "??":
        return value is None or value is UNDEFINED
    return truthy(value) == (sign == "&&")


def _arithmetic(sign: str, left: Any, right: Any) -> Any:
    if sign in ("&", "|", "^", "<<", ">>", ">>>"):
        first, second = signed(left), signed(right)
        if sign == ">>>":
            return (first % BITS) >> (second % 32)
        shifts = {"<<": first << (second % 32), ">>": first >> (second % 32)}
        return signed(shifts.get(sign, {"&": first & second, "|": first | second, "^": first ^ second}.get(sign)))
    try:
        if sign == "/":
            return left / right
        if sign == "%":
            return math.fmod(left, right)
        if sign == "**":
            return math.pow(left, right)
        return {"+": left + right, "-": left - right, "*": left * right}[sign]
    except (ZeroDivisionError, ValueError):
        return math.nan if sign != "/" or not left or left != left else math.copysign(math.inf, left)
    except OverflowError:
        return math.inf
