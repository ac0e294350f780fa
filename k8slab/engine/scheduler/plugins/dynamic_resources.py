"""DynamicResources: Pods with resource claims wait for allocation (plugins/dynamicresources).

The plugin reproduces its effects on Pods without claims (its PostFilter message and constant score), and makes a Pod
unschedulable if its claims are missing or unallocated. Device allocation is not simulated.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.engine.scheduler.cache import Cache
from k8slab.engine.scheduler.events import DEVICE_CLASS, NODE, RESOURCE_CLAIM, UNSCHEDULED_POD, Action, EventHint
from k8slab.engine.scheduler.framework import (
    SKIP,
    CycleState,
    Plugin,
    PostFilterResult,
    Status,
    failed,
    unresolvable,
    unschedulable,
)
from k8slab.engine.scheduler.nodeinfo import NodeInfo
from k8slab.kube.api.core_v1 import Pod
from k8slab.kube.api.nodeselector import NodeTerm

with lazy_imports(globals()):
    from k8slab.kube.api.resource_v1 import DeviceRequest, DeviceSubRequest, ExactDeviceRequest

STATE = "DynamicResources"
UNALLOCATED = "cannot allocate all claims"


class DynamicResources(Plugin):
    """Plugin that checks a Pod's ResourceClaims."""

    def __init__(self) -> None:
        self.cache: Any = None

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Store the scheduler's cache."""
        self.cache = handle.cache

    def pre_enqueue(self, pod: Pod) -> Status | None:
        """Keep a Pod out of the queue until its claims exist."""
        status = self._missing(pod) if pod.spec.resourceClaims else None
        return unresolvable(status) if status else None

    def pre_filter(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> Status | None:
        """Skip Pods without claims, and reject those whose claims or device classes are missing."""
        state.write(STATE, True)
        if not pod.spec.resourceClaims:
            return SKIP
        missing = self._missing(pod, state.cache) or _missing_class(pod, state.cache)
        return unresolvable(missing) if missing else None

    def filter(self, state: CycleState, pod: Pod, node: NodeInfo) -> Status | None:
        """Reject a node unless every claim is allocated and available on it."""
        claim = unavailable_claim(pod, state.cache, node)
        if claim is None:
            return None
        is_allocated = claim.status is not None and claim.status.allocation is not None
        return unresolvable(
            "resourceclaim not available on the node" if is_allocated else UNALLOCATED, plugin=self.name
        )

    def post_filter(self, state: CycleState, pod: Pod, statuses: Any) -> tuple[PostFilterResult | None, Status]:
        """Report that there is nothing to deallocate, or an error if this plugin's PreFilter never ran."""
        if state.read(STATE) is None:
            return None, failed("not found")
        if not pod.spec.resourceClaims:
            return None, unschedulable("no new claims to deallocate")
        return None, unschedulable("still not schedulable")

    def score_nodes(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo]) -> list[int] | int:
        """Return 0 for all nodes."""
        return 0

    def normalize(self, state: CycleState, pod: Pod, nodes: Sequence[NodeInfo], scores: list[int]) -> list[int]:
        """Return the scores unchanged."""
        return scores

    def events_to_register(self) -> tuple[EventHint, ...]:
        """Subscribe to changes of claims, device classes and nodes, and of the Pod's claim names."""
        if self.cache is None:
            return ()
        return (
            EventHint(RESOURCE_CLAIM, Action.ADD | Action.UPDATE | Action.DELETE),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_POD_RESOURCE_CLAIM),
            EventHint(DEVICE_CLASS, Action.ADD | Action.UPDATE),
            EventHint(NODE, Action.ADD | Action.UPDATE_NODE_LABEL | Action.UPDATE_NODE_TAINT),
        )

    def _missing(self, pod: Pod, cache: Any = None) -> str:
        cache = cache or self.cache
        for one in pod.spec.resourceClaims:
            name = _claim_name(pod, one)
            if name is None:
                return f'pod "{pod.metadata.namespace}/{pod.metadata.name}": ResourceClaim not created yet'
            if cache.get("resourceclaims", pod.metadata.namespace, name) is None:
                return f'resourceclaim.resource.k8s.io "{name}" not found'
        return ""


def _claim_name(pod: Pod, one: Any) -> str | None:
    if one.resourceClaimName:
        return one.resourceClaimName
    statuses = (pod.status.resourceClaimStatuses if pod.status is not None else None) or ()
    return next((status.resourceClaimName for status in statuses if status.name == one.name), None)


def _claims(pod: Pod, cache: Any) -> list[Any]:
    names = [_claim_name(pod, one) for one in pod.spec.resourceClaims]
    return [cache.get("resourceclaims", pod.metadata.namespace, name) for name in names]


def unavailable_claim(pod: Pod, cache: Cache, node: NodeInfo) -> Any:
    """Return the first of a Pod's claims that is not allocated or not available on a node, or None."""
    for claim in _claims(pod, cache):
        allocation = claim.status.allocation if claim.status is not None else None
        if allocation is None:
            return claim
        selector = allocation.nodeSelector
        if selector is not None and not any(NodeTerm(one).matches(node.node) for one in selector.nodeSelectorTerms):
            return claim
    return None


def _missing_class(pod: Pod, cache: Cache) -> str:
    claim, request, name = without_class(pod, cache)
    return "" if claim is None else f"request {request}: device class {name} does not exist"


def without_class(pod: Pod, cache: Cache) -> tuple[Any, str, str]:
    """Return an unallocated claim whose DeviceClass is missing (or None), with the request's and the class's name."""
    for claim in _claims(pod, cache):
        if claim.status is not None and claim.status.allocation is not None:
            continue
        for request in claim.spec.devices.requests or () if claim.spec.devices is not None else ():
            for name, choice in _choices(request):
                if cache.get("deviceclasses", None, choice.deviceClassName) is None:
                    return claim, name, choice.deviceClassName
    return None, "", ""


def _choices(request: DeviceRequest) -> list[tuple[str, DeviceSubRequest | ExactDeviceRequest]]:
    """Return a request's alternatives (`exactly` or `firstAvailable`), each with its name for messages."""
    if request.exactly is not None:
        return [(request.name, request.exactly)]
    return [(f"{request.name}/{one.name}", one) for one in request.firstAvailable or ()]
