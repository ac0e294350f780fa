"""The containers of a walkthrough in which a placeholder ran, because the lab does not simulate their program."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.activity import Subject
from k8slab.explain.analysis.fields import field
from k8slab.explain.walkthrough.model import Occurrence

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster


def placeholder_images(
    cluster: Cluster, occurrences: Iterable[Occurrence], pods: Mapping[Subject, Any]
) -> dict[Subject, str]:
    """Return the image for each Pod in which a placeholder started. ``pods`` has the removed Pods too."""
    found = {}
    for one in occurrences:
        if one.what not in ("start", "restart") or one.subject in found or (pod := pods.get(one.subject)) is None:
            continue
        kubelet = cluster.kubelets.get(pod.spec.nodeName)
        for spec in (*(pod.spec.initContainers or ()), *pod.spec.containers):
            if kubelet and spec.name == one.details["container"] and _is_placeholder(kubelet, pod, spec):
                found[one.subject] = spec.image
    return found


def _is_placeholder(kubelet: Any, pod: Any, spec: Any) -> bool:
    worker = kubelet.workers.get(pod.metadata.uid)
    for container in worker.containers if worker else ():
        if container.name == spec.name and (program := field(container.process, "program")) is not None:
            return bool(program.stand_in)
    # The process has ended, so only its image can tell.
    image = kubelet.images.present(spec.image)
    return image is not None and image.program.stand_in
