"""In-place Pod resize, which reconciles desired, allocated and actual resources.

Follows pkg/kubelet/allocation/allocation_manager.go (admission), kuberuntime_manager.go (computePodResizeAction,
doPodResizeAction) and pkg/kubelet/events (the messages).
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.decisions import Rule
from k8slab.engine.kubelet import rules
from k8slab.engine.kubelet.pod.container import APP, RUNNING, SIDECAR, Container
from k8slab.engine.kubelet.pod.security_context import allotted
from k8slab.engine.kubelet.pod.stages import ACTIVE, STARTING
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.codec import to_dict

if TYPE_CHECKING:
    from k8slab.engine.kubelet.interfaces import Worker

PENDING, IN_PROGRESS = "PodResizePending", "PodResizeInProgress"
DEFERRED, INFEASIBLE = "Deferred", "Infeasible"
RESIZABLE = ("cpu", "memory")
RETRY = 180 * SECOND
ACTUATION = 50 * MILLISECOND
"""Microseconds that it takes to write new limits to the cgroups."""
RESIZE = "the resize"
"""What the hold of a Pod whose resize cannot go on is about."""
STATIC = "In-place resize of static-pods is not supported"

Condition = tuple[str, bool, str, str]


class Resizer:
    """Resizer that applies the resources in a Pod's spec to its running containers.

    Attributes:
        pending: the `(reason, message)` of why the node has not allocated the desired resources.
        running: set while a resize is in progress, to `(reason, message)`; both are empty without an error.
        allocated, actual: the Pod-level resources that the node has allocated, and those in the Pod's cgroup.
    """

    __slots__ = ("actual", "allocated", "pending", "running", "timer", "worker")

    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.pending: tuple[str, str] | None = None
        self.running: tuple[str, str] | None = None
        self.timer: Any = None
        self.allocated: core.ResourceRequirements | None = worker.pod.spec.resources
        self.actual = self.allocated

    def conditions(self) -> tuple[Condition, ...]:
        """Return the resize conditions for the Pod's status."""
        found: list[Condition] = []
        if self.pending:
            found.append((PENDING, True, *self.pending))
        if self.running:
            found.append((IN_PROGRESS, True, *self.running))
        return tuple(found)

    def containers(self) -> list[Container]:
        """Return the containers that can be resized in place."""
        return [c for c in self.worker.containers if c.kind in (APP, SIDECAR)]

    @property
    def requests(self) -> dict[str, Any] | None:
        """The allocated Pod-level requests, or None if the Pod has none."""
        return (self.allocated.requests if self.allocated is not None else None) or None

    @property
    def concerned(self) -> bool:
        """True if the spec differs from the allocation, or a resize is pending."""
        return self.pending is not None or not self._satisfied()

    def _satisfied(self) -> bool:
        """Return whether the allocated resources equal the spec."""
        if self.allocated != self.worker.pod.spec.resources:
            return False
        return all(c.allocated == c.spec.resources for c in self.containers())

    def look(self) -> None:
        """Try to allocate the desired resources, after the spec or the node's free resources have changed."""
        worker = self.worker
        worker.clock.cancel(self.timer)
        self.timer = None
        before = self.pending
        if self._satisfied():
            self.pending = None
        else:
            refusal = self._refusal()
            if refusal is None:
                self._allot()
            elif refusal != self.pending:
                self.pending = refusal
                reason, message = refusal
                self._record_event("Warning", f"Resize{reason}", f"Pod resize {reason}", message)
        if self.pending:
            rule = rules.RESIZE_DEFERRED if self.pending[0] == DEFERRED else rules.RESIZE_INFEASIBLE
            self._hold(rule, *self.pending)
        else:
            worker.release(RESIZE)
        if self.pending and self.pending[0] == DEFERRED:
            self.timer = worker.later(RETRY, self.look)
        if self.pending != before:
            worker.request_sync(0)

    def _hold(self, rule: Rule, status: str, message: str) -> None:
        worker, every = self.worker, self.containers()
        changed = next((each for each in every if each.actual != each.spec.resources), every[0])
        if worker.stage in (STARTING, ACTIVE):
            worker.hold(RESIZE, worker.decide(rule, changed, status=status), message)

    def _refusal(self) -> tuple[str, str] | None:
        """Allocate the desired resources on the node, or return why that is not possible."""
        worker = self.worker
        if worker.static:
            return INFEASIBLE, STATIC
        room = worker.kubelet.room
        lacking = room.beyond(worker.pod)
        if lacking is not None:
            return INFEASIBLE, lacking
        refusal = room.exchange(worker.pod)
        return (DEFERRED, refusal[1]) if refusal is not None else None

    def _allot(self) -> None:
        self.pending = None
        self.running = ("", "")
        self.allocated = self.worker.pod.spec.resources
        for container in self.containers():
            container.allocated = container.spec.resources
        self._record_event("Normal", "ResizeStarted", "Pod resize started")
        self.worker.request_sync(0)
        self.timer = self.worker.later(ACTUATION, self.actuate)

    def actuate(self) -> None:
        """Apply the allocated resources to the running containers. The next sync sees the result."""
        self.timer = None
        worker = self.worker
        if self.running is None or worker.deaf:
            return
        problem = self._below_usage()
        if problem:
            self._hold(rules.RESIZE_BELOW_USAGE, "ResizeError", problem)
            if self.running != ("Error", problem):
                self.running = ("Error", problem)
                self._record_event("Warning", "ResizeError", "Pod resize error", problem)
                worker.request_sync(0)
            self.timer = worker.later(RETRY, self.actuate)
            return
        worker.release(RESIZE)
        has_pod_changed = self.actual != self.allocated
        self.actual = self.allocated
        for container in worker.containers:
            container.pod_resources = self.actual
        for container in self.containers():
            if container.state != RUNNING or (container.actual == container.allocated and not has_pod_changed):
                continue
            if self._must_restart(container):
                text = f"Container {container.name} resize requires restart"
                worker.event("Normal", "Killing", text, container)
                container.resized = True
                worker.stopper.stop(container, worker.grace(), worker.decide(rules.STOP_RESIZED, container))
            else:
                worker.explain(worker.decide(rules.RESIZE, container))
                container.actual = container.allocated
                who = container.process.identity
                container.process.identity = allotted(who, container.actual, worker.pod.spec.resources)
                worker.watch_end(container)
        worker.request_sync()

    def finish(self) -> None:
        """Complete the resize during a sync, if all containers run with their allocated resources."""
        if self.running is None or self.running[0]:
            return
        for container in self.containers():
            if container.state == RUNNING and (container.actual != container.allocated or container.stopping):
                return
            if container.resized:
                return
        if self.timer is None:
            self.running = None
            self._record_event("Normal", "ResizeCompleted", "Pod resize completed")

    def _below_usage(self) -> str:
        now = self.worker.clock.now
        new, old = _limit(self.allocated), _limit(self.actual)
        used = sum(each.process.memory(now) for each in self.containers() if each.state == RUNNING)
        if new is not None and new != old and used > new:
            return f"attempting to set pod memory limit ({new}) below current usage ({used})"
        for container in self.containers():
            new, old = _limit(container.allocated), _limit(container.actual)
            if container.state != RUNNING or new is None or new >= (old or new + 1):
                continue
            used = container.process.memory(now)
            if used > new and not self._must_restart(container):
                return f"attempting to set pod memory limit ({new}) below current usage ({used})"
        return ""

    def _must_restart(self, container: Container) -> bool:
        policies = {p.resourceName: p.restartPolicy for p in container.spec.resizePolicy or ()}
        return any(
            policies.get(name) == "RestartContainer"
            and _amounts(container.actual, name) != _amounts(container.allocated, name)
            for name in RESIZABLE
        )

    def _record_event(self, type_: str, reason: str, prefix: str, error: str = "") -> None:
        worker = self.worker
        summary: dict[str, Any] = {}
        for field, kind in (("initContainers", SIDECAR), ("containers", APP)):
            found = [c for c in worker.containers if c.kind == kind]
            if found:
                summary[field] = [{"name": c.name, "resources": _sorted(c.spec.resources)} for c in found]
        summary["generation"] = worker.pod.metadata.generation or 0
        if error:
            summary["error"] = error
        worker.event(type_, reason, f"{prefix}: {json.dumps(summary, separators=(',', ':'))}")


def _sorted(resources: core.ResourceRequirements | None) -> dict[str, Any]:
    plain = to_dict(resources) if resources is not None else {}
    return {
        key: dict(sorted(value.items())) if isinstance(value, dict) else value for key, value in sorted(plain.items())
    }


def _amounts(resources: core.ResourceRequirements | None, name: str) -> tuple[int, int]:
    limits = (resources.limits if resources else None) or {}
    requests = (resources.requests if resources else None) or {}
    return quantity.milli(limits.get(name) or 0), quantity.milli(requests.get(name) or 0)


def _limit(resources: core.ResourceRequirements | None) -> int | None:
    limits = (resources.limits if resources else None) or {}
    return quantity.value(limits["memory"]) if "memory" in limits else None
