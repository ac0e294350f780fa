"""PodTopologyLabels admission: a Pod gets its node's zone and region labels when it is bound (KEP-4742)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.apiserver.admission.plugin import PODS, Plugin
from k8slab.kube.apiserver.meta import with_meta

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context, Surroundings

LABELS = ("topology.kubernetes.io/region", "topology.kubernetes.io/zone")


class PodTopologyLabels(Plugin):
    """Admission plugin that labels Pods created with a nodeName. Other Pods are labelled at binding time."""

    name = "PodTopologyLabels"
    resources = PODS

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Add the node's topology labels to a Pod that is created with a nodeName."""
        if not obj.spec.nodeName:
            return obj
        labels = topology_labels(call.server, obj.spec.nodeName)
        return with_meta(obj, labels=(obj.metadata.labels or {}) | labels) if labels else obj


def topology_labels(server: Surroundings, node_name: str) -> dict[str, str]:
    """Return the topology labels that Pods inherit from a node. Empty if the node does not exist."""
    node = server.peek("nodes", node_name)
    own = (node.metadata.labels or {}) if node is not None else {}
    return {key: own[key] for key in LABELS if key in own}
