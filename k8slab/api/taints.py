"""Taints of nodes and devices, and what tolerates them (`scheduling/corev1`, `toleration.go` of core/v1)."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from k8slab.api.core_v1 import Taint, Toleration
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.api.resource_v1 import DeviceTaint, DeviceToleration

NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE = "NoSchedule", "PreferNoSchedule", "NoExecute"


def tolerates(toleration: Toleration | DeviceToleration, taint: Taint | DeviceTaint) -> bool:
    """Whether a toleration covers a taint, of a node or a device: an empty key or effect covers all of them."""
    if toleration.effect and toleration.effect != taint.effect:
        return False
    if toleration.key and toleration.key != taint.key:
        return False
    if (toleration.operator or "Equal") == "Equal":
        return (toleration.value or "") == (taint.value or "")
    return toleration.operator == "Exists"


def tolerated(tolerations: Iterable[Toleration], taint: Taint) -> bool:
    """Whether one of the tolerations covers a taint."""
    for each in tolerations:  # noqa: SIM110 (asked of every node for every Pod)
        if tolerates(each, taint):
            return True
    return False


def untolerated(
    taints: Iterable[Taint] | None,
    tolerations: Collection[Toleration] | None,
    effects: Collection[str] = (NO_SCHEDULE, NO_EXECUTE),
) -> Taint | None:
    """The first taint of these effects that nothing tolerates, or None."""
    for taint in taints or ():
        if taint.effect in effects and not tolerated(tolerations or (), taint):
            return taint
    return None
