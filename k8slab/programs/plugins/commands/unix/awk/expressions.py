"""Evaluation of awk expressions."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Any

from k8slab.programs.plugins.commands.unix.awk.expression_parser import Node
from k8slab.programs.plugins.commands.unix.awk.functions import FUNCTIONS
from k8slab.programs.plugins.commands.unix.awk.tokens import AwkFault
from k8slab.programs.plugins.commands.unix.awk.values import Given, Values, _is_array, _is_number
from k8slab.programs.runtime.globs import regex
from k8slab.programs.runtime.input_files import lines_of
from k8slab.programs.runtime.meter import SMALL_BYTES_PER_STEP

MAX_CALLS = 200


class Stop(Exception):
    """An exception for control flow: `next`, `nextfile`, `exit`, `return`, `break` or `continue`, with a value."""


class Expressions(Values):
    """The evaluator of awk expressions.

    Attributes:
        input: the records that are still to be read.
    """

    input: Iterator[str]

    def cut(self, lines: Iterator[str]) -> Iterator[str]:
        """Split lines into records."""
        raise NotImplementedError

    def execute(self, node: Node) -> None:
        """Run a statement."""
        raise NotImplementedError

    def system(self, command: str, text: str = "", quiet: bool = True) -> str:
        """Run a shell command."""
        raise NotImplementedError

    def key(self, subscripts: list[Node]) -> str:
        """Evaluate array subscripts, and join them into a key."""
        return self.joined("SUBSEP", [self.text(self.value(each)) for each in subscripts])

    def pattern(self, node: Node) -> Any:
        """Compile a regular expression, from a literal or from the value of an expression."""
        return regex(node[1] if node[0] == "regex" else self.text(self.value(node)))

    # -- expressions ------------------------------------------------------------------------------------------------

    def value(self, node: Node) -> Any:
        """Evaluate an expression."""
        self.meter.budget.spend()
        found = getattr(self, "_" + node[0])(*node[1:])
        if isinstance(found, str) and len(found) >= SMALL_BYTES_PER_STEP:
            self.meter.budget.spend(len(found) // 2048)  # Long strings cost more, because the caller may scan them.
            self.meter.made(found)
        return found

    def _constant(self, value: Any) -> Any:
        return value

    def _variable(self, name: str) -> Any:
        return self.get(name)

    def _element(self, name: str, subscripts: list[Node]) -> Any:
        return self.array(name).setdefault(self.key(subscripts), None)

    def _field(self, node: Node) -> Any:
        index = int(self.number(self.value(node)))
        if not index:
            return Given(self.line)
        if index < 0:
            raise AwkFault("attempt to access field -1")
        fields = self.fields()
        return fields[index - 1] if index <= len(fields) else None

    def _regex(self, text: str) -> float:
        self.searched(self.line)
        return float(regex(text).search(self.line) is not None)

    def _brackets(self, node: Node) -> Any:
        return self.value(node)

    def _group(self, nodes: list[Node]) -> Any:
        return self.key(nodes)

    def _assign(self, operator: str, target: Node, node: Node) -> Any:
        value = self.value(node)
        if operator:
            value = self._arithmetic(operator, self.number(self.value(target)), self.number(value))
        return self.put(target, value)

    def _choose(self, condition: Node, yes: Node, no: Node) -> Any:
        return self.value(yes if self.true(self.value(condition)) else no)

    def _or(self, left: Node, right: Node) -> float:
        return float(self.true(self.value(left)) or self.true(self.value(right)))

    def _and(self, left: Node, right: Node) -> float:
        return float(self.true(self.value(left)) and self.true(self.value(right)))

    def _member(self, subscripts: list[Node], name: str) -> float:
        return float(self.key(subscripts) in self.array(name))

    def _match(self, operator: str, left: Node, right: Node) -> float:
        wanted, text = self.pattern(right), self.text(self.value(left))
        self.searched(text)
        found = wanted.search(text) is not None
        return float(found == (operator == "~"))

    def _compare(self, operator: str, left: Node, right: Node) -> float:
        a, b = self.value(left), self.value(right)
        if _is_number(a) and _is_number(b):
            a, b = self.number(a), self.number(b)
        else:
            a, b = self.text(a), self.text(b)
        return float({"<": a < b, "<=": a <= b, "==": a == b, "!=": a != b, ">": a > b, ">=": a >= b}[operator])

    def _join(self, left: Node, right: Node) -> str:
        return self.shell.bounded(self.text(self.value(left)) + self.text(self.value(right)))

    def _number(self, operator: str, left: Node, right: Node) -> float:
        return self._arithmetic(operator, self.number(self.value(left)), self.number(self.value(right)))

    def _arithmetic(self, operator: str, a: float, b: float) -> float:
        if operator in ("/", "%") and not b:
            raise AwkFault("Division by zero")
        try:
            if operator in ("^", "**"):
                return float(a**b)
            return (
                {"+": a + b, "-": a - b, "*": a * b}[operator]
                if operator in "+-*"
                else a / b
                if operator == "/"
                else math.fmod(a, b)
            )
        except (OverflowError, ValueError, TypeError):
            return math.inf

    def _unary(self, operator: str, node: Node) -> float:
        value = self.value(node)
        if operator == "!":
            return float(not self.true(value))
        return -self.number(value) if operator == "-" else self.number(value)

    def _before(self, operator: str, target: Node) -> float:
        value = self.number(self.value(target)) + (1 if operator == "+" else -1)
        return self.put(target, value)

    def _after(self, operator: str, target: Node) -> float:
        value = self.number(self.value(target))
        self.put(target, value + (1 if operator == "+" else -1))
        return value

    def _getline(self, source: str, node: Node | None, target: Node | None) -> float:
        if not source:
            records = self.input
        else:
            name = self.text(self.value(node))
            if name not in self.files:
                if source == "<" and name != "-" and self.shell.path(name) not in self.shell.files:
                    return -1.0
                text = (
                    self.system(name)
                    if source == "|"
                    else None
                    if name == "-"
                    else self.shell.files[self.shell.path(name)]
                )
                self.files[name] = self.cut(lines_of(self.shell, text))
            records = self.files[name]
        record = next(records, None)
        if record is None:
            return 0.0
        if target is not None:
            self.put(target, Given(record))
        if target is None:
            self.take(record, not source)
        return 1.0

    def _call(self, name: str, arguments: list[Node]) -> Any:
        if name in self.program.functions:
            return self._own(name, arguments)
        if name not in FUNCTIONS:
            raise AwkFault(
                f"Call to undefined function '{name}'" if not self.shell.gnu else f"function {name} never defined"
            )
        machine: Any = self
        return FUNCTIONS[name](machine, arguments)

    def _own(self, name: str, arguments: list[Node]) -> Any:
        names, body = self.program.functions[name]
        if len(self.frames) > MAX_CALLS:
            raise AwkFault("function call nesting too deep")
        self.meter.budget.spend(4)
        frame = {}
        for parameter, node in zip(names, arguments, strict=False):
            value = self.value(node)
            if value is None and node[0] == "variable":
                # An unset variable may be an array that the function fills.
                value = self.array(node[1]) if _is_array(body, parameter) else None
            frame[parameter] = value
        self.frames.append({**dict.fromkeys(names), **frame})
        try:
            self.execute(body)
        except Stop as stop:
            if stop.args[0] == "return":
                return stop.args[1]
            raise
        finally:
            self.frames.pop()
        return None
