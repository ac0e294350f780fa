"""Admission of a bound Pod by its node (pkg/kubelet/lifecycle/predicate.go)."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.decisions import N_, Decision, Field, Rule
from k8slab.engine.kubelet.node import Amounts
from k8slab.kube.api import core_v1 as core
from k8slab.kube.api import quantity
from k8slab.kube.api.hostports import Port, has_conflict, host_ports
from k8slab.kube.api.nodeselector import node_matches
from k8slab.kube.api.resources import amount, amounts, pod_requests
from k8slab.kube.api.taints import NO_EXECUTE, untolerated

with lazy_imports(globals()):
    from k8slab.engine.kubelet.pod import sysctls

CRITICAL_PRIORITY = 2_000_000_000
RESOURCES = (("cpu", quantity.milli), ("memory", quantity.value), ("ephemeral-storage", quantity.value))
OS_LABEL = "kubernetes.io/os"

_REJECTS = N_("{actor} rejects {objects}.")
NO_ROOM = Rule(
    "kubelet/no-room",
    N_("the Pod requests {requested} of the resource {resource}, and the node has only {free} left"),
    {"node": Field("spec.nodeName")},
    sentence=_REJECTS,
)
UNDER_PRESSURE = Rule(
    "kubelet/under-pressure",
    N_("the node has the condition {conditions}, and this Pod is not exempt from it"),
    {"node": Field("spec.nodeName")},
    sentence=_REJECTS,
)
UNSAFE_SYSCTL = Rule(
    "kubelet/unsafe-sysctl",
    N_("the Pod sets an unsafe sysctl that the kubelet's allowedUnsafeSysctls does not list"),
    {"sysctls": Field("spec.securityContext.sysctls")},
    sentence=_REJECTS,
)
WRONG_OS = Rule(
    "kubelet/wrong-os",
    N_("the Pod asks for the operating system {wanted}, and the node runs {own}"),
    {"system": Field("{setting}")},
    sentence=_REJECTS,
)
WRONG_NODE = Rule(
    "kubelet/wrong-node",
    N_("the node's labels do not match the Pod's {setting}"),
    {
        "selector": Field("spec.nodeSelector"),
        "affinity": Field("spec.affinity.nodeAffinity"),
        "labels": Field("metadata.labels", of="node"),
    },
    sentence=_REJECTS,
)
PORT_IN_USE = Rule(
    "kubelet/port-in-use",
    N_("another Pod on the node already uses a hostPort that this Pod asks for"),
    {"node": Field("spec.nodeName")},
    sentence=_REJECTS,
)
UNTOLERATED = Rule(
    "kubelet/untolerated",
    N_("the node has a NoExecute taint that the Pod does not tolerate"),
    {
        "node": Field("spec.nodeName"),
        "tolerations": Field("spec.tolerations"),
        "taints": Field("spec.taints", of="tainted"),
    },
    sentence=_REJECTS,
)
SHUTTING_DOWN = Rule("kubelet/shutting-down", N_("the node is shutting down"), sentence=_REJECTS)


class Refusal(NamedTuple):
    """The reason and message with which a node rejects a Pod, and the decision behind them."""

    reason: str
    message: str
    because: Decision


class Shortage(NamedTuple):
    """A resource of which a node has too little for a Pod."""

    resource: str
    requested: int
    used: int
    capacity: int

    def refusal(self, pod: core.Pod) -> Refusal:
        """Return the rejection of the Pod."""
        requested, free = self._quantity(self.requested), self._quantity(max(self.capacity - self.used, 0))
        because = NO_ROOM.on(stored(pod), resource=self.resource, requested=requested, free=free)
        figures = f"requested: {self.requested}, used: {self.used}, capacity: {self.capacity}"
        return Refusal(
            f"OutOf{self.resource}", f"Node didn't have enough resource: {self.resource}, {figures}", because
        )

    def _quantity(self, number: int) -> str:
        if self.resource == "cpu":
            return f"{number}m"
        is_bytes = self.resource in ("memory", "ephemeral-storage")
        return str(quantity.from_value(number, quantity.BINARY) if is_bytes else number)


class Room:
    """The resources and host ports that a node has allocated to its Pods.

    Args:
        allocatable: the allocatable resources in the node's status.
    """

    __slots__ = ("held", "limits", "pods", "ports", "used")

    def __init__(self, allocatable: Amounts) -> None:
        self.resize(allocatable)
        self.used = dict.fromkeys(self.limits, 0)
        self.held: dict[str, dict[str, int]] = {}
        self.ports: dict[str, tuple[Port, ...]] = {}

    def resize(self, allocatable: Amounts) -> None:
        """Change the allocatable resources. Pods that are already admitted stay."""
        self.limits = {name: unit(allocatable[name]) for name, unit in RESOURCES}
        self.pods = int(allocatable["pods"])

    def take(self, pod: core.Pod) -> Refusal | None:
        """Allocate a Pod's requests, or return the rejection if they do not fit."""
        wanted = amounts(pod_requests(pod))
        if shortages := self.shortages(wanted):
            return shortages[0].refusal(pod)
        self.hold(pod, wanted)
        return None

    def hold(self, pod: core.Pod, wanted: dict[str, int]) -> None:
        """Allocate resources and a Pod's host ports, without checks."""
        for name, requested in wanted.items():
            self.used[name] = self.used.get(name, 0) + requested
        self.held[pod.metadata.uid] = wanted
        if ports := host_ports(pod.spec):
            self.ports[pod.metadata.uid] = ports

    def shortages(self, wanted: dict[str, int], node: core.Node | None = None) -> list[Shortage]:
        """List the requests that do not fit. Extended resources and huge pages count if `node` lists them."""
        listed = (node.status.allocatable if node and node.status else None) or {}
        others = {name: amount(name, listed[name]) for name in wanted if name not in self.limits and name in listed}
        found = [Shortage("pods", 1, len(self.held), self.pods)] if len(self.held) >= self.pods else []
        for name, limit in (self.limits | others).items():
            if wanted.get(name) and self.used.get(name, 0) + wanted[name] > limit:
                found.append(Shortage(name, wanted[name], self.used.get(name, 0), limit))
        return found

    def beyond(self, pod: core.Pod) -> str | None:
        """Return a message if a Pod's requests exceed even an empty node's capacity, otherwise None."""
        requests = pod_requests(pod)
        for name, unit in (RESOURCES[1], RESOURCES[0]):
            wanted = unit(requests.get(name) or 0)
            if wanted > self.limits[name]:
                return f"Node didn't have enough capacity: {name}, requested: {wanted}, capacity: {self.limits[name]}"
        return None

    def exchange(self, pod: core.Pod) -> Refusal | None:
        """Resize an admitted Pod's allocation.

        If the new requests do not fit, keep the old ones and return the rejection.
        """
        held = self.held.get(pod.metadata.uid)
        self.release(pod.metadata.uid)
        refusal = self.take(pod)
        if refusal is not None and held is not None:
            self.hold(pod, held)
        return refusal

    def release(self, uid: str) -> None:
        """Release a Pod's allocation."""
        self.ports.pop(uid, None)
        for name, requested in self.held.pop(uid, {}).items():
            self.used[name] -= requested


def admit(
    pod: core.Pod,
    node: core.Node | None,
    room: Room,
    pressure: set[str],
    configuration: str | None = None,
    preempt: Callable[[core.Pod, list[Shortage]], Refusal | None] | None = None,
) -> Refusal | None:
    """Admit a Pod and allocate its requests, or return the reason and message of its rejection.

    `configuration` is the kubelet's configuration file, if it was changed.
    `preempt` frees resources for a critical Pod.
    """
    critical = is_critical(pod)
    if pressure and not critical and not _tolerates_pressure(pod, pressure):
        kinds = ", ".join(sorted(pressure))
        because = UNDER_PRESSURE.on(pod, conditions=tuple(sorted(pressure)))
        return Refusal("Evicted", f"The node had condition: [{kinds}]. ", because)
    if forbidden := sysctls.refusal(pod, configuration):
        return Refusal(*forbidden, UNSAFE_SYSCTL.on(stored(pod)))
    if refusal := _wrong_os(pod, node):
        return refusal
    wanted = amounts(pod_requests(pod))
    refusal = _failed_predicate(pod, node, room)
    if shortages := room.shortages(wanted, node):
        if not critical or preempt is None:
            return shortages[0].refusal(pod)
        refusal = refusal or preempt(pod, shortages)
    if refusal is None:
        room.hold(pod, wanted)
    return refusal


def _wrong_os(pod: core.Pod, node: core.Node | None) -> Refusal | None:
    """Reject a Pod for another operating system. The node's label names its own, since imported nodes may differ."""
    own = ((node.metadata.labels if node else None) or {}).get(OS_LABEL, "linux")
    if (pod.metadata.labels or {}).get(OS_LABEL, own) != own:
        message = f"Failed to admit pod as the `{OS_LABEL}` label doesn't match node label"
        wanted = pod.metadata.labels[OS_LABEL]
        because = WRONG_OS.on(stored(pod), wanted=wanted, own=own, setting="metadata.labels")
        return Refusal("PodOSSelectorNodeLabelDoesNotMatch", message, because)
    if pod.spec.os is not None and pod.spec.os.name != own:
        because = WRONG_OS.on(stored(pod), wanted=pod.spec.os.name, own=own, setting="spec.os.name")
        return Refusal("PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS", because)
    return None


def _failed_predicate(pod: core.Pod, node: core.Node | None, room: Room) -> Refusal | None:
    """Repeat the scheduler's checks of node affinity, host ports and NoExecute taints."""
    if node is not None and not node_matches(pod.spec, node):
        name, why = "NodeAffinity", "didn't match Pod's node affinity/selector"
        is_selected = (pod.spec.nodeSelector or {}).items() <= (node.metadata.labels or {}).items()
        because = WRONG_NODE.on(stored(pod), node=node, setting="nodeAffinity" if is_selected else "nodeSelector")
    elif any(has_conflict(host_ports(pod.spec), used) for used in room.ports.values()):
        name, why = "NodePorts", "didn't have free ports for the requested pod ports"
        because = PORT_IN_USE.on(stored(pod))
    elif node is not None and node.spec and untolerated(node.spec.taints, pod.spec.tolerations, (NO_EXECUTE,)):
        name, why = "TaintToleration", "had taints that the pod didn't tolerate"
        because = UNTOLERATED.on(stored(pod), tainted=node)
    else:
        return None
    return Refusal(name, f"Predicate {name} failed: node(s) {why}", because)


def stored(pod: core.Pod) -> core.Pod | None:
    """Return a Pod if it comes from the API server. A static Pod has no fields there that could have decided."""
    return pod if pod.metadata.resourceVersion else None


def is_critical(pod: core.Pod) -> bool:
    """Return whether a Pod is critical: static, a mirror Pod, or of system priority."""
    annotations = pod.metadata.annotations or {}
    return ("kubernetes.io/config.source" in annotations and annotations["kubernetes.io/config.source"] != "api") or (
        pod.spec.priority or 0
    ) >= CRITICAL_PRIORITY


def _tolerates_pressure(pod: core.Pod, pressure: set[str]) -> bool:
    if pressure != {"MemoryPressure"}:
        return False
    if (pod.status.qosClass if pod.status else "") != "BestEffort":
        return True
    taint = core.Taint(key="node.kubernetes.io/memory-pressure", effect="NoSchedule")
    return untolerated((taint,), pod.spec.tolerations) is None
