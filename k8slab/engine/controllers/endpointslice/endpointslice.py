"""EndpointSlices of Services with a selector (staging/src/k8s.io/endpointslice/reconciler.go)."""

from __future__ import annotations

from typing import Any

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
)
from k8slab.engine.controllers.endpointslice.topology import DISABLED, ZONE_LABEL, Topology, is_wanted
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
            return None
        if service.spec.type == "ExternalName" or not service.spec.selector:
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
        self._carry_out(request, plan.make(existing, _wanted(backends)))
        return None

    def _carry_out(self, request: Request, plan: Plan) -> None:
        reason = message = ""
        if plan.hints_follow:
            if not self._knows_nodes:
                self._look_at_nodes()
            reason, message = self.topology.hint(request, plan)
        elif self.topology.forget(request):
            reason, message = DISABLED, f"Topology Aware Hints has been disabled, addressType: {plan.address_type}"
        self._written.note(request, plan.write(self), plan.delete)
        if reason:
            self.recorder.event(plan.service, "Warning" if reason == DISABLED else "Normal", reason, message)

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
