"""PromQL's operators, aggregations and functions on plain numbers, with Go's results for NaN and infinity."""

from __future__ import annotations

import math
import operator
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import NamedTuple

from k8slab.course.alerts.promql.tree import Type


class Window(NamedTuple):
    """The samples of one series between two times. It has at least one."""

    times: Sequence[int]
    values: Sequence[float]
    start: float
    end: float


def _divide(left: float, right: float) -> float:
    return left / right if right else left * math.copysign(math.inf, right)


def _remainder(left: float, right: float) -> float:
    return math.fmod(left, right) if right and math.isfinite(left) else math.nan


def _power(base: float, exponent: float) -> float:
    if -math.inf < base < 0 and math.isfinite(exponent) and exponent % 1:
        return math.nan
    try:
        return math.pow(base, exponent)
    except (OverflowError, ValueError):
        return math.copysign(math.inf, base) if exponent % 2 == 1 else math.inf


def _extreme(choose: Callable[..., float]) -> Callable[[Sequence[float]], float]:
    """Return `min` or `max` as Prometheus applies it: NaN is the result only if there is no other value."""
    return lambda values: choose((value for value in values if not math.isnan(value)), default=math.nan)


def _mean(values: Sequence[float]) -> float:
    return sum(values) / len(values)


def _floor(value: float) -> float:
    return float(math.floor(value)) if math.isfinite(value) else value


def _round(value: float, multiple: float = 1) -> float:
    inverse = _divide(1, multiple)
    return _divide(_floor(value * inverse + 0.5), inverse)


def _clamp(value: float, lowest: float, highest: float) -> float | None:
    if highest < lowest:
        return None
    return math.nan if any(map(math.isnan, (value, lowest, highest))) else max(lowest, min(highest, value))


def _extrapolated(window: Window, is_counter: bool, seconds: float = 1) -> float | None:
    """Estimate the change over a whole window, divided by `seconds`. Return None without two samples.

    >>> _extrapolated(Window([10, 25, 40, 55], [100, 115, 130, 145], 0, 60), is_counter=True)
    60.0
    """
    times, values = window.times, window.values
    if len(times) < 2:
        return None
    change, sampled = values[-1] - values[0], times[-1] - times[0]
    before, after = times[0] - window.start, window.end - times[-1]
    if is_counter:
        # A counter that drops has restarted from zero.
        change += sum(earlier for earlier, later in pairwise(values) if later < earlier)
        if change > 0 and values[0] >= 0:
            # The line through the samples must not be extended below zero.
            before = min(before, sampled * (values[0] / change))
    spacing, covered = sampled / (len(times) - 1), float(sampled)
    for gap in (before, after):
        # A long gap means that the series began or ended inside the window, so only half an interval is added.
        covered += gap if gap < spacing * 1.1 else spacing / 2
    return change * (covered / sampled / seconds)


def _irate(window: Window) -> float | None:
    if len(window.times) < 2:
        return None
    earlier, later = window.values[-2:]
    return (later if later < earlier else later - earlier) / (window.times[-1] - window.times[-2])


OPERATORS: dict[str, Callable[[float, float], float]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": _divide,
    "%": _remainder,
    "^": _power,
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}
AGGREGATIONS: dict[str, Callable[[Sequence[float]], float]] = {
    "sum": sum,
    "avg": _mean,
    "min": _extreme(min),
    "max": _extreme(max),
    "count": len,
    "group": lambda _values: 1,
}
#: The functions of a range vector. A series whose result is None is left out.
OVER_TIME: dict[str, Callable[[Window], float | None]] = {
    "rate": lambda window: _extrapolated(window, is_counter=True, seconds=window.end - window.start),
    "increase": lambda window: _extrapolated(window, is_counter=True),
    "delta": lambda window: _extrapolated(window, is_counter=False),
    "irate": _irate,
    "idelta": lambda window: window.values[-1] - window.values[-2] if len(window.values) > 1 else None,
    "changes": lambda window: sum(earlier != later for earlier, later in pairwise(window.values)),
    "resets": lambda window: sum(later < earlier for earlier, later in pairwise(window.values)),
    "sum_over_time": lambda window: sum(window.values),
    "avg_over_time": lambda window: _mean(window.values),
    "min_over_time": lambda window: min(window.values),
    "max_over_time": lambda window: max(window.values),
    "count_over_time": lambda window: len(window.values),
    "last_over_time": lambda window: window.values[-1],
    "present_over_time": lambda _window: 1,
}
#: The functions of each sample of an instant vector, whose further arguments are scalars.
PER_SAMPLE: dict[str, Callable[..., float | None]] = {
    "abs": abs,
    "floor": _floor,
    "ceil": lambda value: -_floor(-value),
    "round": _round,
    "clamp": _clamp,
    "clamp_min": lambda value, lowest: _clamp(value, lowest, math.inf),
    "clamp_max": lambda value, highest: _clamp(value, -math.inf, highest),
}
#: The types of each function's arguments. The last argument of `round` is optional.
SIGNATURES: dict[str, tuple[Type, ...]] = {
    **dict.fromkeys((*OVER_TIME, "absent_over_time"), ("range vector",)),
    **dict.fromkeys(("abs", "floor", "ceil", "absent", "scalar"), ("instant vector",)),
    **dict.fromkeys(("round", "clamp_min", "clamp_max"), ("instant vector", "scalar")),
    "clamp": ("instant vector", "scalar", "scalar"),
    "vector": ("scalar",),
}
#: The other aggregations and functions of Prometheus 2 and 3.
OTHER_AGGREGATIONS = ("bottomk", "count_values", "limit_ratio", "limitk", "quantile", "stddev", "stdvar", "topk")
OTHER_FUNCTIONS = (
    "acos", "acosh", "asin", "asinh", "atan", "atanh", "cos", "cosh", "day_of_month", "day_of_week", "day_of_year",
    "days_in_month", "deg", "deriv", "double_exponential_smoothing", "exp", "first_over_time", "histogram_avg",
    "histogram_count", "histogram_fraction", "histogram_quantile", "histogram_stddev", "histogram_stdvar",
    "histogram_sum", "holt_winters", "hour", "info", "label_join", "label_replace", "ln", "log10", "log2",
    "mad_over_time", "minute", "month", "pi", "predict_linear", "quantile_over_time", "rad", "sgn", "sin", "sinh",
    "sort", "sort_by_label", "sort_by_label_desc", "sort_desc", "sqrt", "stddev_over_time", "stdvar_over_time", "tan",
    "tanh", "time", "timestamp", "ts_of_last_over_time", "ts_of_max_over_time", "ts_of_min_over_time", "year",
)  # fmt: skip
