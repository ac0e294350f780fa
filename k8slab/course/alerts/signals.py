"""The signals that an `Alert` can watch, each as a PromQL expression."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.base.i18n import N_
from k8slab.course.alerts.metrics import CPU, LIMITS, REQUESTS, RESTARTS, UNAVAILABLE


class Signal(NamedTuple):
    """A value that is computed from metrics."""

    title: str
    unit: str
    alert_name: str
    expression: str


SIGNALS = {
    "errors": Signal(
        N_("Failed requests"),
        "%",
        "ShopRequestsFailing",
        f'100 * sum(rate({REQUESTS}{{service="shop",code=~"5.."}}[1m]))\n/ sum(rate({REQUESTS}{{service="shop"}}[1m]))',
    ),
    "cpu": Signal(
        N_("CPU usage"),
        "%",
        "ShopCPUHigh",
        f'100 * avg(rate({CPU}{{container="shop"}}[1m]))\n/ avg({LIMITS}{{container="shop",resource="cpu"}})',
    ),
    "unavailable": Signal(
        N_("Unavailable replicas"),
        "",
        "ShopReplicasUnavailable",
        f'max({UNAVAILABLE}{{deployment="shop"}})',
    ),
    "restarts": Signal(
        N_("Restarts per minute"), "", "ShopRestarting", f'sum(increase({RESTARTS}{{container="shop"}}[1m]))'
    ),
}
