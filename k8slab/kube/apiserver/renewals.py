"""Automatic renewals: a client registers a periodic update once instead of sending each request.

Kubelets renew their Leases every 10 seconds and report an unchanged status every 5 minutes. As long as no other client
writes these objects, each such request succeeds and changes only timestamps, so the store computes the result on read
(``etcd.renewal``). A write by another client ends the renewals and notifies the renewing client, because its next
request would have failed or seen a different object.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.sim.timestamps import rfc3339, rfc3339_micro
from k8slab.errors import ApiError
from k8slab.kube.api.request import Request
from k8slab.kube.apiserver.meta import stamp

if TYPE_CHECKING:
    from collections.abc import Callable

    from k8slab.kube.apiserver.interfaces import Surroundings
    from k8slab.kube.etcd.renewal import Renewal

KUBELETS_OWN = ("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")
"""The conditions of a node that carry its kubelet's heartbeat."""


class Renewals:
    """The API server's handler for automatic renewals, which also computes the renewed objects."""

    def __init__(self, server: Surroundings) -> None:
        self.server = server

    def begin(
        self, request: Request, first: int, period: int, order: int, on_break: Callable[[], None]
    ) -> Renewal | None:
        """Renew the object in the request's body from ``first`` (lab time) on, every ``period`` microseconds.

        Only Leases and Node statuses can be renewed. Returns None if the object is not the stored version, is already
        being renewed, or the client lacks permission to update it. The client must then send each renewal itself.
        """
        server = self.server
        etcd = server.store.consensus
        if not server.running or (etcd is not None and etcd.alarms):
            return None
        make = {"leases": self.lease, "nodes": self.node}[request.resource]
        try:
            server.authorize(request)
        except ApiError:
            return None
        endpoint = server.endpoint(request.resource, request.group, request.version)
        key = endpoint.key(request.namespace, request.name)
        kv = server.store.get(key)
        if kv is None or kv.value != request.body:
            return None
        trace = server.trace
        verb = f"update {request.subresource}" if request.subresource else "update"
        try:
            return server.store.renew(
                server.clock, key, first, period, order, make, (trace.actor, verb, trace.note), on_break
            )
        except ValueError:
            return None

    def end(self, renewal: Renewal) -> None:
        """Stop a renewal. Renewals that were due by now still take effect."""
        self.server.store.rest(renewal)

    def follow(self, lease: Any, on_end: Callable[[], None]) -> Renewal | None:
        """Return a Lease's automatic renewal, or None. ``on_end`` is called when that renewal stops."""
        endpoint, metadata = self.server.endpoint("leases", "coordination.k8s.io"), lease.metadata
        renewal = self.server.store.renewal_of(endpoint.key(metadata.namespace, metadata.name))
        if renewal is not None:
            renewal.followers.append(on_end)
        return renewal

    def lease(self, lease: Any, time: int, revision: int) -> Any:
        """Return a Lease as renewed at a lab time."""
        spec = lease.spec.replace(renewTime=rfc3339_micro(self.server.clock.unix_at(time)))
        return stamp(lease.replace(spec=spec), revision, None)

    def node(self, node: Any, time: int, revision: int) -> Any:
        """Return a Node with its kubelet's heartbeat times set to a lab time."""
        now = rfc3339(self.server.clock.unix_at(time))
        conditions = tuple(
            condition.replace(lastHeartbeatTime=now) if condition.type in KUBELETS_OWN else condition
            for condition in node.status.conditions
        )
        return stamp(node.replace(status=node.status.replace(conditions=conditions)), revision, None)
