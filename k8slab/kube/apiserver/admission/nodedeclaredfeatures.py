"""NodeDeclaredFeatureValidator admission: updates to a bound Pod may only use features that its node declares.

Follows `plugin/pkg/admission/nodedeclaredfeatures` and `component-helpers/nodedeclaredfeatures`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import quote
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

POD_LEVEL_RESIZE = "InPlacePodLevelResourcesVerticalScaling"


class NodeDeclaredFeatureValidator(Plugin):
    """Compares what an update needs with what the node declares."""

    name = "NodeDeclaredFeatureValidator"
    resources = PODS
    operations = frozenset({"UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Refuse updates that need a feature which the node lacks."""
        if call.subresource not in ("", "resize") or not obj.spec.nodeName or obj.spec is old.spec:
            return
        needed = _needed(obj, old)
        if not needed:
            return
        node = call.peek("nodes", obj.spec.nodeName)
        if node is None:
            decision = rules.NODE_MISSING.on(obj)
            raise refuse(call, obj, f"node {quote(obj.spec.nodeName)} not found", because=decision)
        declared = (node.status.declaredFeatures if node.status is not None else None) or ()
        missing = [name for name in needed if name not in declared]
        if missing:
            lacking = f"which are not available on node {quote(node.metadata.name)}"
            decision = rules.FEATURE_MISSING.on(node, missing=tuple(missing))
            raise refuse(call, obj, f"pod update requires features {', '.join(missing)} {lacking}", because=decision)


def _needed(pod: Any, old: Any) -> list[str]:
    return [POD_LEVEL_RESIZE] if pod.spec.resources != old.spec.resources else []
