"""The shop's metrics: samples from a lab, under the names that Prometheus exporters give them."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.kube.api import quantity

INTERVAL, WINDOW = 15, 60
"""The seconds between scrapes and between evaluations of a rule, and the seconds over which a rate is taken."""
STEP = 5
"""The seconds between readings of the CPU usage, and from a scrape to the next evaluation.

This offset keeps samples off the start of a window, which Prometheus 2 includes and Prometheus 3 does not.
"""

REQUESTS = "http_requests_total"
CPU, LIMITS = "container_cpu_usage_seconds_total", "kube_pod_container_resource_limits"
RESTARTS = "kube_pod_container_status_restarts_total"
UNAVAILABLE = "kube_deployment_status_replicas_unavailable"
ANSWERED, FAILED = 'service="shop",code="200"', 'service="shop",code="503"'

Series = dict[int, float]
"""The samples of one time series, by the seconds since the event began."""
Metrics = dict[str, dict[str, Series]]
"""Time series, by the name of their metric and their labels."""


class Scraper:
    """The collector of a lab's metrics. It starts one `WINDOW` before the event, so that the first rates are whole."""

    def __init__(self, lab: Any) -> None:
        self.metrics: Metrics = {name: {} for name in (REQUESTS, CPU, LIMITS, RESTARTS, UNAVAILABLE)}
        self._lab, self._time = lab, -WINDOW
        self._cpu_seconds: dict[str, float] = defaultdict(float)

    def run_until(self, end: int) -> None:
        """Advance the lab to a time in seconds since the event began, and scrape it on the way."""
        lab = self._lab
        while self._time < end:
            lab.run(STEP)
            self._time += STEP
            with lab.lock:
                usage = lab.cluster.usage.at(lab.cluster.clock.now - SECOND).pods
            for pod, used in usage.items():
                self._cpu_seconds[pod] += used.cpu / 1000 * STEP
            if (self._time + STEP) % INTERVAL == 0:
                self._scrape({pod: self._cpu_seconds[pod] for pod in usage})

    def _scrape(self, cpu_seconds: dict[str, float]) -> None:
        lab = self._lab
        lost = sum(load.lost for load in lab.loads)
        self._add(REQUESTS, FAILED, lost)
        self._add(REQUESTS, ANSWERED, sum(load.requests for load in lab.loads) - lost)
        self._add(UNAVAILABLE, 'deployment="shop"', lab.get("deployment/shop").status.unavailableReplicas or 0)
        for pod in lab.list("pods", "default"):
            labels = f'container="shop",pod="{pod.metadata.name}"'
            limit = quantity.milli(pod.spec.containers[0].resources.limits["cpu"])
            self._add(LIMITS, f'{labels},resource="cpu"', limit / 1000)
            for status in pod.status.containerStatuses or ():
                self._add(RESTARTS, labels, status.restartCount or 0)
            if (seconds := cpu_seconds.get(f"default/{pod.metadata.name}")) is not None:
                self._add(CPU, labels, seconds)

    def _add(self, metric: str, labels: str, value: float) -> None:
        self.metrics[metric].setdefault(labels, {})[self._time] = value
