"""RuntimeClass: sets a Pod's overhead and scheduling constraints (`plugin/pkg/admission/runtimeclass`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context


class RuntimeClass(Plugin):
    """Admission plugin that applies a Pod's RuntimeClass."""

    name = "RuntimeClass"
    resources = PODS

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Set the overhead, node selector and tolerations. Reject an unknown class or conflicting values."""
        name = obj.spec.runtimeClassName
        if not name:
            return obj
        found = call.peek("runtimeclasses", name, group="node.k8s.io")
        if found is None:
            decision = rules.NO_RUNTIME_CLASS.on(rules.sent(obj))
            raise refuse(call, obj, f'pod rejected: RuntimeClass "{name}" not found', because=decision)
        changes = _overhead(call, obj, found) | _scheduling(call, obj, found)
        if any(getattr(obj.spec, setting) != value for setting, value in changes.items()):
            call.steps += (rules.RUNTIME_SETTINGS.on(found, settings=tuple(changes)),)
        return obj.replace(spec=obj.spec.replace(**changes)) if changes else obj

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject a Pod that sets overhead without a RuntimeClass."""
        if obj.spec.overhead and not obj.spec.runtimeClassName:
            why = "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
            decision = rules.OWN_OVERHEAD.on(rules.sent(obj), runtime=None)
            raise refuse(call, obj, why, because=decision)


def _overhead(call: Context, pod: Any, runtime: Any) -> dict[str, Any]:
    fixed = runtime.overhead.podFixed if runtime.overhead is not None else None
    if not fixed:
        return {}
    if pod.spec.overhead and pod.spec.overhead != fixed:
        decision = rules.OWN_OVERHEAD.on(rules.sent(pod), runtime=runtime)
        raise refuse(
            call, pod, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead", because=decision
        )
    return {"overhead": fixed}


def _scheduling(call: Context, pod: Any, runtime: Any) -> dict[str, Any]:
    scheduling, changes = runtime.scheduling, {}
    if scheduling is None:
        return {}
    own = pod.spec.nodeSelector or {}
    for key, value in (scheduling.nodeSelector or {}).items():
        if own.get(key, value) != value:
            theirs = f"runtimeClass.scheduling.nodeSelector[{key}] = {value}"
            why = f"conflict: {theirs}; pod.spec.nodeSelector[{key}] = {own[key]}"
            decision = rules.RUNTIME_SELECTOR.on(rules.sent(pod), runtime=runtime)
            raise refuse(call, pod, why, because=decision)
    if scheduling.nodeSelector:
        changes["nodeSelector"] = own | scheduling.nodeSelector
    present = pod.spec.tolerations or ()
    added = tuple(each for each in scheduling.tolerations or () if each not in present)
    if added:
        changes["tolerations"] = (*present, *added)
    return changes
