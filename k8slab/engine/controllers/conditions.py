"""Status condition helpers for workload controllers; the newest condition is last (`SetDeploymentCondition`)."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.conditions import find, without

__all__ = ["find", "put", "without"]


def put(conditions: tuple | None, condition: Any) -> tuple:
    """Return the conditions with this one last, or unchanged if its status and reason are already set.

    lastTransitionTime is kept if the status is unchanged, as in SetDeploymentCondition and similar functions.
    """
    known = find(conditions, condition.type)
    if known is not None and known.status == condition.status and known.reason == condition.reason:
        return conditions or ()
    if known is not None and known.status == condition.status:
        condition = condition.replace(lastTransitionTime=known.lastTransitionTime)
    return (*without(conditions, condition.type), condition)
