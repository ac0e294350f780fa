"""PodResizeValidator admission: a Pod cannot be resized beyond its node's allocatable resources
(`plugin/pkg/admission/podresize`).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import quote
from k8slab.kube.api.quantity import milli
from k8slab.kube.api.resources import pod_requests
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

SYSTEM_LABEL = "kubernetes.io/os"


class PodResizeValidator(Plugin):
    """Admission plugin for the resize subresource of Pods."""

    name = "PodResizeValidator"
    resources = PODS
    operations = frozenset({"UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject a resize that the node could never satisfy."""
        if call.subresource != "resize" or not obj.spec.nodeName or obj.spec == old.spec:
            return
        node = call.peek("nodes", obj.spec.nodeName)
        if node is None:
            decision = rules.NODE_MISSING.on(obj)
            raise refuse(call, obj, f"node {quote(obj.spec.nodeName)} not found", because=decision)
        system = (node.metadata.labels or {}).get(SYSTEM_LABEL, "linux")
        if system != "linux":
            why = f"pod resize is only supported on linux nodes, node {quote(node.metadata.name)} is {quote(system)}"
            decision = rules.RESIZE_NOT_LINUX.on(node, system=system)
            raise refuse(call, obj, why, ({"reason": "UnsupportedPlatform"},), because=decision)
        missing = _beyond(obj, (node.status.allocatable if node.status is not None else None) or {})
        if missing:
            why = f"node didn't have enough allocatable resources: {'; '.join(missing)}"
            decision = rules.RESIZE_TOO_LARGE.on(node, amounts=tuple(missing), **rules.own_resources(obj))
            raise refuse(call, obj, why, ({"reason": "NodeCapacity"},), because=decision)


def _beyond(pod: Any, allocatable: dict[str, Any]) -> list[str]:
    wanted, found = pod_requests(pod), []
    for name, unit in (("cpu", 1), ("memory", 1000)):
        asked, there = milli(wanted.get(name, "0")), milli(allocatable.get(name, "0"))
        if asked > there:
            found.append(f"{name}, requested: {-(-asked // unit)}, allocatable: {-(-there // unit)}")
    return found
