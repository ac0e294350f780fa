"""TaintNodesByCondition: keeps Pods off a new node until the node controller has seen it Ready."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.core_v1 import Taint
from k8slab.kube.apiserver.admission.plugin import Plugin

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

NOT_READY = Taint(key="node.kubernetes.io/not-ready", effect="NoSchedule")


class TaintNodesByCondition(Plugin):
    """Admission plugin that taints new nodes as not ready."""

    name = "TaintNodesByCondition"
    resources = frozenset({("", "nodes")})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Add the taint `node.kubernetes.io/not-ready:NoSchedule`."""
        taints = obj.spec.taints or ()
        if any((each.key, each.effect) == (NOT_READY.key, NOT_READY.effect) for each in taints):
            return obj
        return obj.replace(spec=obj.spec.replace(taints=(*taints, NOT_READY)))
