"""Matching of tolerations against node and device taints (`scheduling/corev1`, `toleration.go` of core/v1)."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.core_v1 import Taint, Toleration

with lazy_imports(globals()):
    from k8slab.kube.api.resource_v1 import DeviceTaint, DeviceToleration

NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE = "NoSchedule", "PreferNoSchedule", "NoExecute"


def tolerates(toleration: Toleration | DeviceToleration, taint: Taint | DeviceTaint) -> bool:
    """Return whether a toleration matches a node or device taint. An empty key or effect matches any."""
    if toleration.effect and toleration.effect != taint.effect:
        return False
    if toleration.key and toleration.key != taint.key:
        return False
    if (toleration.operator or "Equal") == "Equal":
        return (toleration.value or "") == (taint.value or "")
    return toleration.operator == "Exists"


def tolerated(tolerations: Iterable[Toleration], taint: Taint) -> bool:
    """Return whether any of the tolerations matches a taint."""
    for each in tolerations:  # noqa: SIM110 (asked of every node for every Pod)
        if tolerates(each, taint):
            return True
    return False


def untolerated(
    taints: Iterable[Taint] | None,
    tolerations: Collection[Toleration] | None,
    effects: Collection[str] = (NO_SCHEDULE, NO_EXECUTE),
) -> Taint | None:
    """Return the first untolerated taint that has one of these effects, or None."""
    for taint in taints or ():
        if taint.effect in effects and not tolerated(tolerations or (), taint):
            return taint
    return None
