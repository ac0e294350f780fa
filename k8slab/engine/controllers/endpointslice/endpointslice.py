"""EndpointSlices of Services with a selector (staging/src/k8s.io/endpointslice/reconciler.go)."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.decisions import N_, Decision, Field, Rule
from k8slab.engine.controllers import pods as podlib
from k8slab.engine.controllers.attachdetach.nodes import is_ready
from k8slab.engine.controllers.endpointslice.plan import Plan, Ports, Wanted, identity_of
from k8slab.engine.controllers.endpointslice.services import (
    Backend,
    ServiceController,
    belongs,
    copied_labels,
    hostname_of,
    port_number,
    selects,
)
from k8slab.engine.controllers.endpointslice.topology import DISABLED, UNWANTED, ZONE_LABEL, Topology, is_wanted
from k8slab.engine.controllers.endpointslice.tracker import Tracker
from k8slab.kube.api.core_v1 import Node, ObjectReference, Pod, Service
from k8slab.kube.api.discovery_v1 import (
    Endpoint,
    EndpointConditions,
    EndpointHints,
    EndpointPort,
    EndpointSlice,
    ForNode,
    ForZone,
)
from k8slab.kube.client import Request, Result

MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by"
SERVICE_LABEL = "kubernetes.io/service-name"
MANAGER = "endpointslice-controller.k8s.io"

_SELECTOR = Field("spec.selector")
#: One write may add some Pods and remove others. Its values `added` and `removed` have a decision for each Pod's name.
SYNC = Rule(
    "endpointslice/sync",
    N_("an EndpointSlice follows its Service, and {object} has the selector {selector} and the labels {labels}"),
    {"selector": _SELECTOR, "labels": Field("metadata.labels", default={})},
    writes="EndpointSlice",
)
READY = Rule(
    "endpointslice/ready",
    N_("a Pod gets requests once it is ready and its labels match the Service's selector {selector}"),
    {"selector": _SELECTOR, "labels": Field("metadata.labels", "pod")},
)
PUBLISHED = Rule(
    "endpointslice/published",
    N_("with publishNotReadyAddresses, a Pod that matches the selector {selector} counts even if it is not ready"),
    {"selector": _SELECTOR, "publish": Field("spec.publishNotReadyAddresses")},
)
NOT_READY = Rule(
    "endpointslice/not-ready",
    N_("a Service sends no requests to a Pod whose Ready condition is {ready}"),
    {"ready": Field("status.conditions[{index}].status", "pod")},
)
TERMINATING = Rule(
    "endpointslice/terminating",
    N_("a Pod that is being deleted no longer counts as ready, even while it still runs"),
    {"deleted": Field("metadata.deletionTimestamp", "pod")},
)
FINISHED = Rule(
    "endpointslice/finished",
    N_("a Pod that has finished cannot answer requests (its phase is {phase})"),
    {"phase": Field("status.phase", "pod")},
)
NO_ADDRESS = Rule(
    "endpointslice/no-address",
    N_("a Pod that has lost its IP address cannot answer requests"),
    {"address": Field("status.podIP", "pod")},
)
_LEAVES = N_("{actor} removes {objects} from the endpoints of {object}.")
GONE = Rule("endpointslice/gone", N_("a Pod that no longer exists cannot answer requests"), sentence=_LEAVES)
UNSELECTED = Rule(
    "endpointslice/unselected",
    N_("the Service's selector {selector} does not match the labels {labels}"),
    {"selector": _SELECTOR, "labels": Field("metadata.labels", "pod", {})},
    sentence=_LEAVES,
)
PORT_LOST = Rule(
    "endpointslice/port-lost",
    N_("the Service's targetPort is the name {target}, and no container there has a port of that name"),
    {"target": Field("spec.ports[0].targetPort")},
)
NO_POD = Rule(
    "endpointslice/no-pod",
    N_("no Pod in its namespace matches the selector {selector}"),
    {"selector": _SELECTOR},
    sentence=N_("{actor} finds no Pod for {objects}."),
    until=N_("a Pod has these labels, or the selector changes"),
    is_stuck=True,
)
NONE_READY = Rule(
    "endpointslice/none-ready",
    N_("no Pod that matches the selector {selector} counts as ready"),
    {"selector": _SELECTOR},
    sentence=N_("{actor} has no ready endpoint for {objects}."),
    until=N_("a matching Pod is ready"),
)
NO_PORT = Rule(
    "endpointslice/no-port",
    N_("its targetPort is the name {target}, and no matching Pod has a {protocol} port of that name"),
    {"target": Field("spec.ports[{index}].targetPort"), "protocol": Field("spec.ports[{index}].protocol")},
    sentence=N_("{actor} has no endpoint for port {port} of {objects}."),
    until=N_("a matching Pod has a port of that name, or the targetPort changes"),
    is_stuck=True,
)


class EndpointSliceController(ServiceController):
    """Keeps each Service's EndpointSlices in sync with its Pods."""

    name = "endpointslice-controller"
    about = "lists the addresses behind each Service in EndpointSlices"
    source = "endpoint-slice-controller"
    first_retry = 1_000_000

    def setup(self) -> None:
        """Watch Services, Pods, Nodes and EndpointSlices."""
        super().setup()
        self.topology = Topology()
        self._knows_nodes = False
        self._written = Tracker()
        self.nodes = self.informer("nodes")
        self.nodes.add_handler(self._node_changed, self._node_updated, self._node_changed)
        self.slices = self.informer("endpointslices.discovery.k8s.io")
        self.slices.add_index("service", by_service)
        self.slices.add_handler(self._slice_changed, self._slice_updated, self._slice_deleted)

    def reset(self) -> None:
        """Discard the in-memory state, including which Services have topology hints."""
        super().reset()
        self.topology = Topology()
        self._knows_nodes = False
        self._written = Tracker()

    def forget(self, request: Request) -> None:
        """Discard the state of a deleted Service."""
        super().forget(request)
        self._written.forget(request)
        self.topology.forget(request)

    def _node_changed(self, node: Node) -> None:
        if _zone(node) is not None:
            self._backends.clear()
        self._look_at_nodes(only_if_needed=True)

    def _node_updated(self, old: Node, new: Node) -> None:
        if _zone(old) != _zone(new):
            self._backends.clear()
        if _zone(old) != _zone(new) or is_ready(old) != is_ready(new):
            self._look_at_nodes(only_if_needed=True)

    def _look_at_nodes(self, only_if_needed: bool = False) -> None:
        """Recompute the CPU per zone. With `only_if_needed`, defer this until a Service uses topology hints."""
        self._knows_nodes = not only_if_needed or bool(self.topology.hinted)
        if self._knows_nodes:
            for request in self.topology.learn(self.nodes.items()):
                self.queue.add(request)

    def _slice_changed(self, piece: EndpointSlice) -> None:
        """Queue a slice's Service, unless the change was this controller's own write."""
        request = _owner(piece)
        if request is not None and self._written.is_news(request, piece):
            self.queue.add(request)

    def _slice_updated(self, old: EndpointSlice, new: EndpointSlice) -> None:
        # Only a restore of etcd lowers a generation. The controller would wait forever for its own lost writes.
        if (new.metadata.generation or 0) < (old.metadata.generation or 0) and (request := _owner(new)):
            self._written.forget(request)
        self._slice_changed(new)

    def _slice_deleted(self, piece: EndpointSlice) -> None:
        request = _owner(piece)
        if request is not None and not self._written.went(request, piece):
            self.queue.add(request)

    def reconcile(self, request: Request) -> Result | None:
        """Create, update and delete slices."""
        service = self.services.get(request.namespace, request.name)
        if service is None:
            self.forget(request)
        if service is None or service.spec.type == "ExternalName" or not service.spec.selector:
            self.trace.release(("Service", request.namespace, request.name))
            return None
        backends = self.backends(service)
        existing = [
            piece
            for piece in self.slices.by_index("service", (request.namespace, request.name))
            if piece.metadata.labels.get(MANAGED_BY_LABEL) == MANAGER and piece.metadata.deletionTimestamp is None
        ]
        if self._written.is_ahead(request, existing):
            return Result(requeue=True)
        trigger = self.triggers.next(service, backends)
        labels = copied_labels(service, {SERVICE_LABEL: service.metadata.name, MANAGED_BY_LABEL: MANAGER})
        family = (service.spec.ipFamilies or ("IPv4",))[0]
        plan = Plan(service, trigger, labels, family, hints_follow=is_wanted(service))
        self._carry_out(request, plan.make(existing, _wanted(backends)), self._decide(service, existing, backends))
        self._record_hold(service, backends)
        return None

    def _decide(self, service: Service, existing: list[EndpointSlice], backends: list[Backend]) -> Decision:
        """Return the decision of a sync, with the reason for each Pod that begins or ceases to get requests."""
        needs_port = bool(service.spec.ports)
        old = {
            one.targetRef.name: one.targetRef.uid
            for piece in existing
            if piece.ports or not needs_port
            for one in piece.endpoints or ()
            if one.targetRef and one.conditions and one.conditions.ready
        }
        new = {
            one.pod.metadata.name: one
            for one in backends
            if one.value and one.value[2].conditions.ready and (one.value[0] or not needs_port)
        }
        added, removed = {}, {}
        for name in [name for name in new if name not in old]:
            conditions = new[name].value[2].conditions
            rule = READY if conditions.serving and not conditions.terminating else PUBLISHED
            added[name] = rule.on(service, pod=new[name].pod)
        for name in [name for name in old if name not in new]:
            removed[name] = _removal(service, self.pods.get(service.metadata.namespace, name), old[name])
        return SYNC.on(service, added=added, removed=removed)

    def _record_hold(self, service: Service, backends: list[Backend]) -> None:
        """Record why a Service, or one of its ports, has no endpoint."""
        subject = "Service", service.metadata.namespace, service.metadata.name
        if not backends:
            self.trace.hold(subject, NO_POD.on(service), str(service.spec.selector))
            return
        for index, port in enumerate(service.spec.ports or ()):
            if isinstance(port.targetPort, str) and not any(port_number(one.pod, port) for one in backends):
                about = f"{port.port} {port.targetPort}"
                self.trace.hold(subject, NO_PORT.on(service, index=index, port=port.port), about)
                return
        if [one for one in backends if one.value and one.value[2].conditions.ready]:
            self.trace.release(subject)
        else:
            self.trace.hold(subject, NONE_READY.on(service), str(service.spec.selector))

    def _carry_out(self, request: Request, plan: Plan, because: Decision) -> None:
        reason = message = ""
        cause = None
        if plan.hints_follow:
            if not self._knows_nodes:
                self._look_at_nodes()
            reason, message, cause = self.topology.hint(request, plan)
        elif self.topology.forget(request):
            reason, message = DISABLED, f"Topology Aware Hints has been disabled, addressType: {plan.address_type}"
            cause = UNWANTED
        self._written.note(request, plan.write(self, because), plan.delete)
        if cause is not None:
            self.recorder.warn(plan.service, reason, message, cause.on(plan.service, zones=len(self.topology.ratios)))
        elif reason:
            self.recorder.event(plan.service, "Normal", reason, message)

    def value_of(self, service: Service, pod: Pod) -> tuple[Ports, tuple[str, ...], Endpoint] | None:
        """Return a Pod's ports, identity and endpoint, or None if it is not included."""
        if not belongs(pod, include_terminating=True):
            return None
        endpoint = self._endpoint(service, pod)
        return _ports(service, pod), identity_of(endpoint), endpoint

    def _endpoint(self, service: Service, pod: Pod) -> Endpoint:
        node = self.nodes.get("", pod.spec.nodeName) if pod.spec.nodeName else None
        serving = podlib.is_ready(pod)
        terminating = pod.metadata.deletionTimestamp is not None
        ready = bool(service.spec.publishNotReadyAddresses) or (serving and not terminating)
        return Endpoint(
            addresses=(pod.status.podIP,),
            conditions=EndpointConditions(ready=ready, serving=serving, terminating=terminating),
            hostname=hostname_of(pod, service),
            nodeName=pod.spec.nodeName,
            zone=_zone(node),
            hints=_hints(service, _zone(node), pod.spec.nodeName) if ready else None,
            targetRef=ObjectReference(
                kind="Pod", namespace=pod.metadata.namespace, name=pod.metadata.name, uid=pod.metadata.uid
            ),
        )


def _removal(service: Service, pod: Any, uid: str | None) -> Decision:
    """Return why the Pod with a UID is no longer a ready endpoint. ``pod`` is the one that has its name now."""
    if pod is None or pod.metadata.uid != uid:
        return GONE.on(service)
    if not selects(service, pod):
        return UNSELECTED.on(service, pod=pod)
    if not service.spec.publishNotReadyAddresses and pod.metadata.deletionTimestamp is not None:
        return TERMINATING.on(service, pod=pod)
    if not belongs(pod, include_terminating=True):
        return (FINISHED if podlib.is_terminal(pod) else NO_ADDRESS).on(service, pod=pod)
    if service.spec.ports and not _ports(service, pod):
        return PORT_LOST.on(service, pod=pod)
    types = [one.type for one in pod.status.conditions or ()]
    return NOT_READY.on(service, pod=pod, index=types.index("Ready") if "Ready" in types else len(types))


def _owner(piece: EndpointSlice) -> Request | None:
    """Return the request for a slice's Service, or None if this controller does not manage the slice."""
    labels = piece.metadata.labels or {}
    if labels.get(MANAGED_BY_LABEL) != MANAGER or SERVICE_LABEL not in labels:
        return None
    return Request(piece.metadata.namespace, labels[SERVICE_LABEL])


def _zone(node: Any) -> str | None:
    return (node.metadata.labels or {}).get(ZONE_LABEL) if node is not None else None


def _hints(service: Service, zone: str | None, node: str | None) -> EndpointHints | None:
    """Return an endpoint's hints for spec.trafficDistribution (upstream's trafficdist), or None."""
    wish = service.spec.trafficDistribution
    zones = (ForZone(name=zone),) if zone and wish in ("PreferClose", "PreferSameZone", "PreferSameNode") else None
    nodes = (ForNode(name=node),) if node and wish == "PreferSameNode" else None
    return EndpointHints(forZones=zones, forNodes=nodes) if zones or nodes else None


def _wanted(backends: list[Backend]) -> Wanted:
    wanted: Wanted = {}
    for backend in backends:
        if backend.value is not None:
            ports, identity, endpoint = backend.value
            wanted.setdefault(ports, {})[identity] = endpoint
    return wanted


def by_service(piece: EndpointSlice) -> tuple[tuple[str, str], ...]:
    """Return the namespace and name of a slice's Service as its index value."""
    name = (piece.metadata.labels or {}).get(SERVICE_LABEL)
    return ((piece.metadata.namespace, name),) if name else ()


def _ports(service: Service, pod: Pod) -> Ports:
    ports = []
    for port in service.spec.ports or ():
        number = port_number(pod, port)
        if number is not None:
            ports.append(
                EndpointPort(
                    name=port.name or "", port=number, protocol=port.protocol or "TCP", appProtocol=port.appProtocol
                )
            )
    return tuple(ports)
