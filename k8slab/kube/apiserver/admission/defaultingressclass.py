"""DefaultIngressClass admission: an Ingress without a class gets the default IngressClass."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.admission.plugin import Plugin

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class"
CLASS_ANNOTATION = "kubernetes.io/ingress.class"


class DefaultIngressClass(Plugin):
    """Admission plugin that sets the default IngressClass."""

    name = "DefaultIngressClass"
    resources = frozenset({("networking.k8s.io", "ingresses")})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Fill in the name of the newest class that is marked as default."""
        if (
            obj.spec is None
            or obj.spec.ingressClassName is not None
            or CLASS_ANNOTATION in (obj.metadata.annotations or {})
        ):
            return obj
        classes = call.peek_all("ingressclasses", group="networking.k8s.io")
        marked = [each for each in classes if (each.metadata.annotations or {}).get(IS_DEFAULT) == "true"]
        if not marked:
            return obj
        found = max(marked, key=_created)
        call.steps += (rules.DEFAULT_INGRESS_CLASS.on(found),)
        return obj.replace(spec=obj.spec.replace(ingressClassName=found.metadata.name))


def _created(ingress_class: Any) -> str:
    return ingress_class.metadata.creationTimestamp
