"""DefaultTolerationSeconds admission: Pods tolerate a not-ready or unreachable node for five minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.api.core_v1 import Toleration
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

DEFAULTS = tuple(
    Toleration(key=key, operator="Exists", effect="NoExecute", tolerationSeconds=300)
    for key in ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
)


class DefaultTolerationSeconds(Plugin):
    """Admission plugin that adds the two default tolerations."""

    name = "DefaultTolerationSeconds"
    resources = PODS
    operations = frozenset({"CREATE", "UPDATE"})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Add each default toleration unless the Pod already has a toleration for that taint."""
        present = obj.spec.tolerations or ()
        missing = tuple(each for each in DEFAULTS if not any(_covers(own, each) for own in present))
        return obj.replace(spec=obj.spec.replace(tolerations=(*present, *missing))) if missing else obj


def _covers(toleration: Any, default: Any) -> bool:
    return (not toleration.key or toleration.key == default.key) and toleration.effect in (None, "", "NoExecute")
