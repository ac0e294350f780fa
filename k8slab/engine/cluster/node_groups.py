"""Node groups: sets of identical cloud instances that grow and shrink while the cluster runs."""

# i18n: engine-errors

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

import msgspec

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.engine.cluster.topology import MAX_NODES, SHAPE_FIELDS, NodeShape, TopologyError, node_spec
from k8slab.engine.controllers.cloud.provider import TERMINATED, ZONES, Cloud
from k8slab.engine.kubelet.node import NodeSpec
from k8slab.errors import K8sLabError
from k8slab.kube.api.core_v1 import Taint

if TYPE_CHECKING:
    from k8slab.engine.cluster.autoscaler.process import Autoscaler
    from k8slab.engine.cluster.cluster import Cluster

LABEL = "cloud.k8slab/node-group"
DEFAULTS: dict[str, Any] = {"min": 1, "max": 5, "boot_time": "3m"}
FIELDS = (*DEFAULTS, "size", *(name for name in SHAPE_FIELDS if name != "name"))
MAX_BOOT_TIME = 600 * SECOND
EXAMPLE = '{"pool": {"min": 1, "max": 5, "cpu": "2"}}'


class NodeGroup(msgspec.Struct, frozen=True):
    """A node group's settings. ``boot_time`` is the microseconds from a request until the kubelet starts."""

    name: str
    min: int
    max: int
    initial_size: int
    boot_time: int
    spec: NodeSpec

    def initial_nodes(self) -> list[NodeSpec]:
        """Return the nodes that the group has when the cluster boots."""
        return [replace(self.spec, name=f"{self.name}-{number + 1}") for number in range(self.initial_size)]


class Instance(msgspec.Struct):
    """An instance of a node group. Saved labs store these fields.

    Attributes:
        requested, boots: the lab times of the request and of the kubelet's start, or None for an initial node.
        pod: the namespace and name of one of the Pods for which it was requested.
        causes: the revisions that led to the request.
        removed: the lab time at which the cluster autoscaler deleted it.
    """

    name: str
    group: str
    requested: int | None = None
    boots: int | None = None
    pod: str = ""
    causes: tuple[int, ...] = ()
    removed: int | None = None


class NodeGroups:
    """The node groups of a cluster's cloud.

    Attributes:
        instances: all instances by name. Deleted ones stay, so that no name is used twice.
        autoscalers: the running cluster autoscalers, oldest first. Only the first one acts.
    """

    def __init__(self, cluster: Cluster, cloud: Cloud, groups: Sequence[NodeGroup]) -> None:
        self._cluster, self._cloud = cluster, cloud
        self.groups = {group.name: group for group in groups}
        self.instances = {
            spec.name: Instance(spec.name, group.name) for group in groups for spec in group.initial_nodes()
        }
        self.autoscalers: list[Autoscaler] = []

    def members(self, group: str) -> list[Instance]:
        """Return a group's current instances, including those that are still booting."""
        return [one for one in self.instances.values() if one.group == group and not self.is_deleted(one.name)]

    def is_deleted(self, name: str) -> bool:
        """Return whether an instance has been deleted."""
        return not self.is_booting(name) and self._cloud.machines[name].state == TERMINATED

    def is_booting(self, name: str) -> bool:
        """Return whether an instance has been requested, but its kubelet has not started yet."""
        return name not in self._cloud.machines

    def request(self, group: str, pod: str) -> Instance:
        """Add an instance to a group. Raises CloudError if the cloud's API fails."""
        self._cloud.check("instances")
        clock = self._cluster.clock
        number = 1 + sum(one.group == group for one in self.instances.values())
        boots = clock.now + self.groups[group].boot_time
        instance = Instance(f"{group}-{number}", group, clock.now, boots, pod)
        self.instances[instance.name] = instance
        clock.call_at(boots, self._boot, instance.name)
        return instance

    def delete(self, name: str) -> None:
        """Delete an instance, whose Node cloud-controller-manager then removes. Raises CloudError."""
        self._cloud.check("instances")
        self.instances[name].removed = self._cluster.clock.now
        self._cluster.faults._delete_machine(name)

    def resume(self, record: Mapping[str, Any]) -> None:
        """Restore the instances of a saved ``cloud`` record, and create the kubelets of the added ones."""
        self.instances = msgspec.convert(record["instances"], dict[str, Instance])
        # The machines are in the order in which they booted, which determines their IP addresses.
        for name in record["machines"]:
            if name not in self._cluster.kubelets:
                self._cluster.add_kubelet(self._spec(name))
        clock = self._cluster.clock
        for name, instance in self.instances.items():
            if instance.boots is not None and self.is_booting(name):
                clock.call_at(max(instance.boots, clock.now), self._boot, name)

    def _spec(self, name: str) -> NodeSpec:
        return replace(self.groups[self.instances[name].group].spec, name=name)

    def _boot(self, name: str) -> None:
        kubelet = self._cluster.add_kubelet(self._spec(name))
        kubelet.heartbeat.causes = self.instances[name].causes
        self._cluster.uplinks.changed()
        for service in kubelet.services.values():
            service.start()


def checked_groups(settings: Mapping[str, NodeShape], others: Sequence[NodeSpec]) -> list[NodeGroup]:
    """Return the groups of ``Lab(node_groups=...)`` for a cluster with other nodes. Raises TopologyError."""
    if not isinstance(settings, Mapping) or not all(isinstance(one, Mapping) for one in settings.values()):
        raise TopologyError(f"node_groups must be a dict such as {EXAMPLE}, not {settings!r}")
    groups = [_group(name, fields) for name, fields in settings.items()]
    for spec in others:
        name, _, number = spec.name.rpartition("-")
        if name in settings and number.isdigit():
            raise TopologyError(f"node group {name}: the node {spec.name} already exists, so rename the group")
    if sum(group.max for group in groups) > MAX_NODES:
        raise TopologyError(f"node groups can have at most {MAX_NODES} nodes in total: lower their max")
    return groups


def _group(name: str, fields: NodeShape) -> NodeGroup:
    if not isinstance(name, str) or not re.fullmatch(r"[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?", name):
        raise TopologyError(f"node group {name!r}: use up to 40 lower-case letters, digits and '-' for the name")
    for field in fields:
        if field not in FIELDS:
            choices = ", ".join(FIELDS)
            raise TopologyError(f"node group {name}: unknown field {field!r}: choose from {choices}")
    shape = {**DEFAULTS, **fields}
    low, high = shape.pop("min"), shape.pop("max")
    size = shape.pop("size", low)
    if any(type(number) is not int for number in (low, size, high)) or not 0 <= low <= size <= high:
        raise TopologyError(
            f"node group {name}: expected whole numbers with 0 <= min <= size <= max, not {low!r}, {size!r}, {high!r}"
        )
    boot_time = _boot_time(name, shape.pop("boot_time"))
    spec = node_spec(f"node group {name}", name, shape)
    try:
        taints = msgspec.convert(spec.taints, tuple[Taint, ...])
    except msgspec.ValidationError:
        raise TopologyError(f"node group {name}: taints must be a list of dicts with key, value and effect") from None
    spec = replace(spec, labels={**spec.labels, LABEL: name}, taints=taints, zone=spec.zone or ZONES[0])
    return NodeGroup(name, low, high, size, boot_time, spec)


def _boot_time(name: str, value: Any) -> int:
    try:
        boot_time = parse_duration(value)
    except (K8sLabError, ValueError, TypeError):
        boot_time = -1
    if not 0 <= boot_time <= MAX_BOOT_TIME:
        raise TopologyError(f'node group {name}: boot_time must be a duration from "0s" to "10m", not {value!r}')
    return boot_time
