"""The nodes of a parsed PromQL expression, and its errors. Each has `at`, an offset in the expression's text."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import Literal

from k8slab.base.patterns import compiled
from k8slab.errors import K8sLabError

Type = Literal["scalar", "instant vector", "range vector"]
COMPARISONS = ("==", "!=", "<", "<=", ">", ">=")
SET_OPERATORS = ("and", "or", "unless")


class QueryError(K8sLabError):
    """An expression that Prometheus rejects, or fails to evaluate."""

    def __init__(self, problem: str, at: int) -> None:
        super().__init__(problem)
        self.at = at


class UnsupportedError(QueryError):
    """An expression that may be right, but that the lab cannot evaluate."""


@dataclass(frozen=True)
class Number:
    """A number literal."""

    at: int
    value: float


@dataclass(frozen=True)
class Matcher:
    """A condition on a label, such as ``code=~"5.."``."""

    at: int
    label: str
    operator: str
    value: str

    def accepts(self, value: str) -> bool:
        """Return whether a label's value meets the condition. A missing label has the value ""."""
        is_pattern = self.operator.endswith("~")
        matches = _matches(self.value, value) if is_pattern else value == self.value
        return matches != self.operator.startswith("!")


@lru_cache(maxsize=4096)
def _matches(pattern: str, value: str) -> bool:
    """Match a whole value. The events share their labels, and matching is slow in a browser."""
    return compiled(pattern).fullmatch(value) is not None


@dataclass(frozen=True)
class Selector:
    """The series of a metric. `window` and `offset` are in seconds, and an instant selector has no `window`."""

    at: int
    metric: str
    matchers: tuple[Matcher, ...] = ()
    window: float | None = None
    offset: float | None = None


@dataclass(frozen=True)
class Call:
    """A call of a function."""

    at: int
    name: str
    arguments: tuple[Node, ...]


@dataclass(frozen=True)
class Grouping:
    """The labels of `by` or `on`, or with `excludes` those of `without` or `ignoring`."""

    labels: tuple[str, ...] = ()
    excludes: bool = False


@dataclass(frozen=True)
class Aggregation:
    """An aggregation such as ``sum by (pod) (...)``."""

    at: int
    name: str
    operand: Node
    grouping: Grouping


@dataclass(frozen=True)
class Operation:
    """A binary operation. `many` is `group_left`, `group_right` or "", and `included` has that modifier's labels."""

    at: int
    operator: str
    left: Node
    right: Node
    type: Type
    is_bool: bool = False
    matching: Grouping = Grouping(excludes=True)
    many: str = ""
    included: tuple[str, ...] = ()


Node = Number | Selector | Call | Aggregation | Operation


def type_of(node: Node) -> Type:
    """Return the type of a node's value."""
    if isinstance(node, Operation):
        return node.type
    if isinstance(node, Number) or (isinstance(node, Call) and node.name == "scalar"):
        return "scalar"
    return "range vector" if isinstance(node, Selector) and node.window else "instant vector"


def selectors(node: Node) -> Iterator[Selector]:
    """Yield the selectors of an expression, from left to right."""
    if isinstance(node, Selector):
        yield node
    elif isinstance(node, Aggregation):
        yield from selectors(node.operand)
    elif isinstance(node, Call):
        for argument in node.arguments:
            yield from selectors(argument)
    elif isinstance(node, Operation):
        yield from selectors(node.left)
        yield from selectors(node.right)
