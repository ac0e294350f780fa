"""A copy of the cluster on which the autoscaler adds nodes and moves Pods, with the scheduler's default filters."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache, cached_property
from typing import Any

from k8slab.engine.controllers.cloud.node import PAIRS
from k8slab.engine.controllers.cloud.provider import instance_type_of, region_of
from k8slab.engine.controllers.daemonset import placement
from k8slab.engine.controllers.pods import pod_from_template
from k8slab.engine.kubelet.node import NodeSpec, all_labels, node_object, node_status
from k8slab.engine.scheduler.cache import LISTED, Cache
from k8slab.engine.scheduler.configuration import Profile, load_configuration
from k8slab.engine.scheduler.eventhandlers import QUALIFIED
from k8slab.engine.scheduler.framework import CycleState
from k8slab.engine.scheduler.plugins import REGISTRY
from k8slab.engine.scheduler.runtime import Framework
from k8slab.kube.api.ownership import controller_reference
from k8slab.kube.client.informer import Informers, key_of

WATCHED = ("nodes", "pods", "daemonsets", *(QUALIFIED.get(resource, resource) for resource in LISTED))


@cache
def _default_profile() -> Profile:
    return load_configuration(None, dict(REGISTRY)).profiles[0]


class Simulation:
    """The nodes and Pods of one scan. It is also the handle that the scheduler's plugins get."""

    nominator = None

    def __init__(self, informers: Informers) -> None:
        self._informers = informers
        self.client, self.clock = informers.client, informers.clock
        self.cache = Cache(journalled=False)
        for resource in LISTED:
            for obj in informers.of(QUALIFIED.get(resource, resource)).items():
                self.cache.set_object(resource, key_of(obj), obj)

    @cached_property
    def _framework(self) -> Framework:
        return Framework(_default_profile(), dict(REGISTRY), self)

    def add_template(self, spec: NodeSpec, name: str) -> None:
        """Add a node as a group would create it, with the cloud's labels and its DaemonSet Pods."""
        spec = replace(spec, name=name)
        labels = all_labels(spec)
        values = (spec.zone, spec.region or region_of(spec.zone), instance_type_of(spec.cpu))
        for keys, value in zip(PAIRS, values, strict=True):
            labels |= dict.fromkeys(keys, value)
        node = node_object(spec, node_status(spec, 0, (), ()))
        node = node.replace(metadata=node.metadata.replace(labels=labels))
        self.cache.set_node(node)
        for owner in self._informers.of("daemonsets").items():
            if placement.should_run(owner, node)[0]:
                self.place(_daemon_pod(owner, name), name)

    def remove_node(self, name: str) -> None:
        """Remove a node and its Pods."""
        for pod in self.pods_on(name):
            self.cache.remove_pod(key_of(pod))
        self.cache.remove_node(name)

    def pods_on(self, name: str) -> list[Any]:
        """Return the Pods on a node."""
        return [info.pod for info in self.cache.by_name[name].pods.values()]

    def place(self, pod: Any, name: str) -> None:
        """Put a Pod on a node, and take it off its previous node."""
        self.cache.set_pod(pod.replace(spec=pod.spec.replace(nodeName=name)))

    def schedule(self, pod: Any, names: Iterable[str]) -> str:
        """Put a Pod on the first of these nodes that passes the filters. Return its name, or ""."""
        for name, reasons in self.filter(pod, names):
            if not reasons:
                self.place(pod, name)
                return name
        return ""

    def filter(self, pod: Any, names: Iterable[str]) -> Iterator[tuple[str, tuple[str, ...]]]:
        """Yield each node with the reasons why the Pod does not fit it. There are none if it fits."""
        self.cache.refresh()
        framework = self._framework
        unbound = pod.replace(spec=pod.spec.replace(nodeName=None))
        state = CycleState(self.cache.interner.info(unbound), self.cache, framework)
        eligible, rejection, _ = framework.pre_filter(state, framework.tables.get(state))
        for name in names:
            if rejection is not None:
                yield name, rejection.reasons
            elif eligible is not None and name not in eligible:
                yield name, ("PreFilter filtered the Node out",)
            else:
                status = framework.filter_node(state, self.cache.by_name[name])
                yield name, () if status is None else status.reasons

    def packing_order(self, pod: Any) -> tuple[int, int]:
        """Return a sort key that puts the largest Pods first.

        A scale-up and the later scans must pack in the same order, or those would find the new nodes too few.
        """
        demand = self.cache.interner.demand_of(pod)
        return -demand.milli_cpu, -demand.memory

    def utilization(self, name: str) -> tuple[float, str]:
        """Return the larger of the requested shares of a node's CPU and memory, and that resource."""
        node = self.cache.by_name[name]
        return max(
            (node.requested_cpu / (node.cpu or 1), "cpu"), (node.requested_memory / (node.memory or 1), "memory")
        )


def _daemon_pod(owner: Any, node: str) -> Any:
    """Return a DaemonSet's Pod for a node, with the requests that the API server would derive from its limits."""
    template = owner.spec.template
    containers = []
    for container in template.spec.containers:
        if (resources := container.resources) is not None:
            resources = resources.replace(requests={**(resources.limits or {}), **(resources.requests or {})})
        containers.append(container.replace(resources=resources))
    spec = template.spec.replace(containers=tuple(containers))
    return pod_from_template(owner, template, controller_reference(owner), f"{owner.metadata.name}/{node}", spec=spec)
