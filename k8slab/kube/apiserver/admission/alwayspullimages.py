"""AlwaysPullImages: stops users from running a node's cached image without permission to pull it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.kube.apiserver.admission.plugin import PODS, Plugin

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class AlwaysPullImages(Plugin):
    """Admission plugin that sets every container's imagePullPolicy to Always."""

    name = "AlwaysPullImages"
    resources = PODS
    operations = frozenset({"CREATE", "UPDATE"})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Set imagePullPolicy to Always on all containers."""
        spec = obj.spec
        parts = {name: getattr(spec, name) for name in ("initContainers", "containers", "ephemeralContainers")}
        changed = {
            name: tuple(each.replace(imagePullPolicy="Always") for each in containers)
            for name, containers in parts.items()
            if containers
        }
        return obj.replace(spec=spec.replace(**changed))
