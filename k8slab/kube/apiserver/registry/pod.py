"""The Pod strategy: QoS class, scheduling gates and graceful deletion (`pkg/registry/core/pod/strategy.go`)."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any

import msgspec

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.core_v1 import PodCondition, PodSpec, PodStatus
from k8slab.kube.api.podphase import is_terminal
from k8slab.kube.api.resources import qos_class
from k8slab.kube.apiserver.registry.objectwarnings import pod_warnings
from k8slab.kube.apiserver.registry.podwarnings import template_warnings
from k8slab.kube.apiserver.registry.strategy import Strategy
from k8slab.kube.rules.validation import validate_update
from k8slab.kube.rules.validation.names import dns_label
from k8slab.kube.rules.validation.podspecs import alike

with lazy_imports(globals()):
    from k8slab.kube.apiserver.registry.podchanges import with_ephemeral, with_resources
    from k8slab.kube.rules.validation.podchanges import ephemeral, resize

if TYPE_CHECKING:
    from k8slab.errors import FieldError
    from k8slab.kube.apiserver.interfaces import Context

GATED = "Scheduling is blocked due to non-empty scheduling gates"
_PENDING = {qos: PodStatus(phase="Pending", qosClass=qos) for qos in ("Guaranteed", "Burstable", "BestEffort")}

_CHANGES = {"ephemeralcontainers": ephemeral, "resize": resize}


@lru_cache(maxsize=256)
def _is_plain(text: bytes) -> bool:
    """Return whether a Pod with this encoded spec (from `alike`) and no annotations causes no warnings."""
    return bool(text) and not any(template_warnings(msgspec.json.decode(text, type=PodSpec), None, ""))


class PodStrategy(Strategy):
    """The registry strategy for Pods."""

    counts_generations = True
    returns_deleted = True

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Set the phase to Pending and the QoS class.

        A Pod with scheduling gates also gets a PodScheduled condition.
        """
        status = _PENDING[qos_class(obj)]
        if not obj.spec.schedulingGates:
            return obj.replace(status=status)
        gated = PodCondition(
            type="PodScheduled",
            status="False",
            reason="SchedulingGated",
            message=GATED,
            lastTransitionTime=call.clock.rfc3339(),
        )
        return obj.replace(status=status.replace(conditions=(gated,)))

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the status, but drop the PodScheduled condition when the last scheduling gate is removed."""
        if call.subresource == "ephemeralcontainers":
            return with_ephemeral(obj, old)
        if call.subresource == "resize":
            return with_resources(obj, old)
        status = old.status
        if old.spec.schedulingGates and not obj.spec.schedulingGates:
            kept = tuple(each for each in status.conditions or () if each.type != "PodScheduled")
            status = status.replace(conditions=kept or None)
        return obj if obj.status is status else obj.replace(status=status)

    def prepare_status(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the spec and the owner references, and keep the QoS class if the update omits it."""
        status = obj.status or PodStatus()
        if not status.qosClass:
            status = status.replace(qosClass=old.status.qosClass)
        metadata = obj.metadata
        if metadata.ownerReferences != old.metadata.ownerReferences:
            metadata = metadata.replace(ownerReferences=old.metadata.ownerReferences)
        if obj.spec is old.spec and obj.status is status and obj.metadata is metadata:
            return obj
        return obj.replace(spec=old.spec, status=status, metadata=metadata)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Validate an update, using the subresource's own rules for `ephemeralcontainers` and `resize`."""
        rule = _CHANGES.get(call.subresource)
        return validate_update(obj, old, rule=rule) if rule else super().validate_update(obj, old, call)

    def warnings(self, obj: Any, old: Any, call: Context) -> tuple[str, ...]:
        """Return warnings about a new Pod's deprecated, ambiguous or ineffective fields."""
        if old is not None:
            return ()
        # Pods from a template usually have identical specs without warnings, so that check is cached.
        text = b"" if obj.metadata.annotations else alike(obj.spec)
        return tuple(pod_warnings(obj)) if not _is_plain(text) or dns_label(obj.metadata.name or "") else ()

    def grace(self, obj: Any, requested: int | None) -> int | None:
        """Return the requested grace period or the Pod's own, in seconds.

        It is 0 for an unscheduled or finished Pod.
        """
        if not obj.spec.nodeName or is_terminal(obj):
            return 0
        period = requested if requested is not None else obj.spec.terminationGracePeriodSeconds
        period = 0 if period is None else period
        return 1 if period < 0 else period
