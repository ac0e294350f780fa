"""Priority admission: resolves a Pod's PriorityClass name to a priority value (`plugin/pkg/admission/priority`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

COMPUTED = (
    "must not be provided in pod spec; priority admission controller computed {} from the given PriorityClass name"
)


class Priority(Plugin):
    """Resolves priority classes."""

    name = "Priority"
    resources = frozenset({("", "pods"), ("scheduling.k8s.io", "priorityclasses")})
    operations = frozenset({"CREATE", "UPDATE"})

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Set priority and preemption policy of a Pod. Refuses unknown classes and values that contradict them."""
        if obj.kind != "Pod":
            return obj
        if call.operation == "UPDATE":
            return _with_old_priority(obj, old)
        spec = obj.spec
        name, value, policy = self._resolved(call, obj)
        if spec.priority is not None and spec.priority != value:
            decision = rules.OWN_PRIORITY.on(rules.sent(obj), setting="priority", computed=value)
            raise refuse(
                call, obj, f"the integer value of priority ({spec.priority}) {COMPUTED.format(value)}", because=decision
            )
        if policy is not None and spec.preemptionPolicy is not None and spec.preemptionPolicy != policy:
            why = f"the string value of PreemptionPolicy ({spec.preemptionPolicy}) {COMPUTED.format(policy)}"
            decision = rules.OWN_PRIORITY.on(rules.sent(obj), setting="preemptionPolicy", computed=policy)
            raise refuse(call, obj, why, because=decision)
        changes = {"priorityClassName": name, "priority": value, "preemptionPolicy": policy or spec.preemptionPolicy}
        return obj.replace(spec=spec.replace(**changes))

    def _resolved(self, call: Context, pod: Any) -> tuple[str | None, int, str | None]:
        name = pod.spec.priorityClassName
        if not name:
            found = default_class(call)
            if found is None:
                return None, 0, "PreemptLowerPriority"
            call.steps += (rules.DEFAULT_PRIORITY.on(found),)
            return found.metadata.name, found.value, found.preemptionPolicy
        found = call.peek("priorityclasses", name, group="scheduling.k8s.io")
        if found is None:
            decision = rules.NO_PRIORITY_CLASS.on(rules.sent(pod))
            raise refuse(call, pod, f"no PriorityClass with name {name} was found", because=decision)
        return name, found.value or 0, found.preemptionPolicy

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Refuse a second default class."""
        if obj.kind != "PriorityClass" or not obj.globalDefault:
            return
        found = default_class(call)
        if found is not None and found.metadata.name != obj.metadata.name:
            why = f"PriorityClass {found.metadata.name} is already marked as default. Only one default can exist"
            decision = rules.SECOND_DEFAULT.on(found, sent=rules.sent(obj))
            raise refuse(call, obj, why, because=decision)


def _with_old_priority(pod: Any, old: Any) -> Any:
    """Copy the old priority and preemption policy into an update that omits them."""
    spec, before = pod.spec, old.spec
    changes = {
        name: getattr(before, name)
        for name in ("priority", "preemptionPolicy")
        if getattr(spec, name) is None and getattr(before, name) is not None
    }
    return pod.replace(spec=spec.replace(**changes)) if changes else pod


def default_class(call: Context) -> Any:
    """Return the globalDefault PriorityClass (the lowest, if there are several), or None."""
    classes = call.peek_all("priorityclasses", group="scheduling.k8s.io")
    marked = [each for each in classes if each.globalDefault]
    return min(marked, key=_value) if marked else None


def _value(priority_class: Any) -> int:
    return priority_class.value or 0
