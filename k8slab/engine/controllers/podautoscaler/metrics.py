"""The autoscaler's interface to the metrics APIs.

The real autoscaler queries three APIs, each of which must be installed separately: `metrics.k8s.io` (metrics-server),
`custom.metrics.k8s.io` and `external.metrics.k8s.io`. Follows pkg/controller/podautoscaler/metrics/client.go.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Protocol

from msgspec import Struct

from k8slab.base.sim.clock import SECOND
from k8slab.kube.api.core_v1 import Pod

NOT_FOUND = "the server could not find the requested resource"


class MetricsError(Exception):
    """A metric is unavailable. The message is that of the real metrics client.

    `container` is the container that has no request for the resource, if that is the cause.
    """

    def __init__(self, message: str, container: str = "") -> None:
        super().__init__(message)
        self.container = container


class Sample(Struct, frozen=True):
    """One metric value in thousandths (of a core or byte), with its Unix time and window in microseconds."""

    value: int
    time: int
    window: int = 30 * SECOND


Samples = dict[str, Sample]
"""Samples by Pod name."""


class Metrics(Protocol):
    """The three metrics APIs. Each method raises MetricsError if the metric is unavailable."""

    def resource(self, name: str, namespace: str, pods: Iterable[Pod], container: str) -> Samples:
        """Return the `cpu` or `memory` usage of Pods, or of one container each. Unmeasured Pods are omitted."""

    def of_pods(self, name: str, namespace: str, pods: Iterable[Pod], selector: str) -> Samples:
        """Return a custom metric for each Pod."""

    def of_object(self, name: str, namespace: str, about: Any, selector: str) -> Sample:
        """Return a custom metric of one object (a `CrossVersionObjectReference`)."""

    def external(self, name: str, namespace: str, selector: str) -> list[int]:
        """Return the values of an external metric, in thousandths."""


class NoMetrics:
    """The `Metrics` implementation for a cluster without any metrics API."""

    def resource(self, name: str, namespace: str, pods: Iterable[Pod], container: str) -> Samples:
        """Raise MetricsError, because metrics.k8s.io is not served."""
        raise MetricsError(f"unable to fetch metrics from resource metrics API: {NOT_FOUND} (get pods.metrics.k8s.io)")

    def of_pods(self, name: str, namespace: str, pods: Iterable[Pod], selector: str) -> Samples:
        """Raise MetricsError, because custom.metrics.k8s.io is not served."""
        raise MetricsError(_no_api("custom"))

    def of_object(self, name: str, namespace: str, about: Any, selector: str) -> Sample:
        """Raise MetricsError, because custom.metrics.k8s.io is not served."""
        raise MetricsError(_no_api("custom"))

    def external(self, name: str, namespace: str, selector: str) -> list[int]:
        """Raise MetricsError, because external.metrics.k8s.io is not served."""
        raise MetricsError(_no_api("external"))


def _no_api(kind: str) -> str:
    return f"unable to fetch metrics from {kind} metrics API: no {kind} metrics API ({kind}.metrics.k8s.io) registered"
