"""The signals that an alert can watch, each as a PromQL expression and as a function that gives the same value."""

from __future__ import annotations

from collections.abc import Callable
from statistics import fmean
from typing import NamedTuple

from k8slab.base.i18n import N_
from k8slab.course.alerts.metrics import (
    CPU,
    FAILED,
    LIMITS,
    REQUESTS,
    RESTARTS,
    STEP,
    UNAVAILABLE,
    WINDOW,
    Metrics,
    increase,
)


class Signal(NamedTuple):
    """A value computed from metrics. ``value`` takes a time in seconds, and returns None if there is no data."""

    title: str
    unit: str
    alert_name: str
    expression: str
    value: Callable[[Metrics, int], float | None]


def _increases(metrics: Metrics, name: str, now: int) -> list[float]:
    found = (increase(series, now) for series in metrics[name].values())
    return [value for value in found if value is not None]


def _latest(metrics: Metrics, name: str, now: int) -> list[float]:
    return [series[now - STEP] for series in metrics[name].values() if now - STEP in series]


def _errors(metrics: Metrics, now: int) -> float | None:
    failed, total = increase(metrics[REQUESTS][FAILED], now), sum(_increases(metrics, REQUESTS, now))
    return 100 * failed / total if total and failed is not None else None


def _cpu(metrics: Metrics, now: int) -> float | None:
    used, limits = _increases(metrics, CPU, now), _latest(metrics, LIMITS, now)
    return 100 * fmean(used) / WINDOW / fmean(limits) if used and limits else None


def _unavailable(metrics: Metrics, now: int) -> float | None:
    return max(_latest(metrics, UNAVAILABLE, now), default=None)


def _restarts(metrics: Metrics, now: int) -> float | None:
    restarts = _increases(metrics, RESTARTS, now)
    return sum(restarts) if restarts else None


SIGNALS = {
    "errors": Signal(
        N_("Failed requests"),
        "%",
        "ShopRequestsFailing",
        f'100 * sum(rate({REQUESTS}{{service="shop",code=~"5.."}}[1m]))\n/ sum(rate({REQUESTS}{{service="shop"}}[1m]))',
        _errors,
    ),
    "cpu": Signal(
        N_("CPU usage"),
        "%",
        "ShopCPUHigh",
        f'100 * avg(rate({CPU}{{container="shop"}}[1m]))\n/ avg({LIMITS}{{container="shop",resource="cpu"}})',
        _cpu,
    ),
    "unavailable": Signal(
        N_("Unavailable replicas"),
        "",
        "ShopReplicasUnavailable",
        f'max({UNAVAILABLE}{{deployment="shop"}})',
        _unavailable,
    ),
    "restarts": Signal(
        N_("Restarts per minute"), "", "ShopRestarting", f'sum(increase({RESTARTS}{{container="shop"}}[1m]))', _restarts
    ),
}
