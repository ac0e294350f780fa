"""The evaluator of yq expressions: paths, assignment and operators."""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from typing import Any

from k8slab.programs.plugins.commands.unix.yq.nodes import (
    BOOL,
    FLOAT,
    INT,
    MAP,
    NULL,
    SEQ,
    STR,
    Node,
    Unsimulated,
    YqError,
    read,
    scalar,
    tag_of,
)  # fmt: skip
from k8slab.programs.plugins.commands.unix.yq.parser import Tree, operands
from k8slab.programs.runtime.budget import Budget

_COMPARISONS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_ARITHMETIC: dict[str, Callable[[Any, Any], Any]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    # Go's remainder has the sign of the dividend.
    "%": lambda one, two: abs(one) % abs(two) * (-1 if one < 0 else 1),
}


def is_true(node: Node) -> bool:
    """Return whether a node is neither null nor false."""
    return node.tag != NULL and not (node.tag == BOOL and node.value.lower() == "false")


def matches(text: str, pattern: str) -> bool:
    """Return whether a text matches a key or the right side of `==`, in which `*` and `?` are wildcards."""
    return text == pattern or (("*" in pattern or "?" in pattern) and fnmatchcase(text, pattern.replace("[", "[[]")))


@dataclass
class Evaluator:
    """The context of an expression.

    Attributes:
        functions: the implementations by name and number of arguments.
        creates: whether a path creates missing keys. In conditions and right sides it finds nothing instead.
    """

    env: Mapping[str, str]
    budget: Budget
    functions: Mapping[tuple[str, int], Any]
    variables: dict[str, Node] = field(default_factory=dict)
    creates: bool = True

    def read(self, tree: Tree, node: Node) -> list[Node]:
        """Evaluate an expression without creating keys."""
        return replace(self, creates=False).run(tree, node)

    def first(self, tree: Tree, node: Node) -> Node:
        """Return the first result of `read`, or null."""
        return next(iter(self.read(tree, node)), None) or scalar(None)

    def sequence(self, items: list[Node]) -> Node:
        """Return a new sequence of copies."""
        result = Node(SEQ)
        for item in items:
            result.add(item.copy(self.budget))
        return result

    def run(self, tree: Tree, node: Node) -> list[Node]:
        """Evaluate an expression on a node. The results of a path are the document's own nodes. Raises YqError."""
        self.budget.spend(3)
        match tree:
            case (".",):
                return [node]
            case ("..",):
                return [node, *(each for item in node.items for each in self.run(tree, item))]
            case ("(", inner):
                return self.run(inner, node)
            case ("literal", text):
                return [Node(tag_of(text), text)]
            case ("string", *parts):
                return [
                    scalar(
                        "".join(part if isinstance(part, str) else self.text(self.first(part, node)) for part in parts)
                    )
                ]
            case ("strenv", name):
                return [scalar(self.env.get(name, ""))]
            case ("env", name):
                if not self.env.get(name):
                    raise YqError(f"value for env variable '{name}' not provided in env()")
                return read(self.env[name], self.budget)[:1]
            case ("$", name):
                return [self.variables[name]] if name in self.variables else []
            case ("field", name):
                return self._children(node, Node(tag_of(name), name))
            case ("?", inner):
                return (
                    []
                    if node.tag == SEQ and inner[0] == "field" and not inner[1].isdecimal()
                    else self.run(inner, node)
                )
            case ("index", base, index):
                return [each for parent in self.run(base, node) for each in self._indexed(parent, index, node)]
            case ("[", inner):
                return [self.sequence(self.run(inner, node) if inner else [])]
            case ("{", inner):
                return self._mappings(operands(inner, ",") if inner else [], node)
            case ("|", ("as", source, ("$", name)), body):
                scopes = (
                    replace(self, variables={**self.variables, name: each.copy(self.budget)})
                    for each in self.read(source, node)
                )
                return [each for scope in scopes for each in scope.run(body, node)]
            case ("|", left, right):
                return [each for result in self.run(left, node) for each in self.run(right, result)]
            case (",", left, right):
                first, second = self.run(left, node), self.run(right, node)
                # yq lists the document once if both sides only changed it.
                return first if first == second == [node] else first + second
            case ("call", name, *arguments):
                if (name, len(arguments)) not in self.functions:
                    raise Unsimulated(f"`{name}`")
                result = self.functions[name, len(arguments)](self, node.alias or node, *arguments)
                return result if isinstance(result, list) else [result if isinstance(result, Node) else scalar(result)]
            case ("=" | "|=" | "+=" | "-=" | "*=" as sign, left, right):
                self._assign(sign, left, right, node)
                return [node]
        return list(self._binary(tree[0], tree[1], tree[2], node))

    def text(self, node: Node) -> str:
        """Return a scalar's text."""
        node = node.alias or node
        if node.tag in (MAP, SEQ):
            raise Unsimulated(f"{node.tag} as a string")
        self.budget.spend(len(node.value) // 50)
        return node.value

    def _children(self, node: Node, key: Node) -> list[Node]:
        node = node.alias or node
        if node.tag == NULL and self.creates:
            node.tag, node.value = SEQ if key.tag == INT else MAP, ""
        self.budget.spend(len(node.keys) // 4)
        if node.tag == MAP:
            found = [item for name, item in zip(node.keys, node.items, strict=True) if matches(name.value, key.value)]
            if found or not self.creates:
                return found
            node.style = node.style if node.items else ""
            return [node.add(scalar(None), Node(key.tag, key.value))]
        if node.tag != SEQ:
            return []
        if key.tag != INT:
            raise YqError(
                f"cannot index array with '{key.value}' (strconv.ParseInt: parsing \"{key.value}\": invalid syntax)"
            )
        index = key.plain(self.budget)
        if index < -len(node.items):
            raise YqError(f"index [{index}] out of range, array size is {len(node.items)}")
        if index >= len(node.items) and not self.creates:
            return [scalar(None)]
        while index >= len(node.items):
            self.budget.spend(4)
            node.style = node.style if node.items else ""
            node.add(scalar(None))
        return [node.items[index]]

    def _indexed(self, parent: Node, index: Tree | None, node: Node) -> list[Node]:
        parent = parent.alias or parent
        if index is None:
            if parent.tag == NULL and self.creates:
                parent.tag, parent.value = SEQ, ""
            return list(parent.items)
        if index[0] != ":":
            return [each for key in self.read(index, node) for each in self._children(parent, key)]
        start, end = (side and self.first(side, node).plain(self.budget) for side in index[1:])
        return [scalar(parent.value[start:end]) if parent.tag == STR else self.sequence(parent.items[start:end])]

    def _mappings(self, entries: list[Tree], node: Node) -> list[Node]:
        results = [Node(MAP)]
        for entry in entries:
            if entry[0] != ":":
                raise Unsimulated("an entry without a key and a value in `{}`")
            pairs = [(key, value) for key in self.run(entry[1], node) for value in self.run(entry[2], node)]
            results = [
                self._combine("+", each, Node(MAP, keys=[key], items=[value]))
                for each in results
                for key, value in pairs
            ]
        return results

    def _assign(self, sign: str, left: Tree, right: Tree, node: Node) -> None:
        targets = self.run(left, node)
        for target in reversed(targets) if sign == "|=" else targets:
            for value in self.run(right, target)[:1] if sign == "|=" else self.read(right, node):
                self.update(target, value if sign in ("=", "|=") else self._combine(sign[0], target, value))

    def update(self, target: Node, value: Node) -> None:
        """Give a node another value. Its comments and its style stay."""
        if target is value:
            return
        value = value.copy(self.budget)
        is_same_kind = (target.tag in (MAP, SEQ)) == (value.tag in (MAP, SEQ))
        if not (is_same_kind and target.style and (target.items or target.value)):
            target.style = value.style
        target.tag, target.value, target.alias, target.keys = value.tag, value.value, value.alias, value.keys
        target.line, target.items = value.line or target.line, []
        for item in value.items:
            target.add(item)

    def _binary(self, sign: str, left: Tree, right: Tree, node: Node) -> Iterator[Node]:
        if sign in (";", ":", "as"):
            raise Unsimulated(f"`{sign}` at this place")
        evaluate = self.run if sign in ("//", "==", *_COMPARISONS) else self.read
        for one in evaluate(left, node) or [scalar(None)]:
            one = one.alias or one
            if sign in ("//", "or", "and") and is_true(one) == (sign != "and"):
                yield one if sign == "//" else scalar(sign == "or")
                continue
            for two in evaluate(right, node) or [scalar(None)]:
                two = two.alias or two
                yield (
                    two
                    if sign == "//"
                    else scalar(is_true(two))
                    if sign in ("or", "and")
                    else self._combine(sign, one, two)
                )

    def _combine(self, sign: str, one: Node, two: Node) -> Node:
        tags, budget = {one.tag, two.tag}, self.budget
        if sign in ("==", "!="):
            is_equal = two.tag == NULL if one.tag == NULL else not tags & {MAP, SEQ} and matches(one.value, two.value)
            return scalar(is_equal == (sign == "=="))
        if sign in _COMPARISONS and (NULL in tags or tags <= {INT, FLOAT} or tags <= {STR, "!!timestamp"}):
            return scalar(
                tags == {NULL} and "=" in sign
                if NULL in tags
                else _COMPARISONS[sign](*(each.plain(budget) for each in (one, two)))
            )
        if sign in "+*" and NULL in tags and not (sign == "+" and one.tag == SEQ):
            return (two if one.tag == NULL else one).copy(budget)
        if tags <= {INT, FLOAT} and (sign not in "/%" or two.plain(budget)):
            return scalar(_ARITHMETIC[sign](one.plain(budget), two.plain(budget)))
        result = one.copy(budget)
        result.style = result.style if result.items or result.value else ""
        if sign == "+" and STR in tags and not tags & {MAP, SEQ}:
            budget.check(len(one.value) + len(two.value))
            result.tag, result.value = STR, one.value + two.value
        elif sign == "+" and one.tag == SEQ:
            for item in two.items if two.tag in (SEQ, NULL) else [two]:
                result.add(item.copy(budget))
        elif sign == "-" and tags == {SEQ}:
            unwanted = two.plain(budget)
            budget.spend(len(unwanted) * len(result.items))
            result.items = [item for item in result.items if item.plain(budget) not in unwanted]
        elif sign in "+*" and tags == {MAP}:
            for key, item in zip(two.keys, two.items, strict=True):
                budget.spend(len(result.keys) // 4)
                old = next(
                    (each for name, each in zip(result.keys, result.items, strict=True) if name.value == key.value),
                    None,
                )
                if old is None:
                    result.add(item.copy(budget), key.copy(budget))
                else:
                    self.update(
                        old, self._combine(sign, old, item) if sign == "*" and old.tag == item.tag == MAP else item
                    )
        else:
            raise Unsimulated(f"`{one.tag} {sign} {two.tag}`")
        return result
