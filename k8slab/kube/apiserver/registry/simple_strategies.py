"""Registry strategies that differ only slightly from the default."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import FieldError, forbidden
from k8slab.kube.apiserver.registry.strategy import Strategy

with lazy_imports(globals()):
    from k8slab.kube.apiserver.registry.conversion import event_to_core
    from k8slab.kube.rules.validation import events

if TYPE_CHECKING:
    from k8slab.kube.api.resource_v1 import Device
    from k8slab.kube.apiserver.interfaces import Context
    from k8slab.kube.etcd.store import KeyValue


class CountedStrategy(Strategy):
    """The registry strategy for kinds that have a generation."""

    counts_generations = True


class CreatedByUpdateStrategy(Strategy):
    """The registry strategy for kinds that an update can create."""

    create_on_update = True


class StrictStrategy(Strategy):
    """The registry strategy for kinds whose updates require a resourceVersion."""

    unconditional_update = False


class LeaseStrategy(Strategy):
    """The registry strategy for Leases."""

    create_on_update = True
    unconditional_update = False


class EventStrategy(Strategy):
    """The registry strategy for Events, which do not support garbage collection of dependents."""

    create_on_update = True
    collects_garbage = False


class StrictEventStrategy(EventStrategy):
    """The registry strategy for events.k8s.io, which validates more than the core group does."""

    def validate_create(self, obj: Any, call: Context) -> list[FieldError]:
        """Return the validation errors of a new Event."""
        event = event_to_core(obj)
        return super().validate_create(event, call) + events.creation_errors(event)

    def validate_update(self, obj: Any, old: Any, call: Context) -> list[FieldError]:
        """Return the validation errors of an update."""
        event, before = event_to_core(obj), event_to_core(old)
        return super().validate_update(event, before, call) + events.update_errors(event, before)


class PodDisruptionBudgetStrategy(Strategy):
    """The registry strategy for PodDisruptionBudgets: they have a generation, and updates require a resourceVersion."""

    counts_generations = True
    unconditional_update = False


class PriorityClassStrategy(CountedStrategy):
    """The registry strategy for PriorityClasses."""

    def begin_deletion(self, call: Context, kv: KeyValue) -> None:
        """Refuse to delete a built-in class. Validation reserves the prefix `system-` for them."""
        if call.name.startswith("system-"):
            why = "this is a system priority class and cannot be deleted"
            raise forbidden(call.endpoint.group_resource, call.name, why)


class ResourceSliceStrategy(Strategy):
    """The strategy for ResourceSlices, which defaults `timeAdded` of device taints (resource/v1/defaults.go)."""

    counts_generations = True

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Set `timeAdded` on device taints that lack it."""
        if obj.spec is None or all(taint.timeAdded for each in obj.spec.devices or () for taint in each.taints or ()):
            return obj
        return obj.replace(spec=obj.spec.replace(devices=tuple(_timed(each, call.now) for each in obj.spec.devices)))

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Set `timeAdded` as on creation. An existing taint gets a new time if the update omits it."""
        return self.prepare_create(obj, call)


class DeviceTaintRuleStrategy(CountedStrategy):
    """The strategy for DeviceTaintRules, which defaults `timeAdded` of the taint."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Set `timeAdded` if the taint lacks it."""
        taint = obj.spec.taint if obj.spec is not None else None
        if taint is None or taint.timeAdded:
            return obj
        return obj.replace(spec=obj.spec.replace(taint=taint.replace(timeAdded=call.now)))

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Keep the status, and set `timeAdded` as on creation."""
        return self.prepare_create(super().prepare_update(obj, old, call), call)


def _timed(device: Device, now: str) -> Device:
    if not device.taints:
        return device
    return device.replace(taints=tuple(each.replace(timeAdded=each.timeAdded or now) for each in device.taints))
