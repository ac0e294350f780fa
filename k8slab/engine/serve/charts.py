"""Support for installing a Helm chart of an addon that the lab already has built in.

Helm does not overwrite objects outside a release.

Some addons run alongside a lab's control plane, and only their API objects are visible. While these objects are
unmodified, they are hidden from Helm, and they are deleted when a release creates its own.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.engine.cluster.metrics.server import READER, SERVICE
from k8slab.errors import not_found
from k8slab.kube.api.request import LOOPBACK, Request

if TYPE_CHECKING:
    from k8slab.kube.apiserver import APIServer

HELM = "Helm/"
"""The prefix of Helm's User-Agent."""
BROUGHT = {"apiservices": SERVICE, "clusterroles": READER}
"""The API objects of the addons that have no Pods, by resource plural."""


def make_room(server: APIServer, request: Request) -> None:
    """Hide a built-in addon's object from Helm, or delete it so that a release can create its own.

    Raises ApiError (NotFound) when Helm looks the object up.
    """
    brought: Any = BROUGHT[request.resource]
    name, group = brought.metadata.name, brought.apiVersion.partition("/")[0]
    if request.group != group or request.impersonate or name not in (request.name or str(request.body)):
        return
    stored = server.peek(request.resource, name, None, group)
    if stored is None or stored.metadata.labels != brought.metadata.labels or stored.metadata.annotations:
        return
    server.authorize(request)
    if request.verb == "get":
        raise not_found(f"{request.resource}.{group}", name)
    if request.verb in ("create", "patch") and not request.options.dry_run:
        server.handle(Request(verb="delete", resource=request.resource, group=group, name=name, user=LOOPBACK))
