"""Eviction thresholds from the kubelet configuration (pkg/kubelet/eviction/helpers.go, api/types.go)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from k8slab.errors import K8sLabError
from k8slab.kube.api import quantity
from k8slab.programs.runtime.numbers_text import duration

HARD = {"memory.available": "100Mi", "nodefs.available": "10%", "imagefs.available": "15%"}
"""The default evictionHard thresholds. pid.available has no default."""
RESOURCES = {
    "memory.available": "memory",
    "nodefs.available": "ephemeral-storage",
    "imagefs.available": "ephemeral-storage",
    "pid.available": "pids",
}
CONDITIONS = {
    "memory.available": "MemoryPressure",
    "nodefs.available": "DiskPressure",
    "imagefs.available": "DiskPressure",
    "pid.available": "PIDPressure",
}


class ThresholdError(K8sLabError):
    """An invalid eviction threshold, which would prevent the kubelet from starting."""


class Observation(NamedTuple):
    """The available amount and the capacity of a resource."""

    available: int
    capacity: int


class Threshold(NamedTuple):
    """An eviction threshold: Pods are evicted if `signal` stays below `value` for `grace` microseconds."""

    signal: str
    value: str
    grace: int = 0
    reclaim: str = "0"

    @property
    def resource(self) -> str:
        """The resource that this threshold monitors: `memory`, `ephemeral-storage` or `pids`."""
        return RESOURCES[self.signal]

    @property
    def condition(self) -> str:
        """The node condition that is set while the threshold is met."""
        return CONDITIONS[self.signal]

    def met(self, seen: Observation, with_reclaim: bool = False) -> bool:
        """Return whether the available amount is below the threshold, plus the minimum reclaim if `with_reclaim`."""
        wanted = amount(self.value, seen.capacity)
        if with_reclaim:
            wanted += amount(self.reclaim, seen.capacity)
        return seen.available < wanted


def amount(value: str, capacity: int) -> int:
    """Resolve a quantity or a percentage of the capacity to bytes, or to a count for PIDs.

    >>> amount("10%", 2000), amount("1Ki", 2000)
    (200, 1024)
    """
    if value.endswith("%"):
        return int(float(value[:-1]) / 100 * capacity)
    return quantity.value(value)


def thresholds(
    hard: Mapping[str, str], soft: Mapping[str, str], grace: Mapping[str, str], reclaim: Mapping[str, str]
) -> tuple[Threshold, ...]:
    """Return a kubelet's thresholds, hard ones first. Signals missing from `hard` keep their defaults.

    Raises ThresholdError for signals that do not exist, unreadable values and soft thresholds without a grace period.
    """
    found = [Threshold(_known(signal), _checked(signal, value)) for signal, value in {**HARD, **hard}.items()]
    for signal, value in soft.items():
        if signal not in grace:
            raise ThresholdError(f"grace period must be specified for the soft eviction threshold {signal}")
        found.append(Threshold(_known(signal), _checked(signal, value), duration(grace[signal])))
    found = [each for each in found if each.value not in ("0", "0%")]
    return tuple(each._replace(reclaim=_checked(each.signal, reclaim.get(each.signal, "0"))) for each in found)


def _known(signal: str) -> str:
    if signal not in RESOURCES:
        raise ThresholdError(f"unsupported eviction signal {signal}")
    return signal


def _checked(signal: str, value: str) -> str:
    try:
        amount(str(value), 100)
    except ValueError:
        raise ThresholdError(f"eviction threshold {signal}: invalid value {value!r}: write 500Mi or 10%") from None
    return str(value)
