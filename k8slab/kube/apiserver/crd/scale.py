"""The scale subresource of custom objects, using the replica and selector paths in the CRD."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.codec import to_dict
from k8slab.kube.apiserver.crd.paths import value_at, with_value


def scale_parts(obj: Any, paths: Any) -> tuple[int | None, int, str | None]:
    """Return the desired replicas, current replicas and selector for a custom object's Scale."""
    data = to_dict(obj)
    wanted = value_at(data, paths.specReplicasPath)
    present = value_at(data, paths.statusReplicasPath)
    selector = value_at(data, paths.labelSelectorPath) if paths.labelSelectorPath else None
    return wanted, present or 0, selector or None


def with_replicas(obj: Any, paths: Any, replicas: int) -> Any:
    """Return the custom object with a new desired replica count."""
    return obj.replace(content=with_value(obj.content, paths.specReplicasPath, replicas))
