"""The evaluation of a parsed PromQL expression on scraped series, at one time."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping

from k8slab.base.i18n import _
from k8slab.course.alerts.promql.functions import AGGREGATIONS, OPERATORS, OVER_TIME, PER_SAMPLE, Window
from k8slab.course.alerts.promql.tree import (
    COMPARISONS,
    SET_OPERATORS,
    Aggregation,
    Call,
    Grouping,
    Node,
    Number,
    Operation,
    QueryError,
    Selector,
    type_of,
)

Labels = tuple[tuple[str, str], ...]
"""The names and values of a series' labels, sorted by name. The metric's name is the label `NAME`."""
Vector = dict[Labels, float]
"""An instant vector. A scalar is a vector with one sample that has no labels."""
Samples = Mapping[int, float]
"""The values of a series by their time in seconds, in ascending order."""
NAME = "__name__"


class Evaluator:
    """The values of expressions on a set of series that were scraped every `interval` seconds."""

    def __init__(self, series: Mapping[Labels, Samples], interval: int) -> None:
        self._series, self._interval = series, interval
        self._selected: dict[Selector, list[Labels]] = {}

    def vector(self, node: Node, now: int) -> Vector:
        """Return the value of an expression at a time. Raises QueryError if series do not match one to one."""
        if isinstance(node, Number):
            return {(): node.value}
        if isinstance(node, Selector):
            return {labels: window.values[-1] for labels, window in self._windows(node, now).items()}
        if isinstance(node, Call):
            return self._call(node, now)
        if isinstance(node, Aggregation):
            groups: dict[Labels, list[float]] = {}
            for labels, value in self.vector(node.operand, now).items():
                groups.setdefault(_group(labels, node.grouping), []).append(value)
            return {labels: AGGREGATIONS[node.name](values) for labels, values in groups.items()}
        return _operate(node, self.vector(node.left, now), self.vector(node.right, now))

    def selected(self, selector: Selector) -> list[Labels]:
        """Return the series that a selector matches at any time."""
        if selector not in self._selected:
            self._selected[selector] = [labels for labels in self._series if _matches(selector, dict(labels))]
        return self._selected[selector]

    def _windows(self, selector: Selector, now: int) -> dict[Labels, Window]:
        end = now - (selector.offset or 0)
        start = end - (selector.window or self._interval)
        windows = {}
        for labels in self.selected(selector):
            samples = self._series[labels]
            # A range includes its start. Without a range, a series that the latest scrape lacks is stale.
            times = [time for time in samples if start <= time <= end and (selector.window or time > start)]
            if times:
                windows[labels] = Window(times, [samples[time] for time in times], start, end)
        return windows

    def _call(self, node: Call, now: int) -> Vector:
        first, *others = node.arguments
        if node.name in OVER_TIME and isinstance(first, Selector):
            results = {labels: OVER_TIME[node.name](window) for labels, window in self._windows(first, now).items()}
            return _collected(node, results.items(), keeps_name=node.name == "last_over_time")
        vector = self.vector(first, now)
        if node.name in PER_SAMPLE:
            scalars = [self.vector(other, now)[()] for other in others]
            results = {labels: PER_SAMPLE[node.name](value, *scalars) for labels, value in vector.items()}
            return _collected(node, results.items())
        if node.name == "scalar":
            return {(): next(iter(vector.values())) if len(vector) == 1 else math.nan}
        if node.name == "vector":
            return vector
        return {} if vector else {_labels_of_absent(first): 1}


def _matches(selector: Selector, labels: dict[str, str]) -> bool:
    return labels[NAME] == selector.metric and all(one.accepts(labels.get(one.label, "")) for one in selector.matchers)


def _labels_of_absent(node: Node) -> Labels:
    """Return the labels that `absent` derives from a selector: those that one equality matcher fixes."""
    labels: dict[str, str] = {}
    fixed = set()
    for matcher in node.matchers if isinstance(node, Selector) else ():
        labels[matcher.label] = matcher.value if matcher.operator == "=" and matcher.label not in fixed else ""
        if matcher.operator == "=":
            fixed.add(matcher.label)
    return as_labels(labels)


def as_labels(labels: Mapping[str, str]) -> Labels:
    """Return labels in their sorted form. A label with an empty value does not exist."""
    return tuple(sorted((name, value) for name, value in labels.items() if value))


def _group(labels: Labels, grouping: Grouping) -> Labels:
    return tuple(pair for pair in labels if pair[0] != NAME and (pair[0] in grouping.labels) != grouping.excludes)


def _collected(node: Node, samples: Iterable[tuple[Labels, float | None]], keeps_name: bool = False) -> Vector:
    """Return the samples that have a value as a vector. Raises QueryError if two have the same labels."""
    vector: Vector = {}
    for labels, value in samples:
        kept = labels if keeps_name else _group(labels, Grouping(excludes=True))
        if value is not None:
            if kept in vector:
                raise _ambiguous(node)
            vector[kept] = value
    return vector


def _ambiguous(node: Node) -> QueryError:
    text = _("Several series have the same labels here, so Prometheus fails. Aggregate them first, as with `sum`.")
    return QueryError(text, node.at)


def _operate(node: Operation, left: Vector, right: Vector) -> Vector:
    if node.operator in SET_OPERATORS:
        return _combine(node, left, right)
    is_filter = node.operator in COMPARISONS and not node.is_bool

    def result(first: float, second: float, kept: float) -> float | None:
        value = OPERATORS[node.operator](float(first), float(second))
        return (kept if value else None) if is_filter else float(value)

    if type_of(node.right) == "scalar":
        samples = [(labels, result(value, right[()], value)) for labels, value in left.items()]
    elif type_of(node.left) == "scalar":
        samples = [(labels, result(left[()], value, value)) for labels, value in right.items()]
    else:
        samples = [(labels, result(first, second, first)) for labels, first, second in _pairs(node, left, right)]
        groups = [_group(labels, node.matching) for labels, value in samples if value is not None]
        if not node.many and len(set(groups)) < len(groups):
            raise _ambiguous(node)
    return _collected(node, samples, keeps_name=is_filter)


def _combine(node: Operation, left: Vector, right: Vector) -> Vector:
    """Apply `and`, `or` or `unless`."""
    if node.operator == "or":
        taken = {_group(labels, node.matching) for labels in left}
        return left | {labels: value for labels, value in right.items() if _group(labels, node.matching) not in taken}
    present, is_wanted = {_group(labels, node.matching) for labels in right}, node.operator == "and"
    return {labels: value for labels, value in left.items() if (_group(labels, node.matching) in present) == is_wanted}


def _pairs(node: Operation, left: Vector, right: Vector) -> list[tuple[Labels, float, float]]:
    """Match the series of two vectors. Return the labels of each result, with its left and its right value."""
    is_swapped = node.many == "group_right"
    many, one = (right, left) if is_swapped else (left, right)
    partners = {_group(labels, node.matching): labels for labels in one}
    if many and len(partners) < len(one):
        raise _ambiguous(node)
    pairs = []
    for labels, value in many.items():
        group = _group(labels, node.matching)
        if (partner := partners.get(group)) is None:
            continue
        if node.many:
            merged = dict(labels) | {name: dict(partner).get(name, "") for name in node.included}
        else:
            merged = dict(group) | {NAME: dict(labels).get(NAME, "") if node.matching.excludes else ""}
        first, second = (one[partner], value) if is_swapped else (value, one[partner])
        pairs.append((as_labels(merged), first, second))
    return pairs
