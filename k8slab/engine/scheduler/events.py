"""Cluster events and queueing hints, which decide when to retry a pending Pod (pkg/scheduler/framework/events.go)."""

from __future__ import annotations

from collections.abc import Callable
from enum import IntFlag
from typing import Any, NamedTuple

from k8slab.engine.scheduler.podinfo import held_otherwise, requests_of
from k8slab.kube.api.core_v1 import Node


class Action(IntFlag):
    """The type of change to an object, as bit flags."""

    ADD = 1
    DELETE = 2
    UPDATE_NODE_ALLOCATABLE = 4
    UPDATE_NODE_LABEL = 8
    UPDATE_NODE_TAINT = 16
    UPDATE_NODE_CONDITION = 32
    UPDATE_NODE_ANNOTATION = 64
    UPDATE_POD_LABEL = 128
    UPDATE_POD_SCALE_DOWN = 256
    UPDATE_POD_TOLERATION = 512
    UPDATE_POD_GATES_ELIMINATED = 1024
    UPDATE_POD_RESOURCE_CLAIM = 2048
    UPDATE_NODE_DECLARED_FEATURE = 8192
    UPDATE = 4096
    """Any other update, including every update of a kind without finer-grained actions."""


UPDATE_NODE = (
    Action.UPDATE_NODE_ALLOCATABLE
    | Action.UPDATE_NODE_LABEL
    | Action.UPDATE_NODE_TAINT
    | Action.UPDATE_NODE_CONDITION
    | Action.UPDATE_NODE_ANNOTATION
    | Action.UPDATE_NODE_DECLARED_FEATURE
)
UPDATE_POD = (
    Action.UPDATE_POD_LABEL
    | Action.UPDATE_POD_SCALE_DOWN
    | Action.UPDATE_POD_TOLERATION
    | Action.UPDATE_POD_GATES_ELIMINATED
    | Action.UPDATE_POD_RESOURCE_CLAIM
)
ALL = Action.ADD | Action.DELETE | UPDATE_NODE | UPDATE_POD | Action.UPDATE

NODE = "Node"
POD = "Pod"
ASSIGNED_POD = "AssignedPod"
UNSCHEDULED_POD = "UnscheduledPod"
CLAIM = "PersistentVolumeClaim"
VOLUME = "PersistentVolume"
STORAGE_CLASS = "storage.k8s.io/StorageClass"
CSI_NODE = "storage.k8s.io/CSINode"
CSI_DRIVER = "storage.k8s.io/CSIDriver"
CSI_CAPACITY = "storage.k8s.io/CSIStorageCapacity"
ATTACHMENT = "storage.k8s.io/VolumeAttachment"
RESOURCE_CLAIM = "resource.k8s.io/ResourceClaim"
DEVICE_CLASS = "resource.k8s.io/DeviceClass"
WILDCARD = "*"

Hint = Callable[[Any, Any, Any], bool]
"""A queueing hint: (pending Pod, old object or None, new object or None) -> whether to retry the Pod."""


class ClusterEvent(NamedTuple):
    """A change in the cluster. Its label appears in explanations of why a Pod was requeued."""

    resource: str
    action: Action
    label: str


class EventHint(NamedTuple):
    """A plugin's subscription to a kind of event.

    Without a hint, every such event retries the Pods that it rejected.
    """

    resource: str
    action: Action
    hint: Hint | None = None

    def covers(self, event: ClusterEvent) -> bool:
        """Return whether the subscription matches the event."""
        # Use plain int arithmetic, because building an IntFlag just to test for 0 is slow.
        if not int.__and__(self.action, event.action):
            return False
        if self.resource in (WILDCARD, event.resource):
            return True
        return self.resource == POD and event.resource in (ASSIGNED_POD, UNSCHEDULED_POD)


ALL_EVENTS = (EventHint(WILDCARD, ALL),)

TIMEOUT = ClusterEvent(WILDCARD, ALL, "UnschedulableTimeout")
FORCE_ACTIVATE = ClusterEvent(WILDCARD, ALL, "ForceActivate")


def node_changes(old: Any, new: Any) -> list[ClusterEvent]:
    """Return the events for a node's changes that may affect pending Pods (NodeSchedulingPropertiesChange)."""
    found = []
    was, now = old.spec, new.spec
    if bool(was and was.unschedulable) != bool(now and now.unschedulable) or (was and was.taints) != (
        now and now.taints
    ):
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_TAINT, "NodeTaintChange"))
    if _of_status(old, "allocatable") != _of_status(new, "allocatable"):
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_ALLOCATABLE, "NodeAllocatableChange"))
    if old.metadata.labels != new.metadata.labels:
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_LABEL, "NodeLabelChange"))
    if _conditions(old) != _conditions(new):
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_CONDITION, "NodeConditionChange"))
    if old.metadata.annotations != new.metadata.annotations:
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_ANNOTATION, "NodeAnnotationChange"))
    if _of_status(old, "declaredFeatures") != _of_status(new, "declaredFeatures"):
        found.append(ClusterEvent(NODE, Action.UPDATE_NODE_DECLARED_FEATURE, "NodeDeclaredFeatureChange"))
    return found


def _of_status(obj: Any, field: str) -> Any:
    return getattr(obj.status, field) if obj.status is not None else None


def _conditions(node: Node) -> dict[str, str]:
    return {one.type: one.status for one in _of_status(node, "conditions") or ()}


def pod_changes(old: Any, new: Any, resource: str) -> list[ClusterEvent]:
    """Return the events for a Pod's changes that may affect pending Pods (PodSchedulingPropertiesChange)."""
    found = []
    if old.metadata.labels != new.metadata.labels:
        found.append(ClusterEvent(resource, Action.UPDATE_POD_LABEL, "PodLabelChange"))
    asks_same = old.spec is new.spec
    if not (asks_same and held_otherwise(old) == held_otherwise(new)) and _scaled_down(old, new):
        found.append(ClusterEvent(resource, Action.UPDATE_POD_SCALE_DOWN, "PodRequestScaledDown"))
    if not asks_same:
        if old.spec.schedulingGates and not new.spec.schedulingGates:
            action = Action.UPDATE_POD_GATES_ELIMINATED
            found.append(ClusterEvent(resource, action, "PodSchedulingGateEliminatedChange"))
        if (old.spec.tolerations or ()) != (new.spec.tolerations or ()):
            found.append(ClusterEvent(resource, Action.UPDATE_POD_TOLERATION, "PodTolerationChange"))
    if _of_status(old, "resourceClaimStatuses") != _of_status(new, "resourceClaimStatuses"):
        found.append(ClusterEvent(resource, Action.UPDATE_POD_RESOURCE_CLAIM, "PodGeneratedResourceClaimChange"))
    return found or [ClusterEvent(resource, Action.UPDATE, "PodUpdate")]


def _scaled_down(old: Any, new: Any) -> bool:
    was, now = requests_of(old), requests_of(new)
    return any(now.get(name, 0) < number for name, number in was.items())
