"""Edits of Python code, including the manifests and kubectl commands in its strings."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from itertools import accumulate

from k8slab.classroom.grader.mutation.commands import command_edits
from k8slab.classroom.grader.mutation.edits import (
    CONDITION,
    DROP,
    NUMBER,
    STEP,
    Edit,
    other_numbers,
    shortened,
    value_edits,
)
from k8slab.classroom.grader.mutation.manifests import manifest_edits, object_spans

_COMPARISONS: dict[type, type] = {
    ast.Lt: ast.LtE,
    ast.Gt: ast.GtE,
    ast.Eq: ast.NotEq,
    ast.Is: ast.IsNot,
    ast.In: ast.NotIn,
}
_COMPARISONS |= {new: old for old, new in _COMPARISONS.items()}
_STRING = re.compile(r"""[fr]*("{3}|'{3}|"|')(?:\\\n)?(.*)\1""", re.DOTALL)


def python_edits(source: str) -> list[Edit]:
    """Return the edits of some Python code. Raises SyntaxError."""
    return list(_Code(source).edits(ast.parse(source)))


class _Code:
    """The source of a syntax tree."""

    def __init__(self, source: str) -> None:
        self._source, self._lines = source, source.split("\n")
        self._starts = [0, *accumulate(len(line) + 1 for line in self._lines)]

    def edits(self, node: ast.AST, function: str = "") -> Iterator[Edit]:
        """Yield the edits of a node and its descendants, which are in the function of this name."""
        own = [*self._statement_edits(node), *self._condition_edits(node), *self._value_edits(node)]
        yield from (edit.within(0, function) for edit in own)
        # Python 3.11 does not know the positions inside an f-string.
        for child in () if isinstance(node, ast.JoinedStr) else ast.iter_child_nodes(node):
            yield from self.edits(child, f"{node.name}()" if isinstance(node, ast.FunctionDef) else function)

    def _statement_edits(self, node: ast.AST) -> Iterator[Edit]:
        # Without the assignment of a variable, most code only raises NameError.
        is_update = isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Attribute | ast.Subscript)
        is_call = isinstance(node, ast.Expr) and isinstance(node.value, ast.Call)
        kinds = ast.AugAssign | ast.Delete | ast.Return | ast.Raise | ast.Break | ast.Continue
        if isinstance(node, ast.stmt) and (is_update or is_call or isinstance(node, kinds)):
            yield Edit(*self._span(node), "pass", STEP, f"drop {self._quoted(node)}")

    def _condition_edits(self, node: ast.AST) -> Iterator[Edit]:
        tests = node.ifs if isinstance(node, ast.comprehension) else []
        for test in [node.test] if isinstance(node, ast.If | ast.IfExp) else tests:
            yield Edit(*self._span(test), "True", DROP, f"drop the condition {self._quoted(test)}")
            yield Edit(*self._span(test), f"not ({self._text(test)})", CONDITION, f"negate {self._quoted(test)}")
        if isinstance(node, ast.BoolOp):
            for operand in node.values:
                rest = ast.unparse(ast.BoolOp(node.op, [one for one in node.values if one is not operand]))
                yield Edit(*self._span(node), rest, DROP, f"drop {self._quoted(operand)} from {self._quoted(node)}")
        if isinstance(node, ast.Compare):
            operators = [_COMPARISONS[type(node.ops[0])](), *node.ops[1:]]
            new = ast.unparse(ast.Compare(node.left, operators, node.comparators))
            yield Edit(*self._span(node), new, CONDITION, f"change the comparison {self._quoted(node)}")

    def _value_edits(self, node: ast.AST) -> Iterator[Edit]:
        if isinstance(node, ast.Constant) and type(node.value) is int:
            line = shortened(self._lines[node.lineno - 1])
            for new in other_numbers(node.value):
                yield Edit(*self._span(node), str(new), NUMBER, f"change {node.value} to {new} in {line}")
        elif isinstance(node, ast.Constant | ast.JoinedStr):
            text, start = self._string(node)
            if object_spans(text):
                yield from (edit.within(start) for edit in manifest_edits(text))
        elif isinstance(node, ast.Assign):
            yield from value_edits("", *self._string(node.value), self._quoted(node.targets[0]))
        elif isinstance(node, ast.Call) and node.args and getattr(node.func, "attr", "") == "kubectl":
            text, start = self._string(node.args[0])
            yield from (edit.within(start) for edit in command_edits(text) if edit.operator != STEP)

    def _string(self, node: ast.expr) -> tuple[str, int]:
        """Return the source between the quotes of a string, and its position. It is empty for other expressions."""
        found = _STRING.fullmatch(self._text(node)) if isinstance(node, ast.Constant | ast.JoinedStr) else None
        return (found[2], self._span(node)[0] + found.start(2)) if found else ("", 0)

    def _span(self, node: ast.expr | ast.stmt) -> tuple[int, int]:
        return self._offset(node.lineno, node.col_offset), self._offset(node.end_lineno, node.end_col_offset)

    def _offset(self, line: int, column: int) -> int:
        # `ast` counts columns in bytes.
        return self._starts[line - 1] + len(self._lines[line - 1].encode()[:column].decode())

    def _text(self, node: ast.expr | ast.stmt) -> str:
        return self._source[slice(*self._span(node))]

    def _quoted(self, node: ast.expr | ast.stmt) -> str:
        return shortened(self._text(node))
